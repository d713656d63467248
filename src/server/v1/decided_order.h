#pragma once

#include <memory>
#include <utility>

#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/past_orders.h"
#include "server/v1/order_answer.h"
#include "server/v1/told_order.h"

namespace chepiao::api::v1 {

// Why nothing can be done with an order that left the engine: what it said while it was there.
using late_refusal = refusal_id (*)(order_status);

// Has a command about an order decided; tell(reply, responder) answers when it was.
template <typename Tell>
void decide(pipeline& sales,
            past_orders const& past,
            sales::order_command asked,
            sales::request_key const& key,
            wanted_order about,
            late_refusal too_late,
            std::unique_ptr<http::responder> reply,
            Tell tell) {
  api_orders(sales).submit(std::move(asked), key,
                           [past, about, too_late, tell = std::move(tell),
                            reply = std::move(reply)](result<chepiao::reply> decided) mutable {
                             if (!decided && decided.error().code == refusal_code::unknown_order) {
                               return past.answer(std::move(reply), about.order, about.account,
                                                  [too_late](order_view const& o) {
                                                    return refused(too_late(o.status));
                                                  });
                             }
                             if (!decided) {
                               return reply->respond(refused(decided.error()));
                             }
                             tell(std::move(*decided), std::move(reply));
                           });
}

// The order as it is then.
inline auto telling(pipeline const& sales, order_teller orders) {
  return [&sales, orders = std::move(orders)](reply decided,
                                              std::unique_ptr<http::responder> to) mutable {
    auto const how = how_told(200, decided, sales);
    orders.tell(std::move(to), std::move(decided.order),
                [how](std::string body) { return told_order(how, std::move(body)); });
  };
}

}  // namespace chepiao::api::v1
