#include "server/health/alerter.h"

#include <chrono>
#include <stdexcept>

#include <gmock/gmock.h>

#include "platform/text/byte_view.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::health::alerter_tests {
namespace {

using outbound::receipt;
using std::chrono::hours;
using std::chrono::minutes;
using testing::ElementsAre;
using testing::IsEmpty;

finding at(level is, std::vector<std::string> subjects = {}) {
  return {.is = is, .summary = {"状态", "state"}, .subjects = std::move(subjects)};
}

finding undecided() {
  return {.is = level::ok, .summary = {}, .is_conclusive = false};
}

class health_alerts : public testing::Test {
 protected:
  health_alerts() { restart(); }

  void restart() {
    alerts.emplace(checks, file, files, time);
    alerts->set_recipients({recipient("email"), recipient("phone")});
  }

  alert_recipient recipient(std::string const& id) {
    return {id, [this, id](std::span<alert_change const> changes, auto done) {
              auto const outcome = id == "email" ? email_outcome : receipt::outcome::taken;
              for (auto const& each : changes) {
                if (outcome != receipt::outcome::taken) continue;
                received[id].emplace_back(name_of(each.found.is));
              }
              ++attempts[id];
              done({.is = outcome, .said = {}});
            }};
  }

  // What the email address receives while the check finds this for so long.
  std::vector<std::string> during(std::optional<finding> next, seconds length = {}) {
    found = std::move(next);
    received.clear();
    for (auto const end = time.now() + length;; time.advance(seconds{30})) {
      alerts->observe();
      alerts->deliver();
      if (time.now() >= end) return received["email"];
    }
  }

  test::temporary_folder folder;
  std::filesystem::path file = folder.path() / "alerts";
  system_io files;
  test::manual_clock time;
  std::optional<finding> found;
  check_list checks{{.name = "disk", .label = {}, .advice = {}, .run = [this] { return found; }}};
  receipt::outcome email_outcome = receipt::outcome::taken;
  std::map<std::string, std::vector<std::string>> received;
  std::map<std::string, int> attempts;
  std::optional<alerter> alerts;
};

TEST_F(health_alerts, come_once_and_again_when_it_is_over) {
  EXPECT_THAT(during(at(level::notice), hours{1}), IsEmpty());
  EXPECT_FALSE(exists(file));
  EXPECT_THAT(during(at(level::critical), hours{72}), ElementsAre("critical"));
  EXPECT_THAT(during(at(level::ok), hours{72}), ElementsAre("ok"));
  EXPECT_THAT(during(at(level::warning)), ElementsAre("warning"));
  EXPECT_THAT(during(std::nullopt), ElementsAre("ok")) << "the feature was turned off";
}

TEST_F(health_alerts, are_neither_repeated_nor_ended_by_a_restart) {
  during(at(level::critical));
  restart();
  EXPECT_THAT(during(undecided(), hours{1}), IsEmpty());
  EXPECT_THAT(during(at(level::critical), hours{1}), IsEmpty());
  restart();
  EXPECT_THAT(during(at(level::ok)), ElementsAre("ok"));
  restart();
  EXPECT_THAT(during(at(level::ok)), IsEmpty());
}

TEST_F(health_alerts, do_not_flap) {
  checks[0].alert_after = minutes{5};
  checks[0].resolve_after = minutes{10};
  auto const flaps_silently = [&] {
    for (auto i = 0; i < 5; ++i) {
      EXPECT_THAT(during(at(level::ok), minutes{9}), IsEmpty());
      EXPECT_THAT(during(at(level::warning), minutes{4}), IsEmpty());
    }
  };
  flaps_silently();
  EXPECT_THAT(during(at(level::warning), minutes{1}), ElementsAre("warning"));
  flaps_silently();
  EXPECT_THAT(during(at(level::ok), minutes{10}), ElementsAre("ok"));
}

TEST_F(health_alerts, come_again_when_the_problem_grows) {
  during(at(level::warning, {"a"}));
  EXPECT_THAT(during(at(level::warning, {"a", "b"})), ElementsAre("warning"));
  EXPECT_THAT(during(at(level::critical, {"a"})), ElementsAre("critical"));
  EXPECT_THAT(during(at(level::warning, {"a"}), hours{23}), IsEmpty());
  EXPECT_THAT(during(at(level::critical, {"a", "b"})), IsEmpty());
  EXPECT_THAT(during(undecided(), hours{26}), IsEmpty());
  EXPECT_THAT(during(at(level::critical, {"a"})), ElementsAre("critical"));
  EXPECT_THAT(during(undecided(), hours{26}), IsEmpty());
  EXPECT_THAT(during(at(level::ok)), ElementsAre("ok"));
}

TEST_F(health_alerts, reach_a_channel_while_the_mail_server_is_down) {
  email_outcome = receipt::outcome::try_again;
  during(at(level::critical), hours{1});
  EXPECT_THAT(received["phone"], ElementsAre("critical"));
  EXPECT_LT(attempts["email"], 20);
  email_outcome = receipt::outcome::taken;
  EXPECT_THAT(during(at(level::critical), minutes{5}), ElementsAre("critical"));
  EXPECT_THAT(received["phone"], IsEmpty());
}

TEST_F(health_alerts, are_rarely_repeated_to_an_address_that_refuses_them) {
  email_outcome = receipt::outcome::refused;
  during(at(level::critical), hours{5});
  EXPECT_EQ(attempts["email"], 1);
}

TEST_F(health_alerts, leave_once_although_nothing_can_be_written) {
  file = folder.path() / "absent" / "alerts";
  restart();
  EXPECT_THAT(during(at(level::critical), minutes{5}), ElementsAre("critical"));
  create_directory(file.parent_path());
  during(at(level::critical), minutes{1});
  restart();
  EXPECT_THAT(during(at(level::critical)), IsEmpty());
}

TEST_F(health_alerts, reach_a_new_administrator_and_outlive_a_damaged_file) {
  alerts->set_recipients({});
  during(at(level::critical));
  alerts->set_recipients({recipient("email")});
  EXPECT_THAT(during(at(level::critical)), ElementsAre("critical"));
  files.write_atomic(file, bytes_of("[1"));
  restart();
  EXPECT_THAT(during(at(level::critical)), ElementsAre("critical"));
}

TEST_F(health_alerts, wait_for_a_slow_receipt_and_record_it_at_the_end) {
  auto pending = std::vector<outbound::carrier::on_receipt>{};
  alerts->set_recipients({{"email", [&](auto, auto done) { pending.push_back(std::move(done)); }}});
  during(at(level::critical), minutes{5});
  ASSERT_EQ(pending.size(), 1U);
  pending[0]({.is = receipt::outcome::taken, .said = {}});
  alerts->finish({});
  restart();
  EXPECT_THAT(during(at(level::critical)), IsEmpty());
}

TEST_F(health_alerts, include_a_check_that_throws) {
  checks[0].run = []() -> finding { throw std::runtime_error{"broken"}; };
  EXPECT_THAT(during(std::nullopt), ElementsAre("warning"));
}

}  // namespace
}  // namespace chepiao::health::alerter_tests
