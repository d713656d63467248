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
#include "platform/text/json_members.h"
#include "test/agency/nlu/demo_railway.h"

namespace chepiao::intents::test {
namespace {

namespace json = boost::json;

std::string text_of(json::array const& people) {
  auto out = std::string{};
  for (auto const& each : people) {
    auto const& one = each.as_object();
    out += out.empty() ? "" : ",";
    out += one.contains("name") ? one.at("name").as_string() : "?";
    if (auto const* const number = one.if_contains("idNo")) {
      auto const* const type = one.if_contains("idType");
      out += fmt::format("({}{})", type != nullptr ? std::string{type->as_string()} + " " : "",
                         std::string{number->as_string()});
    }
    for (auto const* const name : {"type", "birthday"}) {
      if (auto const* const value = one.if_contains(name); value != nullptr && *value != "ADT") {
        out += fmt::format(":{}", std::string{value->as_string()});
      }
    }
    for (auto const& extra : array_at(one, "extras")) out += "+" + std::string{extra.as_string()};
  }
  return out;
}

std::string segments_text(json::array const& segments) {
  auto out = std::string{};
  for (auto const& segment : segments) {
    auto values = std::vector<std::string>{};
    for (auto const& each : segment.as_object()) {
      values.emplace_back(each.value().as_string());
    }
    out += fmt::format(" [{}]", fmt::join(values, " "));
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
    if (each.key() == "kind") {
      out += fmt::format(" {}", std::string{each.value().as_string()});
      continue;
    }
    if (each.value().is_bool()) {
      out += fmt::format(" {}={}", std::string{each.key()}, each.value().get_bool());
      continue;
    }
    if (each.key() == "segments") {
      out += segments_text(each.value().as_array());
      continue;
    }
    out += fmt::format(" {}={}", std::string{each.key()},
                       each.value().is_array() ? text_of(each.value().as_array())
                                               : std::string{each.value().as_string()});
  }
  return out + listed("needs", p.missing) + listed("unused", p.unused);
}

std::string understood(std::string const& said, surroundings const& around) {
  auto out = std::string{};
  auto const meaning = propose(said, around);
  if (meaning.asks) {
    out = fmt::format("ask {}: {}", wording_of(*meaning.asks).code,
                      fmt::join(meaning.asks->words, ","));
  }
  for (auto const& each : meaning.proposals) {
    out += (out.empty() ? "" : " | ") + text_of(each);
  }
  return out.empty() ? "nothing" : out;
}

surroundings with_offices(bool rail, bool air) {
  auto out = demo_railway();
  out.books_rail = rail;
  out.books_air = air;
  return out;
}

// Returns the number of sentences.
int check_corpus(std::string const& file, surroundings const& around) {
  constexpr auto kMeans = std::string_view{" = "};
  auto in = std::ifstream{CHEPIAO_SOURCE_DIR "/test/agency/nlu/" + file};
  auto sentences = 0;
  for (auto line = std::string{}; std::getline(in, line);) {
    auto const at = line.find(kMeans);
    if (line.starts_with('#') || line.empty()) {
      continue;
    }
    if (at == std::string::npos) {
      ADD_FAILURE() << line;
      continue;
    }
    auto said = line.substr(0, at);
    for (auto end = said.find("\\n"); end != std::string::npos; end = said.find("\\n")) {
      said.replace(end, 2, "\n");
    }
    EXPECT_EQ(understood(said, around), line.substr(at + kMeans.size())) << said;
    ++sentences;
  }
  return sentences;
}

TEST(corpus, is_understood_as_it_says) {
  EXPECT_GE(check_corpus("corpus.txt", demo_railway()), 150);
}

TEST(corpus, of_flights_is_understood_without_a_timetable) {
  EXPECT_GE(check_corpus("flight_corpus.txt", air_only()), 100);
}

surroundings with_offers() {
  auto out = demo_railway();
  out.offers = {{offer_kind::passenger_type, {"adult", "成人", "Adult"}},
                {offer_kind::passenger_type, {"child", "儿童", "Child"}},
                {offer_kind::passenger_type, {"student", "学生", "Student"}},
                {offer_kind::passenger_type, {"over65", "长者", "Over 65"}},
                {offer_kind::fare, {"saver", "特惠票", "Saver"}},
                {offer_kind::fare, {"flex", "灵活票", "Flex"}},
                {offer_kind::fare, {"cancel", "取消", "Return"}},
                {offer_kind::extra, {"cycle", "自行车", "Cycle space"}},
                {offer_kind::extra, {"meal", "盒饭", "Meal"}, 2}};
  return out;
}

TEST(corpus, of_refunds_changes_and_options_is_understood) {
  EXPECT_GE(check_corpus("offer_corpus.txt", with_offers()), 60);
}

TEST(propose, has_no_offers_of_its_own) {
  EXPECT_EQ(understood("订明天G1 张三 学生票 特惠票 自行车", demo_railway()),
            "ask not_offered: 学生票,特惠票,自行车 | book_pnr date=2026-12-21 train=G1 "
            "passengers=张三 needs: from,to,class,passengers[0].idNo unused: 学生票,特惠票,自行车");
}

TEST(propose, leaves_flights_without_changes_and_the_refund_flag) {
  EXPECT_EQ(understood("KQ7F3M 改签到明天", air_only()), "ask unsupported: 改签");
  EXPECT_EQ(understood("KQ7F3M 全部退票", air_only()), "cancel_pnr pnr=KQ7F3M");
}

TEST(propose, lets_the_offices_decide_where_the_words_do_not) {
  auto const by_rail = std::string{"query_av from=BJP to=SHH date=2026-12-21"};
  auto const by_air = std::string{"query_av air [BJS SHA 2026-12-21]"};
  EXPECT_EQ(understood("明天北京到上海", with_offices(true, false)), by_rail);
  EXPECT_EQ(understood("明天北京到上海", with_offices(false, true)), by_air);
  EXPECT_EQ(understood("明天北京到上海", with_offices(true, true)), by_rail + " | " + by_air);
  EXPECT_TRUE(understood("明天北京到东京", with_offices(true, true)).starts_with("query_av air"));
  EXPECT_EQ(understood("KQ7F3M出票", with_offices(true, true)), "issue_ticket pnr=KQ7F3M");
  EXPECT_EQ(understood("查HU7181", with_offices(true, false)), "extract_pnr pnr=HU7181");
}

TEST(propose, follows_the_words_whatever_the_offices_are) {
  EXPECT_EQ(understood("查明天北京到上海的航班 CA1501", with_offices(true, false)),
            "query_av air [BJS SHA 2026-12-21 CA1501]");
  EXPECT_EQ(understood("明天北京到上海CA1501", with_offices(true, false)),
            "query_av air [BJS SHA 2026-12-21 CA1501]");
  EXPECT_EQ(understood("查明天北京到上海的火车票", with_offices(false, true)),
            "query_av from=BJP to=SHH date=2026-12-21");
  EXPECT_EQ(understood("明天G1还有票吗", with_offices(false, true)),
            "query_av from=VNP to=AOH date=2026-12-21 train=G1");
  EXPECT_EQ(understood("明天北京到上海的高铁", air_only()), "nothing");
}

TEST(propose, has_no_write_with_an_unknown_word_anywhere) {
  auto const writes = [](std::string const& said) {
    return std::ranges::any_of(propose(said, with_offices(true, true)).proposals,
                               [](proposal const& each) { return !agency::is_read(each.type); });
  };
  for (std::string const said : {" KQ7F3M 出票 ", " 取消 KQ7F3M 张三 ", " cancel KQ7F3M ",
                                 " 订 明天 北京到上海 G1 张三 ", " KQ7F3M 授权 SHA001 "}) {
    ASSERT_TRUE(writes(said)) << said;
    for (auto at = said.find(' '); at != std::string::npos; at = said.find(' ', at + 1)) {
      for (auto const* const word : {" 酌情", " 周转", " 高价", " partly", " Roughly", " ❌"}) {
        EXPECT_FALSE(writes(std::string{said}.insert(at, word))) << said << word << at;
      }
    }
  }
}

// Whatever bytes come, an answer does, and it is one that can be shown.
TEST(propose, takes_any_text) {
  auto rng = chepiao::test::seeded_rng{11};
  auto const pieces = std::vector<std::string>{
      "北京",  "到",         "上海",   "明天", "G1",   "二等座", "张三", "取消",    "KQ7F3M",
      "2张",   "\xE5",       "\xFF",   " ",    "-",    "/",      "一",   "十",      "次",
      "12月",  "下周",       "for ",   "to ",  "G",    "９",     "。",   "\n",      "飞",
      "经",    "回",         "往返",   "PEK",  "SHA",  "CA1501", "国航", "儿童",    "2大",
      "ZHANG", "2018-05-01", "护照",   "编码", "Y",    "舱",     "中转", "25DEC26", ",",
      "不要",  "不对",       "除了",   "保留", "除外", "出票",   "订",   "腊月",    "初",
      "以内",  "AV ",        "not ",   "月底", "?",    "é",      "改签", "改到",    "学生票",
      "带",    "自行车",     "特惠票", "两张", "(",    "和",     "李四"};
  auto around = with_offers();
  around.books_air = true;
  for (auto i = 0; i < 3'000; ++i) {
    auto said = std::string{};
    for (auto left = rng.below(14); left > 0; --left) {
      said += pieces[rng.below(pieces.size())];
    }
    auto const all = propose(said, around).proposals;
    EXPECT_LE(all.size(), kProposalsMax);
    for (auto const& each : all) {
      EXPECT_TRUE(json::parse(each.parameters).is_object()) << said;
    }
  }
  EXPECT_EQ(understood("取消KQ7F3M" + std::string(kSaidMax, ' ') + "的回程", air_only()),
            "nothing");
}

}  // namespace
}  // namespace chepiao::intents::test
