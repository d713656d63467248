#include "agency/service/agency_refunds.h"

#include <exception>
#include <mutex>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/restore_corrections.h"
#include "agency/service/account_sales.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/open_sales.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "platform/base/order_reference.h"
#include "sales/event/agency_payment.h"
#include "sales/event/billing_account.h"
#include "sales/read_model/agency_funding.h"
#include "sales/read_model/counter_dues.h"

namespace chepiao::api::cloud {
namespace {

// Once for each pair of currencies: such a payout stays due until staff act, and is met at every
// call.
void log_foreign_refund(currency refund, currency ledger) {
  static auto mutex = std::mutex{};
  static auto logged = std::set<std::string>{};
  auto const line = fmt::format(
      "refunds in {} cannot be credited to agency balances in {}: settle them by hand, or correct "
      "the agency setting money.currency",
      refund.text(), ledger.text());
  auto const lock = std::lock_guard{mutex};
  if (logged.insert(line).second) log_repeating_error(line);
}

// The PNR, unless the booking has none or was split into several.
std::string sale_remark(agency_cloud& all, order_id order) {
  auto const stored = all.with.orders.find(order);
  auto const booking = stored ? stored->booking : order;
  auto const pnrs = all.host_sessions.pnrs_of(booking);
  return pnrs.size() == 1 ? std::string{pnrs.front().origin.code.text()}
                          : to_text(reference_of(booking));
}

result<void> credit_task_fare(agency_cloud& all,
                              payout_view const& payout,
                              std::optional<bureau::task_row> const& task,
                              std::string const& name) {
  auto refund = agency::change_funds{
      .user = account_id{payout.payment.high},
      .why = agency::change_funds::reason::fare_refund,
      .amount = TRY(agency::to_agency_units(all, payout.amount, payout.money))};
  if (task) refund.task = task->id;
  auto const remark =
      task && task->pnr ? std::string{task->pnr->text()} : sale_remark(all, payout.order);
  return await_result<void>(
      [&](auto tell) { all.tasks.money().change(refund, name, remark, std::move(tell)); });
}

// A stand-in, for a booking that has left the engine, names the payer but not their task.
std::optional<bureau::task_row> task_behind_stand_in(agency_cloud& all, payout_view const& payout) {
  auto const booking = all.with.orders.find_booking(payout.order);
  if (!booking) return std::nullopt;
  for (auto const& part : agency_payments_of(all.with.orders, *booking)) {
    if (part.payment.high == payout.payment.high &&
        agency_kind_of(part.payment) == agency_payment_kind::task) {
      return all.tasks.tasks().find(agency::task_id{part.payment.low});
    }
  }
  return std::nullopt;
}

// The credit comes first: both steps can be repeated, and the payout stays due until the second.
result<void> credit_payout(agency_cloud& all, payout_view const& payout) {
  auto const payer = account_id{payout.payment.high};
  auto const kind = agency_kind_of(payout.payment);
  auto task = std::optional<bureau::task_row>{};
  if (kind == agency_payment_kind::task) {
    task = all.tasks.tasks().find(agency::task_id{payout.payment.low});
    if (task && task->user != payer) task.reset();
  } else if (!is_agency_payment(payout.method, payout.payment)) {
    return {};
  } else if (kind == agency_payment_kind::stand_in) {
    task = task_behind_stand_in(all, payout);
  }
  // Also true of a stand-in for cash, whose id is like a task's but names no user.
  if (agency::is_payer_deleted(all, payout.payment)) return {};
  if (auto const ledger = agency::ledger_currency(all); payout.money != ledger) {
    log_foreign_refund(payout.money, ledger);
    return {};
  }
  auto const name = all.back.file.read([&](sql::connection& db) {
    return offices::ledger_name_of(db, offices::payout_name(payout.payment, payout.number));
  });
  TRY(is_billing_account(payer) || agency::is_customer_of(all, payer, payout.account)
          ? agency::refund_on_account(all, payout, name)
          : credit_task_fare(all, payout, task, name));
  return await_result<void>([&](auto tell) {
    all.with.sales.submit_operation(
        settle_payout{.payment = payout.payment, .number = payout.number, .reference = "agency"},
        std::move(tell));
  });
}

}  // namespace

result<void> credit_refunds(agency_cloud& all) {
  auto outcome = result<void>{};
  auto const due = TRY(counter_dues(all.with.sales, [](payout_view const&) { return true; }));
  for (auto const& payout : due) {
    // One that cannot be credited must not hold up the others.
    if (auto credited = credit_payout(all, payout);
        !credited && is_temporary(credited.error().code)) {
      outcome = std::move(credited);
    } else if (!credited) {
      report_failure("crediting a refund to an agency user",
                     std::runtime_error{std::string{row_of(credited.error().code).text_en}});
    }
  }
  return outcome;
}

void try_to_credit_refunds(agency_cloud& all) {
  try {
    std::ignore = credit_refunds(all);
  } catch (std::exception const& e) {
    report_failure("crediting refunds to agency users", e);
  }
}

}  // namespace chepiao::api::cloud
