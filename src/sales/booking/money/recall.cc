#include "sales/booking/money/recall.h"

#include <algorithm>
#include <utility>

#include "catalog/fare/refusals.h"
#include "sales/booking/money/credit_rule.h"
#include "sales/booking/money/refund_routes.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/command/counter_refusals.h"
#include "sales/event/agency_payment.h"

namespace chepiao {
namespace {

// Keeps the id of a stand-in for cash from looking like that of a task's payment.
constexpr auto kStandInMark = std::uint64_t{1} << 62U;

// The payments of providers that paid for the booking. One in memory wins over its copy.
result<std::vector<std::pair<payment_id, payment_row const*>>> provider_payments(
    book const& b, past_order const& past) {
  auto out = std::vector<std::pair<payment_id, payment_row const*>>{};
  for (auto const id : past.payments) {
    auto const* row = b.payments().find(id);
    auto const copy = std::ranges::find(
        past.archived, id, [](archive_entry const& each) { return each.what.payment; });
    if (row == nullptr && copy != past.archived.end()) {
      if (copy->number != b.payments().archive_number()) return refuse(refusal_code::overloaded);
      row = &copy->what.row;
    }
    if (row != nullptr && row->pays_for && std::ranges::count(past.booking, *row->pays_for) > 0) {
      out.emplace_back(id, row);
    }
  }
  return out;
}

}  // namespace

result<void> check_recall(book const& b, past_order const& past) {
  if (past.facts.number != b.payments().recall_number() + 1) {
    return refuse(refusal_code::overloaded);
  }
  for (auto const id : past.booking) {
    if (auto const slot = b.slot_of(id); slot != book::kNone && !b.order(slot).over) {
      return refuse(refusal_code::not_refundable);
    }
  }
  return {};
}

result<refund_route> route_of_past_refund(book const& b,
                                          past_order const& past,
                                          minor_units amount) {
  auto sources = past.sources;
  for (auto const& [id, row] : TRY(provider_payments(b, past))) {
    sources.push_back({.left = {.payment = id, .method = row->method, .amount = row->returnable()},
                       .paid_at = row->begun_at});
  }
  auto available = minor_units{};
  for (auto const& each : sources) {
    available += each.left.amount;
  }
  if (available < amount) return refuse(refusal_code::payment_not_refundable);
  return replace_void_vouchers(b, past.booking.front(), draw_refund(sources, amount));
}

result<voucher_id> credit_of_past_order(book const& b, past_order const& past) {
  auto is_allowed = can_take_credit(b, past.booking.front()) &&
                    std::ranges::all_of(past.sources, [](refund_source const& each) {
                      return allows_credit(each.left);
                    });
  for (auto const& [id, row] : TRY(provider_payments(b, past))) {
    is_allowed = is_allowed && allows_credit(*row);
  }
  if (!is_allowed) return refuse(refusal_code::credit_not_available, "as_credit");
  return voucher_of(past.booking.front(), past.is_test);
}

result<void> add_recall(book const& b,
                        past_order const& past,
                        std::uint64_t number,
                        refund_route& route,
                        std::vector<event>& events) {
  auto leaving = orders_settled{past.booking};
  std::erase_if(leaving.orders, [&](order_id id) { return b.slot_of(id) == book::kNone; });
  if (!leaving.orders.empty()) events.emplace_back(std::move(leaving));

  auto facts = past.facts;
  facts.number = number;
  for (auto& part : route) {
    if (part.method != payment_method::counter) continue;
    auto const serial = facts.number << 8U | facts.stand_ins.size();
    part.payment =
        is_agency_payment(part)
            ? agency_payment(account_id{part.payment.high}, agency_payment_kind::stand_in,
                             static_cast<std::uint32_t>(serial))
            : payment_id{.high = facts.request, .low = kStandInMark | serial};
    if (b.payments().find(part.payment) != nullptr) return refuse(refusal_code::invalid_field);
    facts.stand_ins.push_back(part);
  }
  events.emplace_back(std::move(facts));
  for (auto const& each : past.archived) {
    if (b.payments().find(each.what.payment) == nullptr &&
        std::ranges::count(route, each.what.payment, &refund_part::payment) > 0) {
      events.emplace_back(payment_restored{each.what});
    }
  }
  return {};
}

}  // namespace chepiao
