#pragma once

#include <string>
#include <string_view>

#include "platform/base/instant.h"

namespace chepiao::payment {

// https://docs.stripe.com/webhooks/signature: "t=<seconds>,v1=<HMAC-SHA256 of "<seconds>.<body>" in
// hex>", with several v1 while a secret is replaced. At most five minutes old, or ahead.
bool stripe_signature_holds(std::string_view header,
                            std::string_view body,
                            std::string_view secret,
                            instant now);

}  // namespace chepiao::payment
