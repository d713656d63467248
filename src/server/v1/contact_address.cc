#include "server/v1/contact_address.h"

#include <utility>

#include "identity/accounts/phone_number.h"
#include "identity/accounts/phone_refusals.h"
#include "notify/outbox/outbox.h"

namespace chepiao::api::v1 {

result<std::string> textable_phone(request_context const& c, std::string_view typed) {
  auto number = TRY(normal_phone(typed));
  if (c.outbox == nullptr || !c.outbox->sms_provider())
    return refuse(refusal_code::sms_unavailable);
  if (!c.outbox->reaches(number)) return refuse(refusal_code::phone_not_reachable, "phone");
  return number;
}

result<sms_request> sms_request_for(request_context const& c, std::string number) {
  auto const provider = c.outbox != nullptr ? c.outbox->sms_provider() : nullptr;
  if (!provider) return refuse(refusal_code::sms_unavailable);
  return sms_request{
      .number = std::move(number), .peer = c.request.peer, .daily_max = provider->codes_per_day};
}

bool can_reach(request_context const& c, std::string_view address) {
  return c.outbox != nullptr && c.outbox->reaches(address);
}

}  // namespace chepiao::api::v1
