#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "notify/outbox/carrier.h"
#include "notify/outbox/letter_bytes.h"
#include "notify/outbox/letter_rows.h"
#include "notify/outbox/send_pace.h"
#include "platform/base/clock.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/runtime/backoff.h"

namespace chepiao::outbound {

// Encryption of stored messages. A value decrypts only for the row that it was encrypted for.
struct letter_seal {
  std::function<std::vector<std::byte>(std::string_view plain, std::uint64_t row)> seal;
  std::function<std::string(std::span<std::byte const>, std::uint64_t row)> open;
};

// A row's delivery record. If it is damaged: no recipient, and the error as the response.
letter_trace trace_of(letter_row const&, letter_seal const&);

// A message to be queued. `kind` and `content` are opaque to the queue.
struct new_message {
  std::uint8_t kind = 0;
  // Urgent messages go first and may use every slot. They are worthless later, so one that has
  // failed loses its content.
  bool is_urgent = false;
  instant give_up_at{};  // no retry is scheduled at or after this time
  std::string content;
  letter_trace trace;
  delivery_lane lane = delivery_lane::direct;
  bool goes_first = false;  // before all others that are not urgent
  // Messages of one topic are sent in order, and one replaces the unsent ones that have the same
  // `news`. 0: neither applies.
  std::int64_t topic = 0;
  std::int64_t news = 0;
};

// The transport of one message, ready for one attempt.
struct delivery {
  std::string destination;  // one attempt at a time per destination; empty: no such limit
  std::move_only_function<void(carrier::on_receipt)> send;  // with the contract of carrier::carry
};

// The durable retry queue behind all email and push messages. Delivery is at least once: a message
// is sent again if the process dies between the receiver's response and the commit that records it.
// It has no thread; its owner calls it from one thread at a time. Throws sql::error.
class delivery_queue {
 public:
  static constexpr auto kMailConnectionsMax = std::size_t{64};
  static constexpr auto kInFlightMax =
      kMailConnectionsMax + send_pace::kFirstWindow + (2 * send_pace::kUrgentSlots);

  struct options {
    backoff_schedule retry_delays;
    letter_seal seal;
    // Chooses the transport, given the row and its decrypted content. Throws corrupt_bytes to fail
    // the message permanently.
    std::function<delivery(letter_row const&, std::string_view content)> route;
    // Called on any thread when there is a receipt for commit(), never after the destructor.
    std::function<void()> on_receipt = {};
    // Called in the transaction that records a message as sent or failed.
    std::function<void(letter_row const&)> on_end = {};
  };
  struct statistics {
    std::uint64_t waiting = 0;
    std::uint64_t in_flight = 0;
    std::uint64_t sent = 0;  // this and the following: since the start
    std::uint64_t postponed = 0;
    std::uint64_t failed = 0;
  };

  delivery_queue(letter_rows, options, clock&);
  ~delivery_queue();  // receipts that arrive later are discarded
  delivery_queue(delivery_queue const&) = delete;
  delivery_queue& operator=(delivery_queue const&) = delete;

  // Runs `changes`, if given, and records the receipts that have arrived, in one durable
  // transaction. If it throws, nothing was stored and the receipts are kept for the next call.
  void commit(std::function<void()> const& changes = {});

  // Only within `changes`. Refusal: unknown_message.
  std::uint64_t add(new_message const&);  // its id
  result<void> retry(std::uint64_t id, instant give_up_at_if_failed);
  result<void> drop(std::uint64_t id);
  void drop_topic(std::int64_t topic);
  void fail(std::uint64_t id, std::string const& reason);  // without an attempt
  void use_new_mail_server();  // forgets what the old one allowed, and tries all emails again

  // Starts the attempts that are due and have a free slot. Does not wait for the network.
  void send_due();
  // After send_due(): until the next message becomes due; milliseconds::max() if none will.
  milliseconds time_to_next();
  // Waits for the attempts in flight and records them, so that they are not repeated after a
  // restart. Does not throw sql::error.
  void finish(milliseconds timeout);

  statistics stats() const;
  // For reading, and for changes that leave the waiting rows alone.
  letter_rows& rows() { return rows_; }

 private:
  struct attempt {
    std::string destination;
    delivery_lane lane{};
    std::uint64_t round = 0;  // of the lane's pace
    bool is_repeat = false;
    bool is_answered = false;
  };
  struct response {
    std::uint64_t id = 0;
    receipt value;
  };
  struct mailbox;

  send_pace& pace_of(delivery_lane lane) {
    return lane == delivery_lane::mail ? mail_pace_ : direct_pace_;
  }
  std::size_t in_flight_in(delivery_lane) const;
  void send_due(delivery_lane);
  void take_receipts();
  void remove(letter_row const&);
  void order_topic(std::int64_t topic, bool has_news);
  void retire_failed(std::int64_t topic, std::uint64_t before);
  void send(letter_row const&);
  carrier::on_receipt receipt_callback(std::uint64_t id) const;
  void record(response const&);
  void set_result(letter_row&, letter_state, std::string const& text);
  void put(letter_row const&, std::optional<letter_state> before);

  letter_rows rows_;
  options const options_;
  clock& time_;
  std::uint64_t last_id_ = 0;
  statistics stats_;
  std::map<std::uint64_t, attempt> in_flight_;
  std::vector<response> unrecorded_;
  send_pace direct_pace_{send_pace::kFirstWindow};  // learns nothing
  send_pace mail_pace_{kMailConnectionsMax};
  instant looked_at_{};  // by send_due(); what became due since must not wait for another event
  bool has_outage_ended_ = false;  // and the postponed emails are not yet due
  std::shared_ptr<mailbox> const mailbox_;
};

}  // namespace chepiao::outbound
