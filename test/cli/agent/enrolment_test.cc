#include "cli/agent/enrolment.h"

#include <stdexcept>

#include "test/cli/agent/terminal_story.h"

namespace chepiao::test {
namespace {

TEST(enrolment, makes_this_machine_a_terminal) {
  auto story = terminal_story{};
  auto const line = agent::server_line::parts{.calls = story.server,
                                              .waiting = story.waiting,
                                              .time = story.desk.time,
                                              .chance = story.desk.chance};
  agent::enrol(story.folder.path(), "https://agency.example", "a code", line, story.disk);
  auto const who = agent::read_identity(story.folder.path(), story.disk);
  EXPECT_EQ("https://agency.example", who.server);
  EXPECT_EQ("17", who.id);
  EXPECT_EQ(small_agency::kSecret, who.secret);

  story.server.offered = {{"terminalId", "18\"\nserver = \"https://evil.example"}, {"secret", "x"}};
  EXPECT_THROW(
      agent::enrol(story.folder.path(), "https://agency.example", "a code", line, story.disk),
      std::runtime_error);
  EXPECT_EQ("17", agent::read_identity(story.folder.path(), story.disk).id);
}

TEST(enrolment, wants_a_server_that_keeps_secrets) {
  EXPECT_NO_THROW(agent::check_server("https://agency.example:8443", false));
  EXPECT_NO_THROW(agent::check_server("http://127.0.0.1:8080", false));
  EXPECT_NO_THROW(agent::check_server("http://agency.example", true));
  for (auto const* url : {"http://agency.example", "https://agency.example/", "agency.example",
                          "ftp://agency.example", ""}) {
    EXPECT_THROW(agent::check_server(url, false), std::runtime_error) << url;
  }
}

}  // namespace
}  // namespace chepiao::test
