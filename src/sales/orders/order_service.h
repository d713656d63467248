#pragma once

#include <optional>
#include <variant>
#include <vector>

#include "platform/base/ids.h"
#include "sales/command/command.h"
#include "sales/orders/idempotency.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::sales {

// Seats for all passengers on all legs. The fields mean what they do in hold_seats.
struct order_request {
  order_id order;  // chosen by the caller, so that it can be stored before the order exists
  account_id account{};
  std::vector<leg_request> legs;
  std::vector<passenger_ref> passengers;
  std::optional<order_id> accompanies{};
  std::optional<quoted_cost> quoted{};
  std::optional<hall_admission> admitted{};
  std::optional<order_id> instead_of{};
  std::optional<promo_claim> promo{};
  bool is_dry_run = false;
  bool on_board = false;
  bool has_boarded = false;
  std::uint32_t accepted_terms = 0;
};

// What else an account may ask about its orders. A hold is deliberately not among them.
using order_command = std::variant<join_waitlist,
                                   pay_order,
                                   begin_payment,
                                   cancel_order,
                                   refund_tickets,
                                   change_tickets,
                                   change_extras,
                                   order_card,
                                   redeem_voucher>;

// A watch job buys for a passenger, so the rules of the web shop apply to it.
constexpr sales_channel channel_of(order_source source) {
  switch (source) {
    case order_source::api:
    case order_source::watch:
      return sales_channel::web;
    case order_source::host:
      return sales_channel::agency;
    case order_source::counter:
      return sales_channel::counter;
  }
  std::unreachable();
}

// The order service: the one path from an interface to a buyer's command. It sets the sales
// channel, which selects the selling rules, and scopes each idempotency key to the source and to
// the account that the command acts for, so that nobody can replay another's answer.
//
// Stateless and cheap to construct. Any thread; never blocks. Callbacks run as those of
// pipeline::submit do.
class order_service {
 public:
  order_service(pipeline& engine, order_source source) : engine_{engine}, source_{source} {}

  sales_channel channel() const { return channel_of(source_); }

  // Holds the seats, once per key.
  void place(order_request, request_key const&, pipeline::on_reply) const;
  // What place() would cost now, or its refusal. Holds nothing.
  void quote(order_request, pipeline::on_quote) const;
  void quote(change_tickets, pipeline::on_quote) const;
  void quote(change_extras, pipeline::on_quote) const;
  void quote(refund_tickets, pipeline::on_quote) const;

  // Decides the command, once per key.
  void submit(order_command, request_key const&, pipeline::on_reply) const;

 private:
  pipeline& engine_;
  order_source source_;
};

}  // namespace chepiao::sales
