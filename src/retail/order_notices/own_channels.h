#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "identity/accounts/notification_book.h"
#include "notify/outbox/carrier.h"
#include "notify/push/channel_settings.h"
#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "platform/crypto/p256.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/live_value.h"
#include "retail/order_notices/recipient.h"

namespace chepiao::channels {
class channel;
}

namespace chepiao {

// Besides by mail, people may be told of what their watch jobs did, and of changes to their trains,
// in a chat, by a phone app, a call, a browser or a program: there are only minutes to pay. Letters
// to such a channel wait in the outbox like all others, addressed to NUMBER@channels.invalid (RFC
// 2606), and end up here instead of at the mail server. Any thread.
class own_channels final : public outbound::carrier {
 public:
  struct parts {
    notification_book& kept;
    outbound::caller& calls;       // to addresses that strangers gave: nowhere inside
    outbound::carrier* post;       // takes the other letters; null: there is no mail server
    std::filesystem::path folder;  // where the key is that browsers know us by
    live_value<std::string> site;              // where to pay; may be empty
    io& files;
    clock& time;
    rng& chance;
  };
  // Throws std::system_error, std::invalid_argument: the key cannot be read.
  explicit own_channels(parts);

  struct known {
    std::uint64_t id = 0;
    channels::channel_settings what;
  };
  // Oldest first. Reads the database.
  std::vector<known> of(account_id) const;
  std::vector<known> wanting(account_id, channels::event) const;
  // One attempt, without the outbox or the database. Throws std::invalid_argument for settings that
  // are no longer valid.
  void send(account_id, known const&, channels::notice const&, std::string id, on_receipt) const;

  // Tells its number, when it is durable. Refusals: invalid_field ("kind", "name", "settings",
  // "settings.token" ...; "settings" also when there are kPerAccountMax already).
  void add(account_id,
           channels::channel_settings,
           std::move_only_function<void(result<std::uint64_t>)>);
  // Refusal: not_found.
  void remove(account_id, std::uint64_t id, std::move_only_function<void(result<void>)>);
  // Sends a test message, and tells what the service said. Reads the database. Refusal: not_found.
  void test(account_id,
            std::uint64_t id,
            std::move_only_function<void(result<outbound::receipt>)>) const;

  // Those of the account that want to hear of it. Reads the database.
  std::vector<recipient> recipients(account_id, outbound::letter_kind) const;
  // Reads the database.
  void carry(outbound::mail, on_receipt) override;

  // What a page subscribes with: a point, uncompressed.
  channels::p256_pair const& sender() const { return sender_; }

 private:
  std::shared_ptr<channels::channel const> opened(channels::channel_settings) const;

  parts const with_;
  channels::p256_pair const sender_;
};

// Whether channels get messages of this kind, too.
bool is_pushed(outbound::letter_kind);

// Which kinds there are for people: all but mail, which goes to the account's own address.
bool is_kind_for_people(std::string_view name);

}  // namespace chepiao
