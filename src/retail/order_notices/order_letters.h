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
#include "platform/journal/journal.h"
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
// If more news waits than `news_max`, the rest is read from the journal when there is room again.
// The sale does not wait for it.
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
    // Whether the account has left an email address or a phone number, even one that is of no use.
    std::function<bool(account_id)> has_contact = [](account_id) { return true; };
    // As log::some_after, while `sales` is ready. Blocks.
    std::function<std::vector<journal::row>(std::uint64_t after, std::size_t bytes)> read_journal =
        {};
    buyer_lookup buyers;
    // Quotes the remedies of disrupted journeys; messages wait while it cannot. Null: none are
    // offered.
    pipeline* sales = nullptr;
    std::size_t news_max = 262'144;  // some 40 MB
  };

  // To be added to the pipeline after `begins_after`. With the journal's end where there were no
  // letters before: nobody wants to hear of old orders.
  order_letters(parts, std::uint64_t begins_after);
  ~order_letters() override;  // stop()

  void on_durable(std::uint64_t seq, shared_records const&) override;
  // Before the outbox stops. What is not written yet is at the next start.
  void stop();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
