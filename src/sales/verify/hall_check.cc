#include "sales/verify/hall_check.h"

#include <algorithm>

#include "sales/verify/retention.h"

namespace chepiao {

void hall_check::opened(hall_opened const& e, findings& out) {
  out.demand(e.sale != 0 && halls_.emplace(e.sale, e).second, "sale_opened_twice",
             std::to_string(e.sale));
}

void hall_check::closed(hall_closed const& e, instant at, findings& out) {
  used_[e.sale].last_event_at = at;
  out.demand(halls_.erase(e.sale) == 1, "sale_unknown", std::to_string(e.sale));
}

bool hall_check::is_let_in(departure_id id,
                           std::optional<hall_admission> const& shown,
                           instant at) const {
  return std::ranges::all_of(halls_, [&](auto const& one) {
    auto const& [sale, hall] = one;
    auto const is_meant = at < hall.ends_at && hall.first_day <= id.day &&
                          id.day <= hall.last_day &&
                          (hall.services.empty() ||
                           std::ranges::find(hall.services, id.service) != hall.services.end());
    return !is_meant || (shown && shown->sale == sale);
  });
}

void hall_check::use(order_id order,
                     std::optional<hall_admission> const& shown,
                     instant at,
                     findings& out) {
  if (shown) {
    auto& used = used_[shown->sale];
    used.last_event_at = at;
    out.demand(used.numbers.insert(shown->number).second, "admission_used_twice", to_text(order));
  }
}

void hall_check::reserved(order_reserved const& e, instant at, findings& out) {
  use(e.order, e.admitted, at, out);
  if (e.replaces && e.replaces->keeps_places) {
    return;
  }
  for (auto const& t : e.tickets) {
    if (!is_let_in(t.departure, e.admitted, at)) {
      not_let_in_.push_back(e.order);
      return;
    }
  }
}

void hall_check::waitlisted(order_waitlisted const& e, instant at, findings& out) {
  use(e.order, e.admitted, at, out);
  for (auto const& wish : e.wishes) {
    out.demand(is_let_in(wish.departure, e.admitted, at), "sold_past_the_waiting_room",
               to_text(e.order));
  }
}

void hall_check::received(payment_received const& e) {
  if (e.pays_for) {
    excused_.insert(*e.pays_for);
  }
}

void hall_check::changed(tickets_changed const& e) {
  if (e.cause == refund_cause::disruption) {
    excused_.insert(e.order);
  }
}

void hall_check::record_ends(record const& ended, findings& out) {
  if (auto const* const held =
          not_let_in_.empty() ? nullptr : std::get_if<order_reserved>(&ended.events.back());
      held != nullptr && !ended.identity && held->channel == sales_channel::counter) {
    excused_.insert(held->order);
  }
  for (auto const order : not_let_in_) {
    out.demand(excused_.contains(order), "sold_past_the_waiting_room", to_text(order));
  }
  not_let_in_.clear();
  excused_.clear();
}

void hall_check::sweep(instant now) {
  std::erase_if(used_, [&](auto const& entry) {
    return !halls_.contains(entry.first) && entry.second.last_event_at <= now - kAuditRetention;
  });
}

}  // namespace chepiao
