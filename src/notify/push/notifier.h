#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "notify/outbox/carrier.h"
#include "notify/outbox/letter_rows.h"
#include "notify/push/channel_settings.h"
#include "notify/push/notice.h"
#include "platform/base/clock.h"
#include "platform/base/instant.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "platform/http_client/dialer.h"

namespace chepiao::channels {

using message_state = outbound::letter_state;

// What became of one message. Holds no secrets, and no address of a service.
struct sent_message {
  std::uint64_t id = 0;
  std::string channel;  // its name
  event what{};
  std::string title;
  message_state state{};
  std::uint32_t attempts = 0;
  std::string said;  // the service's last words, or what went wrong; empty before
  instant told_at{};
  instant next_at{};  // when it is tried next; or when it ended
};

// The watch client's delivery_queue, with its channels as the transports.
// DIR/messages.db: what people are told, and what became of it. A message is tried again after 15
// seconds, then after four times as long each time, at most an hour, for one day; a service that
// refuses it ends that at once. It is sent at least once: should the program die between the
// service's word and ours, again. Any thread.
class notifier {
 public:
  // What they refer to outlives the notifier, but for answers that come later.
  struct parts {
    std::filesystem::path folder;
    outbound::caller& calls;
    outbound::dialer* mail_way;  // null: mail goes into folders only
    io& files;
    clock& time;
    rng& chance;
  };

  // Throws std::invalid_argument with a sentence that names the channel and the key; and
  // unusable_database, sql::error, std::system_error.
  notifier(parts, std::vector<channel_settings>);
  ~notifier();  // stop()

  // New settings while it runs. Throws std::invalid_argument likewise and keeps the old ones.
  void exchange(std::vector<channel_settings>);
  // Durable on return: one message for each channel that wants the event. Throws sql::error.
  void tell(notice const&);
  // Begins to send what is due, without waiting for the network. How long until there is more.
  milliseconds work();
  std::vector<sent_message> latest(std::size_t limit) const;  // newest first; throws sql::error
  // Begins no more, waits a little for those under way. Idempotent.
  void stop();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

// Sends a message of event::test, and waits until the service said something. Throws
// std::invalid_argument as above.
outbound::receipt send_test(channel_settings const&, notifier::parts const&);

}  // namespace chepiao::channels
