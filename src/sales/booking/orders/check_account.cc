#include "sales/booking/orders/check_account.h"

#include <utility>

namespace chepiao {
namespace {

constexpr auto kWhole = std::uint8_t{5};

// Of an agency's office: so that a program gone wild does not hold every seat there is.
constexpr auto kUnpaidOfOfficeMax = std::uint32_t{1'000};
constexpr auto kOpenOfOfficeMax = std::uint32_t{100'000};

bool has_cancelled_too_often(book const& b, sale const& s, account_id account, instant now) {
  auto const most = s.rules.limits.cancellations_per_day_max;
  return most > 0 && !b.habits().nobody_cancelled() &&
         std::cmp_greater_equal(b.habits().cancelled(account, s.rules.schedule.today(now)),
                                most * kWhole);
}

result<void> check_office(book const& b, account_id account) {
  auto const has = b.account(account);
  if (has.unpaid >= kUnpaidOfOfficeMax) {
    return refuse(refusal_code::unpaid_order_exists);
  }
  if (has.open >= kOpenOfOfficeMax) {
    return refuse(refusal_code::too_many_orders);
  }
  return {};
}

}  // namespace

result<void> check_account(book const& b,
                           sale const& s,
                           account_id account,
                           sales_channel by,
                           instant now,
                           std::uint32_t ending) {
  if (by == sales_channel::agency) {
    return check_office(b, account);
  }
  auto const& limits = s.rules.limits;
  if (has_cancelled_too_often(b, s, account, now)) {
    return refuse(refusal_code::too_many_cancellations);
  }
  auto const has = b.account(account);
  if (std::cmp_greater_equal(has.unpaid - ending, limits.unpaid_orders_per_account_max)) {
    return refuse(refusal_code::unpaid_order_exists);
  }
  if (std::cmp_greater_equal(has.open - ending, limits.open_orders_per_account_max)) {
    return refuse(refusal_code::too_many_orders);
  }
  return {};
}

result<void> check_unpaid_change(book const& b,
                                 sale const& s,
                                 account_id account,
                                 sales_channel by) {
  auto const unpaid = b.account(account).unpaid;
  auto const is_full =
      by == sales_channel::web
          ? std::cmp_greater_equal(unpaid, s.rules.limits.unpaid_orders_per_account_max)
          : unpaid >= kUnpaidOfOfficeMax;
  return is_full ? refuse(refusal_code::unpaid_order_exists) : result<void>{};
}

std::uint8_t cancellation_fifths(book const& b, order_row const& o) {
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    if (b.ticket(o, i).place == ticket_place::standing) {
      return 1;
    }
  }
  return o.tickets == 0 ? std::uint8_t{0} : kWhole;
}

}  // namespace chepiao
