#include "catalog/timetable/timetable_wire.h"

#include <algorithm>
#include <limits>
#include <memory>
#include <utility>

#include <google/protobuf/arena.h>

#include "proto/timetable.pb.h"

#include "catalog/timetable/position.h"
#include "catalog/timetable/transfer_table.h"
#include "platform/base/bytes.h"

namespace chepiao {
namespace {

void demand(bool condition) {
  if (!condition) {
    throw corrupt_bytes{"timetable file: lists that do not fit together"};
  }
}

std::uint8_t octet(std::string const& bytes, std::size_t at) {
  return static_cast<std::uint8_t>(bytes[at]);
}

class_seats seats_from(schedule::v1::ClassSeats const& from) {
  auto const count = static_cast<std::size_t>(from.label_size());
  demand(from.coach().size() == count && from.row().size() == count &&
         from.column().size() == count && from.position().size() == count);
  auto out = class_seats{static_cast<place_class_id>(from.place_class()), {}};
  out.seats.reserve(count);
  for (auto i = std::size_t{0}; i < count; ++i) {
    auto const position = octet(from.position(), i);
    demand(position <= std::to_underlying(seat_position::other));
    out.seats.push_back({octet(from.coach(), i), octet(from.row(), i), octet(from.column(), i),
                         static_cast<seat_position>(position), from.label(static_cast<int>(i))});
  }
  return out;
}

formation formation_from(schedule::v1::Formation const& from, std::size_t classes) {
  auto out = formation{};
  out.name = from.name();
  out.assumed = from.assumed();
  for (auto const& c : from.coaches()) {
    out.coaches.push_back({c.number(), c.type_name()});
  }
  for (auto const& c : from.classes()) {
    demand(c.place_class() < classes);
    out.classes.push_back(seats_from(c));
    for (auto const& s : out.classes.back().seats) {
      demand(s.coach < out.coaches.size());
    }
  }
  return out;
}

template <typename List>
std::vector<service_day> days_from(List const& from) {
  auto out = std::vector<service_day>{};
  for (auto const day : from) {
    out.push_back({day});
  }
  demand(std::ranges::is_sorted(out));
  return out;
}

calendar calendar_from(schedule::v1::Calendar const& from) {
  return {static_cast<std::uint8_t>(from.weekdays()),
          {from.from()},
          {from.until()},
          days_from(from.added()),
          days_from(from.removed()),
          from.name()};
}

station station_from(schedule::v1::Station const& from) {
  auto const location = geo_point{from.location().latitude(), from.location().longitude()};
  auto platform_codes = std::map<std::string, std::string>{};
  for (auto const& each : from.platform_codes()) {
    platform_codes.emplace(each.stop_id(), each.code());
  }
  return {.code = from.code(),
          .name = from.name(),
          .pinyin = from.pinyin(),
          .initials = from.initials(),
          .city = from.city(),
          .zone = from.zone(),
          .code_assumed = from.code_assumed(),
          .name_en = from.name_en(),
          .other_names = {from.other_names().begin(), from.other_names().end()},
          .location = from.has_location() ? std::optional{location} : std::nullopt,
          .stop_ids = {from.stop_ids().begin(), from.stop_ids().end()},
          .is_deleted = from.is_deleted(),
          .platform_codes = std::move(platform_codes),
          .address = from.address(),
          .directions = from.directions(),
          .former_codes = {from.former_codes().begin(), from.former_codes().end()}};
}

borrowed_days borrowed_from(schedule::v1::BorrowedDays const& from) {
  auto out = borrowed_days{from.lasting_key(), {.first = {from.first()}}};
  demand(from.days().size() == day_set::kDays / 8);
  for (auto i = std::size_t{0}; i < day_set::kDays; ++i) {
    out.days.bits[i] = ((octet(from.days(), i / 8) >> (i % 8)) & 1) != 0;
  }
  return out;
}

std::vector<call> calls_from(schedule::v1::Service const& from, std::size_t stations) {
  auto const count = from.at_size();
  demand(from.arrives_s_size() == count && from.departs_s_size() == count &&
         from.distance_m_size() == count && from.doors().size() == static_cast<std::size_t>(count));
  demand(count != 1 && count <= std::numeric_limits<std::uint16_t>::max());
  auto out = std::vector<call>{};
  out.reserve(static_cast<std::size_t>(count));
  for (auto i = 0; i < count; ++i) {
    auto const doors = octet(from.doors(), static_cast<std::size_t>(i));
    demand(from.at(i) < stations);
    demand(from.arrives_s(i) != kNoTime || from.departs_s(i) != kNoTime);
    out.push_back({static_cast<station_id>(from.at(i)), from.arrives_s(i), from.departs_s(i),
                   from.distance_m(i), (doors & 1) != 0, (doors & 2) != 0, (doors & 4) != 0});
  }
  return out;
}

service service_from(schedule::v1::Service const& from, timetable const& t) {
  auto out = service{};
  out.id = static_cast<service_id>(static_cast<std::uint32_t>(t.services.size()));
  out.key = from.key();
  out.numbers.assign(from.numbers().begin(), from.numbers().end());
  out.other_keys.assign(from.other_keys().begin(), from.other_keys().end());
  out.kind = from.kind();
  out.route = from.route();
  out.formation = from.formation();
  out.days = from.days();
  out.zone = from.zone();
  out.number_assumed = from.number_assumed();
  out.distance_usable = from.distance_usable();
  out.calls = calls_from(from, t.stations.size());
  out.direction = from.direction() == 0 ? std::nullopt : std::optional{from.direction() == 2};
  out.headsign = from.headsign();
  out.is_extra = from.is_extra();
  if (from.mode() != 0 && from.mode() <= kTransportModes.size()) {
    out.mode = kTransportModes.at(from.mode() - 1);
  }
  for (auto const& each : from.stop_numbers()) {
    out.stop_numbers[each.key()].assign(each.numbers().begin(), each.numbers().end());
  }
  out.line = from.line();
  out.carrier = from.carrier();
  out.lasting_key = from.lasting_key();
  for (auto const& each : from.borrowed()) {
    out.borrowed.push_back(borrowed_from(each));
  }
  out.is_own = from.is_own();
  out.is_disputed = from.is_disputed();
  out.line_name = from.line_name();
  out.keeps_clock_time = from.keeps_clock_time();
  return out;
}

source_service source_from(schedule::v1::SourceService const& from, timetable const& t) {
  auto out = source_service{service_from(from.run(), t), from.formation(),
                            calendar_from(from.days()), from.zone()};
  demand(from.id() < t.services.size() && !out.run.calls.empty() && !out.run.numbers.empty());
  out.run.id = service_id{from.id()};
  if (from.has_conflict_on()) {
    out.conflict_on = service_day{from.conflict_on()};
  }
  return out;
}

transfer_trip trip_from(schedule::v1::TransferTrip const& from,
                        transfer_table const& table,
                        timetable const& t) {
  auto out = transfer_trip{.service = service_id{from.service()},
                           .days = from.days(),
                           .trip = from.trip(),
                           .route = from.route(),
                           .platforms = {from.platforms().begin(), from.platforms().end()}};
  auto const* const run = t.find(out.service);
  demand(run != nullptr && out.days < table.calendars.size());
  demand(out.platforms.empty() || out.platforms.size() == run->calls.size());
  demand(table.trips.empty() || table.trips.back().service <= out.service);
  return out;
}

transfer_rule rule_from(schedule::v1::TransferRule const& from, timetable const& t) {
  auto const end_from = [&](schedule::v1::TransferEnd const& end) {
    demand(end.station() < t.stations.size());
    return transfer_end{station_id{end.station()}, end.platform(), end.route(), end.trip()};
  };
  auto const minimum_s = from.minimum_s();
  demand(minimum_s == transfer_rule::kForbidden ||
         (minimum_s >= transfer_rule::kDefaultTime && minimum_s <= transfer_rule::kMinimumMaxS));
  return {end_from(from.from()), end_from(from.to()), minimum_s};
}

through_link link_from(schedule::v1::ThroughLink const& from,
                       transfer_table const& table,
                       timetable const& t) {
  auto const stop_from = [&](std::uint32_t trip, std::uint32_t stop) {
    demand(trip < table.trips.size() &&
           stop < t.services[position(table.trips[trip].service)].calls.size());
    return stop_index{static_cast<std::uint16_t>(stop)};
  };
  for (auto const days : from.unless()) {
    demand(days < table.calendars.size());
  }
  return {.from = from.from(),
          .to = from.to(),
          .from_stop = stop_from(from.from(), from.from_stop()),
          .to_stop = stop_from(from.to(), from.to_stop()),
          .next_day = from.next_day(),
          .unless = {from.unless().begin(), from.unless().end()}};
}

transfer_table transfers_from(schedule::v1::Transfers const& from, timetable const& t) {
  auto out = transfer_table{};
  for (auto const& c : from.calendars()) {
    out.calendars.push_back(calendar_from(c));
  }
  for (auto const& trip : from.trips()) {
    out.trips.push_back(trip_from(trip, out, t));
  }
  for (auto const& rule : from.rules()) {
    out.rules.push_back(rule_from(rule, t));
  }
  for (auto const& link : from.links()) {
    out.links.push_back(link_from(link, out, t));
  }
  out.sort();
  return out;
}

}  // namespace

timetable decode_timetable(std::span<std::byte const> bytes) {
  auto arena = google::protobuf::Arena{};
  auto& message = *google::protobuf::Arena::CreateMessage<schedule::v1::Timetable>(&arena);
  demand(bytes.size() <= std::numeric_limits<int>::max() &&
         message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())));
  demand(message.currency().size() == 3);
  auto out = timetable{};
  out.name = message.name();
  out.operator_url = message.operator_url();
  out.operator_country = message.operator_country();
  std::ranges::copy(message.currency(), out.money.code.begin());
  out.operator_zone = message.operator_zone();
  out.zones.assign(message.zones().begin(), message.zones().end());
  for (auto const& c : message.place_classes()) {
    demand(c.standing_percent() <= 100);
    out.place_classes.push_back(
        {c.code(), c.name_zh(), c.name_en(), static_cast<std::uint8_t>(c.standing_percent())});
  }
  for (auto const& f : message.formations()) {
    out.formations.push_back(formation_from(f, out.place_classes.size()));
  }
  for (auto const& c : message.calendars()) {
    out.calendars.push_back(calendar_from(c));
  }
  for (auto const& s : message.stations()) {
    out.stations.push_back(station_from(s));
  }
  out.services.reserve(static_cast<std::size_t>(message.services_size()));
  for (auto const& s : message.services()) {
    auto const& run = out.services.emplace_back(service_from(s, out));
    demand(run.calls.empty() ||
           (run.formation < out.formations.size() && run.days < out.calendars.size() &&
            run.zone < out.zones.size() && !run.numbers.empty()));
  }
  for (auto const& r : message.routes()) {
    out.routes[r.id()] = {r.id(),        r.short_name(),  r.long_name(),  r.type(),
                          r.agency_id(), r.agency_name(), r.agency_url(), r.line(),
                          r.carrier(),   r.kind()};
  }
  for (auto const& c : message.carriers()) {
    out.carriers[c.id()] = {c.name(), c.url(), c.source_name()};
  }
  for (auto const& s : message.edited_services()) {
    out.edited_services[service_id{s.id()}] = source_from(s, out);
  }
  if (message.has_transfers()) {
    out.transfers =
        std::make_shared<transfer_table const>(transfers_from(message.transfers(), out));
  }
  return out;
}

}  // namespace chepiao
