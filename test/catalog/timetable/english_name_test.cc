#include "catalog/timetable/english_name.h"

#include <gtest/gtest.h>

namespace chepiao::english_name_tests {
namespace {

station chinese(char const* name, char const* pinyin, char const* initials, char const* city = "") {
  return {
      .code = "X", .name = name, .pinyin = pinyin, .initials = initials, .city = city, .zone = {}};
}

TEST(english_name, is_that_of_the_feed) {
  auto harbin = chinese("哈尔滨西", "haerbinxi", "hebx", "哈尔滨");
  EXPECT_EQ(english_name(harbin), "Ha'erbin West");
  harbin.name_en = "Harbin West";
  EXPECT_EQ(english_name(harbin), "Harbin West");
}

TEST(english_name, translates_a_compass_point_that_follows_a_name) {
  EXPECT_EQ(english_name(chinese("北京南", "beijingnan", "bjn")), "Beijing South");
  EXPECT_EQ(english_name(chinese("济南东", "jinandong", "jnd", "济南")), "Jinan East");
  EXPECT_EQ(english_name(chinese("济南", "jinan", "jn", "济南")), "Jinan");
  EXPECT_EQ(english_name(chinese("淮北", "huaibei", "hb")), "Huaibei");
}

TEST(english_name, sets_the_city_apart) {
  EXPECT_EQ(english_name(chinese("上海虹桥", "shanghaihongqiao", "shhq", "上海市")),
            "Shanghai Hongqiao");
  EXPECT_EQ(english_name(chinese("上海虹桥", "shanghaihongqiao", "shhq")), "Shanghaihongqiao");
  EXPECT_EQ(english_name(chinese("大兴机场", "daxingjichang", "dxjc", "北京")), "Daxing Airport");
  EXPECT_EQ(derived_city_name(chinese("西安北", "xianbei", "xab", "西安")), "Xi'an");
  EXPECT_EQ(derived_city_name(chinese("汉口", "hankou", "hk", "武汉")), "");
}

TEST(english_name, marks_a_syllable_that_begins_with_a_vowel) {
  EXPECT_EQ(english_name(chinese("西安", "xian", "x")), "Xi'an");
  EXPECT_EQ(english_name(chinese("延安", "yanan", "ya")), "Yan'an");
  EXPECT_EQ(english_name(chinese("西安北", "Xī'ān Běi", "")), "Xi'an North");
}

TEST(english_name, keeps_pinyin_whole_that_does_not_fit_the_name) {
  EXPECT_EQ(english_name(chinese("北京南", "bjs", "", "北京")), "Bjs");
}

TEST(english_name, is_the_own_name_without_pinyin) {
  EXPECT_EQ(english_name(chinese("左營", "左營", "")), "左營");
  EXPECT_EQ(english_name(chinese("左營", "", "")), "左營");
  EXPECT_EQ(english_name(chinese("Zürich HB", "zurich hb", "zh")), "Zürich HB");
}

}  // namespace
}  // namespace chepiao::english_name_tests
