#include "agency/host/core.h"

#include "agency/host/turn.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "sales/read_model/order_view.h"

namespace chepiao::host {
namespace {

sales::order_service host_orders(parts const& with) {
  return {with.sales, sales::order_source::host};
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
  return await_result<quote_view>(
      [&](auto done) { host_orders(with).quote(std::move(request), std::move(done)); });
}

result<quote_view> cost_of(parts const& with, refund_tickets request) {
  return await_result<quote_view>(
      [&](auto done) { host_orders(with).quote(std::move(request), std::move(done)); });
}

sales::order_request order_request_of(draft const& work,
                                      order_id order,
                                      account_id account,
                                      std::vector<passenger_ref> passengers) {
  auto out = sales::order_request{
      .order = order, .account = account, .legs = {}, .passengers = std::move(passengers)};
  out.legs.reserve(work.legs.size());
  for (auto const& leg : work.legs) {
    out.legs.push_back({.departure = leg.way.departure,
                        .from = leg.way.from,
                        .to = leg.way.to,
                        .place_class = leg.place_class,
                        .seats = {},
                        .standing = leg.stands ? standing_choice::only : standing_choice::never,
                        .stations = leg.stations});
  }
  return out;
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

}  // namespace chepiao::host
