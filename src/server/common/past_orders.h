#pragma once

#include <memory>
#include <utility>

#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"
#include "server/common/answers.h"
#include "server/common/order_text.h"

namespace chepiao::api::v1 {

// Orders that left the engine, since nothing can happen to them any more: the order store has them.
struct past_orders {
  pipeline const& sales;
  projector const& projected;
  order_store& kept;
  worker_pool& readers;

  // Waits until the store has everything that this client was told before. Refusals: overloaded
  // when it does not get there in time, storage_full, storage_failed. For a thread of `readers`.
  result<void> catch_up() const {
    constexpr auto kPatience = milliseconds{500};
    return projected.wait_for(sales.figures().durable_seq, kPatience)
               ? result<void>{}
               : refuse(projected.reason_for_lag());
  }

  // The same for what is only shown, which goes on from the store as it is while the disk is full.
  result<void> catch_up_to_show() const {
    auto const current = catch_up();
    return current || current.error().code == refusal_code::storage_full ? result<void>{} : current;
  }

  // Answers with make(order), on a thread of `readers`; with unknown_order when the account has no
  // such order there either.
  template <typename Make>
  void answer(std::unique_ptr<http::responder> reply,
              order_id order,
              account_id account,
              Make make) const {
    answer_if(
        std::move(reply), order, [account](stored_order const& o) { return o.account == account; },
        make);
  }
  // Whoever bought it.
  template <typename Make>
  void answer_any(std::unique_ptr<http::responder> reply, order_id order, Make make) const {
    answer_if(std::move(reply), order, [](stored_order const&) { return true; }, make);
  }

 private:
  template <typename MaySee, typename Make>
  void answer_if(std::unique_ptr<http::responder> reply,
                 order_id order,
                 MaySee may_see,
                 Make make) const {
    respond_from(readers, urgency::order_read, std::move(reply),
                 [past = *this, order, may_see, make] {
                   if (auto const current = past.catch_up_to_show(); !current) {
                     return refused(current.error());
                   }
                   auto found = past.kept.find(order);
                   if (!found || !may_see(*found)) {
                     return refused(refusal_code::unknown_order);
                   }
                   return make(view_of(*std::move(found)));
                 });
  }
};

}  // namespace chepiao::api::v1
