// The fold of disruptions on the day of travel.

#include <algorithm>
#include <utility>

#include "catalog/fare/seat_names.h"
#include "sales/booking/state/book.h"

namespace chepiao {

travel_rights book::rights_of(order_row const& o, std::size_t index) const {
  auto const* const history = find_history(o.first_ticket + static_cast<std::uint32_t>(index));
  return history != nullptr ? history->rights : travel_rights{};
}

void book::begin_disruption(departure_id id, disruptions::terms terms) {
  if (!terms.replacements.empty()) {
    for (auto const each : live_tickets_on(open_row(id))) {
      if (auto const& o = orders_[each.order]; rights_of(o, each.index).is_kept) {
        history_of(o.first_ticket + each.index).rights.may_be_moved = true;
      }
    }
  }
  disruptions_.begin(id, std::move(terms));
}

// The tickets stay live, but take nothing of the stock any more.
void book::vacate_places(ticket_set const& tickets) {
  for (auto const id : ticket_ids_in(tickets)) {
    auto t = ticket(id);
    if (takes_room(t.place)) give_place(t);
    t.borrows_place = true;
    tickets_.set(order(id.order).first_ticket + id.index, t);
  }
}

void book::note_free_seat(ticket_row const& t) {
  auto const is_its_coach = [&](blocked_coach const& each) {
    return is_same_number(each.coach, printed(t).coach);
  };
  if (t.place == ticket_place::seat &&
      std::ranges::any_of(departure(t).blocked_coaches, is_its_coach)) {
    to_block_.insert(t.departure);
  }
}

departure_row const* book::next_to_block() const {
  return to_block_.empty() ? nullptr : &departures_[*to_block_.begin()];
}

}  // namespace chepiao
