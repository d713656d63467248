#pragma once

#include "sales/booking/decide.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The outcome of decide_on(row) for a payment in memory, or else for its archived copy, which may
// be null. A decision that changes an archived payment restores it first. Refusals: `if_unknown`,
// and overloaded for a copy that may be outdated.
template <typename Decide>
result<outcome> with_payment(book const& b,
                             payment_id id,
                             archive_entry const* archived,
                             instant now,
                             refusal_id if_unknown,
                             Decide const& decide_on) {
  if (auto const* const row = b.payments().find(id)) {
    return decide_on(*row);
  }
  if (archived == nullptr || archived->what.payment != id) return refuse(if_unknown);
  if (archived->number != b.payments().archive_number()) return refuse(refusal_code::overloaded);
  if (archived->what.kept_until <= now) return refuse(if_unknown);
  auto out = decide_on(archived->what.row);
  if (out && !out->events.empty()) {
    out->events.insert(out->events.begin(), payment_restored{archived->what});
  }
  return out;
}

}  // namespace chepiao
