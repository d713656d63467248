#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/runtime/urgency.h"
#include "sales/command/catalog_impact.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"

namespace chepiao {

using on_reply = std::move_only_function<void(result<reply>)>;
using on_order = std::move_only_function<void(result<order_view>)>;
using on_done = std::move_only_function<void(result<void>)>;
using on_quote = std::move_only_function<void(result<quote_view>)>;
using on_seats = std::move_only_function<void(result<seat_map_view>)>;
using on_departure = std::move_only_function<void(result<departure_view>)>;
using on_payment = std::move_only_function<void(result<payment_view>)>;
using on_money = std::move_only_function<void(result<money_under_way>)>;
using on_balance = std::move_only_function<void(result<minor_units>)>;
using on_promo_codes = std::move_only_function<void(result<std::vector<promo_code_view>>)>;
using on_activation = std::move_only_function<void(result<activation_result>)>;
using on_impact = std::move_only_function<void(result<catalog_impact>)>;

// What is asked of the deciding thread, and whom to tell.
struct command_request {
  command asked;
  on_reply tell;
};
// What the operator asks: it answers with no order.
struct operation_request {
  command_body asked;
  on_done tell;
};
struct order_request {
  order_id order;
  std::optional<account_id> account{};  // none: whosever it is
  on_order tell;
};
struct quote_request {
  std::variant<hold_seats, refund_tickets, change_tickets> asked;
  on_quote tell;

  order_id order() const {
    return std::visit([](auto const& one) { return one.order; }, asked);
  }
};
struct seats_request {
  departure_id departure;
  place_class_id place_class{};
  stop_index from{};
  stop_index to{};
  on_seats tell;
  std::optional<station_pair> stations{};
};
struct departure_request {
  departure_id departure;
  bool with_boarding = false;
  on_departure tell;
};
struct payment_request {
  payment_id payment;
  account_id account{};
  on_payment tell;
};
struct money_request {
  payment_id from{};
  std::size_t max = 0;
  on_money tell;
};
struct balance_request {
  account_id account{};
  on_balance tell;
};
struct promo_codes_request {
  std::optional<std::string> code;  // none: all
  on_promo_codes tell;
};
struct activation_request {
  activate_catalog asked;
  std::function<void()> switch_readers;  // may be empty
  on_activation tell;
};
struct preview_request {
  std::shared_ptr<catalog_snapshot const> next;
  on_impact tell;
};
using request = std::variant<command_request,
                             operation_request,
                             order_request,
                             quote_request,
                             seats_request,
                             departure_request,
                             payment_request,
                             money_request,
                             balance_request,
                             promo_codes_request,
                             activation_request,
                             preview_request>;

inline urgency urgency_of(command_request const& r) {
  auto const& body = r.asked.body;
  auto const fresh =
      std::holds_alternative<hold_seats>(body) || std::holds_alternative<join_waitlist>(body);
  return fresh ? urgency::hold : urgency::money;
}
inline urgency urgency_of(operation_request const&) {
  return urgency::money;
}
inline urgency urgency_of(order_request const&) {
  return urgency::order_read;
}
inline urgency urgency_of(quote_request const&) {
  return urgency::order_read;
}
inline urgency urgency_of(seats_request const&) {
  return urgency::browse;
}
inline urgency urgency_of(departure_request const&) {
  return urgency::order_read;
}
inline urgency urgency_of(payment_request const&) {
  return urgency::order_read;
}
inline urgency urgency_of(money_request const&) {
  return urgency::money;
}
inline urgency urgency_of(balance_request const&) {
  return urgency::order_read;
}
inline urgency urgency_of(promo_codes_request const&) {
  return urgency::money;  // a leaked code must be found and switched off during a rush
}
inline urgency urgency_of(activation_request const&) {
  return urgency::money;
}
inline urgency urgency_of(preview_request const&) {
  return urgency::order_read;
}
inline urgency urgency_of(request const& r) {
  return std::visit([](auto const& one) { return urgency_of(one); }, r);
}

inline void refuse_request(request& r, refusal_id code) {
  std::visit([&](auto& one) { one.tell(refuse(code)); }, r);
}

// An answer that waits for the flush which covers it.
struct waiting_reply {
  on_reply tell;
  result<reply> answer;
};
struct waiting_operation {
  on_done tell;
  result<void> answer;
};
struct waiting_order {
  on_order tell;
  result<order_view> answer;
};
struct waiting_quote {
  on_quote tell;
  result<quote_view> answer;
};
struct waiting_seats {
  on_seats tell;
  result<seat_map_view> answer;
};
struct waiting_departure {
  on_departure tell;
  result<departure_view> answer;
};
struct waiting_payment {
  on_payment tell;
  result<payment_view> answer;
};
struct waiting_money {
  on_money tell;
  result<money_under_way> answer;
};
struct waiting_balance {
  on_balance tell;
  result<minor_units> answer;
};
struct waiting_promo_codes {
  on_promo_codes tell;
  result<std::vector<promo_code_view>> answer;
};
struct waiting_activation {
  on_activation tell;
  result<activation_result> answer;
};
struct waiting_impact {
  on_impact tell;
  result<catalog_impact> answer;
};
using waiting = std::variant<waiting_reply,
                             waiting_operation,
                             waiting_order,
                             waiting_quote,
                             waiting_seats,
                             waiting_departure,
                             waiting_payment,
                             waiting_money,
                             waiting_balance,
                             waiting_promo_codes,
                             waiting_activation,
                             waiting_impact>;

inline void release(waiting& w) {
  std::visit([](auto& one) { one.tell(std::move(one.answer)); }, w);
}
inline void refuse_waiting(waiting& w, refusal_id code) {
  std::visit([&](auto& one) { one.tell(refuse(code)); }, w);
}
inline bool is_read(waiting const& w) {
  return !std::holds_alternative<waiting_reply>(w) &&
         !std::holds_alternative<waiting_operation>(w) &&
         !std::holds_alternative<waiting_activation>(w);
}

}  // namespace chepiao
