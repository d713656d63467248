#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/timetable/timetable.h"

// How a timetable holds shared calendars and the exceptions of single departures.
//
// The first calendar with a name defines it. A service with exceptions runs on a later calendar of
// the same name, which lacks their days; if its days had no name, they get "@" and its key. The
// departure of such a day is either the service `day_service_key`, or does not run.

namespace chepiao {

inline constexpr auto kExceptionMark = '@';

std::optional<std::uint32_t> calendar_named(timetable const&, std::string_view name);
bool is_shared(calendar const&);
// The timetable's shared calendar with the name of `days`, if it has one.
calendar shared_or_same(timetable const&, calendar const& days);

// The days of a running service, including those with an exception.
calendar const& defined_days(timetable const&, service const&);
std::vector<service_day> exception_days(timetable const&, service const&);  // sorted

std::string day_service_key(std::string_view service_key, service_day);  // "G1@20261228"
// The service's key, which refers to the argument, and the day.
std::optional<std::pair<std::string_view, service_day>> parse_day_service_key(std::string_view);

// Requires that `days` includes the exceptions. Calendars that the service no longer uses stay.
void set_service_days(timetable&, service&, calendar days, std::vector<service_day> exceptions);

// What a changed day always has in common with its service.
void copy_train_identity(service const& from, service& to);

}  // namespace chepiao
