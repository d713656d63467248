#include "back_office/accounting/pass_earnings.h"

#include <algorithm>

#include "platform/base/proportional_shares.h"

namespace chepiao::accounting {
namespace {

// Moves revenue from one day to another. Without a day it is earned at once.
void move_pass_revenue(entry_builder& books,
                       posted_order const& order,
                       minor_units base,
                       std::optional<service_day> from,
                       std::optional<service_day> to) {
  auto const& rate = order.pass.value().price.rate;
  books.earn(order, account_role::passes, rate, minor_units{} - base, from);
  books.earn(order, account_role::passes, rate, base, to);
}

// Calls visit(day, base) for each day of a pass without a number of rides.
void visit_pass_days(posted_order::pass_terms const& pass, auto const& visit) {
  auto shares =
      proportional_shares{pass.price.base, minor_units{pass.last_day - pass.first_day + 1}};
  for (auto day = pass.first_day; day <= pass.last_day; day = day + 1) {
    visit(day, shares.next(minor_units{1}));
  }
}

std::int64_t base_of_ride(posted_order::pass_terms const& pass) {
  return count(pass.price.base) / pass.rides;
}

}  // namespace

void sell_pass(entry_builder& books, posted_order& order) {
  auto& pass = order.pass.value();
  pass.first_day = std::min(std::max(pass.first_day, books.today()), pass.last_day);
  books.sell(order, account_role::passes, pass.price, pass.last_day, 1);
  if (pass.rides > 0) return;
  visit_pass_days(pass, [&](service_day day, minor_units base) {
    move_pass_revenue(books, order, base, pass.last_day, day);
  });
}

void count_ride(entry_builder& books, posted_order& order, service_day day, int sign) {
  auto& pass = order.pass.value();
  if (pass.rides == 0) return;
  pass.rides_used = static_cast<std::uint16_t>(pass.rides_used + sign);
  move_pass_revenue(books, order, minor_units{sign * base_of_ride(pass)}, pass.last_day, day);
}

void end_pass(entry_builder& books, posted_order& order) {
  auto& pass = order.pass.value();
  if (pass.rides > 0) {
    auto const rest = pass.price.base - minor_units{pass.rides_used * base_of_ride(pass)};
    move_pass_revenue(books, order, rest, pass.last_day, std::nullopt);
    pass.last_day = std::min(pass.last_day, books.today() + -1);
    return;
  }
  visit_pass_days(pass, [&](service_day day, minor_units base) {
    move_pass_revenue(books, order, base, day, std::nullopt);
  });
}

}  // namespace chepiao::accounting
