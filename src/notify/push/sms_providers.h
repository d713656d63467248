#pragma once

#include <map>
#include <string>

#include "notify/outbox/sms.h"
#include "notify/push/aliyun_rpc.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/service_failures.h"

// The SMS providers. Their services lack the operator's limits, which the caller adds.
namespace chepiao::channels {

// All of these outlive the service and its calls.
struct sms_dependencies {
  outbound::caller& client;
  clock const& time;
  rng& random;
  service_failures* failures = nullptr;  // gets those that are not about one message
};

// One for each kind, or none at all. Only that for watch jobs is optional.
using aliyun_templates = std::map<outbound::sms_kind, std::string>;

// Aliyun approves a template either for mainland China or for the rest of the world, which includes
// Hong Kong, Macao and Taiwan. The service accepts only the numbers that it has templates for.
struct aliyun_sms_settings {
  aliyun_account account;
  std::string sign_name;
  aliyun_templates mainland;
  aliyun_templates international;
};
outbound::sms_service aliyun_sms(aliyun_sms_settings, sms_dependencies const&);

struct twilio_settings {
  std::string url;  // without a slash at its end
  std::string account_sid;
  std::string auth_token;
  std::string from;  // a number, a sender name, or the SID of a messaging service
};
outbound::sms_service twilio_sms(twilio_settings, sms_dependencies const&);

}  // namespace chepiao::channels
