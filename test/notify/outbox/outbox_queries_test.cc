#include "notify/outbox/letter_rows.h"

#include <cstdint>
#include <string>

#include <gtest/gtest.h>

#include "platform/db/transaction.h"
#include "test/support/temporary_folder.h"

namespace chepiao::outbound::row_tests {
namespace {

TEST(outbox_rows, are_not_scanned_to_find_the_next_piece_of_work) {
  constexpr auto kRows = std::uint64_t{2000};
  auto const folder = chepiao::test::temporary_folder{};
  auto rows = open_letter_writer(folder.path() / "outbox.db");
  auto const now = instant{seconds{1000}};
  auto all = transaction{rows.connection()};
  for (auto id = std::uint64_t{1}; id <= kRows; ++id) {
    rows.put({.id = id,
              .state = id % 2 == 0 ? letter_state::sent : letter_state::waiting,
              .next_at = now,
              .attempts = 1,
              .lane = delivery_lane::mail});
  }
  all.commit();
  auto const steps = [&] {
    return std::stoull(rows.connection().query_text("SELECT sum(nstep) FROM sqlite_stmt"));
  };
  auto const before = steps();
  EXPECT_EQ(rows.due(delivery_lane::mail, now, 4).size(), 4U);
  EXPECT_FALSE(rows.next_after(now));
  rows.remove_ended(letter_state::sent, now);
  EXPECT_LT(steps() - before, kRows / 4);
}

}  // namespace
}  // namespace chepiao::outbound::row_tests
