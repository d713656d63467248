#include "agency/service/account_sales.h"
#include "agency/directory/billing_rows.h"

#include <algorithm>
#include <cstdint>
#include <mutex>
#include <span>
#include <stdexcept>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/restore_corrections.h"
#include "agency/service/billing_accounts.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/tasks/top_up_records.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "platform/base/order_reference.h"
#include "sales/command/refusals.h"
#include "sales/event/agency_payment.h"
#include "sales/event/billing_account.h"

namespace chepiao::agency {
namespace {

using offices::payer_kind;
using offices::posting_state;
using offices::sale_posting;

// Held from the reading of a booking's postings until the next one has ended.
std::unique_lock<std::mutex> lock_customer(api::agency_cloud& all, account_id customer) {
  return std::unique_lock{all.sale_locks.at(std::to_underlying(customer) % all.sale_locks.size())};
}

std::vector<sale_posting> stored_postings(api::agency_cloud& all,
                                          account_id customer,
                                          payer_kind kind) {
  return all.back.file.read(
      [&](sql::connection& db) { return offices::postings_of(db, customer, kind); });
}

result<sale_posting> store_posting(api::agency_cloud& all, sale_posting const& row) {
  return all.back.file.write([&](sql::connection& db, offices::records&) -> result<sale_posting> {
    auto dated = row;
    // A month that a wrong clock has let be invoiced takes no more postings.
    if (auto const billed = offices::billed_months_of(db, row.user); !billed.empty()) {
      dated.at = std::max(row.at, billed.back().ends_at);
    }
    return offices::add_posting(db, dated);
  });
}

result<void> end_posting(api::agency_cloud& all, sale_posting const& row, posting_state state) {
  return all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    offices::set_posting_state(db, row.number, state);
    return {};
  });
}

// Rounds the booking's whole commission, so that refunds in parts leave no cent behind.
sale_posting with_commission(sale_posting next, std::span<sale_posting const> earlier) {
  constexpr auto kWhole = std::int64_t{10'000};
  if (is_billing_account(next.user)) return next;
  if (!earlier.empty()) {
    next.booking = earlier.front().booking;
    next.commission_rate = earlier.front().commission_rate;
  }
  auto paid = next.amount;
  auto earned = minor_units{};
  for (auto const& each : earlier) {
    paid += each.amount;
    earned += each.commission;
  }
  auto const base = std::max(count(paid), std::int64_t{0});
  next.commission = minor_units{(base * next.commission_rate + kWhole / 2) / kWhole} - earned;
  return next;
}

result<void> post_to_ledger(api::agency_cloud& all,
                            sale_posting const& row,
                            change_funds::reason why,
                            std::string const& request_id,
                            std::string const& remark) {
  if (row.amount == minor_units{}) return {};
  auto const command = post_sale{
      .change = {.user = row.user,
                 .why = why,
                 .amount = fine_units{} - TRY(to_agency_units(all, row.amount, row.money))},
      .commission = TRY(to_agency_units(all, row.commission, row.money))};
  return await_result<void>([&](auto done) {
    all.tasks.money().post_sale(command, request_id, remark, std::move(done));
  });
}

result<void> post_to_ledger(api::agency_cloud& all,
                            sale_posting const& row,
                            change_funds::reason why,
                            std::string const& request_id) {
  return post_to_ledger(all, row, why, request_id, to_text(reference_of(row.booking)));
}

// One that the user's funds do not cover is tried again.
result<void> post_correction(api::agency_cloud& all, offices::restore_correction const& row) {
  auto const as_sale = sale_posting{.user = row.user,
                                    .order = {},
                                    .booking = {},
                                    .amount = row.amount,
                                    .commission = row.commission,
                                    .money = ledger_currency(all)};
  TRY(post_to_ledger(all, as_sale, change_funds::reason::sale,
                     fmt::format("restore {}", row.number), row.booking));
  return all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    offices::mark_correction_posted(db, row.number);
    return {};
  });
}

result<void> post_charge(api::agency_cloud& all, sale_posting const& row) {
  return post_to_ledger(all, row, change_funds::reason::sale,
                        fmt::format("sale {}-{}", to_text(row.order), row.number));
}

result<void> undo_charge(api::agency_cloud& all, sale_posting row) {
  row.amount = minor_units{} - row.amount;
  row.commission = minor_units{} - row.commission;
  return post_to_ledger(all, row, change_funds::reason::sale,
                        fmt::format("unsold {}-{}", to_text(row.order), row.number));
}

payment_id payment_of_charge(sale_posting const& row) {
  return agency_payment(row.user, agency_payment_kind::sale, row.number);
}

result<bool> is_charge_paid(api::agency_cloud& all, sale_posting const& row) {
  auto& sales = all.with.sales;
  if (row.amount == minor_units{}) {  // a free order has no payment
    auto const order =
        await_result<order_view>([&](auto done) { sales.find_order(row.order, std::move(done)); });
    if (!order && is_temporary(order.error().code)) return std::unexpected{order.error()};
    return order && order->status == order_status::ticketed;
  }
  auto const payment = await_result<payment_view>([&](auto done) {
    sales.find_payment(payment_of_charge(row), row.customer, std::move(done));
  });
  if (payment) return true;
  if (payment.error().code != refusal_code::unknown_payment) {
    return std::unexpected{payment.error()};
  }
  // The engine forgets a payment some days after its booking.
  return all.with.orders.order_of_payment(payment_of_charge(row)) == row.order;
}

// A charge that is not paid may or may not have reached the ledger, so it is posted again first.
// Only one that never did can be refused.
result<void> finish_charge(api::agency_cloud& all, sale_posting const& row) {
  if (TRY(is_charge_paid(all, row))) return end_posting(all, row, posting_state::done);
  if (auto const charged = post_charge(all, row)) {
    TRY(undo_charge(all, row));
  } else if (charged.error().code != refusal_code::insufficient_balance) {
    return charged;
  }
  return end_posting(all, row, posting_state::undone);
}

// Under the customer's lock.
result<std::vector<sale_posting>> finished_postings(api::agency_cloud& all,
                                                    account_id customer,
                                                    payer_kind kind) {
  auto rows = stored_postings(all, customer, kind);
  if (std::ranges::count(rows, posting_state::open, &sale_posting::state) == 0) return rows;
  for (auto const& each : rows) {
    if (each.state == posting_state::open) TRY(finish_charge(all, each));
  }
  return stored_postings(all, customer, kind);
}

bool has_charge(std::span<sale_posting const> postings, order_id order) {
  return std::ranges::any_of(postings, [&](sale_posting const& each) {
    return each.order == order && each.payout.empty();
  });
}

// The store may not have a new order yet, and a refund of a past booking can name any of its
// orders.
order_id booking_of_payout(api::agency_cloud& all,
                           payout_view const& payout,
                           std::span<sale_posting const> earlier) {
  auto const charge = std::ranges::find(earlier, payout.order, &sale_posting::order);
  if (charge != earlier.end()) return charge->booking;
  auto const stored = all.with.orders.find(payout.order);
  return stored ? stored->booking : payout.order;
}

void log_refusal(char const* doing, auto const& outcome) {
  if (outcome) return;
  report_failure(doing, std::runtime_error{std::string{row_of(outcome.error().code).text_en}});
}

sale_posting new_charge(offices::sales_terms const& terms,
                        order_view const& order,
                        minor_units amount,
                        instant now) {
  return {.user = terms.user,
          .customer = order.account,
          .order = order.order,
          .booking = order.booking(),
          .at = now,
          .amount = amount,
          .money = order.money,
          .commission_rate = terms.commission_rate,
          .state = posting_state::open};
}

}  // namespace

std::optional<offices::sales_terms> sales_terms_of(api::agency_cloud& all, account_id user) {
  return all.back.file.read(
      [&](sql::connection& db) { return offices::find_sales_terms(db, user); });
}

result<void> claim_customer(api::agency_cloud& all, account_id user, account_id customer) {
  return all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    offices::store_customer(db, customer, user, all.with.time.now());
    return {};
  });
}

std::optional<account_id> seller_of_customer(api::agency_cloud& all, account_id customer) {
  return all.back.file.read([&](sql::connection& db) { return offices::seller_of(db, customer); });
}

bool is_customer_of(api::agency_cloud& all, account_id user, account_id customer) {
  return seller_of_customer(all, customer) == user;
}

fine_units available_funds(api::agency_cloud& all, account_id user) {
  auto const funds = all.tasks.money().balance(user);
  auto const billed = is_billing_account(user) ? find_billing_account(all, user) : std::nullopt;
  return funds.cash + (billed ? bureau::fine_units_of(billed->credit_limit, ledger_currency(all))
                              : funds.credit);
}

std::expected<chepiao::reply, account_sale_error> sell_on_account(
    api::agency_cloud& all,
    offices::sales_terms const& terms,
    order_view const& order,
    std::function<result<chepiao::reply>(payment_id)> const& pay) {
  auto const lock = lock_customer(all, order.account);
  auto const earlier =
      TRY(finished_postings(all, order.account, offices::kind_of_payer(terms.user)));
  // A repeat that has overtaken its first request. The engine answers it, and takes no payment.
  if (has_charge(earlier, order.order)) return TRY(pay({}));
  auto row = with_commission(new_charge(terms, order, order.due, all.with.time.now()), earlier);
  auto const cost = TRY(to_agency_units(all, row.amount - row.commission, row.money));
  auto const too_much = account_sale_error{refusal_code::insufficient_balance, cost};
  // For a reseller the ledger decides, and this only keeps hopeless attempts out of the tables.
  if (cost > available_funds(all, terms.user)) return std::unexpected{too_much};

  row = TRY(store_posting(all, row));
  if (auto const charged = post_charge(all, row); !charged) {
    if (charged.error().code != refusal_code::insufficient_balance) {
      return std::unexpected{charged.error()};
    }
    TRY(end_posting(all, row, posting_state::undone));
    return std::unexpected{too_much};
  }
  auto paid = pay(payment_of_charge(row));
  std::ignore = finish_charge(all, row);  // otherwise finish_open_charges() does it
  return TRY(std::move(paid));
}

result<void> note_sale_without_charge(api::agency_cloud& all,
                                      offices::sales_terms const& terms,
                                      order_view const& order) {
  auto const lock = lock_customer(all, order.account);
  auto const earlier =
      TRY(finished_postings(all, order.account, offices::kind_of_payer(terms.user)));
  if (has_charge(earlier, order.order)) return {};
  auto row = with_commission(new_charge(terms, order, {}, all.with.time.now()), earlier);
  row.state = posting_state::done;
  TRY(store_posting(all, row));
  return {};
}

std::optional<instant> charged_at(api::agency_cloud& all, order_view const& order) {
  for (auto const& each : stored_postings(all, order.account, payer_kind::reseller)) {
    if (each.order == order.order && each.payout.empty()) return each.at;
  }
  return std::nullopt;
}

result<void> refund_on_account(api::agency_cloud& all,
                               payout_view const& payout,
                               std::string const& name) {
  auto const lock = lock_customer(all, payout.account);
  auto const payer = account_id{payout.payment.high};
  auto const earlier = TRY(finished_postings(all, payout.account, offices::kind_of_payer(payer)));
  auto const known = std::ranges::find(earlier, name, &sale_posting::payout);
  auto const fresh =
      sale_posting{.user = payer,
                   .customer = payout.account,
                   .order = payout.order,
                   .booking = booking_of_payout(all, payout, earlier),
                   .payout = name,
                   .at = all.with.time.now(),
                   .amount = minor_units{} - payout.amount,
                   .money = payout.money,
                   .state = posting_state::done,
                   .hand_over = is_billing_account(payer) ? offices::kNoHandOver : 0};
  auto const row =
      known != earlier.end() ? *known : TRY(store_posting(all, with_commission(fresh, earlier)));
  return post_to_ledger(all, row, change_funds::reason::fare_refund, name);
}

void finish_open_charges(api::agency_cloud& all) {
  for (auto const& each : all.back.file.read(offices::unposted_corrections)) {
    log_refusal("taking back what a restore has undone", post_correction(all, each));
  }
  for (auto const customer : all.back.file.read(offices::customers_with_open_postings)) {
    auto const lock = lock_customer(all, customer);
    for (auto const kind : {payer_kind::reseller, payer_kind::billing_account}) {
      log_refusal("finishing a sale on account", finished_postings(all, customer, kind));
    }
  }
  log_refusal("posting a billing account's payment", post_billing_payments(all));
}

}  // namespace chepiao::agency
