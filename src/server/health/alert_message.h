#pragma once

#include <span>
#include <string>
#include <string_view>

#include "notify/outbox/email_content.h"
#include "server/health/check.h"

namespace chepiao::health {

// A problem that has begun or grown if the finding is an alert, or else one that is over.
struct alert_change {
  check const* of = nullptr;
  finding found;
  instant since;
};

struct alert_context {
  std::string operator_name;
  std::string site;  // may be empty
  seconds utc_offset{};
};

// One message about all changes, as an email and as the text for a push channel.
struct alert_message {
  outbound::email_content email;
  std::string text;
};

alert_message write_alert(std::span<alert_change const>, alert_context const&, language);

}  // namespace chepiao::health
