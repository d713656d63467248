#pragma once

#include "server/console/customers/customer_routes.h"

// The handlers that return many customers. All of them block.

namespace chepiao::api::admin {

result<http::response> list_customers(customer_dependencies const&, http::request const&);
result<http::response> search_customers(customer_dependencies const&, http::request const&);
// The whole list, with the same filters and order, as CSV or XLSX.
result<http::response> export_customers(customer_dependencies const&, http::request const&);

}  // namespace chepiao::api::admin
