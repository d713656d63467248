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

constexpr auto kPngOfDesktop =
    "\x89PNG\r\n\x1A\n\0\0\0\rIHDR\0\0\x07\x80\0\0\x04\x38\x08\x02\0\0\0sum!"sv;
// A comment, a fill byte, then a progressive frame.
constexpr auto kJpegOfDesktop = "\xFF\xD8\xFF\xFE\0\x04hi\xFF\xFF\xC2\0\x11\x08\x04\x38\x07\x80"sv;

TEST(image_headers, give_format_and_size) {
  EXPECT_EQ(read_image_header(kPngOfDesktop), (image_header{image_format::png, 1920, 1080}));
  EXPECT_EQ(read_image_header(kJpegOfDesktop), (image_header{image_format::jpeg, 1920, 1080}));
}

TEST(image_headers, are_not_found_in_truncated_or_other_files) {
  for (auto const file : {kPngOfDesktop, kJpegOfDesktop}) {
    for (auto size = std::size_t{0}; size < file.size(); ++size) {
      EXPECT_EQ(read_image_header(file.substr(0, size)), std::nullopt) << size;
    }
  }
  EXPECT_EQ(read_image_header("<svg xmlns='http://www.w3.org/2000/svg'/>"), std::nullopt);
  EXPECT_EQ(read_image_header("\xFF\xD8\xFF\xC0\0\x11\x08\0\0\x07\x80"sv), std::nullopt);
}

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
