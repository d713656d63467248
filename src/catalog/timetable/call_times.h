#pragma once

// Comparison of the times of two versions of a train.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"

namespace chepiao {

inline constexpr auto kDayLengthS = std::int32_t{86'400};

// A call has at least one of the two times, which then stands for both.
constexpr std::int32_t arrival_s(call const& c) {
  return c.arrives_s != kNoTime ? c.arrives_s : c.departs_s;
}
constexpr std::int32_t departure_s(call const& c) {
  return c.departs_s != kNoTime ? c.departs_s : c.arrives_s;
}

void shift_times(std::span<call>, std::int32_t by_s);

// Whether passengers see the same stations and times. Formats differ in what they write for the
// arrival at the first stop and the departure from the last.
bool have_same_times(std::span<call const>, std::span<call const>);

// How many days later `after` counts the service day of the same departure: 1 if a call at 25:02 is
// at 01:02 now. It is 0 unless the times differ by whole days, give or take six hours.
// `clock_shift_s` is how much later a day begins in the time zone of `after`.
std::int32_t day_shift(std::span<call const> before,
                       std::span<call const> after,
                       std::int32_t clock_shift_s = 0);

// A departure's id contains its service day, so a service whose days are counted anew gets a new
// id. This is the key for the old one, by which its departures find the service with `key`.
std::string predecessor_key(std::string const& key, service_id old);

// The key of the service that a single day was split off from, or that took its place: "G1" for
// "G1@20270105". Any other key is returned whole.
std::string_view base_key(std::string_view key);

}  // namespace chepiao
