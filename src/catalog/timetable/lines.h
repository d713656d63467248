#pragma once

// Lines and carriers by their lasting ids (docs/reference/timetable-format.md, "Lines and
// carriers").

#include <span>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"

namespace chepiao {

inline constexpr auto kLinePrefix = std::string_view{"line:"};
inline constexpr auto kCarrierPrefix = std::string_view{"carrier:"};

// Null if there is none. All of these work for a withdrawn service too.
route_info const* find_line(timetable const&, std::string_view line_id);
route_info const* line_of(timetable const&, service_id);
std::string const* line_name_of(timetable const&, service_id);  // as its edition calls it
carrier_info const* find_carrier(timetable const&, std::string_view carrier_id);
carrier_info const* carrier_of(timetable const&, service_id);

// What passengers see in place of `number`: the line's name, if the number was made of a trip id.
std::string passenger_title(timetable const&, service_id, std::string const& number);

// Whether a condition on the kind of service holds. It is a pattern for the kind, or else
// "line:ID" or "carrier:ID".
bool fits_kind(std::string_view condition, service const&);
// One of them; true if there is none.
bool fits_kinds(std::span<std::string const> conditions, service const&);
// The name of the line or carrier that a condition means; else the condition.
std::string kind_condition_name(timetable const&, std::string const& condition);

// Whether a page may link to it. A feed can have anything there.
inline bool is_web_address(std::string_view url) {
  return url.starts_with("https://") || url.starts_with("http://");
}

// Gives the routes that lack them a line, kind and carrier, and running services those of their
// route.
void complete_lines(timetable&);

// `wanted`, or that with a suffix if `is_taken` says so.
std::string unused_id(std::string const& wanted, auto const& is_taken) {
  auto id = wanted;
  for (auto n = 2; is_taken(id); ++n) {
    id = wanted + '~' + std::to_string(n);
  }
  return id;
}

}  // namespace chepiao
