#include "agency/service/billing_accounts.h"

#include <algorithm>
#include <mutex>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "agency/directory/sale_refusals.h"
#include "agency/dispatch/limits.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/tasks/top_up_records.h"
#include "platform/base/await_result.h"
#include "sales/command/refusals.h"
#include "sales/event/billing_account.h"

namespace chepiao::agency {
namespace {

constexpr auto kBillingAccountsMax = std::size_t{2'000};

// Six digits. They are drawn, because the ledger would still know a counted one after the loss of
// agency.db.
account_id unused_billing_id(api::agency_cloud& all, sql::connection& db) {
  constexpr auto kLowest = 100'000U;
  for (;;) {
    auto const id = billing_account_id(
        kLowest + static_cast<std::uint32_t>(all.with.chance.next_u64() % (9UL * kLowest)));
    if (!offices::find_billing_account(db, all.back.file.seals(), id) &&
        all.tasks.money().balance(id).credit == fine_units{}) {
      return id;
    }
  }
}

result<void> lift_ledger_limit(api::agency_cloud& all, account_id id) {
  return await_result<void>([&](auto done) {
    all.tasks.money().set_credit({.user = id, .limit = kAmountMax}, std::move(done));
  });
}

// What is stored must never be refused by the ledger.
bool is_sensible_payment(api::agency_cloud& all, offices::billing_payment const& row) {
  auto const amount = bureau::fine_units_of(row.amount, ledger_currency(all));
  auto const next = all.tasks.money().balance(row.account).cash + amount;
  return count(amount) < 0 ? count(next) >= 0
                           : count(amount) > 0 && std::max(amount, next) <= kAmountMax;
}

result<void> post_billing_payment(api::agency_cloud& all, offices::billing_payment const& row) {
  auto const change =
      change_funds{.user = row.account,
                   .why = change_funds::reason::recharge,
                   .amount = bureau::fine_units_of(row.amount, ledger_currency(all)),
                   .staff = row.staff};
  // With the time, because a number is given again after a restore.
  auto const request =
      fmt::format("billing payment {}-{}", row.number, row.at.time_since_epoch().count());
  TRY(await_result<void>([&](auto done) {
    all.tasks.money().change(change, request, row.reference, std::move(done));
  }));
  return all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    offices::mark_payment_posted(db, row.number);
    return {};
  });
}

}  // namespace

std::optional<offices::billing_account> find_billing_account(api::agency_cloud& all,
                                                             account_id id) {
  return all.back.file.read([&](sql::connection& db) {
    return offices::find_billing_account(db, all.back.file.seals(), id);
  });
}

std::vector<offices::billing_account> all_billing_accounts(api::agency_cloud& all) {
  auto out = all.back.file.read([&](sql::connection& db) {
    return offices::all_billing_accounts(db, all.back.file.seals());
  });
  std::ranges::stable_sort(out, [](auto const& a, auto const& b) { return a.to.name < b.to.name; });
  return out;
}

result<offices::billing_account> create_billing_account(api::agency_cloud& all,
                                                        offices::billing_account wanted) {
  TRY(record_ledger_currency(all));
  auto& file = all.back.file;
  return file.write(
      [&](sql::connection& db, offices::records&) -> result<offices::billing_account> {
        if (auto known = offices::billing_account_made_by(db, file.seals(), wanted.request)) {
          if (known->to.name != wanted.to.name) return refuse(refusal_code::idempotency_key_reused);
          return *std::move(known);
        }
        if (offices::count_billing_accounts(db) >= kBillingAccountsMax) {
          return refuse(refusal_code::billing_accounts_full);
        }
        wanted.id = unused_billing_id(all, db);
        offices::store_billing_account(db, file.seals(), wanted);
        return wanted;
      });
}

result<void> update_billing_account(api::agency_cloud& all, offices::billing_account const& row) {
  return all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    offices::store_billing_account(db, all.back.file.seals(), row);
    return {};
  });
}

std::expected<chepiao::reply, account_sale_error> charge_billing_account(
    api::agency_cloud& all,
    offices::billing_account const& account,
    order_view const& order,
    std::function<result<chepiao::reply>(payment_id)> const& pay) {
  auto const lock = std::lock_guard{all.billing_lock};
  TRY(lift_ledger_limit(all, account.id));
  return sell_on_account(all, {.user = account.id}, order, pay);
}

result<void> record_billing_payment(api::agency_cloud& all, offices::billing_payment const& row) {
  TRY(all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    auto const earlier = offices::billing_payments_of(db, row.account);
    auto const known = std::ranges::find(earlier, row.request, &offices::billing_payment::request);
    if (known == earlier.end()) {
      if (!is_sensible_payment(all, row)) return refuse(refusal_code::invalid_field, "amount");
      offices::add_billing_payment(db, row);
    } else if (std::tie(known->paid_on, known->amount, known->reference) !=
               std::tie(row.paid_on, row.amount, row.reference)) {
      return refuse(refusal_code::idempotency_key_reused);
    }
    return {};
  }));
  return post_billing_payments(all);
}

result<void> reverse_billing_payment(api::agency_cloud& all,
                                     account_id account,
                                     std::uint32_t number,
                                     account_id staff) {
  using offices::billing_payment;
  TRY(all.back.file.write([&](sql::connection& db, offices::records&) -> result<void> {
    auto const rows = offices::billing_payments_of(db, account);
    auto const paid = std::ranges::find(rows, number, &billing_payment::number);
    if (paid == rows.end() || paid->reverses != 0) return refuse(refusal_code::not_found);
    if (std::ranges::count(rows, number, &billing_payment::reverses) > 0) return {};
    offices::add_billing_payment(db, {.account = account,
                                      .reverses = number,
                                      .paid_on = paid->paid_on,
                                      .amount = minor_units{} - paid->amount,
                                      .reference = paid->reference,
                                      .staff = staff,
                                      .at = all.with.time.now()});
    return {};
  }));
  return post_billing_payments(all);
}

result<void> post_billing_payments(api::agency_cloud& all) {
  for (auto const& each : all.back.file.read(offices::unposted_billing_payments)) {
    TRY(lift_ledger_limit(all, each.account));
    TRY(post_billing_payment(all, each));
  }
  return {};
}

std::vector<billed_order> billed_orders_of(api::agency_cloud& all, order_view const& of_booking) {
  auto const postings = all.back.file.read([&](sql::connection& db) {
    return offices::postings_of(db, of_booking.account, offices::payer_kind::billing_account);
  });
  auto out = std::vector<billed_order>{};
  for (auto const& each : postings) {
    if (each.booking != of_booking.booking() || !each.payout.empty()) continue;
    if (auto const account = find_billing_account(all, each.user)) {
      out.push_back({each.order, each.user, account->to.name});
    }
  }
  return out;
}

}  // namespace chepiao::agency
