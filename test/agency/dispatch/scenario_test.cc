#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include <gtest/gtest.h>

#include "agency/dispatch/codec.h"
#include "test/agency/dispatch/story.h"

namespace chepiao {
namespace {

std::filesystem::path folder() {
  return std::filesystem::path{CHEPIAO_SOURCE_DIR} / "test" / "scenario" / "agency";
}

std::vector<std::string> stories() {
  auto names = std::vector<std::string>{};
  for (auto const& entry : std::filesystem::directory_iterator{folder()}) {
    if (entry.path().extension() == ".txt") {
      names.push_back(entry.path().stem().string());
    }
  }
  std::ranges::sort(names);
  return names;
}

std::string text_of(std::string const& name) {
  auto file = std::ifstream{folder() / (name + ".txt"), std::ios::binary};
  return {std::istreambuf_iterator<char>{file}, {}};
}

class agency_scenario : public testing::TestWithParam<std::string> {};

TEST_P(agency_scenario, happens_as_told) {
  auto told = test::agency_story{text_of(GetParam())};
  for (auto const& wrong : told.run()) {
    ADD_FAILURE() << GetParam() << ".txt " << wrong;
  }
  auto const saved = told.desk().saved();
  auto const& history = told.desk().history;
  EXPECT_EQ(test::bytes_of(test::folded(history)), saved);
  EXPECT_EQ(test::bytes_of(test::reloaded(saved)), saved);
  EXPECT_EQ(agency::decode(agency::encode(history)), history);
}

INSTANTIATE_TEST_SUITE_P(all, agency_scenario, testing::ValuesIn(stories()), [](auto const& told) {
  return told.param;
});

TEST(agency_story, says_what_did_not_happen_as_told) {
  auto told = test::agency_story{
      "terminal P1 BJP001\nP1 asks → nothing\nalice wants query_av → T1 waits\nalice sings\n"};
  auto const wrong = told.run();
  ASSERT_EQ(wrong.size(), 2U);
  EXPECT_EQ(wrong[0], "line 3: alice wants query_av → T1 waits\n  got T1 at P1");
  EXPECT_EQ(wrong[1], "line 4: alice sings: I do not understand sings");
}

}  // namespace
}  // namespace chepiao
