#include "server/console/counter/staff_order.h"

#include <array>
#include <utility>

#include <boost/json.hpp>

#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "back_office/order_notes/staff_commands.h"
#include "back_office/records/voucher_handovers.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/base/await_result.h"
#include "platform/base/bytes.h"
#include "server/common/caller.h"
#include "server/console/counter/reseller_cash.h"
#include "server/console/staff_access.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api::console {

result<staff_order> load_staff_order(request_context const& c, order_id id) {
  auto live = await_result<order_view>([&](auto done) { c.sales.find_order(id, std::move(done)); });
  if (live) {
    return staff_order{.order = *std::move(live)};
  }
  if (live.error().code != refusal_code::unknown_order) return std::unexpected{live.error()};
  TRY(order_history(c).catch_up_to_show());
  auto stored = c.orders.find(id);
  if (!stored) return refuse(refusal_code::unknown_order);
  return staff_order{.order = view_of(*std::move(stored)), .is_past = true};
}

result<staff_order> others_order_in(request_context const& c) {
  auto const id = TRY(order_id_in_path(c));
  auto found = TRY(load_staff_order(c, id));
  if (found.order.account == c.caller) return refuse(refusal_code::own_order);
  return found;
}

result<std::vector<order_view>> orders_in_scope(request_context const& c, std::string_view scope) {
  if (scope == "booking") {
    auto booking = TRY(booking_in_path(c, std::nullopt));
    return std::move(booking.orders);
  }
  auto const id = TRY(order_id_in_path(c));
  auto const found = TRY(load_staff_order(c, id));
  return std::vector{found.order};
}

result<std::vector<order_id>> cash_orders_of(request_context const& c, order_view const& order) {
  auto const booking = TRY(load_booking(c, order.order, std::nullopt));
  auto out = std::vector{order.order};
  for (auto const& each : booking.orders) {
    if (each.order != order.order) out.push_back(each.order);
  }
  return out;
}

minor_units unreturnable_fees(request_context const& c, found_booking const& booking) {
  auto out = minor_units{};
  for (auto const& line : booking.money) {
    if (line.what == money_move::fee) out += line.amount;
  }
  for (auto const& order : booking.orders) {
    out = out - order.returnable_fees - c.orders.withdrawn_from(order.order);
  }
  return out;
}

sales::order_service counter_orders(request_context const& c) {
  return {c.sales,
          is_reseller_calling(c) ? sales::order_source::host : sales::order_source::counter};
}

void record_clerk(request_context const& c, reply const& decided) {
  if (!decided.replayed) {
    record_staff_command(c.records, decided.order.order, decided.seq, c.caller);
  }
}

result<sales_channel> channel_of_order(request_context const& c, order_id order) {
  auto const look_up = [&](sql::connection& db) { return find_indexed_order(db, order); };
  auto found = c.reporting.read(look_up);
  if (!found) {
    if (!c.reporting.catch_up()) return refuse(c.reporting.reason_for_lag());
    found = c.reporting.read(look_up);
  }
  if (!found) return refuse(refusal_code::unknown_order);
  return found->channel;
}

bool may_see_voucher(request_context const& c, order_id order) {
  constexpr auto kEntriesMax = std::size_t{100};
  if (!c.reporting.catch_up() || channel_of_order(c, order) != sales_channel::counter) return false;
  auto const entries = c.reporting.read([&](sql::connection& db) {
    auto const indexed = find_indexed_order(db, order);
    return indexed ? timeline_of(db, indexed->number, kEntriesMax) : std::vector<timeline_entry>{};
  });
  auto const is_card =
      std::ranges::count(entries, timeline_kind::card_ordered, &timeline_entry::kind) > 0;
  return std::ranges::any_of(entries, [&](timeline_entry const& each) {
    auto const is_refund =
        each.kind == timeline_kind::refunded || each.kind == timeline_kind::card_refunded;
    auto const fills_voucher = (is_card && each.kind == timeline_kind::paid) ||
                               (is_refund && each.method == payment_method::voucher) ||
                               each.kind == timeline_kind::compensated;
    return fills_voucher && c.time.now() < each.at + kHandOverFor &&
           (each.staff == c.caller || staff_of_command(c.records, order, each.seq) == c.caller);
  });
}

result<reply> submit_for_owner(request_context const& c,
                               sales::order_command command,
                               std::string_view meaning) {
  auto key = request_key_of(TRY(idempotency_key(c.request)), c.request, meaning);
  // The order service scopes a key to the owner, whom several clerks may serve.
  auto clerk = std::string{};
  append_hex(clerk, std::to_underlying(c.caller));
  key.action = clerk;
  auto refunded = ticket_set{};
  if (auto const* const refund = std::get_if<refund_tickets>(&command)) {
    add_to(refunded, refund->booking_tickets);
  }
  auto decided = TRY(await_result<reply>(
      [&](auto done) { counter_orders(c).submit(std::move(command), key, std::move(done)); }));
  record_clerk(c, decided);
  for (auto const& each : refunded) {
    if (!decided.replayed && each.order != decided.order.order) {
      record_staff_command(c.records, each.order, decided.seq, c.caller);
    }
  }
  return decided;
}

result<reply> submit_as_staff(request_context const& c,
                              command_body body,
                              std::string_view meaning) {
  auto const key = request_key_of(TRY(idempotency_key(c.request)), c.request, meaning);
  auto request = command{.identity = sales::identify(sales::order_source::api, c.caller, key),
                         .body = std::move(body)};
  return await_result<reply>(
      [&](auto done) { c.sales.submit(std::move(request), std::move(done)); });
}

result<request_hashes> hashes_of_request(request_context const& c, std::string_view meaning) {
  auto const key = request_key_of(TRY(idempotency_key(c.request)), c.request, meaning);
  auto const identity = sales::identify(sales::order_source::api, c.caller, key);
  return request_hashes{.request = byte_reader{identity.id.value}.get<std::uint64_t>(),
                        .digest = byte_reader{identity.digest}.get<std::uint64_t>()};
}

result<reply> unless_turned_away(result<reply> decided,
                                 result<std::optional<hall_admission>> const& admitted) {
  // After `overloaded` it is still unknown whether this is a repeat.
  if (!decided && !admitted && row_of(decided.error().code).http_status < 500) {
    return std::unexpected{admitted.error()};
  }
  return decided;
}

std::string counter_audit_summary(http::response const& response) {
  constexpr auto kPointers = std::to_array<std::string_view>({"/order_id",
                                                              "/status",
                                                              "/total",
                                                              "/paid_by_voucher",
                                                              "/order/order_id",
                                                              "/order/status",
                                                              "/order/refunded",
                                                              "/order/refunded_as_credit",
                                                              "/cash_paid_out",
                                                              "/shift_id",
                                                              "/opening_float",
                                                              "/expected",
                                                              "/counted",
                                                              "/difference",
                                                              "/tenders",
                                                              "/tenders_paid_out",
                                                              "/was",
                                                              "/from",
                                                              "/to",
                                                              "/moved"});
  auto error = boost::json::error_code{};
  auto const body = boost::json::parse(response.content(), error);
  auto out = boost::json::object{};
  for (auto const pointer : kPointers) {
    auto const* const found = body.find_pointer(pointer, error);
    if (found != nullptr && !found->is_null() && *found != boost::json::array{}) {
      out[pointer.substr(pointer.rfind('/') + 1)] = *found;
    }
  }
  if (out.contains("tenders_paid_out")) {
    auto total = out.at("cash_paid_out");
    for (auto const& each : out.at("tenders_paid_out").as_array()) {
      total.at("amount").as_int64() += each.at("amount").at("amount").as_int64();
    }
    out["paid_out"] = std::move(total);
  }
  return boost::json::serialize(out);
}

}  // namespace chepiao::api::console
