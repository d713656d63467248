#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <string>

#include "identity/accounts/notification_book.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"
#include "platform/http_client/dialer.h"
#include "platform/runtime/live_value.h"
#include "platform/runtime/service_failures.h"
#include "retail/order_notices/own_channels.h"
#include "server/settings/mail_settings.h"

namespace chepiao::app {

// Letters from the outbox to the mail server, where there is one, and to channels that people named
// themselves. What it is given outlives it.
class post_office {
 public:
  struct parts {
    std::filesystem::path folder;  // of the data
    std::string operator_name;
    secret_key key{};             // seals what waits
    std::span<secret_key const> key_rotations{};
    outbound::dialer& way;        // to the mail server
    outbound::caller& strangers;  // to where people want to be told
    notification_book& kept;
    live_value<std::string> site;  // where people find the service
    io& files;
    clock& time;
    rng& chance;
    // Replaces `operator_name` if set, so that emails follow a change of name. Any thread.
    std::function<std::string()> current_operator_name = {};
    service_failures* failures = nullptr;  // gets those of the mail server
    bool waits_for_assets = false;         // as in outbox_options
  };
  // Throws std::invalid_argument for settings that cannot be, and what its parts throw.
  post_office(mail_settings const&, parts);

  outbound::outbox& box() { return *box_; }
  own_channels& channels() { return channels_; }
  bool has_mail() const { return box_->sends_email(); }
  // Replaces the mail server, also for emails that wait. Null: there is none. Any thread.
  void use_mail(std::shared_ptr<outbound::carrier> const&, outbound::mail_address const& from);
  // One attempt, without the outbox, so that it works on a full disk. `id` is as in mail_head. Any
  // thread.
  void send_now(std::string const& to,
                language,
                outbound::email_content const&,
                std::string id,
                outbound::carrier::on_receipt);
  // The place in the journal up to which letters were written: its end where there never were any,
  // or where an older journal was put back. Durably noted when this returns, so that a crash before
  // the first letter loses none. Throws std::runtime_error when it cannot be.
  std::uint64_t letters_end(std::uint64_t journal_end);
  void stop() { box_->stop(); }

 private:
  struct current_carrier final : outbound::carrier {
    void carry(outbound::mail, on_receipt) override;
    live_value<std::shared_ptr<outbound::carrier>> inner;  // null: there is no mail server
    std::mutex mutex;                                      // carriers take one call at a time
  };

  cipher const seal_;
  clock const& time_;
  std::function<std::string()> operator_name_;
  live_value<outbound::mail_address> from_;
  current_carrier mail_;
  own_channels channels_;
  std::unique_ptr<outbound::outbox> box_;
};

}  // namespace chepiao::app
