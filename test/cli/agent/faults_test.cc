#include "test/cli/agent/sim_driver.h"
#include "test/cli/agent/terminal_story.h"

// What goes wrong between terminal, server and host.

namespace chepiao::test {
namespace {

namespace json = boost::json;
using fate = small_agency::fate;

class faults : public testing::Test {
 protected:
  static bool is_end_of_booking(std::string const& path, std::string const& body) {
    return path.ends_with("/host/commands") &&
           json::parse(body).as_object().at("text") == json::value("@");
  }
  std::uint64_t book() {
    return story.server.publish("book_pnr", terminal_story::journey("G103", "E10000001"));
  }
  terminal_story story;
};

TEST_F(faults, lost_answer_is_looked_for_not_asked_for_again) {
  auto ends = 0;
  story.server.decide = [&](auto const& path, auto const& body) {
    return is_end_of_booking(path, body) ? fate{.is_answered = ++ends == 0} : fate{};
  };
  auto const task = book();
  story.run();
  EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
  EXPECT_EQ(1, ends);
  EXPECT_EQ(39, story.seats_left("G103"));
}

// It arrives when nobody waits for it any more, after the first look.
TEST_F(faults, late_command_is_waited_for) {
  auto const pnr = story.booked("E10000001");
  auto sent = 0;
  story.server.decide = [&](auto const& path, auto const& body) {
    auto const is_it = path.ends_with("/host/commands") && body.find("XEPNR") != std::string::npos;
    return is_it ? fate{.strays = seconds{++sent * 34}} : fate{};
  };
  auto const task = story.server.publish("cancel_pnr", {{"pnr", pnr}});
  story.run();
  EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
  EXPECT_EQ(1, sent);
  EXPECT_EQ((std::vector<std::string>{"counted", "counted"}), story.server.standings);
}

// The next attempt has begun when the end of the one before arrives.
TEST_F(faults, late_end_of_a_booking_books_nothing_twice) {
  story.server.knows_keys = true;
  for (auto const late : {31, 42, 43, 44}) {
    auto sent = 0;
    story.server.decide = [&](auto const& path, auto const& body) {
      auto const is_first = is_end_of_booking(path, body) && ++sent == 1;
      return is_first ? fate{.strays = seconds{late}} : fate{.takes = milliseconds{200}};
    };
    auto const before = story.seats_left("G103");
    auto const task = story.server.publish(
        "book_pnr", terminal_story::journey("G103", fmt::format("E{}", 10'000'000 + late)));
    story.run();
    EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
    EXPECT_EQ(before - 1, story.seats_left("G103")) << late;
  }
}

TEST_F(faults, lost_report_is_repeated) {
  auto reports = 0;
  story.server.decide = [&](auto const& path, auto const&) {
    return path == "/api/report_result" ? fate{.is_answered = ++reports > 3} : fate{};
  };
  auto const task = book();
  story.run();
  EXPECT_EQ("DONE", story.server.tasks.at(task).status);
  EXPECT_EQ(39, story.seats_left("G103"));
}

TEST_F(faults, slow_host_does_not_end_the_lease) {
  story.server.decide = [](auto const& path, auto const&) {
    return path.ends_with("/host/commands") ? fate{.takes = seconds{25}} : fate{};
  };
  auto const task = book();
  story.run();
  EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
  EXPECT_EQ((std::vector<std::string>{"counted"}), story.server.standings);
  EXPECT_GT(story.server.asked["/api/v1/agent/heartbeat"], 10);
}

TEST_F(faults, nothing_is_changed_when_the_lease_is_over) {
  auto is_cut = true;
  auto ends = 0;
  story.server.decide = [&](auto const& path, auto const& body) {
    ends += is_end_of_booking(path, body) && is_cut ? 1 : 0;
    return fate{.arrives = !is_cut || path != "/api/v1/agent/heartbeat"};
  };
  auto const task = book();
  story.waiting.until = story.desk.time.now() + std::chrono::minutes{1};
  story.new_terminal()->run();
  EXPECT_EQ(0, ends);
  EXPECT_EQ(40, story.seats_left("G103"));
  is_cut = false;
  story.run();
  EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
  EXPECT_EQ(39, story.seats_left("G103"));
}

// Its lease has ended meanwhile, and somebody else may be at work on the task.
TEST_F(faults, machine_that_slept_changes_nothing_under_a_lease_that_is_over) {
  for (auto const* const asleep_at : {"/api/get_task", "/api/v1/agent/heartbeat"}) {
    auto const before = story.seats_left("G103");
    auto const task = story.server.publish(
        "book_pnr", terminal_story::journey("G103", fmt::format("E{}", 10'000'000 + before)));
    auto ends = 0;
    auto has_slept = false;
    story.server.decide = [&](auto const& path, auto const& body) {
      if (is_end_of_booking(path, body)) {
        ++ends;
        EXPECT_EQ(small_agency::task::state::leased, story.server.tasks.at(task).is);
      }
      auto const is_now = path == asleep_at && !std::exchange(has_slept, path == asleep_at);
      return fate{.sleeps = is_now ? std::chrono::minutes{2} : std::chrono::minutes{0}};
    };
    story.run();
    EXPECT_TRUE(has_slept);
    EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
    EXPECT_EQ(1, ends);
    EXPECT_EQ(before - 1, story.seats_left("G103"));
    EXPECT_EQ("late", story.server.standings.front());
    story.server.standings.clear();
  }
}

// A lease ends after some time whatever the terminal says, and the terminal knows that.
TEST_F(faults, nothing_is_changed_when_the_server_no_longer_names_the_lease) {
  auto const task = book();
  auto ends = 0;
  story.server.decide = [&](auto const& path, auto const& body) {
    auto& t = story.server.tasks.at(task);
    if (t.lease == 1 && path.ends_with("/host/commands") && body.find("RMK") != std::string::npos) {
      t.is = small_agency::task::state::waiting;  // somebody else has it, and will look first
      t.only_look = true;
    }
    ends += is_end_of_booking(path, body) && t.lease == 1 ? 1 : 0;
    return fate{};
  };
  story.run();
  EXPECT_EQ(0, ends);
  EXPECT_EQ("late", story.server.standings.front());
  EXPECT_EQ("DONE", story.server.tasks.at(task).status) << story.told;
  EXPECT_EQ(39, story.seats_left("G103"));
}

TEST_F(faults, task_that_nobody_wants_any_more_is_not_done) {
  auto const task = book();
  story.server.decide = [&](auto const& path, auto const& body) {
    if (path.ends_with("/host/commands") && body.find("RMK") != std::string::npos) {
      story.server.unwanted.insert(fmt::format("T{}", task));
    }
    return fate{};
  };
  story.run();
  EXPECT_EQ("FAILED", story.server.tasks.at(task).status);
  EXPECT_EQ(40, story.seats_left("G103"));
}

TEST_F(faults, task_that_was_done_is_found_to_be) {
  auto const task = book();
  story.run();
  auto& t = story.server.tasks.at(task);
  t.is = small_agency::task::state::waiting;
  t.only_look = true;
  story.run();
  EXPECT_EQ("DONE", t.status);
  EXPECT_EQ(39, story.seats_left("G103"));
}

TEST_F(faults, task_that_was_not_done_is_found_not_to_be) {
  auto const task = book();
  story.server.tasks.at(task).only_look = true;
  auto first = std::string{};
  story.server.decide = [&](auto const& path, auto const& body) {
    if (path == "/api/report_result" && first.empty()) {
      first = json::parse(body).as_object().at("status").as_string();
    }
    return fate{};
  };
  story.run();
  EXPECT_EQ("NOT_DONE", first);
  EXPECT_EQ("DONE", story.server.tasks.at(task).status);
}

TEST_F(faults, who_wants_to_see_the_screen_is_shown_it) {
  auto const task = book();
  story.server.wants_screen = true;
  story.run();
  EXPECT_EQ("DONE", story.server.tasks.at(task).status);
  EXPECT_FALSE(story.server.screens.empty());
  EXPECT_EQ((std::vector<std::string>{"counted"}), story.server.standings);
}

// After a power cut a server refuses terminals for ten seconds: it has lost their nonces.
TEST_F(faults, work_goes_on_seconds_after_the_server_is_back_however_long_it_was_away) {
  for (auto away = seconds{0}; away < seconds{300}; away += seconds{13}) {
    auto const back = story.desk.time.now() + away;
    story.server.busy_until = back + seconds{10};
    story.server.decide = [&](auto const&, auto const&) {
      return fate{.arrives = story.desk.time.now() >= back};
    };
    story.booked(fmt::format("E{}", 10'000'000 + away.count()));
    EXPECT_LE((story.desk.time.now() - back) / seconds{1}, 20) << away.count() << " s away";
  }
}

TEST_F(faults, log_names_nobody) {
  book();
  story.run();
  for (auto const* secret : {"张三", "E10000001", "13800000000", "ts_secret"}) {
    EXPECT_EQ(std::string::npos, story.told.find(secret)) << story.told;
  }
}

// Many tasks over a bad line to the host, at a server that loses answers, too.
class storm : public testing::TestWithParam<std::uint64_t> {};

TEST_P(storm, leaves_each_task_done_once_or_not_at_all) {
  auto story = terminal_story{};
  auto host = sim_driver{story.desk, GetParam()};
  host.unsent = host.lost = host.unanswered = host.garbled = 3;
  host.slow = 2;
  story.host = &host;
  auto luck = seeded_rng{GetParam() + 100};
  story.server.decide = [&](auto const&, auto const&) {
    auto const is_bad = luck.below(100);
    return fate{.arrives = is_bad > 3, .is_answered = is_bad > 6, .kills = is_bad > 97};
  };
  for (auto i = 0; i < 12; ++i) {
    story.server.publish("book_pnr",
                         terminal_story::journey("G103", fmt::format("E{}", 10'000'000 + i)));
  }
  story.run_to_the_end();
  story.server.decide = {};
  auto done = 0;
  for (auto const& [id, each] : story.server.tasks) {
    EXPECT_EQ(small_agency::task::state::over, each.is) << id << "\n" << story.told;
    EXPECT_EQ(each.status == "DONE" ? 1 : 0, story.bookings_of(id)) << id << "\n" << story.told;
    done += each.status == "DONE" ? 1 : 0;
  }
  EXPECT_GT(done, 10);
}

INSTANTIATE_TEST_SUITE_P(seeds, storm, testing::Range<std::uint64_t>(1, 9));

}  // namespace
}  // namespace chepiao::test
