#pragma once

#include <string>

#include "agency/signing/signature.h"
#include "platform/ip/address_list.h"

namespace chepiao::signing {

// What is known of an api_key, or of a terminal. Where the system refuses MD5 altogether, `weakest`
// is never md5.
struct credential {
  std::string username = {};  // whose key it is; "": a terminal's
  std::string secret = {};    // "" signs nothing
  std::string previous_secret =
      {};  // holds as well until it has been replaced everywhere; "": none
  bool is_enabled = true;
  tier weakest = tier::hmac;              // that it may be used in; of terminals raw
  sign_style style = sign_style::kv_key;  // of tier md5
  bool may_omit_time = false;             // in tier md5: who saw a call may send it again any time
  address_list addresses = {};
};

}  // namespace chepiao::signing
