#pragma once

#include <cstddef>

#include "back_office/order_notes/order_notes.h"
#include "back_office/order_notes/resend_log.h"
#include "server/console/orders/order_console_routes.h"

// The handlers of order_console_routes, and what they share. Each blocks and may throw.

namespace chepiao::api::admin::order_console {

constexpr auto kSearchBytesMax = std::size_t{2048};  // a railway barcode in base64url fits

struct context : order_console_dependencies {
  explicit context(order_console_dependencies);

  // Waits until both read models have what was acknowledged before. False if one is still behind.
  bool catch_up() const;
  // The order of /orders/{id}. Refusals: unknown_order, overloaded.
  result<stored_order> order_in(http::request const&) const;

  order_notes notes;
  resend_log resends;
};

using outcome = result<http::response>;

outcome search(context&, http::request const&);
outcome search_trains(context&, http::request const&);
outcome list(context&, http::request const&);
outcome timeline(context&, http::request const&);
outcome list_notes(context&, http::request const&);
outcome add_note(context&, http::request const&);
outcome delete_note(context&, http::request const&);
outcome resend_confirmation(context&, http::request const&);

}  // namespace chepiao::api::admin::order_console
