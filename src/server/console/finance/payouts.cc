#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "agency/service/ledger_currency.h"
#include "agency/service/open_sales.h"
#include "back_office/counter/cash_movements.h"
#include "back_office/counter/refusals.h"
#include "back_office/reporting/reporting_store.h"
#include "contract/finance.h"
#include "platform/base/await_result.h"
#include "platform/text/scan.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/refusals.h"
#include "retail/payment/reversal_names.h"
#include "server/common/payment_names.h"
#include "server/console/approvals/within_limit.h"
#include "server/console/counter/tenders.h"
#include "server/console/endpoints.h"
#include "server/contract/money.h"
#include "server/endpoint/booking_access.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/endpoint/paging.h"

namespace chepiao::api::console {
namespace {

constexpr auto kPaymentsPerPayoutPage = std::size_t{100};  // most owe nothing or one payout
constexpr auto kReversalsPerPage = std::size_t{50};

struct payout_reference {
  payment_id payment;
  std::uint16_t number = 0;
};

// "<payment>-<number>"
result<payout_reference> parse_payout_reference(std::string_view text) {
  auto const dash = text.find('-');
  if (dash == std::string_view::npos) return refuse(refusal_code::unknown_payout);
  auto const paid = parse_payment_id(text.substr(0, dash));
  auto const number = parse_integer<std::uint16_t>(text.substr(dash + 1));
  if (!paid || !number || *number == 0) return refuse(refusal_code::unknown_payout);
  return payout_reference{*paid, *number};
}

async_result<money_under_way> fetch_payouts(request_context const& c,
                                            payment_id from,
                                            std::size_t payments_max) {
  return async_result<money_under_way>::from(
      [&](auto done) { c.sales.find_money(from, payments_max, std::move(done)); });
}

payout_view const* find_due_payout(money_under_way const& found, payout_reference const& id) {
  auto const due = std::ranges::find_if(found.due, [&](payout_view const& each) {
    return each.payment == id.payment && each.number == id.number;
  });
  return due == found.due.end() ? nullptr : &*due;
}

// The part that the buyer already has from reversals.
minor_units covered_part(payout_view const& due) {
  return std::min(due.credit, due.amount);
}

contract::Payout due_payout_json(request_context const& c,
                                 payout_view const& due,
                                 std::vector<payment::worry> const& failures) {
  auto out = contract::Payout{.payout_id = to_text(due.payment) + "-" + std::to_string(due.number),
                              .order_id = to_text(due.order),
                              .method = name_of(due.method),
                              .total = contract::money(due.amount - covered_part(due), due.money),
                              .since = c.local(due.since)};
  out.booking_reference = booking_reference_of(c, due.order);
  if (due.method == payment_method::counter && !due.reference.empty()) {
    out.tender = tender_json(
        c.sums.read([&](sql::connection& db) { return tender_taken_as(db, due.reference); }));
  }
  if (brand_of(due.method)) {
    auto const* const guard = c.payments.guard();
    using enum payment::payout_state;
    auto const state = guard == nullptr ? unknown : guard->state_of({due.payment, due.number});
    out.provider_state = name_of(due.is_held && state != under_way ? held : state);
  }
  auto const failure = std::ranges::find_if(failures, [&](payment::worry const& each) {
    return each.payment == due.payment && each.payout == due.number;
  });
  if (failure != failures.end()) {
    out.trouble = contract::PayoutTrouble{.since = c.local(failure->since),
                                          .next_try_at = c.local(failure->next),
                                          .tries = failure->tries,
                                          .said = failure->said};
  }
  return out;
}

contract::Reversal stored_reversal_json(request_context const& c, stored_reversal const& row) {
  return {.reference = row.what.reference,
          .kind = payment::reversal_name(row.what.kind),
          .status = payment::reversal_name(row.what.state),
          .reason = row.what.reason,
          .payment_id = to_text(row.payment),
          .order_id = to_text(row.order),
          .method = name_of(row.method),
          .total = contract::money(row.what.amount, row.money),
          .updated_at = c.local(row.what.as_of),
          .booking_reference = booking_reference_of(c, row.order)};
}

result<contract::Payouts> payouts_page(request_context const& c,
                                       money_under_way const& found,
                                       std::int64_t reversals_before) {
  // A read model that lags must not hide the payouts.
  [[maybe_unused]] auto const current = order_history(c).catch_up();
  if (std::ranges::count(found.due, payment_method::counter, &payout_view::method) > 0) {
    c.sums.catch_up();  // for the names of tenders
  }
  auto const failures = c.payments.worries();
  auto reversals = paginate(
      c.orders.reversals(reversals_before, kReversalsPerPage + 1), {kReversalsPerPage},
      [&](auto const& each) { return stored_reversal_json(c, each); },
      [](auto const& last) { return std::to_string(last.number); });
  return contract::Payouts{
      .payouts = contract::list_of(
          found.due, [&](auto const& each) { return due_payout_json(c, each, failures); }),
      .next_cursor = found.next.transform([](payment_id id) { return to_text(id); }),
      .reversals = std::move(reversals.items),
      .next_reversals_cursor = reversals.next};
}

async_result<contract::Payouts> list_due_payouts(request_context const& c,
                                                 contract::ListPayoutsQuery const& query) {
  auto const from = query.cursor ? parse_payment_id(*query.cursor) : payment_id{};
  if (!from) return refuse(refusal_code::invalid_field, "cursor");
  auto const before = query.reversals_cursor
                          ? parse_integer<std::int64_t>(*query.reversals_cursor).value_or(0)
                          : std::numeric_limits<std::int64_t>::max();
  if (before < 1) return refuse(refusal_code::invalid_field, "reversals_cursor");
  return fetch_payouts(c, *from, kPaymentsPerPayoutPage).then([&c, before](money_under_way found) {
    return c.run_on(pool_name::readers,
                    [&c, before, due = std::move(found)] { return payouts_page(c, due, before); });
  });
}

async_result<void> retry_payout(request_context const& c) {
  auto const id = TRY(parse_payout_reference(c.path()));
  return fetch_payouts(c, id.payment, 1).then([&c, id](auto const& found) -> result<void> {
    if (find_due_payout(found, id) == nullptr) return refuse(refusal_code::unknown_payout);
    c.payments.hurry(id.payment, id.number);
    return {};
  });
}

// The guard to release after the settlement; null if no provider can pay meanwhile.
result<payment::payout_guard*> claim_payout(request_context const& c,
                                            payout_view const* due,
                                            bool is_checked) {
  if (due == nullptr) return nullptr;
  if (due->account == c.caller) return refuse(refusal_code::own_order);
  if (due->is_held) return refuse(refusal_code::refund_held);
  if (!brand_of(due->method)) return nullptr;
  auto* const guard = c.payments.guard();
  if (guard != nullptr) {
    TRY(guard->begin_manual({due->payment, due->number}, is_checked));
  } else if (!is_checked) {
    return refuse(refusal_code::refund_outcome_unknown);
  }
  return guard;
}

result<void> check_not_agency_funds(request_context const& c, payout_view const& due) {
  if (due.method != payment_method::counter) return {};
  // Nothing is exchanged, so such a refund cannot be credited.
  if (c.agencies != nullptr && due.money != agency::ledger_currency(*c.agencies)) return {};
  if (c.agencies != nullptr && agency::is_payer_deleted(*c.agencies, due.payment)) return {};
  if (!c.sums.catch_up()) return refuse(refusal_code::cash_not_up_to_date);
  auto const in_drawer =
      c.sums.read([&](sql::connection& db) { return is_drawer_payment(db, due.payment); });
  return in_drawer.value_or(true) ? result<void>{} : refuse(refusal_code::paid_from_agency_funds);
}

result<void> settle_payout_manually(request_context const& c,
                                    result<contract::SettlePayoutBody> const& input) {
  auto const id = TRY(parse_payout_reference(c.path()));
  auto const body = TRY(input);
  auto const found = TRY(await_result<money_under_way>(
      [&](auto done) { c.sales.find_money(id.payment, 1, std::move(done)); }));
  auto const* const due = find_due_payout(found, id);
  auto const change = settle_payout{.payment = id.payment,
                                    .number = id.number,
                                    .reference = body.reference,
                                    .staff = c.caller,
                                    .covered = due == nullptr ? minor_units{} : covered_part(*due),
                                    .is_repeat_only = due == nullptr};
  auto const settle = [&]() -> result<void> {
    auto* const guard = TRY(claim_payout(c, due, body.checked_at_provider.value_or(false)));
    auto const outcome =
        await_result<void>([&](auto done) { c.sales.submit_operation(change, std::move(done)); });
    if (guard != nullptr) guard->end_manual({id.payment, id.number});
    if (outcome || outcome.error().code != refusal_code::unknown_payout) return outcome;
    // An archived payment owes nothing, so this can only be a repeat.
    return archived_payments(c).submit(change);
  };
  if (due == nullptr) return settle();
  TRY(check_not_agency_funds(c, *due));
  // Nothing shows that the money reached the buyer.
  return within_limit(c,
                      {.kind = limit_kind::cash_transfer,
                       .amount = due->amount - change.covered,
                       .beneficiary = due->account,
                       .repeatable_for = milliseconds{0}},
                      settle);
}

}  // namespace

void add_payout_endpoints(endpoint_table& table) {
  table.add<op::listPayouts>(list_due_payouts);
  table.add<op::retryPayout>(retry_payout);
  table.add<op::settlePayout>(settle_payout_manually);
}

}  // namespace chepiao::api::console
