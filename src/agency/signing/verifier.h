#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <shared_mutex>

#include "agency/signing/claim.h"
#include "agency/signing/nonce_book.h"
#include "agency/signing/nonce_log.h"
#include "platform/base/instant.h"

// How a call is checked, in this order:
//   1. read_claim                      refused: 40001
//   2. find the credential of claim.key
//   3. verifier.check                  refused: row_of(fault).answer_code
//      With one token of the key's bucket for a call that is believed: nobody else can empty it.
//   4. the caller's part: a task's requestId is unique for ever, also for another operation, since
//      tiers md5 and hmac do not sign the path; permission, office, balance.

namespace chepiao::signing {

struct verifier_terms {
  seconds window{300};  // how far a call's time may be off, at most 600
  // How far a call that is `once` may be signed in the future. Smaller than the window: for so long
  // after a restart without a complete nonce log such calls are refused.
  seconds ahead{10};
  // When this process started, if there may have been one before it: that one's nonces are
  // forgotten, so what it may have answered is refused. A client that cannot wait for `ahead` to
  // pass signs with a time up to that much later than now.
  instant remembers_from{};
  std::size_t nonces_max = 1'000'000;
  // Carries nonces over a restart. If it is complete, its `remembers_from` replaces the one above.
  std::optional<nonce_log_options> log{};
};

enum class call_kind : std::uint8_t {
  task,  // its requestId is kept for ever by who asks
  once,  // task_status, and whatever terminals ask: a nonce is good for one call
};

// Any thread. Terminals should have one of their own, so that no user can fill their memory.
class verifier {
 public:
  explicit verifier(verifier_terms);

  // Nothing: the call is from whom it says. `owner` is null when nobody has the claim's key. A call
  // that is refused uses up nothing. One that is `once` and has no time (tier md5, where the
  // credential allows it) is known again for two windows, and after a restart only from the log.
  //
  // `has_room` is asked once the call is believed, before it uses up anything; where it says no,
  // the answer is too_many_calls.
  std::optional<fault> check(claim const&,
                             credential const* owner,
                             call_kind,
                             instant now,
                             std::function<bool()> const& has_room = {});

  // Calls may be off by so much from now on. With a longer window those would be good again whose
  // nonces are forgotten: they are refused as perhaps_used.
  void set_window(seconds, instant now);

 private:
  std::optional<fault> use_up(claim const&, instant now);

  std::shared_mutex mutex_;  // for the terms: a call is checked by those of one moment
  verifier_terms terms_;
  nonce_book nonces_;
  std::optional<nonce_log> log_;
};

}  // namespace chepiao::signing
