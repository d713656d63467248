#include "server/console/orders/order_payment_facts.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "back_office/counter/cash_movements.h"
#include "back_office/order_index/timeline.h"
#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/identity.h"
#include "sales/event/billing_account.h"
#include "sales/event/tender_names.h"
#include "sales/read_model/agency_funding.h"
#include "sales/read_model/order_store.h"
#include "server/common/payment_names.h"

namespace chepiao::api::console {
namespace {

// Returns who took the payment.
account_id add_timeline_facts(order_payment_facts& out,
                              sql::connection& db,
                              indexed_order const& order) {
  constexpr auto kEntriesMax = std::size_t{500};
  auto seller = account_id{};
  for (auto const& each : timeline_of(db, order.number, kEntriesMax)) {
    if (each.kind == timeline_kind::paid) seller = each.staff;
    if (each.kind == timeline_kind::voided) out.is_void = true;
    if (each.kind == timeline_kind::late_payment && !each.other) {
      out.paid += each.amount;
      out.refunded += each.amount;
      if (each.method) out.methods.emplace(name_of(*each.method));
    }
  }
  return seller;
}

bool is_charged_to_account(request_context const& c, stored_booking booking, order_id order) {
  std::erase_if(booking.money, [&](money_line const& line) { return line.order != order; });
  return std::ranges::any_of(agency_payments_of(c.orders, booking), is_billed_payment,
                             &refund_part::payment);
}

}  // namespace

order_payment_facts payment_facts_of(request_context const& c,
                                     indexed_order const& order,
                                     bool is_chinese) {
  auto out = order_payment_facts{};
  auto booking = c.orders.find_booking(order.order).value_or(stored_booking{});
  for (auto const& line : booking.money) {
    if (line.order != order.order) continue;
    if (line.what == money_move::paid) {
      out.paid += line.amount;
      if (line.method != payment_method::counter) out.methods.emplace(name_of(line.method));
    } else {
      (line.what == money_move::fee ? out.fees : out.refunded) += line.amount;
    }
  }
  auto const seller =
      c.reporting.read([&](sql::connection& db) { return add_timeline_facts(out, db, order); });
  if (seller == account_id{}) {
    if (is_charged_to_account(c, std::move(booking), order.order)) {
      out.methods.emplace(tender_title({std::string{kOnAccountCode}}, is_chinese));
    }
    return out;
  }
  out.seller = c.accounts.username_of(seller).value_or("");
  auto const movements =
      c.sums.read([&](sql::connection& db) { return cash_movements_of(db, order.order); });
  for (auto const& each : as_corrected(movements)) {
    if (each.kind == cash_kind::payment) out.methods.emplace(tender_title(each.tender, is_chinese));
  }
  return out;
}

}  // namespace chepiao::api::console
