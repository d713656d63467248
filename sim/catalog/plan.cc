#include "sim/catalog/plan.h"

#include <algorithm>
#include <cstring>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "sim/railway.h"
#include "sim/steps.h"

namespace chepiao::sim::catalog {
namespace {

constexpr auto kShanghaiOffset = seconds{8 * 3600};
constexpr auto kSegmentMetres = 10'000;
constexpr auto kSeatsPerRow = 5;

// Every refund and change costs a fee, so a missing fee is always a fee-free ticket.
rulebook const& flat_fees() {
  static auto const kFlat = rulebook::parse(fmt::format(R"(
[[set]]
id = 1
name = "flat"
valid_from = 2020-01-01
[set.refund]
rounding = {{ step = 1, mode = "down" }}
tiers = [{{ at_least = "0h", percent = {} }}]
[set.change]
times = "any"
rounding = {{ step = 1, mode = "down" }}
after_departure = "refused"
cheaper = "whole"
boarding_station = "free"
destination = "free"
tiers = [{{ base = "old", percent = {} }}]
)",
                                                        kRefundPercent, kChangePercent),
                                            "rules.toml");
  return kFlat;
}

std::string station_code(station_id id) {
  return fmt::format("S{}", std::to_underlying(id));
}

formation formation_of(formation_plan const& planned) {
  auto out = formation{};
  out.name = planned.name;
  for (auto c = std::uint8_t{0}; c < kClasses; ++c) {
    auto const& one = planned.coaches.at(c);
    if (one.seats == 0) {
      continue;
    }
    auto& seats = out.classes.emplace_back(class_seats{place_class_id{c}, {}}).seats;
    for (auto i = std::uint16_t{0}; i < one.seats; ++i) {
      auto const n = one.first_label + i;
      seats.push_back({.coach = static_cast<std::uint8_t>(out.coaches.size()),
                       .row = static_cast<std::uint8_t>(n / kSeatsPerRow + 1),
                       .column = static_cast<std::uint8_t>(n % kSeatsPerRow),
                       .position = seat_position::other,
                       .label = one.label(i)});
    }
    out.coaches.push_back({.number = one.number, .type_name = "T"});
  }
  return out;
}

void add_service(timetable& out, service_plan const& planned) {
  auto const id = static_cast<std::uint32_t>(out.services.size());
  auto& days = out.calendars.emplace_back();
  days.from = days.until = first_day();
  for (auto day = 0; day < kDays; ++day) {
    if (planned.days.at(static_cast<std::size_t>(day))) {
      days.added.push_back(first_day() + day);
    }
  }
  auto& made = out.services.emplace_back();
  made.id = service_id{id};
  made.key = fmt::format("trip{}", id);
  made.numbers = {planned.number};
  made.kind = "G";
  made.formation = planned.formation;
  made.days = id;
  for (auto i = std::size_t{0}; i < planned.stops.size(); ++i) {
    auto const& stop = planned.stops[i];
    made.calls.push_back({.at = stop.station,
                          .arrives_s = i == 0 ? kNoTime : stop.arrives_s,
                          .departs_s = i + 1 == planned.stops.size() ? kNoTime : stop.departs_s,
                          .distance_m = static_cast<std::int32_t>(i) * kSegmentMetres,
                          .boards = planned.boards(i),
                          .alights = planned.alights(i)});
  }
}

timetable timetable_of(plan const& p) {
  auto out = timetable{};
  out.name = "Simulated railway";
  out.zones = {out.operator_zone};
  out.place_classes = {
      {.code = "second", .name_zh = "", .name_en = "", .standing_percent = p.standing_percent},
      {.code = "first", .name_zh = "", .name_en = ""}};
  for (auto const& name : p.station_names) {
    auto const id = station_id{static_cast<std::uint32_t>(out.stations.size())};
    auto& made = out.stations.emplace_back();
    made.code = station_code(id);
    made.name = made.name_en = made.pinyin = made.initials = name;
  }
  for (auto const& one : p.formations) {
    out.formations.push_back(formation_of(one));
  }
  for (auto const& one : p.services) {
    add_service(out, one);
  }
  out.build_index();
  return out;
}

tariff tariff_of(plan const& p) {
  auto out = tariff{};
  out.rounding_step = 1;
  for (auto c = std::uint8_t{0}; c < kClasses; ++c) {
    out.rates.push_back({.kind = "",
                         .place_class = place_class_id{c},
                         .minor_per_1000_km = p.minor_per_segment * (1'000'000 / kSegmentMetres),
                         .minimum = {}});
  }
  out.passengers = {{passenger_type::adult, 100}, {passenger_type::child, 50}};
  out.build_index();
  return out;
}

// The rules on passengers and accounts are the fixed railway's subject; here they refuse nothing.
sale_limits limits_of(plan const& p) {
  auto out = sale_limits{};
  out.hold_time = seconds{3600};
  out.legs_per_order_max = 2 * kJourneyLegsMax;
  out.unpaid_orders_per_account_max = 1000;
  out.open_orders_per_account_max = 1000;
  out.cancellations_per_day_max = 0;
  out.key_lifetime = seconds{6 * 3600};
  out.close_after = seconds{3 * 3600};
  out.standing_percent_max = 100;
  out.waitlist.requests_per_account_max = 1000;
  out.fee_free_shift = p.fee_free_shift;
  return out;
}

}  // namespace

std::string const& coach_plan::label(std::uint16_t seat) const {
  return railway::label(std::uint64_t{first_label} + seat);
}

service_day first_day() {
  return day_of(kStart);
}

instant time_on(service_day day, std::int32_t seconds_after_midnight) {
  return day_starts(day) + seconds{seconds_after_midnight};
}

std::optional<stop_index> service_plan::stop_at(station_id at) const {
  auto const found = std::ranges::find(stops, at, &stop_plan::station);
  return found == stops.end() ? std::nullopt
                              : std::optional{static_cast<stop_index>(found - stops.begin())};
}

bool service_plan::serves(station_id from,
                          station_id to,
                          std::size_t first,
                          std::size_t last) const {
  auto has_boarded = false;
  for (auto i = first; i <= last && i < stops.size(); ++i) {
    if (has_boarded && alights(i) && stops[i].station == to) {
      return true;
    }
    has_boarded = has_boarded || (boards(i) && stops[i].station == from);
  }
  return false;
}

service_plan const* plan::running(departure_id id) const {
  auto const n = std::size_t{std::to_underlying(id.service)};
  auto const day = id.day - first_day();
  auto const runs = n < services.size() && !services[n].stops.empty() && day >= 0 && day < kDays &&
                    services[n].days.at(static_cast<std::size_t>(day));
  return runs ? &services[n] : nullptr;
}

std::optional<departure_id> plan::numbered(std::string const& number, service_day day) const {
  for (auto n = std::uint32_t{0}; n < services.size(); ++n) {
    auto const id = departure_id{.service = service_id{n}, .day = day};
    if (services[n].number == number && running(id) != nullptr) {
      return id;
    }
  }
  return std::nullopt;
}

formation_plan const* plan::formation_called(std::string const& name) const {
  auto const found = std::ranges::find(formations, name, &formation_plan::name);
  return found == formations.end() ? nullptr : &*found;
}

leg_facts plan::leg(departure_id id,
                    service_plan const& train,
                    stop_index from,
                    stop_index to) const {
  auto const end = [&](station_id station, std::int32_t at_s) {
    auto const& name = station_names.at(std::to_underlying(station));
    return leg_end{
        .station = {.id = station, .code = station_code(station), .name = name, .name_en = name},
        .at = time_on(id.day, at_s),
        .utc_offset = kShanghaiOffset};
  };
  auto const& first = train.stops.at(std::to_underlying(from));
  auto const& last = train.stops.at(std::to_underlying(to));
  return {.departure = id,
          .numbers = {train.number},
          .kind = "G",
          .from = end(first.station, first.departs_s),
          .to = end(last.station, last.arrives_s)};
}

shared_catalog snapshot_of(plan const& p, catalog_version version, std::size_t serial) {
  auto digest = digest256{};
  std::memcpy(digest.data(), &serial, sizeof serial);
  auto schedule = std::make_shared<timetable const>(timetable_of(p));
  auto rules = std::make_shared<rulebook>(flat_fees());
  rules->bind(*schedule);
  return std::make_shared<catalog_snapshot const>(
      catalog_snapshot{.version = version,
                       .digest = digest,
                       .content = {.schedule = std::move(schedule),
                                   .prices = std::make_shared<tariff const>(tariff_of(p)),
                                   .rules = std::move(rules)},
                       .limits = limits_of(p)});
}

std::size_t serial_of(digest256 const& digest) {
  auto serial = std::size_t{0};
  std::memcpy(&serial, digest.data(), sizeof serial);
  return serial;
}

std::string to_text(plan const& p) {
  auto out = fmt::format("    fare {}, standing {} %, fee-free from {} min\n", p.minor_per_segment,
                         p.standing_percent, p.fee_free_shift.count() / 60);
  for (auto n = std::size_t{0}; n < p.services.size(); ++n) {
    auto const& one = p.services[n];
    if (one.stops.empty()) {
      continue;
    }
    auto const& made_up = p.formations[one.formation];
    out += fmt::format("    service {} {} days {:d} {}({}+{}):", n, one.number,
                       fmt::join(one.days, ""), made_up.name, made_up.coaches[0].seats,
                       made_up.coaches[1].seats);
    for (auto const& stop : one.stops) {
      out += fmt::format(" {}{}@{}:{:02}", stop.is_served ? "" : "!", station_code(stop.station),
                         stop.departs_s / 3600, stop.departs_s / 60 % 60);
    }
    out += '\n';
  }
  return out;
}

}  // namespace chepiao::sim::catalog
