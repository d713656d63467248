#include <string_view>
#include <utility>

#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/waiver_names.h"
#include "server/console/order_routes.h"
#include "server/v1/after_sale_body.h"
#include "server/v1/decided_order.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kReasonBytesMax = std::size_t{64};

result<waiver_reason> read_reason(json_fields const& fields) {
  auto const text = TRY(fields.text("reason", kReasonBytesMax));
  for (auto const& [word, reason] : kWaiverReasons) {
    if (word == text) {
      return reason;
    }
  }
  return refuse(refusal_code::invalid_field, "reason");
}

result<order_id> order_in(http::request const& request) {
  auto const order = parse_order_id(request.captures.at(0));
  if (!order) return refuse(refusal_code::unknown_order);
  return *order;
}

result<command> read_waiver(identity const& people, http::request const& request) {
  auto const staff = TRY(account_of(people, request));
  auto const order = TRY(order_in(request));
  auto const key = TRY(idempotency_key(request));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"ticket_ids", "reason"}));
  auto const reason = TRY(read_reason(fields));
  return command{.identity = sales::identify(sales::order_source::api, staff,
                                             request_key_of(key, request, canonical_text(body))),
                 .body = refund_tickets{.order = order,
                                        .account = {},
                                        .tickets = TRY(v1::read_ticket_ids(fields, order)),
                                        .quoted = {},
                                        .waived = fee_waiver{.staff = staff, .reason = reason}}};
}

struct desk {
  pipeline& sales;
  v1::order_teller orders;
};
struct colleague {
  account_id staff{};
  order_id order;
};

// Nobody does it with an order of their own.
void carry_out(desk with, command asked, colleague who, reply_to reply) {
  // Whose an order is never changes: it can be asked beforehand.
  with.sales.find_order(who.order, [with, who, asked = std::move(asked),
                                    reply = std::move(reply)](result<order_view> found) mutable {
    if (found && found->account == who.staff) {
      return reply->respond(refused(refusal_code::own_order));
    }
    with.sales.submit(std::move(asked),
                      [with, reply = std::move(reply)](result<chepiao::reply> decided) mutable {
                        if (!decided) {
                          return reply->respond(refused(decided.error()));
                        }
                        v1::telling(with.sales, with.orders)(std::move(*decided), std::move(reply));
                      });
  });
}

}  // namespace

void get_any_order::operator()(http::request const& request, reply_to reply) const {
  auto const order = order_in(request);
  if (!order) {
    return reply->respond(refused(order.error()));
  }
  sales.find_order(*order, [orders = orders, past = past, id = *order,
                            reply = std::move(reply)](result<order_view> found) mutable {
    if (!found && found.error().code == refusal_code::unknown_order) {
      return past.answer_any(std::move(reply), id, [orders](order_view const& o) {
        return private_json(200, orders.text(o));
      });
    }
    if (!found) {
      return reply->respond(refused(found.error()));
    }
    orders.tell(std::move(reply), std::move(*found),
                [](std::string body) { return private_json(200, std::move(body)); });
  });
}

void waive_fee::operator()(http::request const& request, reply_to reply) const {
  auto asked = read_waiver(people, request);
  if (!asked) {
    return reply->respond(refused(asked.error()));
  }
  auto const& what = std::get<refund_tickets>(asked->body);
  carry_out({sales, orders}, std::move(*asked), {.staff = what.waived->staff, .order = what.order},
            std::move(reply));
}

}  // namespace chepiao::api::admin
