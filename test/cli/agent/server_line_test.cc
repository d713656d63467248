#include "cli/agent/server_line.h"

#include "cli/agent/agency_server.h"
#include "test/cli/agent/terminal_story.h"

namespace chepiao::test {
namespace {

using kind = agent::server_no::kind;

class server_line : public testing::Test {
 protected:
  terminal_story story;
  agent::server_line line{{.calls = story.server,
                           .waiting = story.waiting,
                           .time = story.desk.time,
                           .chance = story.desk.chance},
                          {.server = "https://agency.example",
                           .id = "17",
                           .secret = std::string{small_agency::kSecret}}};
  agent::agency_server server{line, "17"};
};

TEST_F(server_line, follows_the_clock_of_the_server) {
  story.server.ahead = std::chrono::hours{-9};
  EXPECT_TRUE(server.sign_on({.version = "1.0.0", .system = "test"}));
  EXPECT_EQ(2, story.server.asked["/api/v1/agent/register"]) << "the first told the time";
  EXPECT_TRUE(server.poll(seconds{0}));
  EXPECT_EQ(1, story.server.asked["/api/get_task"]);
}

TEST_F(server_line, tells_what_never_happened_from_what_may_have) {
  story.server.decide = [](auto const&, auto const&) {
    return small_agency::fate{.is_answered = false};
  };
  EXPECT_EQ(kind::silent, server.poll(seconds{0}).error().why);
}

TEST_F(server_line, long_result_goes_in_parts_that_may_be_lost) {
  auto const task = story.server.publish("query_av", {});
  auto const given = server.poll(seconds{0});
  ASSERT_TRUE(given && given->task);
  auto const text = std::string(700'000, 'x');
  auto const what = agent::outcome{.result = boost::json::value(text)};
  ASSERT_TRUE(server.report(*given->task, what, {}));
  EXPECT_EQ("\"" + text + "\"", story.server.uploaded.at(0));
  auto const& report = story.server.tasks.at(task).report;
  EXPECT_EQ(text.size() + 2, report.at("upload").at("bytes").to_number<std::size_t>());
  EXPECT_FALSE(report.contains("result"));
}

}  // namespace
}  // namespace chepiao::test
