#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <optional>
#include <string>

#include <gtest/gtest.h>

#include "agency/directory/back_office.h"
#include "agency/directory/limits.h"
#include "agency/service/call_log.h"
#include "agency/service/call_quota.h"
#include "agency/service/screen_log.h"
#include "agency/service/turns.h"
#include "agency/signing/fault.h"
#include "platform/journal/backup.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::api::cloud::agency_parts_tests {
namespace {

constexpr auto kStart = instant{std::chrono::hours{1}};

TEST(call_quota, holds_a_minute_and_fills_steadily) {
  auto chance = test::seeded_rng{1};
  auto quota = call_quota{chance};
  for (auto i = 0; i < 60; ++i) {
    EXPECT_TRUE(quota.take(1, 60, kStart)) << i;
  }
  EXPECT_FALSE(quota.take(1, 60, kStart));
  EXPECT_TRUE(quota.take(2, 60, kStart)) << "another key";
  EXPECT_FALSE(quota.take(1, 60, kStart + milliseconds{999}));
  EXPECT_TRUE(quota.take(1, 60, kStart + seconds{1}));
  EXPECT_FALSE(quota.take(1, 60, kStart + seconds{1}));
  EXPECT_FALSE(quota.take(1, 60, kStart - seconds{60})) << "the clock was set back";
}

TEST(call_quota, lets_an_address_ask_in_vain_for_a_while_then_once_a_second) {
  auto chance = test::seeded_rng{1};
  auto quota = call_quota{chance};
  for (auto i = 0; i < 600; ++i) {
    EXPECT_TRUE(quota.take_in_vain("192.0.2.1", kStart)) << i;
  }
  EXPECT_FALSE(quota.take_in_vain("192.0.2.1", kStart));
  EXPECT_TRUE(quota.take_in_vain("192.0.2.2", kStart)) << "another address";
  EXPECT_TRUE(quota.take_in_vain("192.0.2.1", kStart + seconds{1}));
  EXPECT_FALSE(quota.take_in_vain("192.0.2.1", kStart + seconds{1}));
}

TEST(turns, come_one_at_a_time_for_each_user) {
  auto all = turns{};
  auto first = all.take(account_id{1});
  EXPECT_TRUE(first);
  EXPECT_FALSE(all.take(account_id{1}));
  EXPECT_TRUE(all.take(account_id{2}));
  first = nullptr;
  EXPECT_TRUE(all.take(account_id{1}));
}

logged_call call_of(std::uint64_t config, std::uint64_t user = 1) {
  auto out = logged_call{};
  out.config = config;
  out.user = account_id{user};
  return out;
}

class traces : public ::testing::Test {
 protected:
  std::string bytes_on_disk() const {
    auto out = std::string{};
    for (auto const& file : std::filesystem::directory_iterator{folder_}) {
      auto in = std::ifstream{file.path(), std::ios::binary};
      out.append(std::istreambuf_iterator<char>{in}, {});
    }
    return out;
  }

  static std::filesystem::path created(std::filesystem::path folder) {
    std::filesystem::create_directory(folder);
    return folder;
  }

  test::temporary_folder data_;
  std::filesystem::path folder_ = created(data_.path() / "agency");
  test::seeded_rng random_{1};
  cipher seal_{secret_key{std::byte{42}}, random_};
  std::optional<trace_file> file_{std::in_place, folder_, seal_};
};

TEST_F(traces, keep_the_newest_calls_of_each_key) {
  auto log = call_log{*file_};
  log.add(call_of(1));
  for (auto i = 0; i < 6'000; ++i) {
    log.add(call_of(2));
  }
  EXPECT_EQ(log.find({.keys = {1}}, 0, 10'000).size(), 1U);
  auto const own = log.find({.keys = {2}}, 0, 10'000);
  ASSERT_EQ(own.size(), 5'000U);
  EXPECT_EQ(own.front().number, 6'001U);
  EXPECT_EQ(log.find({.keys = {1, 2}}, own.back().number, 10'000).size(), 1U);
}

TEST_F(traces, forget_calls_after_half_a_year) {
  auto log = call_log{*file_};
  auto old = call_of(1);
  old.at = kStart;
  log.add(old);
  log.write_down();
  auto recent = call_of(2);
  recent.at = kStart + std::chrono::days{181};
  for (auto i = 0; i < 1'000; ++i) {
    log.add(recent);
  }
  EXPECT_TRUE(log.find({.keys = {1}}, 0, 10).empty());
}

TEST_F(traces, forget_who_is_gone) {
  auto log = call_log{*file_};
  log.add(call_of(1, 7));
  log.add(call_of(1, 8));
  log.forget(account_id{7});
  EXPECT_EQ(log.find({.keys = {1}}, 0, 10).size(), 1U);
}

TEST_F(traces, outlive_the_program_and_name_nobody) {
  auto call = call_of(1);
  call.operation = "POST /api/book_pnr";
  call.request_id = "zhang-san-1";
  call.parameters = "from=BJP&passengers=***";
  call.fault = signing::row_of(signing::fault::stale).name;
  call.took = milliseconds{7};
  {
    auto log = call_log{*file_};
    log.add(call);
    log.write_down();
  }
  EXPECT_EQ(bytes_on_disk().find("zhang-san"), std::string::npos);
  file_.reset();
  file_.emplace(folder_, seal_);
  auto log = call_log{*file_};
  log.add(call_of(1));
  auto const found = log.find({.keys = {1}}, 0, 10);
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].number, 2U);
  EXPECT_EQ(found[1].operation, call.operation);
  EXPECT_EQ(found[1].request_id, call.request_id);
  EXPECT_EQ(found[1].parameters, call.parameters);
  EXPECT_EQ(found[1].fault, call.fault);
  EXPECT_EQ(found[1].took, call.took);
}

TEST_F(traces, find_calls_that_an_older_release_logged_by_operation_and_request_id) {
  auto call = call_of(1);
  call.operation = "POST /api/book_pnr";
  call.request_id = "order-0001";
  {
    auto log = call_log{*file_};
    log.add(call);
    log.add(call_of(1));
    log.write_down();
  }
  file_->with([](auto& db) { db.execute("UPDATE calls SET operation = '', request = ''"); });
  auto log = call_log{*file_};
  EXPECT_EQ(log.find({}, 0, 10).size(), 2U);
  EXPECT_EQ(log.find({.operation = "book_pnr"}, 0, 10).size(), 1U);
  EXPECT_EQ(log.find({.request_id = "order-0001"}, 0, 10).size(), 1U);
  EXPECT_TRUE(log.find({.request_id = "order-0002"}, 0, 10).empty());
}

TEST_F(traces, are_begun_anew_when_their_file_is_damaged) {
  file_.reset();
  std::filesystem::resize_file(folder_ / "traces.db", 10);
  file_.emplace(folder_, seal_);
  EXPECT_TRUE(call_log{*file_}.find({.keys = {1}}, 0, 10).empty());
}

TEST_F(traces, keep_the_last_screens_of_each_terminal_sealed) {
  auto const time = test::manual_clock{kStart};
  auto const id = agency::terminal_id{1};
  auto const watch_at = [&](std::string const& name) {
    std::filesystem::create_directories(folder_ / name);
    return std::make_unique<offices::back_office>(folder_ / name, digest256{}, time,
                                                  random_);
  };
  auto const first = watch_at("first");
  {
    auto log = screen_log{*file_, first->watch, kStart};
    for (auto i = 0; i < 6; ++i) {
      log.add(id, {.at = kStart, .body = "ZHANG/SAN " + std::to_string(i)});
      log.write_down();
    }
  }
  auto const second = watch_at("second");
  screen_log{*file_, second->watch, kStart + std::chrono::days{29}};
  auto const kept = second->watch.screens_of(id);
  ASSERT_EQ(kept.size(), offices::kScreensKept);
  EXPECT_EQ(kept.front().body, "ZHANG/SAN 5");
  EXPECT_EQ(kept.back().body, "ZHANG/SAN 2");
  auto const third = watch_at("third");
  screen_log{*file_, third->watch, kStart + std::chrono::days{31}};
  EXPECT_TRUE(third->watch.screens_of(id).empty());
  std::filesystem::remove_all(folder_ / "first");
  std::filesystem::remove_all(folder_ / "second");
  std::filesystem::remove_all(folder_ / "third");
  EXPECT_EQ(bytes_on_disk().find("ZHANG"), std::string::npos);
}

}  // namespace
}  // namespace chepiao::api::cloud::agency_parts_tests
