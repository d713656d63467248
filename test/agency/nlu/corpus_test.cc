#include <algorithm>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/nlu/proposal.h"
#include "test/agency/nlu/demo_railway.h"

namespace chepiao::intents::test {
namespace {

namespace json = boost::json;

std::string text_of(json::array const& people) {
  auto out = std::string{};
  for (auto const& each : people) {
    auto const& one = each.as_object();
    out += out.empty() ? "" : ",";
    out += one.at("name").as_string();
    if (auto const* const number = one.if_contains("idNo")) {
      auto const* const type = one.if_contains("idType");
      out += fmt::format("({}{})", type != nullptr ? std::string{type->as_string()} + " " : "",
                         std::string{number->as_string()});
    }
  }
  return out;
}

std::string listed(char const* name, std::vector<std::string> const& all) {
  return all.empty() ? std::string{} : fmt::format(" {}: {}", name, fmt::join(all, ","));
}

std::string text_of(proposal const& p) {
  auto out = std::string{offices::name_of(p.type)};
  auto const parameters = json::parse(p.parameters);
  for (auto const& each : parameters.as_object()) {
    out += fmt::format(" {}={}", std::string{each.key()},
                       each.value().is_array() ? text_of(each.value().as_array())
                                               : std::string{each.value().as_string()});
  }
  return out + listed("needs", p.missing) + listed("unused", p.unused);
}

std::string understood(std::string const& said) {
  auto out = std::string{};
  for (auto const& each : propose(said, demo_railway())) {
    out += (out.empty() ? "" : " | ") + text_of(each);
  }
  return out.empty() ? "nothing" : out;
}

TEST(corpus, is_understood_as_it_says) {
  constexpr auto kSentencesLeast = 150;
  constexpr auto kMeans = std::string_view{" = "};
  auto in = std::ifstream{CHEPIAO_SOURCE_DIR "/test/agency/nlu/corpus.txt"};
  auto sentences = 0;
  for (auto line = std::string{}; std::getline(in, line);) {
    auto const at = line.find(kMeans);
    if (line.starts_with('#') || line.empty()) {
      continue;
    }
    ASSERT_NE(at, std::string::npos) << line;
    EXPECT_EQ(understood(line.substr(0, at)), line.substr(at + kMeans.size()))
        << line.substr(0, at);
    ++sentences;
  }
  EXPECT_GE(sentences, kSentencesLeast);
}

// Whatever bytes come, an answer does, and it is one that can be shown.
TEST(propose, takes_any_text) {
  auto rng = chepiao::test::seeded_rng{11};
  auto const pieces = std::vector<std::string>{
      "北京", "到",   "上海", "明天", "G1", "二等座", "张三", "取消", "KQ7F3M",
      "2张",  "\xE5", "\xFF", " ",    "-",  "/",      "一",   "十",   "次",
      "12月", "下周", "for ", "to ",  "G",  "９",     "。",   "\n"};
  for (auto i = 0; i < 3'000; ++i) {
    auto said = std::string{};
    for (auto left = rng.below(14); left > 0; --left) {
      said += pieces[rng.below(pieces.size())];
    }
    auto const all = propose(said, demo_railway());
    EXPECT_LE(all.size(), kProposalsMax);
    for (auto const& each : all) {
      EXPECT_TRUE(json::parse(each.parameters).is_object()) << said;
    }
  }
  EXPECT_LE(propose(std::string(1'000'000, 'x'), demo_railway()).size(), kProposalsMax);
}

}  // namespace
}  // namespace chepiao::intents::test
