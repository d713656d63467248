#include <functional>
#include <utility>

#include "server/event_schema/event_fields.h"
#include "server/event_schema/event_writer.h"

namespace chepiao::event_stream {
namespace {

boost::json::object route_json(dated_itinerary const& route) {
  auto const time = [&](std::int32_t after_start, std::int32_t utc_offset) {
    return to_rfc3339(route.day_start + seconds{after_start}, seconds{utc_offset});
  };
  return {{"service", train_title(route.run.numbers)},
          {"kind", route.run.kind},
          {"stops", array_of(route.run.stops, [&](itinerary_stop const& stop) {
             return boost::json::object{
                 {"station", station_json(stop.station)},
                 {"arrives_at", time(stop.arrives_s, stop.arrival_offset_s)},
                 {"departs_at", time(stop.departs_s, stop.departure_offset_s)},
                 {"boards", stop.boards},
                 {"alights", stop.alights}};
           })}};
}

boost::json::array classes_json(std::vector<departure_opened::class_stock> const& classes,
                                timetable const& schedule) {
  return array_of(classes, [&](departure_opened::class_stock const& each) {
    return boost::json::object{{"class", class_code(schedule, each.place_class)},
                               {"seats", each.seats},
                               {"standing", each.standing}};
  });
}

boost::json::array blocks_json(std::vector<seat_block> const& blocks, timetable const& schedule) {
  return array_of(blocks, [&](seat_block const& each) {
    return boost::json::object{{"class", class_code(schedule, each.place_class)},
                               {"coach", each.coach},
                               {"seat", each.label},
                               {"from_stop", std::to_underlying(each.from)},
                               {"to_stop", std::to_underlying(each.to)}};
  });
}

boost::json::object status_json(departure_status const& status) {
  auto out = boost::json::object{{"delays_seconds", array_of(status.delays_s, std::identity{})},
                                 {"platforms", array_of(status.platforms, std::identity{})},
                                 {"sales_closed", status.sales_closed}};
  if (!status.arrival_delays_s.empty()) {
    out["arrival_delays_seconds"] = array_of(status.arrival_delays_s, std::identity{});
  }
  if (!status.skipped.empty()) {
    out["skipped_stops"] =
        array_of(status.skipped, [](stop_index stop) { return std::to_underlying(stop); });
  }
  return out;
}

boost::json::array departures_json(std::vector<departure_id> const& departures) {
  return array_of(departures, [](departure_id each) { return to_text(each); });
}

}  // namespace

void event_writer::operator()(departure_opened const& e) const {
  out.add(e.departure, "opened",
          {{"classes", classes_json(e.classes, schedule)},
           {"route", e.route ? boost::json::value(route_json(*e.route)) : boost::json::value()}});
}

void event_writer::operator()(departure_described const& e) const {
  out.add(e.departure, "described", {{"route", route_json(e.route)}});
}

// A departure that gets another id has an event under each, so that neither key lacks its history.
void event_writer::operator()(departure_revised const& e) const {
  if (e.successor != e.departure) {
    out.add(e.departure, "renamed", {{"new_departure_id", to_text(e.successor)}});
  }
  out.add(e.successor, "revised",
          {{"previous_departure_id", to_text(e.departure)},
           {"route", route_json(e.route)},
           {"classes", classes_json(e.classes, schedule)},
           {"formation", e.formation},
           {"from_stop", std::to_underlying(e.runs_from)},
           {"to_stop", std::to_underlying(e.runs_to)},
           {"status", status_json(e.status)},
           {"blocks", blocks_json(e.blocks, schedule)}});
  add_order_updates(e);
}

void event_writer::operator()(departure_restocked const& e) const {
  out.add(e.departure, "restocked",
          {{"formation", e.formation},
           {"classes", classes_json(e.classes, schedule)},
           {"blocks", blocks_json(e.blocks, schedule)}});
  add_order_updates(e);
}

void event_writer::operator()(departure_shortened const& e) const {
  out.add(e.departure, "shortened",
          {{"from_stop", std::to_underlying(e.from)},
           {"to_stop", std::to_underlying(e.to)},
           {"replacements", departures_json(e.replacements)}});
}

void event_writer::operator()(departure_cancelled const& e) const {
  out.add(e.departure, "cancelled",
          {{"replacements", departures_json(e.replacements)}, {"withdrawn", e.withdrawn}});
}

void event_writer::operator()(departure_status_set const& e) const {
  out.add(e.departure, "status_changed", {{"status", status_json(e.status)}});
}

void event_writer::operator()(seats_blocked const& e) const {
  out.add(e.departure, "blocks_changed", {{"blocks", blocks_json(e.blocks, schedule)}});
}

void event_writer::operator()(departure_closed const& e) const {
  out.add(e.departure, "closed", {});
}

}  // namespace chepiao::event_stream
