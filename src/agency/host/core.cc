#include "agency/host/core.h"

#include <fmt/format.h>

#include "agency/host/turn.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "sales/read_model/order_view.h"
#include "sales/read_model/whole_booking.h"

namespace chepiao::host {
namespace {

sales::order_service host_orders(parts const& with) {
  return {with.sales, sales::order_source::host};
}

template <typename Request>
result<quote_view> quote(parts const& with, Request request) {
  return await_result<quote_view>(
      [&](auto done) { host_orders(with).quote(std::move(request), std::move(done)); });
}

}  // namespace

sales::request_key command_key(std::string_view name, std::string_view meaning) {
  return {.name = name, .content = sales::content_digest({meaning})};
}

result<reply> place_order(parts const& with,
                          sales::request_key const& key,
                          sales::order_request request) {
  return await_result<reply>(
      [&](auto done) { host_orders(with).place(std::move(request), key, std::move(done)); });
}

result<reply> submit(parts const& with,
                     sales::request_key const& key,
                     sales::order_command request) {
  return await_result<reply>(
      [&](auto done) { host_orders(with).submit(std::move(request), key, std::move(done)); });
}

result<quote_view> cost_of(parts const& with, sales::order_request request) {
  return quote(with, std::move(request));
}

result<quote_view> cost_of(parts const& with, refund_tickets request) {
  return quote(with, std::move(request));
}

result<quote_view> cost_of(parts const& with, change_tickets request) {
  return quote(with, std::move(request));
}

result<quote_view> cost_of(parts const& with, change_extras request) {
  return quote(with, std::move(request));
}

quoted_cost quoted_of(turn const& t, quote_view const& cost) {
  return {.to_pay = cost.to_pay,
          .to_return = cost.to_return,
          .fee = cost.fee,
          .valid_until = cost.asked_at + t.with.limits.quote_lifetime};
}

std::vector<leg_request> leg_requests_of(draft const& work) {
  auto out = std::vector<leg_request>{};
  out.reserve(work.legs.size());
  for (auto const& leg : work.legs) {
    out.push_back({.departure = leg.way.departure,
                   .from = leg.way.from,
                   .to = leg.way.to,
                   .place_class = leg.place_class,
                   .seats = {},
                   .standing = leg.stands ? standing_choice::only : standing_choice::never,
                   .stations = leg.stations,
                   .product = leg.product});
  }
  return out;
}

std::optional<promo_claim> promo_of(draft const& work) {
  return work.promo.empty() ? std::nullopt : std::optional{promo_claim{.code = work.promo}};
}

std::string meaning_of_legs(draft const& work) {
  auto out = std::string{};
  for (auto const& leg : work.legs) {
    out += fmt::format("{} {} {} {} {}{}{}\n", to_text(leg.way.departure),
                       std::to_underlying(leg.way.from), std::to_underlying(leg.way.to),
                       std::to_underlying(leg.place_class), leg.stands ? "W" : "",
                       leg.waits ? "LL" : "", leg.product);
  }
  return out;
}

std::string meaning_of_extras(std::span<extra_request const> extras) {
  auto out = std::string{};
  for (auto const& each : extras) {
    out += fmt::format(" {}*{}@{:x}", each.code, each.quantity, each.legs);
  }
  return out;
}

sales::order_request order_request_of(draft const& work,
                                      order_id order,
                                      account_id account,
                                      std::vector<passenger_ref> passengers) {
  return {.order = order,
          .account = account,
          .legs = leg_requests_of(work),
          .passengers = std::move(passengers),
          .promo = promo_of(work)};
}

order_id successor_of(order_id order) {
  auto const digest = sales::content_digest({"successor ", to_text(order)});
  return {.high = order.high, .low = byte_reader{digest}.get<std::uint64_t>()};
}

result<order_view> find_order(parts const& with, order_id order, account_id account) {
  auto found = await_result<order_view>(
      [&](auto told) { with.sales.find_order(order, account, std::move(told)); });
  if (found || found.error().code != refusal_code::unknown_order) {
    return found;
  }
  auto* const past = with.past();
  if (past == nullptr) {
    return refuse(refusal_code::overloaded);
  }
  auto stored = past->find(order);
  if (!stored || stored->account != account) {
    return refuse(refusal_code::unknown_order);
  }
  return view_of(*std::move(stored));
}

result<pnr_booking> find_booking(turn const& t, pnr const& saved) {
  auto whole = booking_view{};
  auto money = std::vector<money_line>{};
  TRY(add_live_orders(t.with.sales, saved.order, std::nullopt, whole));
  // A booking that the engine has not ticketed has no other orders.
  if (whole.orders.empty() || has_issued(whole.orders.front())) {
    auto* const past = t.with.past();
    if (past == nullptr) return refuse(refusal_code::overloaded);
    if (auto stored = past->find_booking(saved.order)) {
      TRY(add_unlinked_orders(t.with.sales, *stored, saved.order, std::nullopt, whole));
      add_stored_orders(std::move(stored->orders), t.with.schedule, t.with.limits, whole);
      money = std::move(stored->money);
    }
  }
  if (whole.orders.empty() || whole.orders.front().account != saved.account) {
    return refuse(refusal_code::unknown_order);
  }
  return booking_of_pnr(whole, money, saved.text.people);
}

result<std::vector<pnr>> pnrs_of_order(turn const& t, order_id order) {
  if (auto found = t.records.of_order(order); !found.empty()) return found;
  auto* const past = t.with.past();
  if (past == nullptr) return refuse(refusal_code::overloaded);
  auto const stored = past->find(order);
  return stored ? t.records.of_order(stored->booking) : std::vector<pnr>{};
}

}  // namespace chepiao::host
