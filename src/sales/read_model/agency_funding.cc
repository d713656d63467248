#include "sales/read_model/agency_funding.h"

#include <algorithm>
#include <set>
#include <vector>

#include "sales/event/agency_payment.h"
#include "sales/event/billing_account.h"
#include "sales/event/tender_names.h"

namespace chepiao {
namespace {

// The store has no index from orders to payments, but a payment is received at the very moment at
// which its order is paid.
std::vector<provider_move> agency_moves_of(order_store& orders, money_line const& line) {
  constexpr auto kMethod = payment_method::counter;
  if (line.what != money_move::paid || line.method != kMethod) return {};
  auto out = orders.moved_by(kMethod, line.at, line.at + milliseconds{1});
  std::erase_if(out, [&](provider_move const& each) {
    return each.payout != 0 || !is_agency_payment(kMethod, each.payment) ||
           orders.order_of_payment(each.payment) != line.order;
  });
  return out;
}

}  // namespace

refund_route agency_payments_of(order_store& orders, stored_booking const& booking) {
  auto out = refund_route{};
  auto seen = std::set<payment_id>{};
  for (auto const& line : booking.money) {
    for (auto const& each : agency_moves_of(orders, line)) {
      if (!seen.insert(each.payment).second) continue;
      auto const known = std::ranges::find(out, each.payment.high,
                                           [](refund_part const& of) { return of.payment.high; });
      if (known == out.end()) {
        out.push_back({.payment = each.payment, .method = line.method, .amount = each.amount});
      } else {
        known->amount += each.amount;
      }
    }
  }
  return out;
}

bool is_charge_to_account(order_store& orders, money_line const& line) {
  return std::ranges::any_of(agency_moves_of(orders, line), is_billed_payment,
                             &provider_move::payment);
}

funding_share shown_share_of(refund_part const& part) {
  auto out = share_of(part);
  if (is_agency_payment(part)) {
    out.source.tender.code = is_billed_payment(part.payment) ? kOnAccountCode : kAgencyFundsCode;
  }
  return out;
}

}  // namespace chepiao
