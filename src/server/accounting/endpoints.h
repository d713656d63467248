#pragma once

namespace chepiao::api {
class endpoint_table;
}

namespace chepiao::api::books {

// The chart of accounts, and the months with their closing and export.
void add_chart_endpoints(endpoint_table&);
void add_month_endpoints(endpoint_table&);

}  // namespace chepiao::api::books
