#include "agency/signing/nonce_log.h"

#include <chrono>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>

#include <gtest/gtest.h>

#include "agency/signing/verifier.h"
#include "platform/text/ascii.h"
#include "test/agency/signing/request_text.h"
#include "test/support/temporary_folder.h"

namespace chepiao::signing::test {
namespace {

using std::chrono::minutes;

class logged_nonces : public testing::Test {
 protected:
  std::filesystem::path file() const { return folder_.path() / "nonces"; }

  // Stops the previous run in good order, unless it has crashed.
  void start(std::string const& boot = "first boot") {
    running_.reset();
    ++run_;
    running_.emplace(verifier_terms{
        .remembers_from = run_ == 1 ? instant{} : now_,
        .log = nonce_log_options{.file = file(), .run = run_, .boot = boot, .now = now_}});
  }

  // Leaves the log as it is at this moment.
  void crash() {
    auto const copy = folder_.path() / "copy";
    std::filesystem::copy_file(file(), copy);
    running_.reset();
    std::filesystem::rename(copy, file());
  }

  std::optional<fault> poll(std::string_view nonce, instant signed_at) {
    auto const terminal = credential{.secret = "terminal secret", .weakest = tier::raw};
    auto headers =
        signed_headers({.target = "/api/get_task", .body = "{}", .key = "1", .nonce = nonce},
                       terminal.secret, signed_at);
    for (auto& [name, value] : headers) {
      name = lower_case(name);
    }
    auto const said = read_claim({.method = "POST",
                                  .target = "/api/get_task",
                                  .headers = headers,
                                  .body = "{}",
                                  .peer = "192.0.2.1"});
    return running_.value().check(said.value(), &terminal, call_kind::once, now_);
  }

  chepiao::test::temporary_folder folder_;
  std::optional<verifier> running_;
  std::uint64_t run_ = 0;
  instant now_ = kNow;
};

TEST_F(logged_nonces, after_crashes_new_calls_are_accepted_at_once_and_replays_are_not) {
  start();
  EXPECT_EQ(poll("nonce-01", now_ + seconds{9}), std::nullopt);
  crash();
  std::ofstream{file(), std::ios::app} << "torn";
  start();
  EXPECT_EQ(poll("nonce-02", now_), std::nullopt);
  crash();
  start();
  EXPECT_EQ(poll("nonce-01", now_ + seconds{9}), fault::replayed);
  EXPECT_EQ(poll("nonce-02", now_), fault::replayed);
  EXPECT_EQ(poll("slow-clock", now_ - minutes{4}), std::nullopt);
}

TEST_F(logged_nonces, survive_a_reboot_after_an_orderly_stop) {
  start();
  EXPECT_EQ(poll("nonce-01", now_), std::nullopt);
  start("second boot");
  EXPECT_EQ(poll("nonce-01", now_), fault::replayed);
  EXPECT_EQ(poll("nonce-02", now_), std::nullopt);
}

TEST_F(logged_nonces, are_not_trusted_after_a_power_cut_nor_by_the_next_run) {
  start();
  crash();
  start("second boot");
  EXPECT_EQ(poll("nonce-01", now_), fault::perhaps_used);
  start("second boot");
  EXPECT_EQ(poll("nonce-01", now_), fault::perhaps_used);
  now_ += seconds{10};
  EXPECT_EQ(poll("nonce-01", now_), std::nullopt);
}

TEST_F(logged_nonces, are_not_trusted_after_a_run_that_did_not_log) {
  start();
  ++run_;
  start();
  EXPECT_EQ(poll("nonce-01", now_), fault::perhaps_used);
}

TEST_F(logged_nonces, outlast_a_rotation_and_are_dropped_after_two) {
  start();
  now_ += minutes{19};
  auto const signed_at = now_;
  EXPECT_EQ(poll("nonce-01", signed_at), std::nullopt);
  now_ += minutes{2};
  EXPECT_EQ(poll("nonce-02", now_), std::nullopt);
  crash();
  start();
  EXPECT_EQ(poll("nonce-01", signed_at), fault::replayed);

  for (auto const* const nonce : {"nonce-03", "nonce-04"}) {
    now_ += minutes{21};
    EXPECT_EQ(poll(nonce, now_), std::nullopt);
  }
  // Asked at the first call's time, so that no entry is left out for its age.
  auto const kept =
      nonce_log::read({.file = file(), .run = run_ + 1, .boot = "first boot", .now = kNow});
  EXPECT_EQ(kept.value().nonces.size(), 2U);
}

TEST_F(logged_nonces, calls_go_on_when_the_log_cannot_be_written_and_the_next_run_knows) {
  start();
  std::filesystem::create_directories(folder_.path() / "nonces.old" / "in the way");
  now_ += minutes{21};
  EXPECT_EQ(poll("nonce-01", now_), std::nullopt);
  std::filesystem::remove_all(folder_.path() / "nonces.old");
  start();
  EXPECT_EQ(poll("nonce-01", now_), fault::perhaps_used);
}

}  // namespace
}  // namespace chepiao::signing::test
