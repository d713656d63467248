#include "server/console/counter/reseller_cash.h"

#include <algorithm>
#include <utility>

#include "agency/service/account_sales.h"
#include "agency/service/agency_refunds.h"
#include "agency/service/billing_accounts.h"
#include "agency/service/cloud.h"
#include "agency/service/open_sales.h"
#include "identity/accounts/reseller_role.h"
#include "sales/event/tender_names.h"

namespace chepiao::api::console {
namespace {

using offices::sale_posting;

cash_movement movement_of_posting(sale_posting const& row, counter_tender tender) {
  auto const is_refund = !row.payout.empty();
  return {.at = is_refund ? row.handed_over_at : row.at,
          .staff = row.user,
          .kind = is_refund ? cash_kind::payout : cash_kind::payment,
          .money = row.money,
          .amount = row.amount,
          .order = row.order,
          .reference = {},
          .tender = std::move(tender)};
}

std::vector<cash_movement> handed_over_by(sql::connection& db,
                                          account_id customer,
                                          std::int64_t request) {
  auto out = std::vector<cash_movement>{};
  for (auto const& each : offices::postings_of(db, customer)) {
    if (each.hand_over == request) out.push_back(movement_of_posting(each, {}));
  }
  return out;
}

}  // namespace

bool is_reseller_calling(request_context const& c) {
  return c.agencies != nullptr && is_reseller(*c.accounts.access().book(), c.caller, c.time.now());
}

std::optional<reseller_cash> reseller_cash_of(request_context const& c, order_view const& order) {
  auto seller =
      c.agencies != nullptr ? agency::reseller_of(*c.agencies, order.account) : std::nullopt;
  if (!seller) return std::nullopt;
  cloud::try_to_credit_refunds(*c.agencies);
  auto out = reseller_cash{.name = seller->name, .orders = std::move(seller->orders)};
  auto const postings = c.agencies->back.file.read(
      [&](sql::connection& db) { return offices::postings_of(db, order.account); });
  for (auto const& each : postings) {
    if (each.is_owed()) {
      out.owed = out.owed - each.amount;
    } else if (each.state == offices::posting_state::done && each.amount != minor_units{}) {
      out.movements.push_back(movement_of_posting(each, {std::string{kAgencyFundsCode}, out.name}));
    }
  }
  return out;
}

std::vector<cash_movement> billed_movements_of(request_context const& c, order_view const& order) {
  auto out = std::vector<cash_movement>{};
  if (c.agencies == nullptr) return out;
  auto const billed = agency::billed_orders_of(*c.agencies, order);
  if (billed.empty()) return out;
  cloud::try_to_credit_refunds(*c.agencies);
  auto const postings = c.agencies->back.file.read([&](sql::connection& db) {
    return offices::postings_of(db, order.account, offices::payer_kind::billing_account);
  });
  for (auto const& each : postings) {
    auto const payer = std::ranges::find(billed, each.user, &agency::billed_order::account);
    if (each.booking != order.booking() || payer == billed.end()) continue;
    out.push_back(movement_of_posting(each, {std::string{kOnAccountCode}, payer->name}));
    out.back().at = each.at;  // nothing is handed over
  }
  return out;
}

result<std::vector<cash_movement>> hand_over_refunds(request_context const& c,
                                                     order_view const& order,
                                                     std::uint64_t request) {
  TRY(cloud::credit_refunds(*c.agencies));
  auto const id = static_cast<std::int64_t>(request | 1U);  // 0 stands for none
  return c.agencies->back.file.write(
      [&](sql::connection& db, offices::records&) -> result<std::vector<cash_movement>> {
        if (handed_over_by(db, order.account, id).empty()) {
          offices::mark_handed_over(db, order.account, id, c.time.now());
        }
        return handed_over_by(db, order.account, id);
      });
}

result<void> note_sale_by_voucher(request_context const& c, order_view const& order) {
  if (order.status != order_status::ticketed || !is_reseller_calling(c)) return {};
  auto const terms = agency::sales_terms_of(*c.agencies, c.caller);
  return terms ? agency::note_sale_without_charge(*c.agencies, *terms, order) : result<void>{};
}

}  // namespace chepiao::api::console
