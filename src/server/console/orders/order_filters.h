#pragma once

#include <algorithm>
#include <ranges>
#include <string_view>
#include <vector>

#include "back_office/order_index/order_list.h"
#include "platform/text/ascii.h"
#include "sales/read_model/order_view.h"
#include "server/console/orders/order_json.h"
#include "server/endpoint/conversions.h"

// The query parameters that the order list shares with its export.

namespace chepiao::api::console {

// "RESERVED,INIT"
inline result<std::vector<order_status>> order_statuses_named(std::string_view names) {
  auto out = std::vector<order_status>{};
  for (auto const name : std::views::split(names, ',')) {
    auto const found = std::ranges::find_if(kEveryOrderStatus, [&](order_status status) {
      return equals_ignoring_case(trim({name.begin(), name.end()}, " "), status_name(status));
    });
    if (found == kEveryOrderStatus.end()) return refuse(refusal_code::invalid_field, "status");
    out.push_back(*found);
  }
  return out;
}

result<order_list_query> order_filters(timetable const& schedule, auto const& given) {
  auto query = order_list_query{};
  if (given.status) query.statuses = TRY(order_statuses_named(*given.status));
  if (given.channel) {
    query.channel =
        TRY(parsed(*given.channel, enum_parser<sales_channel>(kOrderChannels), "channel"));
  }
  query.departure = TRY(parsed_if(given.departure, parse_departure_id, "departure"));
  query.account = TRY(parsed_if(given.customer, parse_customer_id, "customer"));
  query.by_wrong_clock = given.made.has_value();
  query.descending = given.sort.starts_with('-');
  query.sort = given.sort.ends_with("total") ? order_sort::total : order_sort::created_at;
  if (given.until && given.until < given.from) return refuse(refusal_code::invalid_field, "until");
  if (given.from) query.from = schedule.day_start(*given.from);
  if (given.until) query.before = schedule.day_start(*given.until + 1);
  return query;
}

}  // namespace chepiao::api::console
