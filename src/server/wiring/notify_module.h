#pragma once

#include <vector>

#include "identity/accounts/identity.h"
#include "identity/accounts/reach.h"
#include "server/wiring/post_office.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// Outgoing email and push messages. Nothing is sent before order_notices_module starts. Threads:
// the outbox's.
class notify_module final : public server_module {
 public:
  notify_module(module_environment const&,
                identity&,
                outbound::dialer& mail_client,
                outbound::caller& push_client,
                service_failures&);
  void stop() override { post.stop(); }

  outbound::outbox* mail() const { return mail_; }  // see sends_email()
  own_channels& channels() { return post.channels(); }
  // These three read the database.
  reach reach_of(account_id, outbound::message_subject);
  // Whether the account has left an email address or a phone number.
  bool has_contact(account_id);
  // The account's push channels, and its email address or phone.
  std::vector<recipient> recipients(account_id, outbound::letter_kind);
  // Of those, the email address or phone.
  std::optional<recipient> mail_recipient(account_id, outbound::letter_kind);

  post_office post;

 private:
  identity& accounts_;
  outbound::outbox* mail_;
};

}  // namespace chepiao::app
