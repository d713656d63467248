#include "sales/read_model/touched_departures.h"

#include <algorithm>
#include <variant>

namespace chepiao {

touched touched_departures::by(std::span<record const> records) {
  auto found = touched{};
  for (auto const& r : records) {
    for (auto const& happened : r.events) {
      note(happened, found);
    }
  }
  return found;
}

void touched_departures::forget() {
  departures_of_.clear();
  oldest_first_.clear();
}

void touched_departures::note(event const& happened, touched& found) {
  if (auto const* reserved = std::get_if<order_reserved>(&happened)) {
    begin(reserved->order, reserved->tickets, found);
  } else if (auto const* granted = std::get_if<order_granted>(&happened)) {
    begin(granted->order, granted->tickets, found);
  } else if (auto const* card = std::get_if<card_ordered>(&happened)) {
    begin(card->order, {}, found);
  } else if (auto const* cancelled = std::get_if<order_cancelled>(&happened)) {
    end(cancelled->order, found);
  } else if (auto const* expired = std::get_if<order_expired>(&happened)) {
    end(expired->order, found);
  } else if (auto const* refunded = std::get_if<tickets_refunded>(&happened)) {
    end(refunded->order, found);
  } else if (auto const* changed = std::get_if<tickets_changed>(&happened)) {
    end(changed->old_order, found);
    for (auto const& other : changed->others) {
      end(other.order, found);
    }
  } else if (auto const* restocked = std::get_if<departure_restocked>(&happened)) {
    found.departures.insert(restocked->departure);
  } else if (auto const* off = std::get_if<departure_cancelled>(&happened)) {
    found.departures.insert(off->departure);
  } else if (auto const* shortened = std::get_if<departure_shortened>(&happened)) {
    found.departures.insert(shortened->departure);
  } else if (auto const* status = std::get_if<departure_status_set>(&happened)) {
    found.departures.insert(status->departure);
  } else if (auto const* blocked = std::get_if<seats_blocked>(&happened)) {
    found.departures.insert(blocked->departure);
  } else if (auto const* revised = std::get_if<departure_revised>(&happened)) {
    follow(*revised, found);
  } else if (std::holds_alternative<catalog_followed>(happened)) {
    found.may_be_any = true;  // including departures that nobody has bought from
  }
}

void touched_departures::follow(departure_revised const& revised, touched& found) {
  found.departures.insert({revised.departure, revised.successor});
  for (auto const& ticket : revised.tickets) {
    if (auto const known = departures_of_.find(ticket.order); known != departures_of_.end()) {
      std::ranges::replace(known->second, revised.departure, revised.successor);
    }
  }
}

void touched_departures::begin(order_id order,
                               std::vector<held_ticket> const& tickets,
                               touched& found) {
  auto& departures = departures_of_[order];
  for (auto const& ticket : tickets) {
    if (std::ranges::find(departures, ticket.departure) == departures.end()) {
      departures.push_back(ticket.departure);
    }
  }
  found.departures.insert(departures.begin(), departures.end());
  oldest_first_.push_back(order);
  if (oldest_first_.size() > orders_max_) {
    departures_of_.erase(oldest_first_.front());
    oldest_first_.pop_front();
  }
}

// A refund may leave tickets that are refunded later, so what is known of the order stays.
void touched_departures::end(order_id order, touched& found) {
  auto const known = departures_of_.find(order);
  if (known == departures_of_.end()) {
    found.may_be_any = true;
  } else {
    found.departures.insert(known->second.begin(), known->second.end());
  }
}

}  // namespace chepiao
