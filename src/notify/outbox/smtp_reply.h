#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "notify/outbox/carrier.h"
#include "platform/runtime/service_failures.h"

namespace chepiao::outbound {

// How far an email had come when it failed.
enum class smtp_stage : std::uint8_t { session, sign_in, recipient, message };

struct smtp_verdict {
  receipt::outcome is = receipt::outcome::try_again;
  receipt::obstacle because = receipt::obstacle::recipient;
  std::optional<failure_reason> fault{};  // of the server or the account, for staff
};

// The meaning of a failure, given the server's last reply. Only an error of the recipient, or of
// this one message, is final. Whatever is wrong with the server or the account can be put right,
// and the email must still go out then.
smtp_verdict judge_smtp_failure(smtp_stage, std::string_view reply);

}  // namespace chepiao::outbound
