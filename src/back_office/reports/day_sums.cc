#include "back_office/reports/day_sums.h"

#include <algorithm>

#include "back_office/reports/dashboard_sums.h"

namespace chepiao::reports {
namespace {

auto amount_column_names() {
  auto names = std::array<std::string_view, kAmountColumns.size()>{};
  std::ranges::transform(kAmountColumns, names.begin(), &amount_column::name);
  return names;
}

}  // namespace

day_sums::day_sums(sql::connection& db)
    : days_{db, "sales_days", amount_column_names()},
      quarters_{
          db, "sales_quarters", {"tickets", "orders", "refunded_tickets", "revenue", "refunded"}} {}

void day_sums::add(event_time const& when, sales_key const& key, day_amounts const& amounts) {
  auto values = decltype(days_)::values{};
  std::ranges::transform(kAmountColumns, values.begin(),
                         [&](amount_column const& column) { return amounts.*column.member; });
  days_.add({when.day.days, key.money, key.channel, key.method, key.place_class, key.cause},
            values);
  quarters_.add({key.money, when.at - when.at.time_since_epoch() % kQuarterHour},
                {amounts.tickets(), amounts.orders, amounts.refunded_tickets, amounts.revenue(),
                 amounts.refunded});
}

void day_sums::flush() {
  days_.flush();
  quarters_.flush();
}

}  // namespace chepiao::reports
