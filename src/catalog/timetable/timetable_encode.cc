#include "catalog/timetable/timetable_wire.h"

#include <algorithm>
#include <utility>

#include "proto/timetable.pb.h"

#include "catalog/timetable/transfer_table.h"
#include "platform/base/check.h"

namespace chepiao {
namespace {

void put(formation const& f, schedule::v1::Formation& out) {
  out.set_name(f.name);
  out.set_assumed(f.assumed);
  for (auto const& c : f.coaches) {
    auto& to = *out.add_coaches();
    to.set_number(c.number);
    to.set_type_name(c.type_name);
  }
  for (auto const& c : f.classes) {
    auto& to = *out.add_classes();
    to.set_place_class(std::to_underlying(c.place_class));
    for (auto const& s : c.seats) {
      to.mutable_coach()->push_back(static_cast<char>(s.coach));
      to.mutable_row()->push_back(static_cast<char>(s.row));
      to.mutable_column()->push_back(static_cast<char>(s.column));
      to.mutable_position()->push_back(static_cast<char>(s.position));
      to.add_label(s.label);
    }
  }
}

void put(calendar const& c, schedule::v1::Calendar& out) {
  out.set_name(c.name);
  out.set_weekdays(c.weekdays);
  out.set_from(c.from.days);
  out.set_until(c.until.days);
  for (auto const day : c.added) {
    out.add_added(day.days);
  }
  for (auto const day : c.removed) {
    out.add_removed(day.days);
  }
}

void put(station const& s, schedule::v1::Station& out) {
  out.set_code(s.code);
  out.set_name(s.name);
  out.set_pinyin(s.pinyin);
  out.set_initials(s.initials);
  out.set_city(s.city);
  out.set_zone(s.zone);
  out.set_code_assumed(s.code_assumed);
  out.set_name_en(s.name_en);
  for (auto const& name : s.other_names) {
    out.add_other_names(name);
  }
  if (s.location) {
    out.mutable_location()->set_latitude(s.location->latitude);
    out.mutable_location()->set_longitude(s.location->longitude);
  }
  for (auto const& id : s.stop_ids) {
    out.add_stop_ids(id);
  }
  out.set_is_deleted(s.is_deleted);
  out.set_address(s.address);
  out.set_directions(s.directions);
  for (auto const& code : s.former_codes) {
    out.add_former_codes(code);
  }
  for (auto const& [id, code] : s.platform_codes) {
    auto& to = *out.add_platform_codes();
    to.set_stop_id(id);
    to.set_code(code);
  }
}

void put(route_info const& r, schedule::v1::Route& out) {
  out.set_id(r.id);
  out.set_short_name(r.short_name);
  out.set_long_name(r.long_name);
  out.set_type(r.type);
  out.set_agency_id(r.agency_id);
  out.set_agency_name(r.agency_name);
  out.set_agency_url(r.agency_url);
  out.set_line(r.line);
  out.set_carrier(r.carrier);
  out.set_kind(r.kind);
}

void put(borrowed_days const& b, schedule::v1::BorrowedDays& out) {
  out.set_lasting_key(b.lasting_key);
  out.set_first(b.days.first.days);
  auto& bytes = out.mutable_days()->assign(day_set::kDays / 8, '\0');
  for (auto i = std::size_t{0}; i < day_set::kDays; ++i) {
    bytes[i / 8] = static_cast<char>(bytes[i / 8] | (b.days.bits[i] ? 1 << (i % 8) : 0));
  }
}

void put(service const& s, schedule::v1::Service& out) {
  out.set_key(s.key);
  for (auto const& number : s.numbers) {
    out.add_numbers(number);
  }
  for (auto const& key : s.other_keys) {
    out.add_other_keys(key);
  }
  out.set_kind(s.kind);
  out.set_route(s.route);
  out.set_formation(s.formation);
  out.set_days(s.days);
  out.set_zone(s.zone);
  out.set_number_assumed(s.number_assumed);
  out.set_distance_usable(s.distance_usable);
  out.set_direction(!s.direction ? 0 : *s.direction ? 2 : 1);
  out.set_headsign(s.headsign);
  out.set_is_extra(s.is_extra);
  out.set_mode(s.mode ? std::to_underlying(*s.mode) + 1U : 0U);
  out.set_line(s.line);
  out.set_carrier(s.carrier);
  out.set_lasting_key(s.lasting_key);
  for (auto const& each : s.borrowed) {
    put(each, *out.add_borrowed());
  }
  out.set_is_own(s.is_own);
  out.set_is_disputed(s.is_disputed);
  out.set_line_name(s.line_name);
  out.set_keeps_clock_time(s.keeps_clock_time);
  for (auto const& [key, numbers] : s.stop_numbers) {
    auto& to = *out.add_stop_numbers();
    to.set_key(key);
    to.mutable_numbers()->Add(numbers.begin(), numbers.end());
  }
  for (auto const& c : s.calls) {
    out.add_at(std::to_underlying(c.at));
    out.add_arrives_s(c.arrives_s);
    out.add_departs_s(c.departs_s);
    out.add_distance_m(c.distance_m);
    out.mutable_doors()->push_back(
        static_cast<char>((c.boards ? 1 : 0) | (c.alights ? 2 : 0) | (c.is_unplanned ? 4 : 0)));
  }
}

void put(source_service const& s, schedule::v1::SourceService& out) {
  out.set_id(std::to_underlying(s.run.id));
  put(s.run, *out.mutable_run());
  out.set_formation(s.formation);
  put(s.days, *out.mutable_days());
  out.set_zone(s.zone);
  if (s.conflict_on) {
    out.set_conflict_on(s.conflict_on->days);
  }
}

void put(transfer_end const& end, schedule::v1::TransferEnd& out) {
  out.set_station(std::to_underlying(end.station));
  out.set_platform(end.platform);
  out.set_route(end.route);
  out.set_trip(end.trip);
}

void put(transfer_table const& table, schedule::v1::Transfers& out) {
  for (auto const& c : table.calendars) {
    put(c, *out.add_calendars());
  }
  for (auto const& trip : table.trips) {
    auto& to = *out.add_trips();
    to.set_service(std::to_underlying(trip.service));
    to.set_days(trip.days);
    to.set_trip(trip.trip);
    to.set_route(trip.route);
    to.mutable_platforms()->Add(trip.platforms.begin(), trip.platforms.end());
  }
  for (auto const& rule : table.rules) {
    auto& to = *out.add_rules();
    put(rule.from, *to.mutable_from());
    put(rule.to, *to.mutable_to());
    to.set_minimum_s(rule.minimum_s);
  }
  for (auto const& link : table.links) {
    auto& to = *out.add_links();
    to.set_from(link.from);
    to.set_to(link.to);
    to.set_from_stop(std::to_underlying(link.from_stop));
    to.set_to_stop(std::to_underlying(link.to_stop));
    to.set_next_day(link.next_day);
    to.mutable_unless()->Add(link.unless.begin(), link.unless.end());
  }
}

}  // namespace

std::vector<std::byte> encode_timetable(timetable const& t, std::size_t in_front) {
  auto message = schedule::v1::Timetable{};
  message.set_name(t.name);
  message.set_operator_url(t.operator_url);
  message.set_operator_country(t.operator_country);
  message.set_currency(std::string{t.money.text()});
  message.set_operator_zone(t.operator_zone);
  for (auto const& zone : t.zones) {
    message.add_zones(zone);
  }
  for (auto const& c : t.place_classes) {
    auto& out = *message.add_place_classes();
    out.set_code(c.code);
    out.set_name_zh(c.name_zh);
    out.set_name_en(c.name_en);
    out.set_standing_percent(c.standing_percent);
  }
  for (auto const& f : t.formations) {
    put(f, *message.add_formations());
  }
  for (auto const& c : t.calendars) {
    put(c, *message.add_calendars());
  }
  for (auto const& s : t.stations) {
    put(s, *message.add_stations());
  }
  for (auto const& s : t.services) {
    put(s, *message.add_services());
  }
  for (auto const& [id, route] : t.routes) {
    put(route, *message.add_routes());
  }
  for (auto const& [id, carrier] : t.carriers) {
    auto& out = *message.add_carriers();
    out.set_id(id);
    out.set_name(carrier.name);
    out.set_url(carrier.url);
    out.set_source_name(carrier.source_name);
  }
  for (auto const& [id, source] : t.edited_services) {
    put(source, *message.add_edited_services());
  }
  if (t.transfers) {
    put(*t.transfers, *message.mutable_transfers());
  }
  auto const size = message.ByteSizeLong();
  auto out = std::vector<std::byte>(in_front + size);
  CHECK(message.SerializeToArray(out.data() + in_front, static_cast<int>(size)));
  return out;
}

}  // namespace chepiao
