#include "server/console/driver/on_board_sale.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "back_office/counter/counter_services.h"
#include "back_office/drivers/refusals.h"
#include "back_office/order_notes/staff_commands.h"
#include "catalog/fare/fare_names.h"
#include "contract/driver.h"
#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/guest_refusals.h"
#include "platform/base/await_result.h"
#include "platform/i18n/operator_wording.h"
#include "sales/command/check_in_window.h"
#include "server/common/caller.h"
#include "server/console/counter/after_sale.h"
#include "server/console/counter/counter_sale.h"
#include "server/console/counter/staff_order.h"
#include "server/console/driver/driver_access.h"
#include "server/console/driver/shown_pass.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_json.h"
#include "server/contract/money.h"
#include "server/endpoint/order_access.h"
#include "server/v1/new_order.h"
#include "server/v1/promo_claim.h"

// Sales on board: a counter sale without names, held, paid and checked in by one request. Each step
// is decided once for the request's key, so a repeat completes what was interrupted.

namespace chepiao::api::console {
namespace {

result<traveller> on_board_traveller(catalog_snapshot const& catalog,
                                     std::string const& type,
                                     std::size_t index,
                                     bool is_repeat) {
  auto const is_it = [&](passenger_category const& each) { return each.name.code == type; };
  if (!is_repeat && std::ranges::none_of(on_board_passenger_types(catalog), is_it)) {
    return refuse(is_type_offered(catalog.prices(), type) ? refusal_code::document_required
                                                          : refusal_code::invalid_field,
                  fmt::format("passengers[{}].type", index));
  }
  auto const built_in = passenger_by_name(type);
  auto who = traveller{.name = {},
                       .document = document_type::none,
                       .document_number = {},
                       .type = built_in.value_or(passenger_type::adult),
                       .is_nameless = true};
  if (!built_in) who.category = type;
  return who;
}

// A repeat was accepted before, under a catalog that may have had other passenger types and times.
result<v1::new_order> read_on_board_ride(request_context const& c,
                                         known_departure departure,
                                         contract::OnBoardRide const& ride,
                                         bool is_repeat = false) {
  auto const id = to_text(departure.id);
  auto leg = TRY(v1::resolve_leg(c.schedule, {id, ride.from, ride.to, ride.class_}, ""));
  auto const departs = c.schedule.departs_at(*departure.run, departure.id.day, leg.from);
  if (!is_repeat && c.time.now() < departs - kCheckInOpens) {
    return refuse(refusal_code::on_board_sale_too_early);
  }
  leg.standing = standing_choice::if_no_seat;
  leg.product = ride.product.value_or("");
  auto order = v1::new_order{};
  if (auto code = v1::normalized_promo_code(ride.promo_code.value_or("")); !code.empty()) {
    order.promo = promo_claim{.code = std::move(code), .by_guest = true};
  }
  order.legs.push_back(std::move(leg));
  for (auto const& each : ride.passengers) {
    order.travellers.push_back(
        TRY(on_board_traveller(c.catalog, each.type, order.travellers.size(), is_repeat)));
    auto& choices = order.choices.emplace_back();
    choices.on_lap = each.on_lap.value_or(false);
    if (each.pass) choices.pass = TRY(find_shown_pass(c, *each.pass));
    for (auto const& code : each.extras.value_or(std::vector<contract::text>{})) {
      choices.extras.push_back({.code = code});
    }
  }
  return order;
}

result<sales::order_request> on_board_hold(request_context const& c,
                                           account_id guest,
                                           v1::new_order const& order) {
  auto const known = TRY(c.accounts.ids_of(guest, order.travellers));
  auto hold = v1::order_request_of(c, guest, order, known);
  hold.on_board = true;
  for (auto& who : hold.passengers) {
    TRY(ride_as_pass_holder(c, who));
  }
  return hold;
}

// Makes every check of the hold.
result<quote_view> try_on_board_hold(request_context const& c, sales::order_request hold) {
  hold.is_dry_run = true;
  return await_result<quote_view>(
      [&](auto done) { counter_orders(c).quote(std::move(hold), std::move(done)); });
}

result<contract::OnBoardQuote> quote_on_board_sale(request_context const& c,
                                                   result<contract::OnBoardRide> const& input) {
  auto const departure = TRY(assigned_departure(c, c.path()));
  auto const ride = TRY(input);
  auto const order = TRY(read_on_board_ride(c, departure, ride));
  auto hold = TRY(on_board_hold(c, c.accounts.guests().id_for(c.caller, ""), order));
  auto const cost = TRY(try_on_board_hold(c, std::move(hold)));
  auto out = contract::OnBoardQuote{contract::money(cost.to_pay, cost.money), {}};
  for (auto const& each : order.choices) {
    if (each.pass) out.passes.push_back(TRY(shown_pass_json(c, *each.pass)));
  }
  return out;
}

result<order_response> sell_on_board(request_context const& c,
                                     result<contract::OnBoardSale> const& input) {
  auto const departure = TRY(followed_departure(c, c.path()));
  auto const body = TRY(input);
  auto const is_repeat = TRY(is_repeated_on_board(c));
  auto const order = TRY(read_on_board_ride(c, departure, body.ride, is_repeat));
  auto const total = body.total.as<minor_units>();
  auto const payment =
      std::vector<contract::TenderShare>{{.code = body.tender, .amount = body.total}};
  auto const former = tenders_for_repeat(c, is_repeat);
  auto tenders = TRY(tender_shares(c, contract::only_if(total > minor_units{}, payment), former));
  if (!is_repeat && !c.counter.shifts.open_shift_of(c.caller)) {
    return refuse(refusal_code::driver_shift_required);
  }
  // What could not be sold today is only answered if it was sold then.
  auto const is_on_sale = !is_repeat || read_on_board_ride(c, departure, body.ride).has_value();
  auto const held = TRY(hold_on_board(c, order, is_on_sale ? exact_cost(total) : kRepeatOnly));
  // A replayed hold looks unpaid, and paying for that would open a new shift after a closed one.
  auto const before = TRY(load_staff_order(c, held.order.order));
  auto payment_taken = take_counter_payment(c, before.order, std::move(tenders));
  // The driver never learns of the hold, so nobody else would free its seats and rides.
  if (!payment_taken && row_of(payment_taken.error().code).http_status < 500) {
    auto const cancellation =
        cancel_order{.order = before.order.order, .account = before.order.account};
    if (auto const done = submit_boarding_command(c, cancellation, "cancel"); !done) {
      spdlog::warn("the refused sale {} keeps its seats until it expires: {}",
                   to_text(before.order.order), row_of(done.error().code).wire_code);
    }
  }
  auto const paid = TRY(std::move(payment_taken));
  TRY(check_sale_in(c, paid.order));
  auto const sold = TRY(load_staff_order(c, held.order.order));
  return order_response{masked_order_json(c, sold.order), decision_headers(c, paid)};
}

result<order_view> on_board_order_in(request_context const& c,
                                     result<contract::OnBoardVoid> const& input) {
  auto const departure = TRY(followed_departure(c, c.path()));
  auto const body = TRY(input);
  auto const id = parse_order_id(body.order_id);
  if (!id) return refuse(refusal_code::invalid_field, "order_id");
  auto order = TRY(load_staff_order(c, *id)).order;
  auto const is_elsewhere = [&](held_ticket const& each) { return each.departure != departure.id; };
  if (order.tickets.empty() || std::ranges::any_of(order.tickets, is_elsewhere)) {
    return refuse(refusal_code::unknown_order, "order_id");
  }
  return order;
}

result<contract::CounterResult> pay_out_on_board(request_context const& c,
                                                 result<contract::OnBoardVoid> const& input) {
  auto const order = TRY(on_board_order_in(c, input));
  if (!has_staff_command(c.records, order.order, c.caller)) {
    return refuse(refusal_code::unknown_order, "order_id");
  }
  return pay_out_due(c, order, tender_scope::all);
}

result<order_response> void_on_board_sale(request_context const& c,
                                          result<contract::OnBoardVoid> const& input) {
  auto const order = TRY(on_board_order_in(c, input));
  auto const voided = TRY(void_counter_sale(c, order, /*undoes_check_ins=*/true));
  // The path names no order, so a void's digest does not tell two of them apart.
  if (voided.order.order != order.order) return refuse(refusal_code::idempotency_key_reused);
  return order_response{masked_order_json(c, voided.order), decision_headers(c, voided)};
}

}  // namespace

result<bool> is_repeated_on_board(request_context const& c) {
  auto const guest = c.accounts.guests().id_for(c.caller, TRY(idempotency_key(c.request)));
  return c.accounts.customers().find(guest).has_value();
}

result<reply> hold_on_board(request_context const& c,
                            v1::new_order const& order,
                            quoted_cost cost,
                            bool has_boarded) {
  auto const key = TRY(idempotency_key(c.request));
  auto const meaning = TRY(body_meaning(c));
  auto const guest = c.accounts.guests().id_for(c.caller, key);
  auto hold = TRY(on_board_hold(c, guest, order));
  hold.has_boarded = has_boarded;
  hold.quoted = cost;
  // A refused sale stores no guest. A repeat has one and goes on: its own seats may be in its way.
  auto const checked = try_on_board_hold(c, hold);
  if (!checked && !TRY(is_repeated_on_board(c))) return std::unexpected{checked.error()};
  TRY(await_result<account_id>([&](auto done) {
    c.accounts.guests().create(
        c.caller, key, {.email = {}, .phone = {}, .language = default_language()}, std::move(done));
  }));
  TRY(await_result<std::vector<known_traveller>>(
      [&](auto done) { c.accounts.remember(guest, order.travellers, std::move(done)); }));
  auto held = TRY(await_result<reply>([&](auto done) {
    counter_orders(c).place(std::move(hold), request_key_of(key, c.request, meaning),
                            std::move(done));
  }));
  record_clerk(c, held);
  return held;
}

result<void> check_sale_in(request_context const& c, order_view const& order, instant seen_at) {
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const done = submit_boarding_command(
        c, check_in{order.order, static_cast<std::uint8_t>(i), c.caller, seen_at},
        fmt::format("check in {}", i));
    if (done) continue;
    auto const& reason = row_of(done.error().code);
    if (reason.http_status >= 500) return std::unexpected{done.error()};
    spdlog::warn("order {} was sold on board but not checked in: {}", to_text(order.order),
                 reason.wire_code);
  }
  return {};
}

void add_driver_sale_endpoints(endpoint_table& table) {
  table.add<op::quoteOnBoardSale>(quote_on_board_sale);
  table.add<op::sellOnBoard>(sell_on_board, {.summary = counter_audit_summary});
  table.add<op::payOutOnBoard>(pay_out_on_board, {.summary = counter_audit_summary});
  table.add<op::voidOnBoardSale>(void_on_board_sale, {.summary = counter_audit_summary});
}

}  // namespace chepiao::api::console
