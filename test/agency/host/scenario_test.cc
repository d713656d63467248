#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <string>
#include <vector>

#include "test/agency/host/host_desk.h"

// Stories of test/agency/host/scenario: what somebody types, and the screen that comes back.
//   wang> AV:BJPSHH/25NOV     who types what
//   ...                       the screen, line by line
//   ! after 11min             time passes
//   ! BJP001 pays in 2000     yuan
//   ! restart                 the program ends and starts again
// What {pnr}, {other}, {order}, {order2} and {t1} to {t9} stand for is learnt where they appear
// first, and has to be the same from there on.

namespace chepiao::test {
namespace {

struct step {
  std::string who;  // "!": something happens
  std::string what;
  std::vector<std::string> screen;
};

std::vector<step> read_story(std::filesystem::path const& path) {
  auto file = std::ifstream{path};
  auto out = std::vector<step>{};
  for (auto line = std::string{}; std::getline(file, line);) {
    auto const prompt = line.find("> ");
    if (line.empty() || line.starts_with("# ")) {
      continue;
    }
    if (line.starts_with("! ")) {
      out.push_back({.who = "!", .what = line.substr(2), .screen = {}});
    } else if (line.starts_with("wang> ") || line.starts_with("li> ")) {
      out.push_back({.who = line.substr(0, prompt), .what = line.substr(prompt + 2), .screen = {}});
    } else {
      out.back().screen.push_back(line);
    }
  }
  return out;
}

class story {
 public:
  void play(step const& s) {
    if (s.who == "!") {
      return happen(s.what);
    }
    auto const user = s.who == "wang" ? host_desk::kWang : host_desk::kLi;
    auto const shown = desk_.type(user, filled(s.what)).text;
    auto expected = std::string{};
    for (auto const& line : s.screen) {
      expected += (expected.empty() ? "" : "\n") + line;
    }
    learn(expected, shown);
    as_it_went_ += s.who + "> " + s.what + "\n" + named(shown) + "\n";
    EXPECT_EQ(filled(expected), shown) << "after " << s.who << "> " << s.what;
  }

  std::string const& as_it_went() const { return as_it_went_; }

 private:
  void happen(std::string const& what) {
    as_it_went_ += "! " + what + "\n";
    auto found = std::smatch{};
    if (std::regex_match(what, found, std::regex{"after (\\d+)min"})) {
      desk_.advance(seconds{60 * std::stoll(found[1])});
    } else if (std::regex_match(what, found, std::regex{"(BJP001|SHH002) pays in (\\d+)"})) {
      desk_.pay_in(found[1] == "BJP001" ? 101 : 102, 100 * std::stoll(found[2]));
    } else if (what == "restart") {
      desk_.restart();
    } else {
      FAIL() << "nobody knows what this is: " << what;
    }
  }

  static void replace(std::string& text, std::string const& from, std::string const& to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
      text.replace(at, from.size(), to);
    }
  }
  std::string filled(std::string text) const {
    for (auto const& [name, value] : known_) {
      replace(text, name, value);
    }
    return text;
  }
  std::string named(std::string text) const {
    for (auto const& [name, value] : known_) {
      replace(text, value, name);
    }
    return text;
  }

  // Each name stands for what is there where it is first expected.
  void learn(std::string const& expected, std::string const& shown) {
    static auto const names = std::regex{"\\{(pnr|other|order2?|t[1-9])\\}"};
    auto text = filled(expected);
    for (auto found = std::smatch{}; std::regex_search(text, found, names);
         text = filled(expected)) {
      auto const begin = static_cast<std::size_t>(found.position());
      auto const kind = found[1].str();
      auto const size = kind.starts_with("order") ? 32U : kind.starts_with('t') ? 14U : 6U;
      known_[found[0]] = begin < shown.size() ? shown.substr(begin, size) : "(nothing)";
    }
  }

  host_desk desk_;
  std::string as_it_went_;
  std::map<std::string, std::string> known_;
};

class host_story : public testing::TestWithParam<std::string> {};

TEST_P(host_story, goes_as_it_is_written) {
  auto const steps = read_story(CHEPIAO_SOURCE_DIR "/test/agency/host/scenario/" + GetParam() + ".txt");
  ASSERT_FALSE(steps.empty());
  auto told = story{};
  for (auto const& each : steps) {
    told.play(each);
  }
  if (HasFailure()) {
    ADD_FAILURE() << "This is how it went:\n" << told.as_it_went();
  }
}

std::vector<std::string> all_stories() {
  auto out = std::vector<std::string>{};
  for (auto const& each :
       std::filesystem::directory_iterator{CHEPIAO_SOURCE_DIR "/test/agency/host/scenario"}) {
    out.push_back(each.path().stem());
  }
  std::ranges::sort(out);
  return out;
}

INSTANTIATE_TEST_SUITE_P(all, host_story, testing::ValuesIn(all_stories()), [](auto const& named) {
  return named.param;
});

}  // namespace
}  // namespace chepiao::test
