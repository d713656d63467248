#include "sales/booking/orders/student_trips.h"

#include <vector>

#include <gtest/gtest.h>

namespace chepiao {
namespace {

service_day on(std::string_view text) {
  return parse_service_day(text).value();
}

int trips(std::vector<service_day> const& days, std::string_view year_of, int days_of_trip = 5) {
  return trips_in(days, academic_year_of(on(year_of)), days_of_trip);
}

TEST(academic_year, begins_in_october) {
  auto const autumn = academic_year_of(on("2026-10-01"));
  EXPECT_EQ(autumn.first, on("2026-10-01"));
  EXPECT_EQ(autumn.last, on("2027-09-30"));
  auto const summer = academic_year_of(on("2026-09-30"));
  EXPECT_EQ(summer.first, on("2025-10-01"));
  EXPECT_EQ(summer.last, on("2026-09-30"));
  EXPECT_EQ(academic_year_of(on("2027-02-28")).first, autumn.first);
}

TEST(student_trips, join_what_begins_within_five_days) {
  EXPECT_EQ(trips({}, "2026-11-01"), 0);
  EXPECT_EQ(trips({on("2026-11-01"), on("2026-11-01")}, "2026-11-01"), 1);
  EXPECT_EQ(trips({on("2026-11-01"), on("2026-11-06")}, "2026-11-01"), 1);
  EXPECT_EQ(trips({on("2026-11-01"), on("2026-11-07")}, "2026-11-01"), 2);
}

TEST(student_trips, do_not_grow_from_day_to_day) {
  EXPECT_EQ(trips({on("2026-11-01"), on("2026-11-05"), on("2026-11-09")}, "2026-11-01"), 2);
}

TEST(student_trips, of_another_year_do_not_count) {
  auto const days = std::vector{on("2026-09-30"), on("2026-10-01"), on("2027-10-01")};
  EXPECT_EQ(trips(days, "2026-09-01"), 1);
  EXPECT_EQ(trips(days, "2026-10-02"), 1);
  EXPECT_EQ(trips(days, "2027-10-02"), 1);
}

}  // namespace
}  // namespace chepiao
