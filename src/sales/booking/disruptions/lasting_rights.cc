#include "sales/booking/disruptions/lasting_rights.h"

#include <algorithm>
#include <chrono>

#include "sales/booking/after_sale/linked_tickets.h"
#include "sales/booking/disruptions/lost_tickets.h"
#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

// Whoever boards a late vehicle has accepted its delay, and a few minutes more.
constexpr auto kFurtherDelayMin = std::chrono::minutes{15};

bool earns_lasting_right(sale_limits const& limits,
                         departure_row const& row,
                         departure_status const& next,
                         ticket_row const& t,
                         instant now) {
  auto const is_long = [&](seconds late) {
    return late > seconds{0} && late >= limits.fee_free_delay;
  };
  auto const late = next.delay_at(t.from);
  auto const is_ahead = now < recorded_departure(row, t.from) + late;
  if (!t.checked_in) return is_long(late) || (is_ahead && is_long(next.arrival_delay_at(t.to)));
  auto const before = announced_delay(&row, t.from);
  return is_ahead && is_long(late) && (!is_long(before) || late - before >= kFurtherDelayMin);
}

}  // namespace

std::vector<order_affected> lasting_rights(book const& b,
                                           sale const& s,
                                           departure_row const& row,
                                           departure_status const& next,
                                           instant now) {
  auto out = std::vector<order_affected>{};
  if (recorded_route(row) == nullptr) return out;
  for (auto const [slot, index] : b.live_tickets_on(row)) {
    auto const& o = b.order(slot);
    auto const t = b.ticket(o, index);
    auto const has = b.rights_of(o, index);
    if ((t.checked_in ? has.may_alight : has.is_lasting) || t.place == ticket_place::none ||
        !row.carries(t.from, t.to) || !earns_lasting_right(s.rules.limits, row, next, t, now)) {
      continue;
    }
    if (out.empty() || out.back().order != o.id) {
      out.push_back({.order = o.id,
                     .change = order_change::delayed,
                     .tickets = {},
                     .fee_free = {},
                     .notifies = false,
                     .delay = std::max(next.delay_at(t.from), next.arrival_delay_at(t.to)),
                     .is_lasting = true});
    }
    out.back().fee_free =
        ticket_indices(ticket_mask(out.back().fee_free) | with_linked(b, o, ticket_bit(index)));
  }
  return out;
}

}  // namespace chepiao
