#include "sales/booking/state/hold_queue.h"

#include <cstdint>
#include <vector>

#include <gtest/gtest.h>

namespace chepiao::hold_queue_tests {
namespace {

TEST(hold_queue, visits_an_order_once_whose_slot_had_the_same_deadline_before) {
  auto const departs = instant{seconds{600}};
  auto queue = hold_queue{};
  for (auto const slot : {1U, 2U, 3U, 2U}) queue.add({departs, slot});
  auto visited = std::vector<std::uint32_t>{};
  queue.visit_due(
      departs, [](hold_queue::entry const&) { return true; },
      [&](std::uint32_t slot) {
        visited.push_back(slot);
        return true;
      });
  EXPECT_EQ(visited, (std::vector<std::uint32_t>{1, 2, 3}));
}

}  // namespace
}  // namespace chepiao::hold_queue_tests
