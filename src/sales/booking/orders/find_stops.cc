#include "sales/booking/orders/find_stops.h"

#include <algorithm>
#include <cstdint>

#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// `Part` has a departure, two stop indices and perhaps their stations.
template <typename Part>
bool has_stale_stops(timetable const& schedule, Part const& part) {
  auto const* const train = part.stations ? schedule.find(part.departure.service) : nullptr;
  auto const is_at = [&](stop_index stop, station_id station) {
    return position(stop) < train->calls.size() && train->calls[position(stop)].at == station;
  };
  return train != nullptr &&
         !(is_at(part.from, part.stations->from) && is_at(part.to, part.stations->to));
}

template <typename Part>
void refresh_stops(timetable const& schedule, Part& part) {
  if (has_stale_stops(schedule, part)) {
    auto const stops =
        stretch_between(*schedule.find(part.departure.service), *part.stations).value_or(stretch{});
    part.from = stops.from;
    part.to = stops.to;
  }
}

template <typename Command, typename Part>
std::optional<Command> with_refreshed_parts(timetable const& schedule,
                                            Command const& asked,
                                            std::vector<Part> Command::* parts) {
  if (std::ranges::none_of(asked.*parts,
                           [&](Part const& part) { return has_stale_stops(schedule, part); })) {
    return std::nullopt;
  }
  auto out = asked;
  for (auto& part : out.*parts) {
    refresh_stops(schedule, part);
  }
  return out;
}

}  // namespace

std::optional<stretch> stretch_between(service const& train, station_pair stations) {
  auto from = std::optional<stop_index>{};
  for (auto i = std::uint16_t{0}; i <= train.segments(); ++i) {
    auto const& at = train.calls[i];
    if (from && at.alights && at.at == stations.to) {
      return stretch{*from, stop_index{i}};
    }
    if (at.boards && at.at == stations.from) {
      from = stop_index{i};
    }
  }
  return std::nullopt;
}

stretch current_stretch(timetable const& schedule,
                        departure_id departure,
                        stretch stops,
                        std::optional<station_pair> stations) {
  auto part = wish_request{
      .departure = departure, .from = stops.from, .to = stops.to, .stations = stations};
  refresh_stops(schedule, part);
  return {part.from, part.to};
}

std::optional<hold_seats> with_current_stops(timetable const& schedule, hold_seats const& asked) {
  return with_refreshed_parts(schedule, asked, &hold_seats::legs);
}

std::optional<join_waitlist> with_current_stops(timetable const& schedule,
                                                join_waitlist const& asked) {
  return with_refreshed_parts(schedule, asked, &join_waitlist::wishes);
}

std::optional<change_tickets> with_current_stops(timetable const& schedule,
                                                 change_tickets const& asked) {
  auto out = with_refreshed_parts(schedule, asked, &change_tickets::onward);
  if (has_stale_stops(schedule, asked.leg)) {
    out = out.value_or(asked);
    refresh_stops(schedule, out->leg);
  }
  return out;
}

std::optional<shorten_departure> with_current_stops(timetable const& schedule,
                                                    shorten_departure const& asked) {
  if (!has_stale_stops(schedule, asked)) {
    return std::nullopt;
  }
  auto out = asked;
  refresh_stops(schedule, out);
  return out;
}

}  // namespace chepiao
