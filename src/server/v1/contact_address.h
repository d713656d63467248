#pragma once

#include <string>

#include "identity/accounts/email_address.h"
#include "identity/accounts/personal_text.h"
#include "identity/accounts/sms_codes.h"
#include "server/endpoint/context.h"

// Email addresses and phone numbers in requests, and whether messages can go there.
namespace chepiao::api::v1 {

// A typed number in E.164 form. Refusals: invalid_field, sms_unavailable, phone_not_reachable.
result<std::string> textable_phone(request_context const&, std::string_view typed);

// The body's `phone` as above, or else its `email` in normal form.
result<std::string> contact_address(request_context const& c, auto const& body) {
  if (!body.phone) return normal_email(TRY(personal_text(body.email, "email")));
  if (body.email) return refuse(refusal_code::invalid_field, "phone");
  return textable_phone(c, *body.phone);
}

// The caller's request for a message to this number. Refusal: sms_unavailable.
result<sms_request> sms_request_for(request_context const&, std::string number);

// Whether messages go to this email address or phone number now.
bool can_reach(request_context const&, std::string_view address);

}  // namespace chepiao::api::v1
