#include "server/console/orders/order_payment_facts.h"

#include <cstddef>

#include "back_office/counter/cash_movements.h"
#include "back_office/order_index/timeline.h"
#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/identity.h"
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

}  // namespace

order_payment_facts payment_facts_of(request_context const& c,
                                     indexed_order const& order,
                                     bool is_chinese) {
  auto out = order_payment_facts{};
  auto const booking = c.orders.find_booking(order.order).value_or(stored_booking{});
  for (auto const& line : booking.money) {
    if (line.order != order.order) continue;
    if (is_charge_to_account(c.orders, line)) {
      out.charged += line.amount;
      out.methods.emplace(tender_title({std::string{kOnAccountCode}}, is_chinese));
    } else if (line.what == money_move::paid) {
      out.paid += line.amount;
      if (line.method != payment_method::counter) out.methods.emplace(name_of(line.method));
    } else {
      (line.what == money_move::fee ? out.fees : out.refunded) += line.amount;
    }
  }
  auto const seller =
      c.reporting.read([&](sql::connection& db) { return add_timeline_facts(out, db, order); });
  if (seller == account_id{}) return out;
  out.seller = c.accounts.username_of(seller).value_or("");
  auto const movements =
      c.sums.read([&](sql::connection& db) { return cash_movements_of(db, order.order); });
  for (auto const& each : as_corrected(movements)) {
    if (each.kind == cash_kind::payment) out.methods.emplace(tender_title(each.tender, is_chinese));
  }
  return out;
}

}  // namespace chepiao::api::console
