#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <string>

#include "agency/host/names.h"
#include "agency/host/verbs.h"
#include "agency/host/words.h"
#include "platform/text/text.h"

namespace chepiao::host {
namespace {

std::string read_as(std::string_view typed) {
  auto out = std::string{};
  for (auto const& each : commands_in(typed)) {
    auto const found = recognise(each);
    out += out.empty() ? "" : ", ";
    out +=
        found ? std::string{found->what->word} + " [" + found->argument + "]" : found.error().line;
  }
  return out;
}

TEST(grammar, reads_what_agencies_type) {
  auto file = std::ifstream{CHEPIAO_SOURCE_DIR "/test/agency/host/grammar.txt"};
  auto checked = 0;
  for (auto line = std::string{}; std::getline(file, line);) {
    auto const arrow = line.find(" -> ");
    if (line.starts_with("# ") || arrow == std::string::npos) {
      continue;
    }
    EXPECT_EQ(read_as(line.substr(0, arrow)), trimmed(line.substr(arrow + 4))) << line;
    ++checked;
  }
  EXPECT_GT(checked, 40);
}

TEST(grammar, every_verb_is_there_once_and_explained) {
  auto seen = std::set<std::string_view>{};
  for (auto const& each : verbs()) {
    EXPECT_TRUE(seen.insert(each.word).second) << each.word;
    EXPECT_FALSE(each.en.empty() || each.zh.empty()) << each.word;
    auto const found = recognise(each.word);
    ASSERT_TRUE(found) << each.word;
    EXPECT_EQ(found->what->word, each.word);
  }
}

TEST(grammar, refuses_what_is_no_text) {
  EXPECT_FALSE(recognise("RMK \xFF"));
  EXPECT_FALSE(recognise(std::string_view{"RMK a\0b", 7}));
  EXPECT_FALSE(recognise(""));
}

TEST(names, one_by_one_and_by_family) {
  auto const people = people_in("1张三1李四CHD2ZHANG/JIAN/QIANG1NÚÑEZ/MARÍA MS");
  ASSERT_TRUE(people);
  ASSERT_EQ(people->size(), 5U);
  EXPECT_EQ((*people)[0].name, "张三");
  EXPECT_EQ((*people)[1].name, "李四");
  EXPECT_EQ((*people)[1].type, passenger_type::child);
  EXPECT_EQ((*people)[2].name, "ZHANG/JIAN");
  EXPECT_EQ((*people)[3].name, "ZHANG/QIANG");
  EXPECT_EQ((*people)[4].name, "NÚÑEZ/MARÍA");
  EXPECT_EQ(plain_name((*people)[4].name), "NÚÑEZ MARÍA");
}

TEST(names, refuses_what_is_not_counted) {
  for (auto const* text : {"", "张三", "1", "2张三", "3ZHANG/SAN/SI", "0张三", "1张三2"}) {
    EXPECT_FALSE(people_in(text)) << text;
  }
}

}  // namespace
}  // namespace chepiao::host
