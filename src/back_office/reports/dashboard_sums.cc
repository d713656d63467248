#include "back_office/reports/dashboard_sums.h"

#include "platform/db/values.h"

namespace chepiao::reports {

std::vector<quarter_sales> sales_by_quarter(sql::connection& db,
                                            currency money,
                                            instant from,
                                            instant until) {
  auto row = db.prepare(
      "SELECT begins_at, tickets, orders, refunded_tickets, revenue, refunded FROM sales_quarters "
      "WHERE currency = ? AND begins_at >= ? AND begins_at < ? ORDER BY begins_at");
  auto out = std::vector<quarter_sales>{};
  for (fill(row, money, from, until); row.step();) {
    auto& [begins_at, sum] = out.emplace_back();
    read_row(row, begins_at, sum.tickets, sum.orders, sum.refunded_tickets, sum.revenue,
             sum.refunded);
  }
  return out;
}

bool has_revenue(sql::connection& db) {
  return db.prepare("SELECT 1 FROM sales_quarters WHERE revenue > 0 LIMIT 1").step();
}

}  // namespace chepiao::reports
