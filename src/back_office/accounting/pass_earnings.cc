#include "back_office/accounting/pass_earnings.h"

#include <algorithm>

#include "platform/base/proportional_shares.h"

namespace chepiao::accounting {
namespace {

// Moves revenue of a rate from one day to another. Without a day it is earned at once.
void move_pass_revenue(entry_builder& books,
                       posted_order const& order,
                       tax_line const& line,
                       minor_units base,
                       std::optional<service_day> from,
                       std::optional<service_day> to) {
  books.earn(order, account_role::passes, line.rate, minor_units{} - base, from);
  books.earn(order, account_role::passes, line.rate, base, to);
}

// Calls visit(line, day, base) for each line and day of a pass without a number of rides.
void visit_pass_days(posted_order::pass_terms const& pass, auto const& visit) {
  for (auto const& line : pass.lines) {
    auto shares = proportional_shares{line.base, minor_units{pass.last_day - pass.first_day + 1}};
    for (auto day = pass.first_day; day <= pass.last_day; day = day + 1) {
      visit(line, day, shares.next(minor_units{1}));
    }
  }
}

minor_units base_of_rides(posted_order::pass_terms const& pass, tax_line const& line, int rides) {
  return minor_units{rides * (count(line.base) / pass.rides)};
}

}  // namespace

void sell_pass(entry_builder& books, posted_order& order) {
  auto& pass = order.pass.value();
  pass.first_day = std::min(std::max(pass.first_day, books.today()), pass.last_day);
  for (auto const& line : pass.lines) {
    books.sell(order, account_role::passes, line, pass.last_day, 1);
  }
  if (pass.rides > 0) return;
  visit_pass_days(pass, [&](tax_line const& line, service_day day, minor_units base) {
    move_pass_revenue(books, order, line, base, pass.last_day, day);
  });
}

void count_ride(entry_builder& books, posted_order& order, service_day day, int sign) {
  auto& pass = order.pass.value();
  if (pass.rides == 0) return;
  pass.rides_used = static_cast<std::uint16_t>(pass.rides_used + sign);
  for (auto const& line : pass.lines) {
    move_pass_revenue(books, order, line, base_of_rides(pass, line, sign), pass.last_day, day);
  }
}

void end_pass(entry_builder& books, posted_order& order) {
  auto& pass = order.pass.value();
  if (pass.rides > 0) {
    for (auto const& line : pass.lines) {
      auto const rest = line.base - base_of_rides(pass, line, pass.rides_used);
      move_pass_revenue(books, order, line, rest, pass.last_day, std::nullopt);
    }
    pass.last_day = std::min(pass.last_day, books.today() + -1);
    return;
  }
  visit_pass_days(pass, [&](tax_line const& line, service_day day, minor_units base) {
    move_pass_revenue(books, order, line, base, day, std::nullopt);
  });
}

}  // namespace chepiao::accounting
