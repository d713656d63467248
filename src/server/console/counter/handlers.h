#pragma once

#include "server/console/counter/counter_routes.h"

// The counter's handlers. They block, so each runs on a pool.

namespace chepiao::api::counter {

using handler_result = result<http::response>;

handler_result create_sale(dependencies const&, http::request const&);
handler_result cancel_hold(dependencies const&, http::request const&);
handler_result take_cash(dependencies const&, http::request const&);

handler_result quote_refund(dependencies const&, http::request const&);
handler_result refund_order(dependencies const&, http::request const&);
handler_result quote_change(dependencies const&, http::request const&);
handler_result change_order(dependencies const&, http::request const&);
handler_result pay_out_cash(dependencies const&, http::request const&);
handler_result get_order_cash(dependencies const&, http::request const&);

handler_result print_tickets(dependencies const&, http::request const&);
handler_result print_shift_report(dependencies const&, http::request const&);

handler_result open_shift(dependencies const&, http::request const&);
handler_result close_own_shift(dependencies const&, http::request const&);
handler_result close_any_shift(dependencies const&, http::request const&);

handler_result get_shift(dependencies const&, http::request const&);
handler_result list_own_shifts(dependencies const&, http::request const&);
handler_result list_all_shifts(dependencies const&, http::request const&);
handler_result list_shift_movements(dependencies const&, http::request const&);
handler_result get_reconciliation(dependencies const&, http::request const&);

}  // namespace chepiao::api::counter
