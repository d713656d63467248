#include "server/common/order_legs_text.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "platform/text/json_text.h"
#include "sales/command/expected_times.h"
#include "sales/journeys/journeys.h"
#include "server/common/leg_facts_text.h"
#include "server/common/leg_status_text.h"

namespace chepiao::api {
namespace {

void append_unknown_route(std::string& out, wire_names const& names, ticket_route const& route) {
  out += ",\"service\":";
  out += names.service_title(route.sold.departure.service);
  names.append_mode_and_line(out, route.sold.departure.service);
  out += R"(,"from":{"code":"","name":"","name_en":""},"to":{"code":"","name":"","name_en":""})";
  out += R"(,"departs_at":null,"arrives_at":null)";
  out += R"(,"expected_departs_at":null,"expected_arrives_at":null)";
}

void append_schedule_change(std::string& out, wire_names const& names, ticket_route const& route) {
  if (route.changed) {
    out += ",\"schedule_change\":";
    append_scheduled_leg(out, names, *route.changed);
  }
}

// A passenger who changes seats on the way has several tickets for one leg.
struct leg_tickets {
  std::size_t first = 0;  // the one that is boarded first
  std::size_t last = 0;   // the one that is left last
};

// Tickets that are gone count only if the leg has no others, since they miss later changes.
// Of those, the ones that saw a cancellation come first.
std::optional<leg_tickets> tickets_on_leg(order_view const& order, std::uint8_t leg) {
  auto out = std::optional<leg_tickets>{};
  auto not_cancelled = ticket_mask{};
  for (auto i = std::size_t{0}; i < order.routes.size(); ++i) {
    if (!order.routes[i].status.cancelled) not_cancelled.add(i);
  }
  for (auto const skipped : {order.refunded, not_cancelled, ticket_mask{}}) {
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (order.tickets[i].leg != leg || skipped.has(i)) {
        continue;
      }
      if (!out) {
        out = {.first = i, .last = i};
      }
      auto const& sold = order.routes.at(i).sold;
      out->first = sold.from.at < order.routes[out->first].sold.from.at ? i : out->first;
      out->last = sold.to.at > order.routes[out->last].sold.to.at ? i : out->last;
    }
    if (out) {
      break;
    }
  }
  return out;
}

// A compensated ticket can be neither refunded nor changed.
bool has_uncompensated_ticket(order_view const& order, std::size_t leg) {
  auto const closed = order.refunded | listed_tickets(order.compensated);
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (order.tickets[i].leg == leg && !closed.has(i)) return true;
  }
  return false;
}

}  // namespace

void append_order_leg_fields(std::string& out,
                             wire_names const& names,
                             std::size_t leg,
                             departure_id departure,
                             ticket_route const& route) {
  out += "\"leg\":";
  append_number(out, leg + 1);
  out += ",\"departure_id\":\"";
  append_text(out, departure);
  out += '"';
  if (is_known(route.sold)) {
    auto const& now = route.current();
    append_leg_facts(out, names, route.sold);
    append_leg_status(out, route.status, now.from.at, now.from.utc_offset, now.to.at,
                      now.to.utc_offset);
  } else {
    append_unknown_route(out, names, route);
    out += route.status.cancelled ? R"(,"status":"cancelled")" : R"(,"status":"scheduled")";
  }
  append_schedule_change(out, names, route);
  out += ",\"fee_free\":";
  out += json_bool(route.fee_free);
  if (route.alternative) {
    out += ",\"alternative\":";
    append_scheduled_leg(out, names, *route.alternative);
  }
}

void append_ticket_route(std::string& out, wire_names const& names, ticket_route const& route) {
  if (!is_known(route.sold)) {
    return append_unknown_route(out, names, route);
  }
  auto const& now = route.current();
  append_leg_facts(out, names, route.sold);
  out += ",\"expected_departs_at\":";
  append_time(out, now.from.at + route.status.departure_shift(), now.from.utc_offset);
  out += ",\"expected_arrives_at\":";
  append_time(out, expected_arrival(route), now.to.utc_offset);
  append_schedule_change(out, names, route);
}

void append_order_legs(std::string& out, wire_names const& names, order_view const& order) {
  auto legs = std::size_t{0};
  for (auto const& ticket : order.tickets) {
    legs = std::max(legs, std::size_t{ticket.leg} + 1);
  }
  out += '[';
  for (auto leg = std::size_t{0}; leg < legs; ++leg) {
    auto const ends = tickets_on_leg(order, static_cast<std::uint8_t>(leg));
    if (!ends) {
      continue;
    }
    out += out.back() == '[' ? "{" : ",{";
    auto const departure = order.tickets[ends->first].departure;
    auto const& first = order.routes[ends->first];
    if (ends->first == ends->last && order.compensated.empty()) {
      append_order_leg_fields(out, names, leg, departure, first);
    } else {
      auto route = joined_route(first, order.routes[ends->last]);
      route.fee_free = route.fee_free && has_uncompensated_ticket(order, leg);
      append_order_leg_fields(out, names, leg, departure, route);
    }
    out += '}';
  }
  out += ']';
}

}  // namespace chepiao::api
