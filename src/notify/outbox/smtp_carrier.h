#pragma once

#include <memory>
#include <string>

#include "notify/outbox/carrier.h"
#include "platform/http_client/dialer.h"

namespace chepiao::outbound {

struct smtp_server {
  std::string url;        // smtp://host[:587] or smtps://host[:465]
  std::string user = {};  // empty: it asks for none
  std::string password = {};
  // smtp:// only: nothing is encrypted, as with a relay on this machine. Else TLS is demanded.
  bool without_tls = false;
};

// Hands letters to a mail server, each over a connection of its own. The dialer outlives it.
class smtp_carrier final : public carrier {
 public:
  // Throws std::invalid_argument for another URL, and for a password that would go unencrypted.
  smtp_carrier(smtp_server, dialer&);
  void carry(mail, on_receipt) override;

 private:
  std::shared_ptr<smtp_server const> server_;  // also of those under way
  dialer& way_;
};

}  // namespace chepiao::outbound
