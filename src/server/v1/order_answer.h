#pragma once

#include <memory>
#include <utility>

#include "platform/http_server/server.h"
#include "sales/command/reply.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/answers.h"
#include "server/common/caller.h"
#include "server/common/past_orders.h"

namespace chepiao::api::v1 {

// An order that somebody asks for.
struct wanted_order {
  account_id account{};
  order_id order;
};

// Of /orders/{id}: who asks, and for which. Refusals: those of account_of(), unknown_order.
inline result<wanted_order> order_named_in(identity const& people, http::request const& request) {
  auto const account = TRY(account_of(people, request));
  auto const order = parse_order_id(request.captures.at(0));
  if (!order) {
    return refuse(refusal_code::unknown_order);
  }
  return wanted_order{.account = account, .order = *order};
}

// Answers with make(order), whether the order is at hand or over, on a thread of past.readers: for
// what takes long to make.
template <typename Make>
void answer_from_order(pipeline& sales,
                       past_orders const& past,
                       order_id order,
                       account_id account,
                       std::unique_ptr<http::responder> reply,
                       Make make) {
  sales.find_order(order, account,
                   [past, order, account, make = std::move(make),
                    reply = std::move(reply)](result<order_view> found) mutable {
                     if (!found && found.error().code == refusal_code::unknown_order) {
                       return past.answer(std::move(reply), order, account, std::move(make));
                     }
                     if (!found) {
                       return reply->respond(refused(found.error()));
                     }
                     respond_from(
                         past.readers, urgency::order_read, std::move(reply),
                         [make = std::move(make), view = std::move(*found)] { return make(view); });
                   });
}

}  // namespace chepiao::api::v1
