#include "back_office/data_import/ride_finder.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "catalog/timetable/position.h"
#include "platform/text/ascii.h"
#include "sales/command/import_refusals.h"
#include "sales/command/refusals.h"
#include "sales/inventory/refusals.h"

namespace chepiao::data_import {
namespace {

// A spreadsheet drops the zero of "05", and people write "12 a" for "12A".
std::string_view without_zeros(std::string_view name) {
  while (name.size() > 1 && name.front() == '0' && is_digit(name[1])) name.remove_prefix(1);
  return name;
}

bool is_same_number(std::string_view printed, std::string_view normal) {
  return std::ranges::equal(without_zeros(printed), without_zeros(normal),
                            [](char a, char b) { return to_upper(a) == b; });
}

seconds local_time_of_day(timetable const& schedule, direct_journey const& way) {
  auto const station = schedule.find(way.departure.service)->calls[position(way.from)].at;
  auto const local = way.departs + schedule.utc_offset(station, way.departs);
  return std::chrono::floor<std::chrono::minutes>(local -
                                                  std::chrono::floor<std::chrono::days>(local));
}

// The classes that the row allows: the one that it names, or all.
std::vector<class_seats const*> named_classes(timetable const& schedule,
                                              formation const& vehicle,
                                              std::string_view name) {
  auto out = std::vector<class_seats const*>{};
  for (auto const& each : vehicle.classes) {
    auto const& shown = schedule.place_classes[position(each.place_class)];
    if (name.empty() || is_called(name, {shown.code, shown.name_zh, shown.name_en})) {
      out.push_back(&each);
    }
  }
  return out;
}

bool read_place(import_table& row, timetable const& schedule, opening_ticket& ticket) {
  auto const fail = [&](refusal_id code, std::string_view column) {
    row.report(code, column);
    return false;
  };
  auto const& vehicle = schedule.formation_of(*schedule.find(ticket.departure.service));
  auto const classes = named_classes(schedule, vehicle, row.text("class"));
  if (classes.empty()) return fail(refusal_code::unknown_class, "class");
  ticket.place_class = classes.front()->place_class;
  ticket.takes_any_seat = row.text("seat").empty();
  if (ticket.takes_any_seat) {
    return classes.size() == 1 || fail(refusal_code::seat_ambiguous, "class");
  }
  auto const coach = normal_reference(row.text("coach"));
  auto const label = normal_reference(row.text("seat"));
  auto matches = 0;
  // The departure may run with another vehicle than the timetable's, which only the engine knows.
  ticket.seat = {coach.empty() ? vehicle.coaches.at(0).number : coach, label};
  for (auto const* const each : classes) {
    for (auto const& seat : each->seats) {
      auto const& number = vehicle.coaches[seat.coach].number;
      if (is_same_number(seat.label, label) && (coach.empty() || is_same_number(number, coach))) {
        ticket.place_class = each->place_class;
        ticket.seat = {number, seat.label};
        ++matches;
      }
    }
  }
  return matches <= 1 || fail(refusal_code::seat_ambiguous, "seat");
}

}  // namespace

std::vector<station_id> const* ride_finder::stations(import_table& row, std::string_view column) {
  auto const name = row.required(column);
  if (!name) return nullptr;
  auto known = stations_.find(*name);
  if (known == stations_.end()) {
    known = stations_.emplace(*name, resolve_place(schedule_, *name)).first;
  }
  if (!known->second.empty()) return &known->second;
  row.report(refusal_code::station_not_found, column);
  return nullptr;
}

std::optional<direct_journey> ride_finder::journey(import_table& row) {
  auto const day = row.date("date");
  auto const* const from = stations(row, "from");
  auto const* const to = stations(row, "to");
  auto const time = parse_time(row.text("time"));
  if (!time && !row.text("time").empty()) return row.report(refusal_code::value_invalid, "time");
  if (!day || from == nullptr || to == nullptr) return std::nullopt;

  if (auto const search = std::tuple{from, to, *day}; last_search_ != search) {
    last_search_ = search;
    last_journeys_ = direct_journeys(schedule_, *from, *to, *day);
  }
  auto const number = normal_reference(row.text("service"));
  auto const has_number = [&](std::string const& each) {
    return without_zeros(normal_reference(each)) == without_zeros(number);
  };
  auto found = std::optional<direct_journey>{};
  for (auto const& way : last_journeys_) {
    if ((number.empty() ||
         std::ranges::any_of(schedule_.find(way.departure.service)->numbers, has_number)) &&
        (!time || local_time_of_day(schedule_, way) == std::chrono::minutes{*time / 60})) {
      if (found) return row.report(refusal_code::departure_ambiguous, "date");
      found = way;
    }
  }
  return found ? found : row.report(refusal_code::departure_not_found, "date");
}

std::optional<found_ride> ride_finder::find(import_table& row) {
  auto const way = journey(row);
  if (!way) return std::nullopt;
  auto const& calls = schedule_.find(way->departure.service)->calls;
  auto ticket =
      opening_ticket{.departure = way->departure,
                     .from = way->from,
                     .to = way->to,
                     .stations = {calls[position(way->from)].at, calls[position(way->to)].at}};
  if (!read_place(row, schedule_, ticket)) return std::nullopt;
  return found_ride{.ticket = std::move(ticket), .departs = way->departs, .arrives = way->arrives};
}

}  // namespace chepiao::data_import
