#include "test/cli/agent/sim_driver.h"

#include <stdexcept>

#include "test/cli/agent/terminal_story.h"

namespace chepiao::test {
namespace {

namespace sim = agent;

TEST(sim_driver, does_what_its_faults_say) {
  auto desk = host_desk{};
  auto const told = [&](sim::host_faults const& often) {
    auto line = sim_driver{desk, 1};
    static_cast<sim::host_faults&>(line) = often;
    auto beats = 0;
    auto const got = line.type({.text = "SI:BJP001"}, [&] { ++beats; });
    return std::pair{got                                   ? got->code
                     : got.error() == sim::no_screen::lost ? "lost"
                                                           : "unsent",
                     beats};
  };
  using outcome = std::pair<std::string, int>;
  EXPECT_EQ(told({}), (outcome{"ok", 0}));
  EXPECT_EQ(told({.unsent = 100}), (outcome{"unsent", 0}));
  EXPECT_EQ(told({.lost = 100}), (outcome{"lost", 0}));
  EXPECT_EQ(told({.slow = 100}), (outcome{"ok", 40}));
  EXPECT_EQ(told({.slow = 100, .garbled = 100}), (outcome{"lost", 40}));
}

TEST(sim_driver, has_a_command_done_whose_answer_it_loses) {
  auto story = terminal_story{};
  auto const pnr = story.booked("E10000001");
  auto line = sim_driver{story.desk, 1};
  line.lost = 100;
  EXPECT_FALSE(line.type({.text = "XEPNR@" + pnr}, [] {}));
  EXPECT_EQ(39, story.seats_left("G103"));
  line.lost = 0;
  line.unanswered = 100;
  EXPECT_FALSE(line.type({.text = "SI:BJP001"}, [] {}));
  EXPECT_FALSE(line.type({.text = "XEPNR@" + pnr}, [] {}));
  EXPECT_EQ(40, story.seats_left("G103"));
}

TEST(sim_driver, has_its_faults_told_by_name) {
  auto const some = sim::faults_in("lost=5,slow=100");
  EXPECT_EQ(5, some.lost);
  EXPECT_EQ(100, some.slow);
  EXPECT_EQ(0, some.unsent);
  for (auto const* wrong :
       {"lost", "lost=", "lost=101", "lost=-1", "lost=5%", "luck=1", "lost=1;"}) {
    EXPECT_THROW(sim::faults_in(wrong), std::runtime_error) << wrong;
  }
}

// The program's own: the terminal has the server's host behind it.
TEST(sim_driver, leaves_tasks_done_once) {
  auto story = terminal_story{};
  story.faults = sim::host_faults{.unsent = 5, .lost = 5, .slow = 2, .unanswered = 5, .garbled = 5};
  for (auto i = 0; i < 6; ++i) {
    story.server.publish("book_pnr",
                         terminal_story::journey("G103", fmt::format("E{}", 10'000'000 + i)));
  }
  story.run_to_the_end();
  auto done = 0;
  for (auto const& [id, each] : story.server.tasks) {
    EXPECT_EQ(each.status == "DONE" ? 1 : 0, story.bookings_of(id)) << id << "\n" << story.told;
    done += each.status == "DONE" ? 1 : 0;
  }
  EXPECT_GE(done, 5);
}

}  // namespace
}  // namespace chepiao::test
