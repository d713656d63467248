#include "server/console/driver/pass_rides.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "back_office/drivers/refusals.h"
#include "catalog/timetable/position.h"
#include "platform/base/await_result.h"
#include "retail/documents/ticket_seal.h"
#include "sales/command/boarding_passes.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "server/common/caller.h"
#include "server/common/payment_id.h"
#include "server/common/refusals.h"
#include "server/console/counter/staff_order.h"
#include "server/console/driver/driver_access.h"
#include "server/console/driver/on_board_sale.h"
#include "server/console/driver/shown_pass.h"
#include "server/console/endpoints.h"

namespace chepiao::api::console {
namespace {

contract::integer free_places(request_context const& c,
                              known_departure departure,
                              place_class_id place_class,
                              stretch stops) {
  auto const* const counts = c.sales.seats().find(departure.id);
  if (counts == nullptr) {
    auto const* const seats = c.schedule.formations[departure.run->formation].find(place_class);
    return seats != nullptr ? seats->seats.size() : 0;
  }
  return counts->free(place_class, stops.from, stops.to).value_or(0) +
         counts->standing(place_class, stops.from, stops.to).value_or(0);
}

contract::FreePlaces free_places_json(request_context const& c,
                                      known_departure departure,
                                      place_class_id place_class,
                                      stop_index from) {
  auto out = contract::FreePlaces{.class_ = c.schedule.place_classes[position(place_class)].code,
                                  .from = position(from),
                                  .counts = {}};
  for (auto to = std::size_t{position(from)} + 1; to < departure.run->calls.size(); ++to) {
    out.counts.push_back(
        free_places(c, departure, place_class, {from, static_cast<stop_index>(to)}));
  }
  return out;
}

contract::PassGroup pass_group_json(timetable const& schedule, boarding_passes const& group) {
  auto const index = [](stop_index stop) { return contract::integer{position(stop)}; };
  return {.class_ = schedule.place_classes[position(group.place_class)].code,
          .boards = contract::list_of(group.boards, index),
          .alights = contract::list_of(group.alights, index),
          .passes = contract::list_of(group.passes, [](boarding_passes::pass const& each) {
            auto out = contract::ListedPass{.pass_id = to_text(each.id)};
            if (each.rides_left) out.rides_left = *each.rides_left;
            return out;
          })};
}

contract::RecordedPassRide pass_ride_json(order_view const& order, std::uint8_t index) {
  auto const& ticket = order.tickets.at(index);
  return {.ticket_id = to_text(ticket_id{order.order, index}),
          .coach = ticket.coach,
          .seat = ticket.label};
}

result<v1::new_order> read_pass_ride(request_context const& c,
                                     known_departure departure,
                                     contract::PassRide const& ride,
                                     order_id pass) {
  auto order = v1::new_order{};
  auto const id = to_text(departure.id);
  order.legs.push_back(TRY(v1::resolve_leg(c.schedule, {id, ride.from, ride.to, ride.class_}, "")));
  order.legs.back().standing = standing_choice::if_no_seat;
  order.travellers.push_back({.name = {},
                              .document = document_type::none,
                              .document_number = {},
                              .type = passenger_type::adult,
                              .is_nameless = true});
  order.choices.emplace_back().pass = pass;
  return order;
}

// No money changes hands, so unlike a sale it neither needs nor opens a shift.
result<reply> issue_pass_ticket(request_context const& c, order_id order) {
  auto const key = TRY(idempotency_key(c.request));
  return submit_as_staff(c,
                         pay_order{.order = order,
                                   .account = {},
                                   .method = payment_method::counter,
                                   .payment = payment_named(c.caller, order, key),
                                   .staff = c.caller,
                                   .tenders = {}},
                         "pass ride");
}

result<contract::RecordedPassRide> record_pass_ride(request_context const& c,
                                                    result<contract::PassRide> const& input) {
  auto const now = c.time.now();
  auto const seen_at = input && input->seen_at ? std::min(input->seen_at->at, now) : now;
  auto const departure = TRY(followed_departure(c, c.path(), seen_at));
  auto const ride = TRY(input);
  auto const pass = open_pass_seal(c.ticket_signer.public_key(), ride.barcode);
  if (!pass) return refuse(refusal_code::ticket_invalid, "barcode");
  if (!TRY(is_repeated_on_board(c))) {
    // The holder may have reserved since the phone got its list, or boarded at another phone.
    auto const reserved = TRY(await_result<std::optional<ticket_id>>([&](auto done) {
      c.sales.find_pass_ticket(*pass, departure.id, seen_at, std::move(done));
    }));
    if (reserved) {
      TRY(submit_boarding_command(c, check_in{reserved->order, reserved->index, c.caller, seen_at},
                                  "check in the reservation"));
      return pass_ride_json(TRY(load_staff_order(c, reserved->order)).order, reserved->index);
    }
    auto const card = TRY(load_shown_pass(c, *pass));
    if (!c.catalog.products.boards_without_reservation(card.terms.name.code)) {
      return refuse(refusal_code::pass_not_reserved);
    }
    if (!is_in_check_in_window(c.schedule, departure, seen_at)) {
      return refuse(refusal_code::check_in_closed);
    }
  }
  auto const order = TRY(read_pass_ride(c, departure, ride, *pass));
  auto const held = hold_on_board(c, order, exact_cost(minor_units{}), /*has_boarded=*/true);
  // A part of the ride would have to be paid for.
  if (!held && held.error().code == refusal_code::quote_outdated) {
    return refuse(refusal_code::pass_not_valid);
  }
  if (!held) return std::unexpected{held.error()};
  auto const issued = TRY(issue_pass_ticket(c, held->order.order));
  TRY(check_sale_in(c, issued.order, seen_at));
  return pass_ride_json(issued.order, 0);
}

}  // namespace

result<std::optional<contract::PassBoarding>> pass_boarding_json(request_context const& c,
                                                                 known_departure departure) {
  auto const allows_it = [](product const& each) { return each.pass.boards_without_reservation; };
  if (std::ranges::none_of(c.catalog.products.products, allows_it)) return std::nullopt;
  auto const groups = TRY(await_result<std::vector<boarding_passes>>(
      [&](auto done) { c.sales.find_boarding_passes(departure.id, std::move(done)); }));
  if (groups.empty()) return std::nullopt;
  auto out = contract::PassBoarding{};
  auto origins = std::set<std::pair<place_class_id, stop_index>>{};
  for (auto const& group : groups) {
    out.groups.push_back(pass_group_json(c.schedule, group));
    for (auto const from : group.boards) {
      origins.emplace(group.place_class, from);
    }
  }
  for (auto const& [place_class, from] : origins) {
    out.free.push_back(free_places_json(c, departure, place_class, from));
  }
  return out;
}

void add_driver_pass_endpoints(endpoint_table& table) {
  table.add<op::recordPassRide>(record_pass_ride);
}

}  // namespace chepiao::api::console
