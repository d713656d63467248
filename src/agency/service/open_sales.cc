#include "agency/service/open_sales.h"

#include <cstddef>
#include <cstdint>
#include <utility>

#include "agency/directory/sale_refusals.h"
#include "agency/service/account_sales.h"
#include "agency/service/billing_accounts.h"
#include "agency/service/cloud.h"
#include "platform/base/await_result.h"
#include "sales/event/agency_payment.h"
#include "sales/event/billing_account.h"
#include "sales/read_model/counter_dues.h"

namespace chepiao::agency {
namespace {

constexpr auto kBookingsAtOnce = std::size_t{200};

std::vector<offices::sale_posting> postings_for(api::agency_cloud& all, account_id customer) {
  return all.back.file.read(
      [&](sql::connection& db) { return offices::postings_of(db, customer); });
}

// Asks for the payment, because it stays for the whole booking and a changed order may not.
result<bool> is_in_engine(api::agency_cloud& all, offices::sale_posting const& charge) {
  auto const id = agency_payment(charge.user, agency_payment_kind::sale, charge.number);
  auto const payment = await_result<payment_view>(
      [&](auto done) { all.with.sales.find_payment(id, charge.customer, std::move(done)); });
  if (!payment && is_temporary(payment.error().code)) return std::unexpected{payment.error()};
  return payment.has_value();
}

result<bool> is_ticketed(api::agency_cloud& all, order_id id) {
  auto const order =
      await_result<order_view>([&](auto done) { all.with.sales.find_order(id, std::move(done)); });
  if (!order && is_temporary(order.error().code)) return std::unexpected{order.error()};
  return order && order->status == order_status::ticketed;
}

result<bool> is_open_sale(api::agency_cloud& all, account_id customer) {
  auto const postings = postings_for(all, customer);
  auto paid = minor_units{};
  for (auto const& each : postings) paid += each.amount;
  for (auto const& each : postings) {
    if (!each.payout.empty()) continue;
    if (TRY(is_ticketed(all, each.order))) return true;
    if (paid > minor_units{} && TRY(is_in_engine(all, each))) return true;
  }
  return false;
}

}  // namespace

result<void> check_no_open_sales(api::agency_cloud& all, account_id user) {
  if (!sales_terms_of(all, user)) return {};
  finish_open_charges(all);
  for (auto before = std::uint32_t{0};;) {
    auto const page = all.back.file.read([&](sql::connection& db) {
      return offices::first_charges(db, user, before, kBookingsAtOnce);
    });
    if (page.empty()) break;
    for (auto const& each : page) {
      if (TRY(is_open_sale(all, each.customer))) return refuse(refusal_code::reseller_has_sales);
    }
    before = page.back().number;
  }
  auto const due = TRY(counter_dues(all.with.sales, [&](payout_view const& each) {
    return account_id{each.payment.high} == user;
  }));
  // Read last: a refund is owed to the passenger before it stops being due to the user.
  auto const owed =
      all.back.file.read([&](sql::connection& db) { return offices::total_owed(db, user); });
  return due.empty() && owed == minor_units{} ? result<void>{}
                                              : refuse(refusal_code::reseller_has_sales);
}

bool is_payer_deleted(api::agency_cloud& all, payment_id payment) {
  auto const payer = account_id{payment.high};
  return is_billing_account(payer) ? !find_billing_account(all, payer)
                                   : all.back.now()->members->find(payer) == nullptr;
}

std::optional<booking_seller> reseller_of(api::agency_cloud& all, account_id customer) {
  auto const user = seller_of_customer(all, customer);
  auto const records = all.back.now();
  auto const* const member = user ? records->members->find(*user) : nullptr;
  if (member == nullptr) return std::nullopt;
  auto out = booking_seller{
      .name = member->contact.company.empty() ? member->username : member->contact.company,
      .orders = {}};
  for (auto const& each : postings_for(all, customer)) {
    if (each.payout.empty()) {
      out.orders.push_back(each.order);
    } else if (!each.is_owed()) {
      out.handed_over = out.handed_over - each.amount;
    }
  }
  if (out.orders.empty()) return std::nullopt;
  return out;
}

}  // namespace chepiao::agency
