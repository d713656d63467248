#pragma once

#include <memory>
#include <string>

#include "notify/outbox/carrier.h"
#include "notify/outbox/oauth_tokens.h"
#include "platform/http_client/dialer.h"
#include "platform/http_client/transfer.h"

namespace chepiao::outbound {

struct smtp_server {
  std::string url;        // smtp://host[:587] or smtps://host[:465]
  std::string user = {};  // empty: it asks for none
  std::string password = {};
  // smtp:// only: nothing is encrypted, as with a relay on this machine. Else TLS is demanded.
  bool without_tls = false;
  std::shared_ptr<oauth_tokens> oauth = {};  // if set, XOAUTH2 replaces the password
  std::string trusted_certificates = {};     // PEM; if set, it replaces the dialer's file
};

// Sets the options for TLS and for signing in. `access_token` is empty without OAuth.
void set_smtp_sign_in(curl_handle, smtp_server const&, std::string const& access_token);

// Hands letters to a mail server, over connections that the dialer keeps. The dialer outlives it.
class smtp_carrier final : public carrier {
 public:
  // Throws std::invalid_argument for another URL, and for a password that would go unencrypted.
  // Failures that are not about one email are recorded in `failures`, which outlives the dialer.
  smtp_carrier(smtp_server, dialer&, service_failures* failures = nullptr);
  void carry(mail, on_receipt) override;

 private:
  std::shared_ptr<smtp_server const> server_;  // also of those under way
  dialer& way_;
  service_failures* failures_;
};

}  // namespace chepiao::outbound
