#include "server/v1/after_sale.h"

#include <utility>

#include "catalog/fare/refusals.h"
#include "platform/text/json_text.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/quote_token.h"
#include "server/v1/after_sale_body.h"
#include "server/v1/after_sale_routes.h"
#include "server/v1/after_sale_text.h"

// Refunds and changes, each in two steps: what it costs, then the same again with that quote. The
// second step may be taken alone.

namespace chepiao::api::v1 {
namespace {

// An order that is not in the engine may have left it.
template <typename Asked>
void tell_refusal(past_orders const& past, Asked const& asked, refusal const& no, reply_to reply) {
  if (no.code != refusal_code::unknown_order) {
    return reply->respond(refused(no));
  }
  past.answer(std::move(reply), asked.order, asked.account,
              [asked](order_view const& o) { return refused(too_late(asked, o.status)); });
}

template <typename Wanted>
void tell_cost(pipeline& sales,
               identity const& people,
               past_orders const& past,
               seconds lifetime,
               result<Wanted> wanted,
               reply_to reply) {
  if (!wanted) {
    return reply->respond(refused(wanted.error()));
  }
  auto asked = wanted->asked;
  sales.quote(wanted->asked, [asked, &people, past, lifetime, subject = std::move(wanted->subject),
                              reply = std::move(reply)](result<quote_view> cost) mutable {
    if (!cost) {
      return tell_refusal(past, asked, cost.error(), std::move(reply));
    }
    reply->respond(quote_answer(people, *cost, subject, lifetime));
  });
}

}  // namespace

refusal_id too_late(refund_tickets const&, order_status is) {
  return is == order_status::refunded || is == order_status::changed
             ? refusal_code::already_refunded
             : refusal_code::not_refundable;
}

refusal_id too_late(change_tickets const&, order_status is) {
  if (is == order_status::refunded || is == order_status::changed) {
    return refusal_code::already_refunded;
  }
  return is == order_status::ticketed ? refusal_code::change_too_late
                                      : refusal_code::not_changeable;
}

http::response quote_answer(identity const& people,
                            quote_view const& cost,
                            std::string_view subject,
                            seconds lifetime) {
  auto const promise = quoted_cost{.to_pay = cost.to_pay,
                                   .to_return = cost.to_return,
                                   .fee = cost.fee,
                                   .valid_until = cost.asked_at + lifetime};
  auto const token = token_of(people.signature(), subject, promise);
  return private_json(200, quote_text(cost, token, promise.valid_until));
}

void quote_refund::operator()(http::request request, reply_to reply) const {
  tell_cost(sales, people, past, limits.quote_lifetime, read_refund(people, request),
            std::move(reply));
}

void quote_change::operator()(http::request request, reply_to reply) const {
  tell_cost(sales, people, past, limits.quote_lifetime, read_change(schedule, people, request),
            std::move(reply));
}

void refund_tickets_endpoint::operator()(http::request request, reply_to reply) const {
  auto wanted = read_refund(people, request);
  auto const key = idempotency_key(request);
  if (!wanted || !key) {
    return reply->respond(refused(wanted ? key.error() : wanted.error()));
  }
  auto const asked = wanted->asked;
  auto const name = request_key_of(*key, request, wanted->meaning);
  api_orders(sales).submit(
      asked, name,
      [asked, orders = orders, past = past, &sales = sales,
       reply = std::move(reply)](result<chepiao::reply> decided) mutable {
        if (!decided) {
          return tell_refusal(past, asked, decided.error(), std::move(reply));
        }
        auto const how = how_told(200, *decided, sales);
        orders.tell(std::move(reply), std::move(decided->order),
                    [how](std::string body) { return told_order(how, std::move(body)); });
      });
}

void change_tickets_endpoint::operator()(http::request request, reply_to reply) const {
  auto wanted = read_change(schedule, people, request);
  auto const key = idempotency_key(request);
  if (!wanted || !key) {
    return reply->respond(refused(wanted ? key.error() : wanted.error()));
  }
  auto asked = std::move(wanted->asked);
  auto const admitted = doors.check(asked.account, request, {asked.leg.departure});
  if (!admitted) {
    return reply->respond(refused(admitted.error()));
  }
  asked.admitted = *admitted;
  asked.new_order = chance.next_order_id(time.now());
  auto const name = request_key_of(*key, request, wanted->meaning);
  api_orders(sales).submit(
      asked, name,
      [asked, orders = orders, past = past, &sales = sales,
       reply = std::move(reply)](result<chepiao::reply> decided) mutable {
        if (!decided) {
          return tell_refusal(past, asked, decided.error(), std::move(reply));
        }
        auto const how = how_told(201, *decided, sales);
        auto const id = decided->order.order;
        orders.tell(std::move(reply), std::move(decided->order), [how, id](std::string body) {
          auto answer = told_order(how, std::move(body));
          append_text(answer.headers.emplace_back("Location", "/api/v1/orders/").second, id);
          return answer;
        });
      });
}

}  // namespace chepiao::api::v1
