#include "server/storage/data_folder.h"

#include <chrono>
#include <future>
#include <optional>

#include <gtest/gtest.h>

#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

TEST(data_folder_lock, is_taken_when_its_holder_ends_within_the_timeout) {
  auto const place = test::temporary_folder{};
  auto holder = std::optional<data_folder>{std::in_place, place.path()};
  auto next = std::async(std::launch::async, [&] {
    auto const taken = data_folder{place.path(), when_missing::fail, std::chrono::hours{1}};
  });
  EXPECT_THROW(data_folder(place.path(), when_missing::fail, std::chrono::milliseconds{50}),
               folder_in_use);
  holder.reset();
  EXPECT_NO_THROW(next.get());
}

}  // namespace
}  // namespace chepiao::app
