#include "catalog/timetable/service_mode.h"

#include <initializer_list>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "catalog/timetable/timetable_wire.h"
#include "test/catalog/timetable/gtfs_import_fixture.h"

namespace chepiao::test {
namespace {

class service_modes : public gtfs_import {
 protected:
  timetable with_route_type(int type) {
    put("routes.txt", fmt::format("route_id,route_short_name,route_type\nR1,IC,{}\n", type));
    return import().schedule;
  }
};

TEST_F(service_modes, follow_basic_and_extended_route_types) {
  auto const expect = [&](transport_mode mode, std::initializer_list<int> types) {
    for (auto const type : types) {
      EXPECT_EQ(mode_of(with_route_type(type), service_id{0}), mode) << type;
    }
  };
  expect(transport_mode::rail, {0, 1, 2, 12, 100, 109, 400, 900});
  expect(transport_mode::bus, {3, 11, 200, 209, 700, 714, 800, 1501});
  expect(transport_mode::ferry, {4, 1000, 1200, 1502});
}

TEST_F(service_modes, are_stored_only_if_stated) {
  auto schedule = with_route_type(3);
  EXPECT_FALSE(decode_timetable(encode_timetable(schedule, 0)).services[0].mode);
  schedule.services[0].mode = transport_mode::ferry;
  EXPECT_EQ(mode_of(decode_timetable(encode_timetable(schedule, 0)), service_id{0}),
            transport_mode::ferry);
}

TEST_F(service_modes, follow_the_kind_or_the_vehicle_without_a_route) {
  auto schedule = with_route_type(3);
  schedule.routes.clear();
  auto& run = schedule.services[0];
  auto& vehicle = schedule.formations[run.formation];
  EXPECT_EQ(mode_of(schedule, run), transport_mode::bus);
  vehicle.name = "Setra";
  EXPECT_EQ(mode_of(schedule, run), transport_mode::bus);
  vehicle.name = "business";
  vehicle.coaches.push_back({"02", "SW"});
  EXPECT_EQ(mode_of(schedule, run), transport_mode::rail);
  run.kind = "Ferry";
  EXPECT_EQ(mode_of(schedule, run), transport_mode::ferry);
}

TEST_F(service_modes, are_the_main_one_where_nothing_is_known) {
  auto const schedule = with_route_type(4);
  EXPECT_EQ(mode_of(schedule, service{}), transport_mode::ferry);
  EXPECT_EQ(mode_of(schedule, service_id{99}), transport_mode::ferry);
}

}  // namespace
}  // namespace chepiao::test
