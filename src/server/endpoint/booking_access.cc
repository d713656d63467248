#include "server/endpoint/booking_access.h"

#include <algorithm>
#include <set>

#include "back_office/order_index/order_lookup.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/base/await_result.h"
#include "platform/text/typed_text.h"
#include "sales/command/refusals.h"
#include "sales/event/tender_names.h"
#include "sales/read_model/agency_funding.h"
#include "sales/read_model/funding.h"
#include "sales/read_model/whole_booking.h"
#include "server/common/refusals.h"
#include "server/endpoint/credit_access.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api {
namespace {

constexpr auto kSameReferenceMax = std::size_t{16};

result<order_id> any_booking_with(request_context const& c, order_reference reference) {
  auto const is_current = c.reporting.catch_up();
  auto const matches = c.reporting.read([&](sql::connection& db) {
    return find_orders(db, {.reference = reference}, kSameReferenceMax);
  });
  auto bookings = std::set<order_id>{};
  for (auto const& each : matches) {
    auto const stored = c.orders.find(each.order);
    bookings.insert(stored ? stored->booking : each.order);
  }
  if (bookings.size() > 1) return refuse(refusal_code::ambiguous_reference);
  if (!bookings.empty()) return *bookings.begin();
  return refuse(is_current ? refusal_code::unknown_order : c.reporting.reason_for_lag());
}

result<void> add_reversals(request_context const& c, found_booking& out) {
  // A reversal that no refund has deducted rules out credit, so most bookings are spared the scan.
  for (auto const& each : out.no_credit ? std::span{out.orders} : std::span<order_view>{}) {
    out.reversed += c.orders.withdrawn_from(each.order);
  }
  auto ids = std::vector<voucher_id>{};
  auto const refunds = out.refunds.value_or(booking_refunds{});
  for (auto const& each : refunds.shares) {
    if (each.source.voucher != voucher_id{}) ids.push_back(each.source.voucher);
  }
  if (ids.empty()) return {};
  auto const states = TRY(await_result<std::vector<voucher_view>>(
      [&](auto done) { c.sales.find_vouchers(ids, std::move(done)); }));
  for (auto i = std::size_t{0}; i < ids.size(); ++i) {
    if (states[i].blocked > minor_units{}) out.blocked_vouchers.push_back(ids[i]);
  }
  return {};
}

void add_stored_booking(public_context const& c, stored_booking stored, found_booking& out) {
  out.refunds = refunds_of(stored);
  for (auto const& each : stored.orders) {
    for (auto const& paid : each.funding.left) {
      if (is_operator_tender(paid.source.tender.code)) out.no_credit = true;
    }
  }
  add_stored_orders(std::move(stored.orders), c.schedule, c.catalog.limits, out);
  out.money = std::move(stored.money);
}

}  // namespace

order_view const* found_booking::find(order_id order) const {
  auto const found = std::ranges::find(orders, order, &order_view::order);
  return found == orders.end() ? nullptr : &*found;
}

result<order_id> booking_order_in_path(request_context const& c, std::optional<account_id> owner) {
  return booking_order_named(c, c.path(), owner);
}

result<order_id> booking_order_named(request_context const& c,
                                     std::string_view id_or_reference,
                                     std::optional<account_id> owner) {
  if (auto const id = parse_order_id(id_or_reference)) return *id;
  auto const reference = parse_order_reference(compact_number(id_or_reference));
  if (!reference) return refuse(refusal_code::unknown_order);
  TRY(order_history(c).catch_up_to_show());
  if (!owner) return any_booking_with(c, *reference);
  if (auto const id = c.orders.find_by_reference(*owner, *reference)) return *id;
  return refuse(refusal_code::unknown_order);
}

result<found_booking> load_booking(request_context const& c,
                                   order_id id,
                                   std::optional<account_id> owner,
                                   std::optional<sales_channel> channel) {
  auto out = found_booking{};
  if (channel) out.actions.emplace();
  TRY(add_live_orders(c.sales, id, channel, out));
  TRY(order_history(c).catch_up_to_show());
  if (auto stored = c.orders.find_booking(id)) {
    if (out.orders.empty()) out.no_credit = !agency_payments_of(c.orders, *stored).empty();
    TRY(add_unlinked_orders(c.sales, *stored, id, channel, out));
    add_stored_booking(c, *std::move(stored), out);
  }
  if (out.orders.empty() || (owner && out.owner() != *owner)) {
    return refuse(refusal_code::unknown_order);
  }
  TRY(add_reversals(c, out));
  out.no_credit = out.no_credit || has_redirected_emails(c, out.id());
  return out;
}

result<found_booking> booking_in_path(request_context const& c,
                                      std::optional<account_id> owner,
                                      std::optional<sales_channel> channel) {
  auto const id = TRY(booking_order_in_path(c, owner));
  return load_booking(c, id, owner, channel);
}

std::string booking_reference_of(request_context const& c, order_id order) {
  auto const stored = c.orders.find(order);
  return to_text(reference_of(stored ? stored->booking : order));
}

found_booking booking_from_store(public_context const& c, stored_booking stored) {
  auto out = found_booking{};
  add_stored_booking(c, std::move(stored), out);
  return out;
}

}  // namespace chepiao::api
