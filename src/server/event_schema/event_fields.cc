#include "server/event_schema/event_fields.h"

namespace chepiao::event_stream {

std::string_view class_code(timetable const& schedule, place_class_id id) {
  auto const index = std::size_t{std::to_underlying(id)};
  return index < schedule.place_classes.size() ? schedule.place_classes[index].code
                                               : std::string_view{""};
}

boost::json::array ticket_numbers(std::span<std::uint8_t const> indices) {
  return array_of(indices, [](std::uint8_t index) { return index + 1; });
}

boost::json::object station_json(station_facts const& station) {
  return {{"code", station.code}, {"name", station.name}, {"name_en", station.name_en}};
}

boost::json::object leg_json(leg_facts const& leg) {
  return {{"departure_id", to_text(leg.departure)},
          {"service", train_title(leg.numbers)},
          {"from", station_json(leg.from.station)},
          {"to", station_json(leg.to.station)},
          {"departs_at", to_rfc3339(leg.from.at, leg.from.utc_offset)},
          {"arrives_at", to_rfc3339(leg.to.at, leg.to.utc_offset)}};
}

}  // namespace chepiao::event_stream
