#include <chrono>
#include <future>
#include <stdexcept>

#include <gmock/gmock.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/account_desk.h"
#include "platform/base/await_result.h"
#include "platform/text/byte_view.h"
#include "server/wiring/server.h"
#include "test/server/small_server.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app::alerts_tests {
namespace {

using std::chrono::minutes;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct recorded_calls final : outbound::caller {
  void send(outbound::call request, on_answer done) override {
    bodies.push_back(std::move(request.body));
    done(outbound::answer{.status = status});
  }
  std::vector<std::string> bodies;
  int status = 200;
};

struct confirmation_box final : outbound::letter_box {
  void post(outbound::letter email, std::move_only_function<void(result<void>)> done) override {
    auto const& link = email.facts["link"];
    std::exchange(token, {}).set_value(link.substr(link.find('#') + 1));
    done({});
  }
  std::promise<std::string> token;
};

class server_alerts : public testing::Test {
 protected:
  server_alerts() {
    world.add({.number = "G1", .stops = {"A", "B"}, .classes = {{"second", 10}}});
    world.finish();
    create_directory(folder.path() / "data");
    restart();
  }

  void restart() {
    auto config = test::small_server_config(folder.path() / "data", world, {});
    config.arguments.mail = {.server = mail.string(), .from = "tickets@rail.example"};
    auto const backup = [this]() -> std::string {
      if (is_backup_failing) throw std::runtime_error{"the disk is not mounted"};
      return "done";
    };
    running.reset();
    running.emplace(config,
                    server_overrides{.time = &time,
                                     .external_calls = &pushed,
                                     .account_mail = &confirmations,
                                     .daily_jobs = std::vector<job>{{"backup", "", "", {}, backup}},
                                     .with_agencies = false,
                                     .with_timers = false});
  }

  // It has a push channel. An empty role makes a passenger.
  void add_account(std::string const& name, std::string const& role, bool is_confirmed = true) {
    auto& people = running->accounts.service;
    auto const id =
        await_result<account_id>([&](auto done) {
          people.create_account({name, "correct horse", name + "@rail.example"}, std::move(done));
        }).value();
    auto mailed = confirmations.token.get_future();
    ASSERT_TRUE(await_result<letter_receipt>(
        [&](auto done) { people.accounts().ask_confirmation(id, "", std::move(done)); }));
    auto const token = mailed.get();
    ASSERT_TRUE(!is_confirmed || await_result<void>([&](auto done) {
      people.accounts().confirm_email({token, "", ""}, std::move(done));
    }));
    ASSERT_TRUE(role.empty() || await_result<std::uint64_t>([&](auto done) {
                  people.access().change(give_role{name, role}, std::nullopt, std::move(done));
                }));
    ASSERT_TRUE(await_result<std::uint64_t>([&](auto done) {
      running->notify.channels().add(
          id,
          {.name = "phone",
           .kind = "webhook",
           .speaks = language::en,
           .with = {{"url", "https://hook.example/" + name}, {"secret", "a secret of 16 bytes"}}},
          std::move(done));
    }));
  }

  void run_backup(bool fails) {
    is_backup_failing = fails;
    ASSERT_TRUE(running->jobs.board().ask_for("backup"));
    running->jobs.board().run_next();
  }

  // What the channels get in the next round, after so long.
  std::vector<std::string> pushed_after(seconds pause = {}) {
    time.advance(pause);
    running->alerts.run();
    return std::exchange(pushed.bodies, {});
  }

  std::vector<std::string> emails() {
    auto out = std::vector<std::string>{};
    for (auto const& name : files.list(mail)) {
      out.emplace_back(chars_of(files.read(mail / name, 1U << 20U).value()));
    }
    return out;
  }

  test::temporary_folder folder;
  std::filesystem::path const mail = folder.path() / "mail";
  system_io files;
  test::manual_clock time;
  test::small_world world;
  recorded_calls pushed;
  confirmation_box confirmations;
  bool is_backup_failing = false;
  std::optional<server> running;
};

TEST_F(server_alerts, tell_the_administrator_of_a_failed_backup_at_once_and_of_its_end) {
  add_account("boss", "administrator");
  add_account("finn", "finance");
  add_account("tess", "");
  run_backup(false);
  pushed_after();  // the machine's own disk may be nearly full
  auto const before = emails().size();
  run_backup(true);
  EXPECT_THAT(pushed_after(),
              ElementsAre(AllOf(HasSubstr("Alert: Backup"), HasSubstr("the disk is not mounted"),
                                HasSubstr("https://tickets.example/console/jobs"))));
  ASSERT_EQ(emails().size(), before + 1);
  EXPECT_THAT(emails().back(), HasSubstr("boss@rail.example"));
  restart();
  EXPECT_THAT(pushed_after(minutes{1}), IsEmpty());
  run_backup(false);
  EXPECT_THAT(pushed_after(), ElementsAre(HasSubstr("Resolved: Backup")));
  EXPECT_EQ(emails().size(), before + 2);
}

TEST_F(server_alerts, go_to_an_unverified_address) {
  add_account("boss", "administrator", false);
  run_backup(true);
  EXPECT_THAT(pushed_after(), ElementsAre(HasSubstr("Backup")));
  EXPECT_THAT(emails(), ElementsAre(HasSubstr("boss@rail.example")));
}

TEST_F(server_alerts, report_a_mail_server_that_stays_down) {
  add_account("boss", "administrator");
  pushed_after();
  running->failures.record({"mail", "send", failure_reason::credentials, "535 wrong password"});
  EXPECT_THAT(pushed_after(), IsEmpty());
  EXPECT_THAT(pushed_after(minutes{5}), ElementsAre(HasSubstr("535 wrong password")));
  restart();
  pushed_after();
  EXPECT_THAT(pushed_after(minutes{10}), IsEmpty()) << "nothing shows that it works again";
  running->failures.record_success("mail");
  pushed_after();
  EXPECT_THAT(pushed_after(minutes{10}), ElementsAre(HasSubstr("Resolved: Mail server")));
}

TEST_F(server_alerts, report_the_last_day_of_the_timetable) {
  auto const today = world.schedule.today(time.now());
  auto& days = world.schedule.calendars[0];
  days.until = today + 6;
  days.removed = {today + 6};
  add_account("boss", "administrator");
  restart();
  EXPECT_THAT(pushed_after(), ElementsAre(HasSubstr("No departures after " + to_text(today + 5))));
}

TEST(heartbeat, is_sent_every_minute_while_it_has_a_url) {
  auto time = test::manual_clock{};
  auto calls = recorded_calls{};
  auto const url = live_value<std::string>{};
  auto sender = health::heartbeat{url, calls, time};
  auto const sent_after = [&](seconds pause) {
    time.advance(pause);
    sender.send_if_due();
    return std::exchange(calls.bodies, {}).size();
  };
  EXPECT_EQ(sent_after({}), 0U);
  EXPECT_FALSE(sender.status());
  url.set("https://monitor.example/ping");
  EXPECT_EQ(sent_after({}), 1U);
  EXPECT_EQ(sent_after(seconds{59}), 0U);
  calls.status = 404;
  EXPECT_EQ(sent_after(seconds{1}), 1U);
  EXPECT_EQ(sender.status().value().cause, "HTTP status 404");
  EXPECT_EQ(sent_after(-std::chrono::hours{8}), 1U) << "the clock was corrected";
}

}  // namespace
}  // namespace chepiao::app::alerts_tests
