#pragma once

#include <expected>
#include <string>

#include "notify/outbox/smtp_carrier.h"
#include "platform/http_client/dialer.h"

namespace chepiao::outbound {

struct smtp_problem {
  std::string cause;
  std::string advice;  // names the flags to check
};

// Test of a mail server: connects, starts TLS and signs in as smtp_carrier does, and sends no
// email. Blocks.
std::expected<void, smtp_problem> check_smtp(smtp_server const&, dialer&);

}  // namespace chepiao::outbound
