#include "agency/service/screen_images.h"

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

#include "platform/text/byte_view.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::agency {
namespace {

using namespace std::string_view_literals;

class stored_screenshots : public testing::Test {
 protected:
  screen_images open(screen_image_limits limits = {}) {
    return screen_images{files_, folder_.path(), cipher_, limits};
  }
  void add(screen_images& to, std::uint32_t terminal, std::string_view file) {
    ASSERT_TRUE(to.add(terminal_id{terminal}, {image_format::png, 1, 1}, file, now_));
  }
  static std::vector<std::string> files_of(screen_images const& in, std::uint32_t terminal) {
    auto out = std::vector<std::string>{};
    for (auto const& each : in.list(terminal_id{terminal})) {
      out.push_back(in.read(each).value_or("gone"));
    }
    return out;
  }

  test::temporary_folder folder_;
  system_io files_;
  test::seeded_rng random_{1};
  cipher cipher_{secret_key{}, random_};
  instant now_{seconds{1'800'000'000}};
};

TEST_F(stored_screenshots, are_the_newest_of_each_terminal_encrypted_and_outlast_a_restart) {
  auto store = open({.per_terminal = 2});
  for (auto const file : {"first screen"sv, "second screen"sv, "third screen"sv}) {
    add(store, 1, file);
  }
  auto const names = files_.list(folder_.path());
  ASSERT_EQ(names.size(), 2U);
  EXPECT_FALSE(chars_of(files_.read(folder_.path() / names[0], 1000).value()).contains("screen"));
  EXPECT_EQ(files_of(open(), 1), (std::vector<std::string>{"third screen", "second screen"}));
}

TEST_F(stored_screenshots, leave_each_terminal_its_newest_when_the_disk_budget_is_used_up) {
  auto store = open({.disk_bytes = 6});
  add(store, 1, "a1");
  for (auto const file : {"b1"sv, "b2"sv, "b3"sv}) {
    add(store, 2, file);
  }
  EXPECT_EQ(files_of(store, 1), std::vector<std::string>{"a1"});
  EXPECT_EQ(files_of(store, 2), (std::vector<std::string>{"b3", "b2"}));
  add(store, 3, "c1c1");
  EXPECT_EQ(files_of(store, 1), std::vector<std::string>{});
  EXPECT_EQ(files_.list(folder_.path()).size(), 2U);
}

TEST_F(stored_screenshots, go_after_a_month_and_with_their_terminal) {
  auto store = open();
  add(store, 1, "old");
  now_ += std::chrono::days{31};
  add(store, 1, "new");
  add(store, 2, "other");
  store.remove_expired(now_);
  store.remove_all(terminal_id{2});
  EXPECT_EQ(files_of(store, 1), std::vector<std::string>{"new"});
  EXPECT_EQ(files_.list(folder_.path()).size(), 1U);
}

TEST_F(stored_screenshots, no_longer_need_the_old_key_after_a_rotation) {
  auto store = open();
  add(store, 1, "first");
  add(store, 1, "second");
  auto next = secret_key{};
  next.fill(std::byte{1});
  cipher_.exchange({next, secret_key{}});
  open();
  cipher_.exchange({next});
  EXPECT_EQ(files_of(open(), 1), (std::vector<std::string>{"second", "first"}));
}

TEST_F(stored_screenshots, wait_in_a_bounded_amount_of_memory) {
  auto store = open({.pending_bytes = 10});
  auto first = store.reserve(6);
  EXPECT_NE(first, nullptr);
  EXPECT_EQ(store.reserve(6), nullptr);
  first.reset();
  EXPECT_NE(store.reserve(10), nullptr);
}

}  // namespace
}  // namespace chepiao::agency
