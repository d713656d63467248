#include "server/console/orders/order_console.h"

#include <utility>

#include "back_office/reporting/reporting_store.h"

namespace chepiao::api::admin::order_console {

context::context(order_console_dependencies with)
    : order_console_dependencies{std::move(with)},
      notes{records, text.people, random},
      resends{records} {
  text.names_are_masked = true;
}

bool context::catch_up() const {
  auto const is_indexed = reporting.catch_up();
  return history.catch_up() && is_indexed;
}

result<stored_order> context::order_in(http::request const& request) const {
  auto const id = parse_order_id(request.captures.at(0));
  if (!id) {
    return refuse(refusal_code::unknown_order);
  }
  TRY(history.catch_up_to_show());
  auto found = history.kept.find(*id);
  if (!found) {
    return refuse(refusal_code::unknown_order);
  }
  return *std::move(found);
}

}  // namespace chepiao::api::admin::order_console
