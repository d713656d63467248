#include "catalog/timetable/place_index.h"

#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/timetable/position.h"

namespace chepiao::place_index_tests {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

station stop(char const* code,
             char const* name,
             char const* pinyin = "",
             char const* initials = "",
             char const* city = "") {
  return {
      .code = code, .name = name, .pinyin = pinyin, .initials = initials, .city = city, .zone = {}};
}

std::vector<station> sample_stations() {
  auto munich = stop("MUC", "München Hbf");
  munich.name_en = "Munich Central";
  munich.other_names = {"Monaco di Baviera", "慕尼黑"};
  return {stop("BJP", "北京", "beijing", "bj", "北京"),
          stop("VNP", "北京南", "beijingnan", "bjn", "北京"),
          stop("IZQ", "广州南", "guangzhounan", "gzn", "广州"),
          stop("XAY", "西安", "xian", "xa", "西安"),
          stop("SZH", "苏州", "suzhou", "sz", "苏州"),
          stop("OXH", "宿州", "suzhou", "sz", "宿州"),
          stop("FYS", "福州南", "fuzhounan", "fzn", "福州"),
          stop("FZG", "抚州", "fuzhou", "fz", "抚州"),
          stop("BJN", "沙市", "shashi", "ss"),
          stop("JNK", "济南", "jinan", "jn"),
          stop("JAS", "晋安", "jinan", "ja"),
          stop("LHV", "吕梁", "lvliang", "ll"),
          stop("ZUY", "左營"),
          stop("STG", "St. Gallen"),
          stop("ZRH", "Zürich HB", "", "", "Zürich"),
          stop("MST", "Münster"),
          stop("MUN", "Munster"),
          stop("FRA", "Frankfurt (Main) Hbf"),
          stop("OAK", "Oakville Station"),
          stop("BKK", "หัวหิน"),
          munich};
}

class station_resolver : public testing::Test {
 protected:
  // The codes of the stations that the text resolves to, with spaces between.
  std::string resolved(std::string_view text) const {
    auto out = std::string{};
    for (auto const id : index.resolve(text).value_or(place_match{}).stations) {
      out += (out.empty() ? "" : " ") + stations[position(id)].code;
    }
    return out;
  }
  std::vector<std::string> searched(std::string_view text) const {
    auto out = std::vector<std::string>{};
    for (auto const id : index.search(text, 20)) {
      out.push_back(stations[position(id)].code);
    }
    return out;
  }
  std::vector<std::string> suggested(std::string_view text) const {
    auto out = std::vector<std::string>{};
    for (auto const& place : index.suggest(text)) {
      out.push_back(place.name);
    }
    return out;
  }

  std::vector<station> stations = sample_stations();
  place_index index{stations};
};

TEST_F(station_resolver, finds_a_station_however_it_is_written) {
  auto const spellings = std::vector<std::pair<char const*, std::vector<char const*>>>{
      {"VNP",
       {"北京南站", "北京 南", "北京\u3000南", "北京南火车站", "北京（南）", "Beijing Nan",
        "BEIJING-SOUTH", "Beijing South Railway Station", "Ｂｅｉｊｉｎｇｎａｎ", "Běijīng Nán",
        "vnp", "ＶＮＰ", "北京南\u200B"}},
      {"BJP", {"北京站", "北京火车站", "北京車站", "Beijing Station"}},
      {"IZQ", {"廣州南", "廣州南站", "Guangzhou"}},
      {"XAY", {"Xi'an", "Xi’an", "xi an", "XIAN"}},
      {"LHV", {"Lüliang", "呂梁"}},
      {"ZUY", {"左营", "左營站"}},
      {"STG", {"St Gallen", "st.gallen", "Sankt Gallen", "Saint-Gallen", "Bahnhof St. Gallen"}},
      {"ZRH", {"Zurich", "Zuerich", "ZÜRICH", "Zu\u0308rich", "zuerich hb"}},
      {"MUC", {"Munich Central", "Muenchen Hauptbahnhof", "monaco di baviera", "慕尼黑"}},
      {"OAK", {"Oakville", "Oakville train station"}},
      {"BKK", {"หัว หิน"}},
  };
  for (auto const& [code, texts] : spellings) {
    for (auto const* text : texts) {
      EXPECT_EQ(resolved(text), code) << text;
      EXPECT_THAT(searched(text), Contains(code)) << text;
    }
  }
}

TEST_F(station_resolver, takes_a_city_for_all_its_stations) {
  for (auto const* text : {"北京", "北京市", "Beijing", "bei jing"}) {
    EXPECT_EQ(resolved(text), "BJP VNP") << text;
    EXPECT_THAT(searched(text), ElementsAre("BJP", "VNP")) << text;
  }
  EXPECT_EQ(index.resolve("廣州市").value().name_en, "Guangzhou");
}

TEST_F(station_resolver, prefers_an_exact_code_or_name) {
  EXPECT_EQ(resolved("BJN"), "BJN");
  EXPECT_EQ(resolved("Münster"), "MST");
  EXPECT_EQ(resolved("Munster"), "MUN");
  EXPECT_EQ(resolved("Jinan"), "JNK");
  EXPECT_EQ(resolved("Jin'an"), "JAS");
  EXPECT_EQ(resolved("沙市"), "BJN");
  EXPECT_EQ(searched("Munster").at(0), "MUN");
}

TEST_F(station_resolver, does_not_choose_between_places_that_are_spelled_alike) {
  auto const cases = std::vector<std::pair<char const*, std::vector<std::string>>>{
      {"Suzhou", {"苏州", "宿州"}},         {"Suzhou Station", {"苏州", "宿州"}},
      {"Fuzhou Station", {"福州", "抚州"}}, {"jinan", {"济南", "晋安"}},
      {"munster", {"Münster", "Munster"}},  {"bjn", {"沙市", "北京南"}},
  };
  for (auto const& [text, names] : cases) {
    EXPECT_EQ(resolved(text), "") << text;
    EXPECT_THAT(suggested(text), testing::UnorderedElementsAreArray(names)) << text;
  }
}

TEST_F(station_resolver, suggests_what_it_does_not_resolve) {
  auto const cases = std::vector<std::pair<char const*, char const*>>{
      {"广州站", "广州南"},  // another station than 广州南
      {"北京高铁站", "北京"},
      {"gzn", "广州南"},
      {"广洲南站", "广州南"},
      {"Beijng South", "北京南"},
      {"Frankfurt Hbf", "Frankfurt (Main) Hbf"},
      {"Frankfrut", "Frankfurt (Main) Hbf"},
      {"北京\xE5\x8D", "北京"},
  };
  for (auto const& [text, name] : cases) {
    EXPECT_EQ(resolved(text), "") << text;
    EXPECT_THAT(suggested(text), Contains(name)) << text;
  }
}

TEST_F(station_resolver, finds_nothing_for_a_text_that_names_nothing) {
  for (auto const& text : std::vector<std::string>{"", " ", "()", "Nowhere", "หวหนน", "\xFF",
                                                   "北京" + std::string(300, ' ')}) {
    EXPECT_EQ(resolved(text), "") << text;
    EXPECT_THAT(searched(text), IsEmpty()) << text;
  }
  EXPECT_THAT(suggested("Nowhere"), IsEmpty());
  EXPECT_THAT(suggested("()"), IsEmpty());
}

TEST_F(station_resolver, gives_each_place_a_code_that_resolves_to_it) {
  for (auto const* text : {"Suzhou", "北京站", "bjn", "munster", "Zuerich"}) {
    auto const places = index.named(text);
    ASSERT_THAT(places, testing::Not(IsEmpty())) << text;
    for (auto const& place : places) {
      EXPECT_EQ(index.resolve(place.code).value().stations, place.stations) << text;
    }
  }
}

TEST_F(station_resolver, leaves_codes_out_of_running_text) {
  EXPECT_THAT(index.called("oak"), IsEmpty());
  EXPECT_EQ(index.called("oakville").at(0).code, "OAK");
}

TEST(stations_of_one_name, are_one_place) {
  auto const stations = std::vector{stop("1", "Köln Hbf"), stop("2", "Köln Hbf")};
  auto const place = place_index{stations}.resolve("koeln hbf").value();
  EXPECT_EQ(place.code, "Köln Hbf");
  EXPECT_THAT(place.stations, UnorderedElementsAre(station_id{0}, station_id{1}));
}

}  // namespace
}  // namespace chepiao::place_index_tests
