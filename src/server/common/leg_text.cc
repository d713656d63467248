#include "server/common/leg_text.h"

#include <utility>

#include "platform/text/json_text.h"
#include "sales/offer/fares.h"
#include "server/common/leg_status_text.h"

namespace chepiao::api {

fare_offer const* class_offer::cheapest_fare(int adults) const {
  auto const* best = static_cast<fare_offer const*>(nullptr);
  for (auto const& each : fares) {
    if (each.is_left_for(adults) && (best == nullptr || each.price < best->price)) {
      best = &each;
    }
  }
  return best;
}

class_offer offer_of(point_of_sale const& at, offered_leg const& leg, place_counts const& places) {
  auto const fare = standard_fare(at, leg, leg.stops, {});
  auto const [from, to] = leg.stops;
  return {.place_class = leg.place_class,
          .available = places.available(*leg.train, *leg.seats, from, to),
          .price = fare ? std::optional{fare->to_pay} : std::nullopt,
          .standing = places.lets_stand(*leg.seats)
                          ? std::optional{places.standing(*leg.seats, from, to)}
                          : std::nullopt};
}

void append_offer(std::string& out,
                  wire_names const& names,
                  currency const& money,
                  class_offer const& offer) {
  out += '{';
  out += names.place_class(offer.place_class);
  out += ",\"available\":";
  append_number(out, offer.available);
  if (offer.standing) {
    out += ",\"standing\":";
    append_number(out, *offer.standing);
  }
  out += ",\"price\":";
  if (offer.price) {
    append_money(out, *offer.price, money);
  } else {
    out += "null";
  }
  append_child_price(out, offer.child_price, money);
  append_total(out, offer.total, money);
  append_fares(out, offer.fares, money);
  out += '}';
}

void append_child_price(std::string& out, std::optional<minor_units> price, currency const& money) {
  if (price) {
    out += ",\"child_price\":";
    append_money(out, *price, money);
  }
}

void append_live_status(std::string& out,
                        live_status const& status,
                        direct_journey const& way,
                        seconds departs_offset,
                        seconds arrives_offset) {
  append_leg_status(out, status.leg, way.departs, departs_offset, way.arrives, arrives_offset);
  out += ",\"sales_closed\":";
  out += json_bool(status.sales_closed);
}

void append_leg_open(std::string& out,
                     wire_names const& names,
                     service const& run,
                     direct_journey const& way,
                     live_status const& status,
                     std::string_view day,
                     sale_start const& start,
                     local_offsets& offsets) {
  auto const& from = run.calls[std::to_underlying(way.from)];
  auto const& to = run.calls[std::to_underlying(way.to)];
  out += "{\"departure_id\":\"";
  append_number(out, std::to_underlying(way.departure.service));
  out += '-';
  out += day;
  out += "\",";
  out += names.service(run.id);
  out += ",\"from\":";
  out += names.station(from.at);
  out += ",\"to\":";
  out += names.station(to.at);
  out += ",\"departs_at\":";
  auto const departs_offset = offsets.at(from.at, way.departs);
  append_time(out, way.departs, departs_offset);
  out += ",\"arrives_at\":";
  auto const arrives_offset = offsets.at(to.at, way.arrives);
  append_time(out, way.arrives, arrives_offset);
  append_live_status(out, status, way, departs_offset, arrives_offset);
  if (auto const opens = start(run, way.departure, way.from)) {
    out += ",\"on_sale_at\":";
    append_time(out, *opens, offsets.at(from.at, *opens));
  }
  out += ",\"duration_minutes\":";
  append_number(out, minutes_between(way.departs, way.arrives));
  out += ",\"distance_km\":";
  auto const known =
      run.distance_usable && from.distance_m != kNoDistance && to.distance_m != kNoDistance;
  if (known) {
    append_number(out, (to.distance_m - from.distance_m + 500) / 1000);
  } else {
    out += "null";
  }
}

}  // namespace chepiao::api
