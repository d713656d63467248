#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "identity/abuse/conduct.h"
#include "identity/abuse/crowd_table.h"
#include "identity/abuse/rate_limits.h"
#include "identity/abuse/risk_rules.h"
#include "identity/abuse/seat_circles.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

struct guard_rules {
  rate_rules rates = {};
  risk_rules risks = {};
};
// Nobody is held to anything.
guard_rules no_rules();

// An account that is not served like others.
struct demoted_account {
  account_id account{};
  risk_verdict verdict;
};

// Watches who asks for how much and how, and says how to treat them. Knows no clock, no network and
// no names; keeps everything in memory, of which a restart forgets all. Any thread.
class sentry {
 public:
  sentry(guard_rules const&, siphash_key);

  // Before anything else. Nothing: the asker may go ahead.
  std::optional<limit_reached> count(asker const&, errand, instant now);

  // Did so many sign-ins from there fail that a challenge comes first?
  bool doubts_sign_in(asker const&, instant now);
  void failed_sign_in(asker const&, instant now);

  // What accounts do.
  void signed_up(account_id, instant now);
  void signed_in(account_id, instant now);
  void looked(account_id, instant now);
  void ordered(asker const&, instant now);  // before it is decided; the account is known
  // What became of it. `seats_in_all`: that the departure has.
  void held(seat_circles::seats_held const&, std::uint32_t seats_in_all, instant now);
  void paid(order_id, instant now);
  void returned(order_id, instant now);
  void failed_challenge(account_id, instant now);
  void solved_challenge(account_id, instant now);

  // How an order of theirs is treated.
  risk_verdict judge(account_id, instant now);
  // How one would be if it came now; it counts as nothing.
  risk_verdict foresee(account_id, instant now);

  // Who is not served like others, most points first, at most so many. Reads all that is
  // remembered: some milliseconds.
  std::vector<demoted_account> demoted(instant now, std::size_t most) const;
  // Staff knows better: served like others until then, with a clean sheet.
  void excuse(account_id, instant until, instant now);

 private:
  template <typename Change>
  void note(account_id, instant now, Change);

  risk_rules const risks_;
  rate_limits rates_;
  crowd_table<conduct> accounts_;
  seat_circles circles_;
};

}  // namespace chepiao
