#include "back_office/accounting/entry_builder.h"

#include <algorithm>

#include <spdlog/spdlog.h>

#include "back_office/accounting/daily_books.h"
#include "platform/base/order_reference.h"

namespace chepiao::accounting {

entry_builder::entry_builder(sql::connection& db, instant upgraded_at)
    : upgraded_at_{upgraded_at},
      log_{db},
      tax_days_{db, "book_tax_days", {"base", "tax"}},
      earnings_{db, "book_earnings", {"base"}} {}

void entry_builder::begin_record(instant at, service_day today) {
  entry_.at = at;
  entry_.day = today;
}

void entry_builder::about(order_id booking, currency money, entry_kind kind) {
  if (booking_ != booking || entry_.money != money) finish_entry();
  entry_.kind = booking_ ? std::min(entry_.kind, kind) : kind;
  entry_.money = money;
  booking_ = booking;
}

void entry_builder::post(account_role role, minor_units amount, tax_rate const& rate) {
  auto const same = std::ranges::find_if(
      entry_.postings, [&](posting const& each) { return each.role == role && each.rate == rate; });
  if (same == entry_.postings.end()) {
    entry_.postings.push_back({role, amount, rate});
  } else {
    same->amount += amount;
  }
}

void entry_builder::post_receivable(account_id party, minor_units amount) {
  entry_.party = party;
  post(account_role::receivables, amount);
}

void entry_builder::prepay(posted_order& order, minor_units amount) {
  order.prepaid += amount;
  post(order.is_test ? account_role::test_money : account_role::prepayments,
       minor_units{} - amount);
}

void entry_builder::sell(posted_order const& order,
                         account_role role,
                         tax_line const& line,
                         std::optional<service_day> earned_on,
                         int sign) {
  auto const base = sign * count(line.base);
  auto const tax = sign * count(line.tax);
  earn(order, role, line.rate, minor_units{base}, earned_on);
  if (entry_.kind == entry_kind::opening_balance) {  // the former system has declared its tax
    return post(account_role::opening_balances, minor_units{-tax});
  }
  // A real order that needed no payment has no method.
  auto const method = order.is_test                             ? payment_method::sandbox
                      : order.method == payment_method::sandbox ? payment_method::counter
                                                                : order.method;
  tax_days_.add({today().days, order.money, method, line.rate.country, line.rate.permille,
                 now() < upgraded_at_},
                {base, tax});
  if (order.is_test) {
    post(account_role::test_money, minor_units{-tax});
  } else {
    post(account_role::tax, minor_units{-tax}, line.rate);
  }
}

void entry_builder::earn(posted_order const& order,
                         account_role role,
                         tax_rate const& rate,
                         minor_units base,
                         std::optional<service_day> day) {
  if (order.is_test) {
    post(account_role::test_money, minor_units{} - base);
  } else if (!day || *day < today()) {
    post(role, minor_units{} - base, rate);
  } else {
    post(deferred_role(role), minor_units{} - base, rate);
    earnings_.add({day->days, order.money, role, rate.country, rate.permille}, {count(base)});
  }
}

void entry_builder::finish_entry() {
  if (!booking_) return;
  auto sum = minor_units{};
  for (auto const& each : entry_.postings) sum += each.amount;
  if (sum != minor_units{}) {
    spdlog::error("the postings of order {} are not balanced; the suspense account has the rest",
                  to_text(*booking_));
    post(account_role::suspense, minor_units{} - sum);
  }
  std::erase_if(entry_.postings, [](posting const& each) { return each.amount == minor_units{}; });
  if (!entry_.postings.empty()) {
    std::ranges::stable_partition(entry_.postings,
                                  [](posting const& each) { return each.amount > minor_units{}; });
    entry_.reference = *booking_ == order_id{} ? "" : to_text(reference_of(*booking_));
    log_.add(entry_);
    has_entries_ = true;
  }
  entry_.postings.clear();
  entry_.party = {};
  booking_.reset();
}

void entry_builder::flush() {
  log_.flush();
  tax_days_.flush();
  earnings_.flush();
}

}  // namespace chepiao::accounting
