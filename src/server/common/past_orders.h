#pragma once

#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"

namespace chepiao::api::v1 {

// Read-your-writes barrier for the order store, which also has the orders that left the engine.
struct past_orders {
  pipeline const& sales;
  projector const& projected;

  // Waits until the store has everything that this client was told before. Refusals: overloaded
  // when it does not get there in time, storage_full, storage_failed. Blocks.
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
};

}  // namespace chepiao::api::v1
