#include <algorithm>
#include <utility>

#include "sim/demand.h"
#include "sim/model.h"

// The waitlist by its published rule, looking at everybody each time.

namespace chepiao::sim {
namespace {

constexpr auto kPassengersMax = 9;
constexpr auto kDatesMax = std::size_t{3};

bool same_place(wish_request const& a, wish_request const& b) {
  return a.departure == b.departure && a.from == b.from && a.to == b.to &&
         a.place_class == b.place_class;
}

}  // namespace

std::optional<refusal_id> model::refusal_of(join_waitlist const& asked, instant now) const {
  if (auto const refused = party_refusal(asked.passengers, kPassengersMax)) {
    return refused;
  }
  auto dates = std::set<service_day>{};
  for (auto const& w : asked.wishes) {
    dates.insert(w.departure.day);
  }
  if (dates.size() > kDatesMax) {
    return refusal_code::too_many_wishes;
  }
  for (auto i = asked.wishes.begin(); i != asked.wishes.end(); ++i) {
    if (std::any_of(asked.wishes.begin(), i, [&](auto const& w) { return same_place(w, *i); })) {
      return refusal_code::duplicate_wish;
    }
  }
  auto const children =
      std::ranges::count(asked.passengers, passenger_type::child, &passenger_ref::type);
  if (std::cmp_equal(children, asked.passengers.size()) &&
      limits_.children == sale_limits::child_rule::accompanied) {
    return refusal_code::child_alone;
  }
  for (auto const& w : asked.wishes) {
    auto const leg = leg_request{w.departure, w.from, w.to, w.place_class, {}};
    if (auto const refused = refusal_of(leg, now)) {
      return refused;
    }
    if (railway_->departs(w.departure, std::to_underlying(w.from)) - asked.until.before <= now) {
      return refusal_code::waitlist_closed;
    }
    if (asked.passengers.size() > grid_.seats(w.departure, w.place_class)) {
      return refusal_code::too_many_passengers;
    }
    if (std::ranges::any_of(asked.passengers, [&](passenger_ref const& who) {
          return who.type == passenger_type::student && trips_used_up(who.document, {leg}, {});
        })) {
      return refusal_code::student_trips_used_up;
    }
  }
  if (auto const refused = account_refusal(asked.account, sales_channel::web, now)) {
    return refused;
  }
  auto const waits = std::ranges::count_if(orders_, [&](auto const& one) {
    auto const& o = one.second;
    return o.account == asked.account &&
           (o.status == order_status::paid || (o.status == order_status::init));
  });
  if (waits >= limits_.waitlist.requests_per_account_max) {
    return refusal_code::too_many_waiting;
  }
  if (orders_.contains(asked.order)) {
    return refusal_code::invalid_field;
  }
  for (auto const& w : asked.wishes) {
    auto const leg = leg_request{w.departure, w.from, w.to, w.place_class, {}};
    if (admitted(leg, {sales_channel::web, now}) >= asked.passengers.size()) {
      return refusal_code::seats_available;
    }
  }
  return {};
}

void model::demand_wishes(join_waitlist const& asked, order_waitlisted const& e) const {
  auto last = instant{};
  for (auto const& w : e.wishes) {
    auto const boards = railway_->departs(w.departure, std::to_underlying(w.from));
    demand(w.closes_at == boards - asked.until.before, "a wish that ends at another time");
    last = std::max(last, w.closes_at);
  }
  demand(e.ends_at == last, "it waits for longer, or not so long, as its last wish");
}

void model::happen(order_waitlisted const& e, instant at) {
  demand(e.pay_by == std::min(at + limits_.waitlist.pay_within, e.ends_at),
         "a deposit with another deadline");
  auto deposit = std::int64_t{0};
  for (auto const& w : e.wishes) {
    auto sum = std::int64_t{0};
    demand(w.prices.size() == e.passengers.size(), "not a price for each");
    for (auto i = std::size_t{0}; i < w.prices.size(); ++i) {
      demand(w.prices[i] ==
                 price(e.passengers[i].type, {w.departure, w.from, w.to, w.place_class, {}}),
             "a wrong price");
      sum += count(w.prices[i]);
    }
    deposit = std::max(deposit, sum);
  }
  demand(count(e.deposit) == deposit, "the deposit is not the dearest wish");
  auto o = order_view{.order = e.order,
                      .account = e.account,
                      .status = order_status::init,
                      .money = e.money,
                      .total = e.deposit,
                      .returned = {},
                      .created_at = at,
                      .expires_at = e.pay_by,
                      .tickets = {},
                      .due = e.deposit,
                      .replaces = {},
                      .waits_for = waiting_view{.passengers = e.passengers,
                                                .wishes = e.wishes,
                                                .ends_at = e.ends_at,
                                                .deposit = e.deposit}};
  demand(orders_.emplace(e.order, std::move(o)).second, "order {} was made twice", e.order);
}

// Nobody sits twice on one train; and on two at once only if the seller does not mind.
bool model::travels_then(document_hash who, waiting_wish const& w) const {
  auto const wanted = leg_request{w.departure, w.from, w.to, w.place_class, {}};
  for (auto const& [id, o] : orders_) {
    if (o.status != order_status::reserved && o.status != order_status::ticketed) {
      continue;
    }
    for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
      auto const& t = o.tickets[i];
      auto const there = leg_request{t.departure, t.from, t.to, t.place_class, {}};
      auto const minds =
          t.departure == w.departure || limits_.waitlist.on_conflict == conflict_rule::keep_waiting;
      if (t.document == who && !o.refunded.has(i) && minds && overlap(there, wanted)) {
        return true;
      }
    }
  }
  return false;
}

std::optional<model::fit> model::next_in_line(departure_id d, instant now) const {
  for (auto const id : queue_) {
    auto const& waits = *orders_.at(id).waits_for;
    for (auto const& w : waits.wishes) {
      auto const free = [&] {
        return admitted({w.departure, w.from, w.to, w.place_class, {}}, {sales_channel::web, now});
      };
      auto const travels = [&] {
        auto const leg = leg_request{w.departure, w.from, w.to, w.place_class, {}};
        return std::ranges::any_of(waits.passengers, [&](auto const& who) {
          return travels_then(who.document, w) ||
                 (who.type == passenger_type::student && trips_used_up(who.document, {leg}, {}));
        });
      };
      auto const [first, last] = part_run(d);
      if (w.departure == d && now < w.closes_at && first <= w.from && w.to <= last &&
          free() >= waits.passengers.size() && !travels()) {
        return fit{.order = id, .wish = &w};
      }
    }
  }
  return {};
}

// Where seats came back, departure by departure; then where a quota lets go of some, or the rules
// of a new life do.
void model::demand_turn(departure_id d) const {
  auto const first = to_serve_.empty() ? d : *to_serve_.begin();
  demand(first == d, "departure {} was looked at before departure {}", d, first);
}

// Nobody who waits could have seats by now.
bool model::owes_seats(instant now) const {
  if (!to_serve_.empty()) {
    return true;
  }
  auto wished = std::set<departure_id>{};
  for (auto const id : queue_) {
    for (auto const& w : orders_.at(id).waits_for->wishes) {
      wished.insert(w.departure);
    }
  }
  return std::ranges::any_of(
      wished, [&](departure_id d) { return !closed_.contains(d) && next_in_line(d, now); });
}

// Only where somebody waits.
void model::look_at(departure_id d) {
  for (auto const id : queue_) {
    for (auto const& w : orders_.at(id).waits_for->wishes) {
      if (w.departure == d) {
        to_serve_.insert(d);
      }
    }
  }
}

// Nobody waits any more for some of them, perhaps.
void model::look_again() {
  for (auto const d : std::exchange(to_serve_, {})) {
    look_at(d);
  }
}

void model::stop_waiting(order_view const& o) {
  demand(std::erase(queue_, o.order) == 1, "order {} does not wait", o.order);
  cash_.deposits -= count(o.waits_for->deposit);
  look_again();
}

// A request ends with its last train. A paid one that has others left is notified.
void model::cut_waitlist(departure_id d, stop_index runs_from, stop_index runs_to, instant now) {
  for (auto const& [id, o] : orders_) {
    if (o.status != order_status::init && o.status != order_status::paid) {
      continue;
    }
    auto loses = false;
    auto keeps = false;
    for (auto const& w : o.waits_for->wishes) {
      if (now < w.closes_at && is_run(w.departure, w.from, w.to) &&
          grid_.seats(w.departure, w.place_class) >= w.prices.size()) {
        (w.departure == d && (w.from < runs_from || runs_to < w.to) ? loses : keeps) = true;
      }
    }
    if (loses && !keeps) {
      owed_endings_.insert(id);
    } else if (loses && o.status == order_status::paid) {
      owed_notices_.insert(id);
    }
  }
}

void model::give(held_ticket const& t) {
  grid_.give(t);
  if (closed_.contains(t.departure)) {
    return;  // timers come late: its run is over, nobody waits for it
  }
  if (t.place == ticket_place::seat || t.place == ticket_place::standing) {
    look_at(t.departure);
  }
  for (auto const id : queue_) {
    auto const& waits = *orders_.at(id).waits_for;
    if (std::ranges::find(waits.passengers, t.document, &waiting_passenger::document) !=
        waits.passengers.end()) {
      for (auto const& w : waits.wishes) {
        look_at(w.departure);
      }
    }
  }
}

void model::happen(order_granted const& e, instant at) {
  auto const where = e.tickets.empty() ? departure_id{} : e.tickets.front().departure;
  demand_turn(where);
  auto const next = next_in_line(where, at);
  demand(next.has_value(), "order {} got what does not fit", e.order);
  demand(next->order == e.order, "order {} got what order {} waits for", e.order, next->order);
  auto& o = order(e.order);
  auto const& who = o.waits_for->passengers;
  demand(e.tickets.size() == who.size(), "not everybody who waits has a seat");
  o.total = {};
  for (auto i = std::size_t{0}; i < who.size(); ++i) {
    auto const& t = e.tickets[i];
    demand(t.passenger == who[i].passenger && t.document == who[i].document &&
               t.type == who[i].type && t.leg == 0,
           "a seat for somebody else");
    demand(t.departure == next->wish->departure && t.place_class == next->wish->place_class &&
               t.from == next->wish->from && t.to == next->wish->to,
           "another seat than the one that is liked best");
    demand(t.price == next->wish->prices[i], "a wrong price");
    demand(t.label == railway::label(std::to_underlying(t.seat)), "a wrong seat label");
    grid_.take(t);
    count_students(t, 1);
    o.total += t.price;
  }
  stop_waiting(o);
  demand(e.returned == o.waits_for->deposit - o.total, "another rest of the deposit");
  cash_.returned += count(e.returned);
  o.tickets = e.tickets;
  o.returned = e.returned;
  o.status = order_status::ticketed;
  trips_.buy(e.order, e.tickets, rides());
}

void model::happen(order_widened const& e, instant) {
  demand(false, "order {} waits for trains that nobody added", e.order);
}

void model::happen(waitlist_served const& e, instant at) {
  demand_turn(e.departure);
  demand(!next_in_line(e.departure, at), "somebody who fits was passed over on departure {}",
         e.departure);
  to_serve_.erase(e.departure);
}

}  // namespace chepiao::sim
