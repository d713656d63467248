#include "retail/watch/watch_party.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>

#include "retail/watch/watch_order.h"

namespace chepiao {
namespace {

using passenger_status = watched_passenger::status;

// An id also depends on the spelling of the name and on the ticket type.
template <typename Holder>
bool is_same_person(passenger_ref const& who, Holder const& holder) {
  return who.passenger == holder.passenger ||
         (who.document != document_hash{} && who.document == holder.document);
}

bool is_live(order_view const& order) {
  return order.status == order_status::reserved || order.status == order_status::paid ||
         order.status == order_status::ticketed;
}

// The trains that an order's valid tickets let the passenger take.
std::vector<leg_facts> ticketed_legs(passenger_ref const& who, order_view const& order) {
  auto out = std::vector<leg_facts>{};
  if (!is_live(order)) {
    return out;
  }
  for (auto i = std::size_t{0}; i < order.routes.size(); ++i) {
    if (!order.refunded.has(i) && !order.routes[i].status.cancelled &&
        is_same_person(who, order.tickets.at(i))) {
      // The route keeps the id that the departure had when it was sold.
      out.emplace_back(order.routes[i].current()).departure = order.tickets[i].departure;
    }
  }
  return out;
}

// The trains that an order on the waitlist may give the passenger.
std::vector<leg_facts> waitlisted_legs(passenger_ref const& who, order_view const& order) {
  auto out = std::vector<leg_facts>{};
  auto const is_them = [&](waiting_passenger const& each) { return is_same_person(who, each); };
  if ((order.status != order_status::init && order.status != order_status::paid) ||
      !order.waits_for || std::ranges::none_of(order.waits_for->passengers, is_them)) {
    return out;
  }
  for (auto const& wish : order.waits_for->wishes) {
    if (wish.leg) {
      out.emplace_back(*wish.leg).departure = wish.departure;
    }
  }
  return out;
}

// Somebody who changes seats on the way has a ticket for each part.
bool spans(std::span<leg_facts const> legs, direct_journey const& ride) {
  auto const includes = [&](instant at) {
    return std::ranges::any_of(legs, [&](leg_facts const& leg) {
      return leg.departure == ride.departure && leg.from.at <= at && at <= leg.to.at;
    });
  };
  return includes(ride.departs) && includes(ride.arrives);
}

std::optional<departure_id> option_on(std::span<leg_facts const> legs,
                                      std::span<watch_option const> options) {
  auto const found = std::ranges::find_if(options, [&](watch_option const& each) {
    return spans(legs, each.first_ride()) && spans(legs, each.last_ride());
  });
  return found == options.end() ? std::nullopt : std::optional{found->first_ride().departure};
}

std::optional<watched_passenger> still_ticketed(passenger_ref const& who,
                                                watched_passenger const& known,
                                                std::span<order_view const> orders) {
  auto const own = std::ranges::find(orders, known.order, &order_view::order);
  if (own == orders.end()) {
    return known;  // another account's, or too old to be listed
  }
  for (auto const& order : orders) {
    if (order.booking() != own->booking() || order.status != order_status::ticketed) {
      continue;
    }
    if (auto const legs = ticketed_legs(who, order); !legs.empty()) {
      return order.order == known.order ? known
                                        : watched_passenger{passenger_status::ticketed, order.order,
                                                            legs.front().departure};
    }
  }
  return std::nullopt;
}

watched_passenger find_ticket(watch_id job,
                              passenger_ref const& who,
                              std::span<watch_option const> options,
                              std::span<order_view const> orders) {
  auto out = watched_passenger{};
  for (auto const& order : orders) {
    if (is_order_of(order.order, job)) {
      continue;  // party_after() records it
    }
    auto const legs =
        order.tickets.empty() ? waitlisted_legs(who, order) : ticketed_legs(who, order);
    auto const departure = legs.empty() ? std::nullopt : option_on(legs, options);
    if (departure && order.status == order_status::ticketed) {
      return {passenger_status::ticketed, order.order, departure};
    }
    if (departure) {
      out = {passenger_status::pending, order.order, departure};
    }
  }
  return out;
}

// Also on a train that a feed reports as cancelled, since the feed may take that back.
void add_trains(std::vector<watch_companion>& out,
                passenger_ref const& who,
                order_view const& order) {
  for (auto i = std::size_t{0}; is_live(order) && i < order.tickets.size(); ++i) {
    if (!order.refunded.has(i) && is_same_person(who, order.tickets[i])) {
      out.push_back({order.tickets[i].departure, order.order});
    }
  }
}

}  // namespace

std::vector<watched_passenger> party_of(watch_job const& job) {
  auto out = job.progress.party;
  out.resize(job.wish.passengers.size());
  return out;
}

std::vector<passenger_ref> waiting_passengers(watch_job const& job) {
  auto const party = party_of(job);
  auto out = std::vector<passenger_ref>{};
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (party[i].has == passenger_status::waiting) {
      out.push_back(job.wish.passengers[i]);
    }
  }
  return out;
}

bool is_party_served(watch_job const& job) {
  return !job.progress.party.empty() &&
         std::ranges::all_of(job.progress.party, [](watched_passenger const& who) {
           return who.has == passenger_status::ordered || who.has == passenger_status::ticketed;
         });
}

std::size_t order_count(watch_job const& job) {
  auto orders = std::set<std::optional<order_id>>{};
  for (auto const& who : job.progress.party) {
    if (who.has == passenger_status::ordered) {
      orders.insert(who.order);
    }
  }
  return orders.size();
}

std::vector<watched_passenger> party_after(watch_job const& job,
                                           order_id order,
                                           std::span<held_ticket const> tickets) {
  auto out = party_of(job);
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    auto const ticket =
        std::ranges::find(tickets, job.wish.passengers[i].passenger, &held_ticket::passenger);
    if (ticket != tickets.end() && out[i].has != passenger_status::ordered) {
      out[i] = {passenger_status::ordered, order, ticket->departure};
    }
  }
  return out;
}

std::vector<watched_passenger> party_by(watch_job const& job,
                                        std::span<watch_option const> options,
                                        std::span<order_view const> orders) {
  auto out = party_of(job);
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    auto const& who = job.wish.passengers[i];
    if (out[i].has == passenger_status::ordered) {
      continue;
    }
    auto const kept = out[i].has == passenger_status::ticketed ? still_ticketed(who, out[i], orders)
                                                               : std::nullopt;
    out[i] = kept ? *kept : find_ticket(job.id, who, options, orders);
  }
  return out;
}

std::vector<watch_companion> companions_of(watch_job const& job,
                                           std::span<watch_option const> options,
                                           std::span<order_view const> orders) {
  auto out = std::vector<watch_companion>{};
  auto without_listed_seat = std::vector<watch_companion>{};
  auto const& party = job.progress.party;
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    auto const& who = party[i];
    if (!who.departure) {
      continue;
    }
    for (auto const& order : orders) {
      add_trains(out, job.wish.passengers[i], order);
    }
    auto const listed = std::ranges::find(orders, who.order, &order_view::order);
    if (listed == orders.end() || listed->tickets.empty()) {
      without_listed_seat.push_back({*who.departure, who.order});
    }
  }
  std::erase_if(out, [&](watch_companion const& each) {
    return std::ranges::none_of(options, [&](watch_option const& option) {
      return option.first_ride().departure == each.departure;
    });
  });
  out.insert(out.end(), without_listed_seat.begin(), without_listed_seat.end());
  return out;
}

order_status ticket_status(passenger_ref const& who,
                           order_view const& order,
                           std::span<order_view const> orders) {
  auto const has_ticket = [&](order_view const& in, ticket_mask among) {
    for (auto i = std::size_t{0}; i < in.tickets.size(); ++i) {
      if (among.has(i) && is_same_person(who, in.tickets[i])) {
        return true;
      }
    }
    return false;
  };
  if ((order.status != order_status::ticketed && order.status != order_status::changed) ||
      has_ticket(order, ~order.refunded)) {
    return order.status;
  }
  auto const replaces_it = [&](order_view const& each) {
    return each.booking() == order.booking() && each.status == order_status::ticketed &&
           has_ticket(each, ~each.refunded);
  };
  auto const is_too_old =
      std::ranges::find(orders, order.order, &order_view::order) == orders.end();
  return has_ticket(order, order.changed) &&
                 (is_too_old || std::ranges::any_of(orders, replaces_it))
             ? order_status::changed
             : order_status::refunded;
}

bool is_on_departure(passenger_ref const& who,
                     departure_id departure,
                     std::span<order_view const> orders) {
  return std::ranges::any_of(orders, [&](order_view const& order) {
    return std::ranges::count(ticketed_legs(who, order), departure, &leg_facts::departure) > 0;
  });
}

}  // namespace chepiao
