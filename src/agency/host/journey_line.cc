#include "agency/host/journey_line.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sales/command/expected_times.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao::host {
namespace {

leg_facts expected_leg(leg_facts const& scheduled, leg_status const& status) {
  auto out = scheduled;
  out.from.at += status.departure_shift();
  out.to.at = expected_arrival(scheduled, status);
  return out;
}

}  // namespace

std::string shown_way::arrival_text() const {
  auto const later = arrives.day - departs.day;
  return in_digits(arrives.minutes) + (later > 0 ? fmt::format("+{}", later) : std::string{});
}

boost::json::object shown_way::as_json() const {
  auto const offset = [](instant at, wall_time shown) {
    auto const local =
        instant{std::chrono::days{shown.day.days}} + std::chrono::minutes{shown.minutes};
    return std::chrono::duration_cast<seconds>(local -
                                               std::chrono::floor<std::chrono::minutes>(at));
  };
  return {{"departure_id", to_text(departure)},
          {"train", train},
          {"from", from},
          {"to", to},
          {"departs_at", to_rfc3339(departs_at, offset(departs_at, departs))},
          {"arrives_at", to_rfc3339(arrives_at, offset(arrives_at, arrives))}};
}

std::optional<shown_way> way_shown(timetable const& schedule,
                                   departure_id id,
                                   stop_index from,
                                   stop_index to) {
  auto const* const run = schedule.find(id.service);
  if (run == nullptr || std::to_underlying(from) >= std::to_underlying(to) ||
      std::to_underlying(to) >= run->calls.size()) {
    return std::nullopt;
  }
  return way_shown(leg_of(schedule, *run, id.day, from, to));
}

std::optional<shown_way> way_shown(leg_facts const& leg) {
  if (leg.numbers.empty()) {
    return std::nullopt;
  }
  return shown_way{.departure = leg.departure,
                   .train = leg.numbers.front(),
                   .from = leg.from.station.code,
                   .to = leg.to.station.code,
                   .departs_at = leg.from.at,
                   .arrives_at = leg.to.at,
                   .departs = wall_time_of(leg.from.at, leg.from.utc_offset),
                   .arrives = wall_time_of(leg.to.at, leg.to.utc_offset)};
}

std::vector<std::string> change_lines(ticket_route const& route) {
  auto const line = [](std::string_view title, shown_way const& way) {
    return fmt::format("{} {} {} {} {}", title, way.train, long_date(way.departs.day),
                       in_digits(way.departs.minutes), way.arrival_text());
  };
  auto out = std::vector<std::string>{};
  if (auto const sold = way_shown(route.sold); sold && route.changed) {
    out.push_back(line("SCHEDULE CHANGE - SOLD AS", *sold));
  }
  auto const expected = expected_leg(route.current(), route.status);
  if (route.status.cancelled) {
    out.emplace_back("TRAIN CANCELLED");
  } else if (auto const late = way_shown(expected); late && expected != route.current()) {
    out.push_back(line("DELAYED - EXPECTED", *late));
  }
  if (!route.status.departure_platform.empty()) {
    out.push_back("PLATFORM " + route.status.departure_platform);
  }
  if (auto const offered = route.alternative ? way_shown(*route.alternative) : std::nullopt) {
    out.push_back(line("CONNECTION AT RISK - OFFERED", *offered));
  }
  if (route.fee_free) {
    out.emplace_back("REFUND OR CHANGE WITHOUT FEE");
  }
  return out;
}

std::string_view running_word(leg_status const& status) {
  if (status.cancelled) return "cancelled";
  return std::max(status.departure_delay, status.arrival_delay) > seconds{0} ? "delayed"
                                                                             : "on_time";
}

void add_expected_times(boost::json::object& out, leg_facts const& leg, leg_status const& status) {
  if (!status.departure_platform.empty()) out["platform"] = status.departure_platform;
  auto const expected = expected_leg(leg, status);
  if (status.cancelled || expected == leg) return;
  auto const delay = status.departure_shift() != seconds{0} ? status.departure_shift()
                                                            : status.arrival_delay;
  out["delay_minutes"] = std::chrono::ceil<std::chrono::minutes>(delay).count();
  out["expected_departs_at"] = to_rfc3339(expected.from.at, expected.from.utc_offset);
  out["expected_arrives_at"] = to_rfc3339(expected.to.at, expected.to.utc_offset);
}

std::string journey_line::text() const {
  if (!way) {
    return fmt::format("  (NOT IN THE TIMETABLE ANY MORE) {}{}", status, people);
  }
  return fmt::format("  {:<6}{:<4}{}{}{}{} {}{}   {} {}", way->train, letter,
                     weekday_in_two(way->departs.day), long_date(way->departs.day), way->from,
                     way->to, status, people, in_digits(way->departs.minutes), way->arrival_text());
}

std::string money_text(minor_units amount, currency const& money) {
  return fmt::format("{}{}", money.text(), amount_text(amount, money));
}

std::string instant_text(instant at, seconds utc_offset) {
  auto const shown = wall_time_of(at, utc_offset);
  return fmt::format("{}/{}", in_digits(shown.minutes), long_date(shown.day));
}

}  // namespace chepiao::host
