#pragma once

#include <optional>
#include <vector>

#include "sales/booking/orders/seat_plans.h"
#include "sales/event/event.h"
#include "sales/event/record.h"
#include "sales/offer/point_of_sale.h"
#include "sales/offer/rules.h"

namespace chepiao {

// The rules of the sale with what was made ready from them.
struct sale {
  selling_rules rules;
  seat_plans plans;
};

// The snapshot must outlive it.
inline sale sale_of(catalog_snapshot const& catalog) {
  return {.rules = rules_of(catalog), .plans = seat_plans{catalog.schedule()}};
}

// For what the operator does on its own, such as a move to another train. No channel's products or
// quotas apply to that, so the shop stands for all, without its cut-off.
inline point_of_sale operator_sale(sale const& s, instant now) {
  auto at = point_of_sale{s.rules, {sales_channel::web, now}};
  at.cut_off = {};
  return at;
}

// What a command leads to.
struct outcome {
  std::vector<event> events;
  std::optional<recorded_result> answer;  // of commands that answer with an order
};

}  // namespace chepiao
