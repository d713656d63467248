#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/catalog/timetable/gtfs_import_fixture.h"

namespace chepiao::gtfs_translations_test {
namespace {

using test::gtfs_import;
using testing::ElementsAre;
using testing::IsEmpty;

using gtfs_translations = gtfs_import;

constexpr auto kHeader = "table_name,field_name,language,translation,record_id,field_value\n";

TEST_F(gtfs_translations, name_stations_by_record_and_by_value) {
  put("translations.txt", std::string{kHeader} +
                              "stops,stop_name,en,By record,A,\n"
                              "stops,stop_name,en,By value,,Ahausen\n"
                              "stops,stop_name,zh-Hans,阿村,A,\n"
                              "stops,stop_name,EN-gb,Bee Village,,Bedorf\n"
                              "stops,stop_desc,en,A description,C,\n"
                              "routes,route_long_name,en,A route,C,\n");
  auto const made = import();
  auto const& stations = made.schedule.stations;
  EXPECT_EQ(stations[0].name, "Ahausen");
  EXPECT_EQ(stations[0].name_en, "By record");
  EXPECT_THAT(stations[0].other_names, ElementsAre("阿村"));
  EXPECT_EQ(stations[1].name_en, "Bee Village");
  EXPECT_EQ(stations[2].name_en, "");
  EXPECT_THAT(found(made.report), IsEmpty());
  EXPECT_EQ(made.report.ignored, 2U);
}

TEST_F(gtfs_translations, are_read_in_the_older_form) {
  put("translations.txt", "trans_id,lang,translation\nCelle,en,Zell\nCelle,ja,ツェレ\nIC,en,x\n");
  auto const made = import();
  EXPECT_EQ(made.schedule.stations[2].name_en, "Zell");
  EXPECT_THAT(made.schedule.stations[2].other_names, ElementsAre("ツェレ"));
  EXPECT_THAT(found(made.report), IsEmpty());
}

TEST_F(gtfs_translations, of_a_platform_count_if_it_has_the_name_of_its_station) {
  put("stops.txt",
      "stop_id,stop_name,parent_station\nSA,Ahausen,\nSB,Bedorf,\nA,Ahausen,SA\nB,Gleis 1,SB\n"
      "C,Celle,\n");
  put("translations.txt",
      std::string{kHeader} + "stops,stop_name,en,Ayhouse,A\nstops,stop_name,en,Track 1,B\n");
  auto const stations = import().schedule.stations;
  EXPECT_EQ(stations[0].name_en, "Ayhouse");
  EXPECT_EQ(stations[1].name_en, "");
}

TEST_F(gtfs_translations, leave_the_names_of_an_english_feed_as_english) {
  put("feed_info.txt", "feed_publisher_name,feed_lang\nNorth,en-US\n");
  put("translations.txt", std::string{kHeader} + "stops,stop_name,fr,Ahaus,A\n");
  auto const station = import().schedule.stations[0];
  EXPECT_EQ(station.name_en, "Ahausen");
  EXPECT_THAT(station.other_names, ElementsAre("Ahaus"));
}

TEST_F(gtfs_translations, that_are_wrong_are_reported) {
  put("translations.txt", std::string{kHeader} +
                              "stops,stop_name,en,First,A\nstops,stop_name,en,Second,A\n"
                              "stops,stop_name,en,Nowhere,X\nstops,stop_name,,No language,B\n");
  auto const made = import();
  EXPECT_EQ(made.schedule.stations[0].name_en, "First");
  EXPECT_THAT(found(made.report),
              ElementsAre("translations.txt:3 duplicate_translation",
                          "translations.txt:4 orphan_stop", "translations.txt:5 bad_language"));
}

TEST_F(gtfs_translations, that_cannot_be_read_do_not_stop_the_import) {
  put("translations.txt", "table_name,language\nstops,en\n");
  EXPECT_THAT(listed(import().report.notes),
              testing::Contains("translations.txt:0 missing_column"));
}

}  // namespace
}  // namespace chepiao::gtfs_translations_test
