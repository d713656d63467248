#include <algorithm>
#include <bit>

#include "sim/after_sale.h"
#include "sim/demand.h"
#include "sim/fulfilled.h"
#include "sim/model.h"

// What the model lets happen.

namespace chepiao::sim {
namespace {

constexpr auto kForgettingSlack = seconds{60};
constexpr auto kLeavingSlack = seconds{60};

bool is_timers(event const& e) {
  return std::holds_alternative<order_expired>(e) || std::holds_alternative<keys_forgotten>(e) ||
         std::holds_alternative<departure_closed>(e) || std::holds_alternative<order_granted>(e) ||
         std::holds_alternative<waitlist_served>(e) || std::holds_alternative<orders_settled>(e) ||
         std::holds_alternative<departure_cancelled>(e) ||
         std::holds_alternative<departure_shortened>(e) ||
         std::holds_alternative<departure_restocked>(e) ||
         std::holds_alternative<disruption_served>(e);
}

// What becomes of those whose train is not run.
bool is_settlement(record const& r) {
  return !r.identity && std::ranges::any_of(r.events, [](event const& e) {
    return std::holds_alternative<tickets_refunded>(e) ||
           std::holds_alternative<tickets_changed>(e) ||
           std::holds_alternative<order_cancelled>(e) ||
           std::holds_alternative<disruption_served>(e);
  });
}

}  // namespace

void model::fold(record const& r, std::uint64_t number, command_body const* asked) {
  auto const operated = std::ranges::any_of(r.events, [](event const& e) {
    return std::holds_alternative<departure_cancelled>(e) ||
           std::holds_alternative<departure_shortened>(e) ||
           std::holds_alternative<departure_restocked>(e);
  });
  serving_ = !operated && is_settlement(r);
  auto const* const change = asked == nullptr ? nullptr : std::get_if<change_tickets>(asked);
  changing_seats_ = !serving_ && changes_only_seats(r, change);
  changing_at_ = change == nullptr ? std::nullopt : std::optional{change->channel};
  demand(asked == nullptr || r.result.has_value() || operated, "a command without a result");
  demand(r.identity.has_value() == r.result.has_value(), "a record that nobody asked for");
  demand((!r.identity && !operated) || !owes_seats(r.at),
         "somebody came before whoever waits for seats");
  demand(!serving_ || to_serve_.empty(), "somebody was moved before whoever waits for seats");
  if (!r.identity) {
    demand_unasked(r);
  }
  if (auto const* const hold = asked == nullptr ? nullptr : std::get_if<hold_seats>(asked)) {
    demand_policy(*hold, r);
    demand_places(*hold, r);
  }
  for (auto const& one : r.events) {
    if (auto const* const join = asked == nullptr ? nullptr : std::get_if<join_waitlist>(asked)) {
      if (auto const* const made = std::get_if<order_waitlisted>(&one)) {
        demand_wishes(*join, *made);
      }
    }
    std::visit([&](auto const& e) { happen(e, r.at); }, one);
    demand(!r.identity || !is_timers(one), "a timer's event in a command");
  }
  demand_nothing_owed(r.at);
  if (auto const* const gate = asked == nullptr ? nullptr : std::get_if<check_in>(asked)) {
    demand_whole_journey(*gate);
  }
  if (!r.identity) {
    if (asked != nullptr) {
      demand_fulfilled(*asked, r);
    }
    return;
  }
  if (asked != nullptr) {
    demand_fulfilled(*asked, r);
  }
  auto const now = view(*r.result);
  auto const& o = orders_.at(r.result->order);
  demand(o.status != order_status::paid || o.waits_for, "paid, and no tickets");
  demand(now.status == o.status && now.refunded == o.refunded,
         "the recorded result is not what happened to order {}", now.order);
  auto const fresh = keys_.try_emplace(
      r.identity->id,
      known_key{.digest = r.identity->digest, .at = r.at, .result = *r.result, .number = number});
  demand(fresh.second, "a key was used twice, for order {}", now.order);
}

// A traveller alone gets the seat that the policy names: the first, or the one that leaves least.
void model::demand_policy(hold_seats const& asked, record const& r) const {
  auto const* const made = std::get_if<order_reserved>(&r.events.back());
  auto const alone = asked.passengers.size() == 1 && asked.legs.size() == 1;
  if (made == nullptr || made->tickets.empty() || !alone || !asked.legs.front().seats.empty()) {
    return;
  }
  auto const& t = made->tickets.front();
  if (made->tickets.size() != 1 || t.place != ticket_place::seat) {
    return;
  }
  auto const from = std::to_underlying(t.from);
  auto const to = std::to_underlying(t.to);
  auto const given = std::to_underlying(t.seat);
  auto const slack = [&](std::uint16_t seat) {
    return grid_.slack(t.departure, t.place_class, seat, from, to);
  };
  for (auto seat = std::uint16_t{0}; seat < grid_.seats(t.departure, t.place_class); ++seat) {
    if (grid_.is_free(t.departure, t.place_class, seat, from, to)) {
      demand(policy_ == seat_policy::best_fit ? slack(given) <= slack(seat) : given <= seat,
             "seat {} was given, though {} is the better one", given, seat);
    }
  }
}

order_view& model::order(order_id id) {
  auto const found = orders_.find(id);
  demand(found != orders_.end(), "something happened to order {}, which does not exist", id);
  return found->second;
}

std::size_t model::live_tickets() const {
  auto n = std::size_t{0};
  for (auto const& [id, o] : orders_) {
    if (is_live(o)) {
      n += o.tickets.size() - o.refunded.count();
    }
  }
  return n;
}

instant model::closes(departure_id id) const {
  auto const last = static_cast<std::uint16_t>(railway_->stops(id.service) - 1);
  return railway_->arrives(id, last) + limits_.close_after;
}

instant model::last_closing() const {
  auto last = instant{};
  for (auto const id : opened_) {
    last = std::max(last, closes(id));
  }
  return last;
}

bool model::is_over(order_view const& o) const {
  auto const keyed = std::ranges::any_of(
      keys_, [&](auto const& one) { return one.second.result.order == o.order; });
  auto const travelled =
      std::ranges::all_of(o.tickets, [&](auto const& t) { return closed_.contains(t.departure); });
  auto const ended = o.status == order_status::cancelled || o.status == order_status::expired ||
                     o.status == order_status::refunded || o.status == order_status::changed;
  auto const may_be_rebooked = std::ranges::any_of(
      o.tickets, [&](auto const& t) { return lost_.contains({o.order, t.departure}); });
  return !keyed && !may_be_rebooked && change_of(o.order) == nullptr &&
         (ended || (o.status == order_status::ticketed && travelled));
}

void model::demand_on_time(instant now) {
  for (auto const id : opened_) {
    demand(closes(id) > now, "departure {} is open beyond its end", id);
  }
  for (auto const& [id, o] : orders_) {
    if (may_leave(o)) {
      auto const since = over_since_.try_emplace(id, now).first->second;
      demand(now < since + kLeavingSlack || now == since, "order {} is over and does not leave",
             id);
    }
  }
  demand(!owes_seats(now), "seats came back, and nobody looked at who waits for them");
  demand(disrupted_.empty(), "a departure is not run, and nobody looked at who bought it");
  for (auto const& [id, o] : orders_) {
    auto const unpaid = o.status == order_status::reserved || o.status == order_status::init;
    demand(!unpaid || o.expires_at > now, "order {} is held beyond its deadline", id);
    demand(o.status != order_status::paid || o.waits_for->ends_at > now,
           "order {} waits beyond its time", id);
  }
  for (auto const& [id, key] : keys_) {
    demand(key.at + limits_.key_lifetime + kForgettingSlack > now,
           "a key is remembered beyond its time");
  }
}

minor_units model::price(passenger_type type, leg_request const& leg) const {
  auto const length = std::to_underlying(leg.to) - std::to_underlying(leg.from);
  auto const tenths = std::to_underlying(leg.place_class) == 1 ? 16 : 10;
  auto const share = type == passenger_type::child ? 2 : 1;
  return minor_units{length * minor_per_segment_ * tenths / 10 / share};
}

void model::end(order_view& o, order_status status) {
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    if (!o.refunded.has(i)) {
      give(o.tickets[i]);
      count_students(o.tickets[i], -1);
    }
  }
  o.status = status;
}

void model::happen(departure_opened const& e, instant) {
  demand(opened_.insert(e.departure).second, "departure {} was opened twice", e.departure);
  demand(!closed_.contains(e.departure), "departure {} was opened after its end", e.departure);
  demand(e.closes_at == closes(e.departure), "departure {} closes at another time", e.departure);
  demand(e.stops == railway_->stops(e.departure.service), "a departure opened with other stops");
  for (auto const& c : e.classes) {
    demand(c.standing == standing(e.departure, c.place_class, 0, 1), "another number may stand");
    standing_caps_[{e.departure, c.place_class}] = c.standing;
  }
}

void model::demand_sold(held_ticket const& t, order_reserved const& e, instant at) const {
  auto const leg = leg_request{.departure = t.departure,
                               .from = t.from,
                               .to = t.to,
                               .place_class = t.place_class,
                               .seats = {}};
  auto const paid = t.place == ticket_place::lap ? minor_units{} : price(t.type, leg);
  demand(t.price == paid || e.replaces, "a wrong price");  // begin_change checks those of a change
  auto const sold = changing_seats_ ? bought(orders_.at(e.replaces->order)) : at;
  demand(std::to_underlying(t.rules) == rules_sold_on(day_of(sold)), "sold under other rules");
  demand(e.replaces || t.marks == 0, "a new ticket with the marks of a change");
}

void model::happen(order_reserved const& e, instant at) {
  auto o = order_view{.order = e.order,
                      .account = e.account,
                      .status = order_status::reserved,
                      .money = e.money,
                      .total = {},
                      .returned = {},
                      .created_at = at,
                      .expires_at = e.expires_at,
                      .tickets = e.tickets};
  if (!serving_) {
    demand_admitted(e, at);
  }
  auto const to = serving_ ? destination_of(demand_left_behind(), at) : std::nullopt;
  for (auto const& t : e.tickets) {
    demand(opened_.contains(t.departure), "a seat of a departure that is not open");
    demand(is_run(t.departure, t.from, t.to), "a seat where the train is not run");
    if (!serving_) {
      demand_sold(t, e, at);
    }
    demand(t.label == (t.place == ticket_place::seat ? railway::label(std::to_underlying(t.seat))
                                                     : std::string{}),
           "a wrong seat label");
    demand(t.boards_after == boarding_day(t.departure, t.from) - t.departure.day.days,
           "a ticket for another day");
    demand(t.place != ticket_place::standing ||
               standing(t.departure, t.place_class, std::to_underlying(t.from),
                        std::to_underlying(t.to)) > 0,
           "too many stand on {}", t.departure);
    grid_.take(t);
    count_students(t, 1);
    o.total += t.price;
  }
  o.due = o.total;
  if (serving_) {
    move_here(o, e, to, at);
    bought_[e.order] = bought(order(e.replaces->order));
    moved_[e.replaces->order] = e.order;
    owed_free_ = order_tickets{e.order, ticket_mask::first(e.tickets.size())};
  } else if (e.replaces) {
    begin_change(o, *e.replaces, at);
  } else {
    auto deadline = at + limits_.hold_time;
    for (auto const& t : e.tickets) {
      deadline = std::min(deadline, railway_->departs(t.departure, std::to_underlying(t.from)));
    }
    demand(e.expires_at == deadline, "a hold with another deadline");
  }
  demand(orders_.emplace(e.order, std::move(o)).second, "order {} was made twice", e.order);
  if (!e.replaces) {
    trips_.buy(e.order, e.tickets, rides());
  }
}

void model::happen(order_cancelled const& e, instant at) {
  auto& o = order(e.order);
  if (owed_endings_.erase(e.order) == 1) {
    demand(e.cause == refund_cause::disruption && e.fifths == 0,
           "a request that has lost its last train ends for another reason");
    if (o.status == order_status::init) {
      end(o, order_status::cancelled);
      return;
    }
  } else {
    demand_cause(e.cause);
  }
  if (serving_) {
    auto const next = demand_left_behind();
    auto const* change = change_of(next.order);
    for (auto const& part : next.others) {
      change = change != nullptr ? change : change_of(part.order);
    }
    auto const& first = orders_.at(next.order);
    auto const ends = first.status == order_status::reserved ? first.order
                      : change != nullptr                    ? change->order
                                                             : order_id{};
    demand(e.order == ends, "order {} was ended, and not order {}", e.order, ends);
    demand(e.fifths == 0, "what the operator cancels counts");
    end(o, order_status::cancelled);
    return;
  }
  if (o.status == order_status::paid) {
    demand(o.waits_for && at < o.waits_for->ends_at, "cancelled, though it waits no longer");
    stop_waiting(o);
    cash_.returned += count(o.waits_for->deposit);
    o.returned = o.waits_for->deposit;
    o.status = order_status::cancelled;
    return;
  }
  demand(
      (o.status == order_status::reserved || o.status == order_status::init) && at < o.expires_at,
      "cancelled, though not held");
  auto const stands = std::ranges::any_of(
      o.tickets, [](auto const& t) { return t.place == ticket_place::standing; });
  auto const fifths = o.tickets.empty() ? 0 : stands ? 1 : 5;
  demand(e.counted_on == day_of(at) && e.fifths == fifths, "a cancellation that counts wrongly");
  cancelled_[o.account] = {e.counted_on.days, cancelled_fifths(o.account, at) + e.fifths};
  end(o, order_status::cancelled);
}

void model::happen(order_expired const& e, instant at) {
  auto& o = order(e.order);
  demand(e.fifths == 0, "who is late is not who cancels");
  if (o.status == order_status::paid) {
    demand(o.waits_for && at >= o.waits_for->ends_at, "waited not for as long as was paid for");
    stop_waiting(o);
    cash_.returned += count(o.waits_for->deposit);
    o.returned = o.waits_for->deposit;
    o.status = order_status::expired;
    return;
  }
  demand(
      (o.status == order_status::reserved || o.status == order_status::init) && at >= o.expires_at,
      "expired before its deadline");
  end(o, order_status::expired);
}

void model::happen(payment_captured const& e, instant at) {
  auto& o = order(e.order);
  auto const waits = o.status == order_status::init;
  demand((o.status == order_status::reserved || waits) && at < o.expires_at,
         "paid, though not held");
  demand(e.amount == o.due, "paid another amount than is due");
  o.status = order_status::paid;
  cash_.captured += count(e.amount);
  if (o.replaces) {
    owed_protection_.insert(e.order);
  }
  if (waits) {
    cash_.deposits += count(e.amount);
    deposits_paid_.insert(e.order);
    queue_.push_back(e.order);
    for (auto const& wish : o.waits_for->wishes) {
      to_serve_.insert(wish.departure);
    }
  }
}

void model::happen(order_ticketed const& e, instant) {
  auto& o = order(e.order);
  demand(o.status == order_status::paid, "ticketed, though not paid");
  demand(!o.replaces || changed_.contains(e.order), "new tickets beside the old ones");
  o.status = order_status::ticketed;
}

void model::happen(keys_forgotten const& e, instant at) {
  demand(e.up_to <= at - limits_.key_lifetime, "keys were forgotten before their time");
  std::erase_if(keys_, [&](auto const& one) { return one.second.at <= e.up_to; });
}

void model::happen(departure_closed const& e, instant at) {
  demand(opened_.erase(e.departure) == 1, "departure {} was closed, though not open", e.departure);
  demand(at >= closes(e.departure), "departure {} was closed too early", e.departure);
  closed_.insert(e.departure);
  std::erase_if(lost_, [&](auto const& one) { return one.second == e.departure; });
}

void model::happen(orders_settled const& e, instant) {
  demand(!e.orders.empty(), "nothing was settled");
  for (auto const id : e.orders) {
    demand(may_leave(order(id)), "order {} left too early", id);
  }
  for (auto const id : e.orders) {
    forget_booking_of(id);
    orders_.erase(id);
    over_since_.erase(id);
    left_.insert(id);
  }
}

}  // namespace chepiao::sim
