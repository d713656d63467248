#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "catalog/timetable/timetable.h"
#include "sales/event/event.h"

// JSON values that several kinds of events share.

namespace chepiao::event_stream {

template <typename Items, typename Convert>
boost::json::array array_of(Items const& items, Convert const& convert) {
  auto out = boost::json::array{};
  out.reserve(items.size());
  for (auto const& each : items) {
    out.emplace_back(convert(each));
  }
  return out;
}

std::string_view class_code(timetable const&, place_class_id);
// Indices as the numbers in ticket ids, which start at 1.
boost::json::array ticket_numbers(std::span<std::uint8_t const>);
boost::json::object station_json(station_facts const&);
boost::json::object leg_json(leg_facts const&);

}  // namespace chepiao::event_stream
