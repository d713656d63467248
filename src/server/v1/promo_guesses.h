#pragma once

#include "identity/abuse/rate_limits.h"
#include "platform/base/clock.h"
#include "platform/base/refusal.h"
#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "server/endpoint/api_result.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::v1 {

// Rate limit on guessing promo and voucher codes, by account and by address. Only unknown codes
// count, but past the limit every code is refused, so that a right guess looks like a wrong one.
// Any thread.
class promo_guesses {
 public:
  promo_guesses(clock const&, rng&);

  static asker guesser_of(account_id, http::request const&);

  // Refusal: rate_limited, if they may not try a code now.
  api_result<void> check(asker const&);
  // To be told each refusal of a request with a code.
  void note(asker const&, refusal const&);

 private:
  clock const& time_;
  rate_limits limits_;
};

// The promo code that somebody has typed. Blocks. Refusals: unknown_promo_code, rate_limited.
api_result<promo_code_view> find_typed_promo(request_context const&,
                                             promo_guesses&,
                                             std::string const& code);

}  // namespace chepiao::api::v1
