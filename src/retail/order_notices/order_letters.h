#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <vector>

#include "notify/outbox/letter.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "retail/order_notices/guest_link.h"
#include "retail/order_notices/recipient.h"
#include "retail/watch/watch_records.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"

namespace chepiao {

// Writes to whoever bought when tickets are issued, returned, moved, found, or not to be had, when
// their train changes, and to whose watch job has ordered, while that is to be paid. Each letter
// and its place in the journal are stored together: none is lost, and none is written twice,
// whenever the process dies. The flush thread only notes what there is to tell; names, trains and
// addresses are looked up on a thread of its own, as they are then. A booking gets one message for
// a record, however many of its orders that touches.
//
// Should a quarter of a million be waiting, it gives up until the next start, which goes on from
// where the letters end: the sale does not wait for them.
class order_letters final : public durable_listener {
 public:
  struct parts {
    live_catalog const& catalog;
    projector const& projected;
    order_store& orders;
    std::filesystem::path data_folder;  // where the orders are stored
    watch_records const& jobs;
    clock const& time;
    outbound::outbox& box;
    // All addresses to write to; none for who wants, or can have, no such letter. Blocks on the
    // disk at the most.
    std::function<std::vector<recipient>(account_id, outbound::letter_kind)> who;
    // Called once when letters are so far behind that the rest is written after a restart. Any
    // thread; must not block.
    std::function<void()> on_given_up = {};
    buyer_lookup buyers;
    // Quotes the remedies of disrupted journeys; messages wait while it cannot. Null: none are
    // offered.
    pipeline* sales = nullptr;
  };

  // To be added to the pipeline after `begins_after`. With the journal's end where there were no
  // letters before: nobody wants to hear of old orders.
  order_letters(parts, std::uint64_t begins_after);
  ~order_letters() override;  // stop()

  // Until has_started() it waits for room, but not for ever: a start reads what happened since the
  // last letters.
  void on_durable(std::uint64_t seq, shared_records const&) override;
  void has_started();
  // Before the outbox stops. What is not written yet is at the next start.
  void stop();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
