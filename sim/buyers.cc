#include "sim/buyers.h"

#include <algorithm>
#include <utility>

#include "sim/demand.h"
#include "sim/dice.h"

namespace chepiao::sim {
namespace {

bool did_not_happen(result<reply> const& answer) {
  return !answer && (answer.error().code == refusal_code::storage_full ||
                     answer.error().code == refusal_code::stopping);
}

// Does the command make an order?
bool makes_order(command_body const& body) {
  return std::holds_alternative<hold_seats>(body) || std::holds_alternative<join_waitlist>(body) ||
         std::holds_alternative<change_tickets>(body);
}

// The server draws the order's id, each time that the request arrives.
order_id id_of(wish_number n, std::uint64_t tries) {
  return dice{(std::uint64_t{n} << 20) + tries}.next_order();
}

// Who everybody buys for has a number below ten.
passenger_ref person(wish_number n, std::string const& people, std::size_t i) {
  auto const letter = people[people[i] == 't' ? 0 : i];
  auto who = std::uint64_t{n} * 10 + (people[i] == 't' ? 0 : i);
  auto type = passenger_type::adult;
  if (letter >= 'A' && letter <= 'F') {
    who = static_cast<std::uint64_t>(letter - 'A') + 1;
  } else if (letter >= 'S' && letter <= 'U') {
    who = static_cast<std::uint64_t>(letter - 'S') + 7;
    type = passenger_type::student;
  } else if (letter == 'c' || letter == 'l') {
    type = passenger_type::child;
  } else if (letter == 's') {
    type = passenger_type::student;
  }
  return {.passenger = passenger_id{who},
          .document = document_hash{who},
          .type = type,
          .on_lap = letter == 'l'};
}

std::vector<passenger_ref> party_of(wish_number n, std::string const& people) {
  auto out = std::vector<passenger_ref>{};
  for (auto i = std::size_t{0}; i < people.size(); ++i) {
    out.push_back(person(n, people, i));
  }
  return out;
}

}  // namespace

void buyers::want(wish const& w) {
  auto chance = dice{~std::uint64_t{w.number}};
  auto const identity =
      command_identity{.id = {chance.next_digest()}, .digest = chance.next_digest()};
  intents_.insert_or_assign(w.number, intent{.wanted = w, .identity = identity, .first = {}});
}

wish const* buyers::find(wish_number n) const {
  auto const found = intents_.find(n);
  return found == intents_.end() ? nullptr : &found->second.wanted;
}

order_id buyers::order_of(wish_number n) const {
  auto const found = orders_.find(n);
  return found == orders_.end() ? id_of(n, 0) : found->second;
}

order_id buyers::order_of(wish_number n, whose of) const {
  auto id = order_of(n);
  if (of == whose::moved && moved_ != nullptr) {
    for (auto at = moved_->find(id); at != moved_->end(); at = moved_->find(id)) {
      id = at->second;
    }
  }
  return id;
}

leg_request buyers::leg_of(leg_wish const& w) const {
  auto out = leg_request{.departure = {service_id{w.line}, day_of(kStart) + w.day},
                         .from = stop_index{w.from},
                         .to = stop_index{w.to},
                         .place_class = place_class_id{w.place_class},
                         .seats = {},
                         .standing = static_cast<standing_choice>(w.standing),
                         .relay_parts_max = w.parts};
  for (auto const seat : w.seats) {
    out.seats.push_back({.coach = w.place_class == 0 ? "01" : "02", .label = railway::label(seat)});
  }
  return out;
}

command_body buyers::body_of(wish const& w, std::uint64_t tries) const {
  auto const account = account_id{w.account};
  if (auto const* const hold = std::get_if<hold_wish>(&w.what)) {
    auto out = hold_seats{.order = id_of(w.number, tries),
                          .account = account,
                          .legs = {},
                          .passengers = party_of(w.number, hold->people),
                          .channel = hold->channel};
    if (hold->along > 0) {
      out.accompanies = order_of(hold->along);
    }
    for (auto const& leg : hold->legs) {
      out.legs.push_back(leg_of(leg));
    }
    return out;
  }
  if (auto const* const join = std::get_if<join_wish>(&w.what)) {
    auto out = join_waitlist{.order = id_of(w.number, tries),
                             .account = account,
                             .wishes = {},
                             .passengers = party_of(w.number, join->people)};
    if (join->also > 0) {
      out.passengers.front().document = document_hash{std::uint64_t{join->also} * 10};
    }
    for (auto const& one : join->wishes) {
      auto const leg = leg_of(one);
      out.wishes.push_back({leg.departure, leg.from, leg.to, leg.place_class});
    }
    out.until.before = join->cut_off;
    return out;
  }
  if (auto const* const pay = std::get_if<pay_wish>(&w.what)) {
    return pay_order{
        .order = order_of(pay->order), .account = account, .method = payment_method::sandbox};
  }
  if (auto const* const cancel = std::get_if<cancel_wish>(&w.what)) {
    return cancel_order{.order = order_of(cancel->order), .account = account};
  }
  if (auto const* const gate = std::get_if<enter_wish>(&w.what)) {
    return check_in{.order = order_of(gate->order, gate->of),
                    .ticket = gate->ticket,
                    .staff = account,
                    .seen_at = gate->seen > seconds{0} ? kStart + gate->seen : instant{}};
  }
  if (auto const* const other = std::get_if<change_wish>(&w.what)) {
    return change_tickets{.order = order_of(other->order, other->of),
                          .account = account,
                          .tickets = other->tickets,
                          .new_order = id_of(w.number, tries),
                          .leg = leg_of(other->leg),
                          .channel = other->channel};
  }
  auto const& back = std::get<refund_wish>(w.what);
  auto out = refund_tickets{
      .order = order_of(back.order, back.of), .account = account, .tickets = back.tickets};
  if (back.by_staff) {
    out.waived = fee_waiver{.staff = account, .reason = waiver_reason::strike};
  }
  return out;
}

std::shared_ptr<attempt> buyers::attempt_of(send const& s) {
  auto const found = intents_.find(s.number);
  if (found == intents_.end()) {
    return nullptr;
  }
  auto& from = found->second;
  auto out = std::make_shared<attempt>();
  out->wish = s.number;
  out->how = s;
  out->asked = {.identity = from.identity, .body = body_of(from.wanted, from.tries)};
  out->retry = from.tries++ > 0;
  out->asked.identity->digest[0] ^= std::byte{s.altered};
  if (auto* const hold = std::get_if<hold_seats>(&out->asked.body)) {
    hold->order = s.drawn > 0 ? order_of(s.drawn) : hold->order;
    if (s.altered != 0) {
      hold->passengers.resize(1);
      std::ranges::for_each(hold->legs, [](auto& leg) { leg.seats.clear(); });
    }
  }
  if (auto* const other = std::get_if<change_tickets>(&out->asked.body)) {
    other->new_order = s.drawn > 0 ? order_of(s.drawn) : other->new_order;
  }
  if (auto* const join = std::get_if<join_waitlist>(&out->asked.body)) {
    join->order = s.drawn > 0 ? order_of(s.drawn) : join->order;
    join->passengers.resize(s.altered != 0 ? 1 : join->passengers.size());
  }
  return out;
}

void buyers::heard(attempt const& a, result<reply> const& answer, seconds kept) {
  if (did_not_happen(answer)) {
    return;  // they ask again
  }
  auto& i = intents_.at(a.wish);
  auto const as_first_sent = a.how.altered == 0;
  if (answer && as_first_sent) {
    demand_same(i, a, *answer, kept);
  }
  if (a.how.reply == send::answer::lost) {
    return;
  }
  i.waiting = false;
  if (answer && makes_order(a.asked.body)) {
    if (orders_.insert_or_assign(a.wish, answer->order.order).second) {
      known_.push_back(a.wish);
    }
  }
  if (answer && as_first_sent && (!i.first || !answer->replayed)) {
    // Of a replay the time of the decision is known only when it made the order.
    auto const decided_at = !answer->replayed           ? a.at
                            : makes_order(a.asked.body) ? answer->order.created_at
                                                        : instant{};
    i.first = told_answer{.order = answer->order, .at = decided_at};
  }
}

namespace {

// What seat it is may change with the coaches; the witness looks at each.
std::vector<held_ticket> without_places(std::vector<held_ticket> tickets) {
  for (auto& t : tickets) {
    t.place = {};
    t.seat = {};
    t.coach.clear();
    t.label.clear();
  }
  return tickets;
}

}  // namespace

void buyers::demand_same(intent const& i, attempt const& a, reply const& now, seconds kept) const {
  if (!i.first || a.at >= i.first->at + kept) {
    return;
  }
  auto const& first = i.first->order;
  demand(now.replayed, "a command happened twice under one key");
  demand(now.order.order == first.order && now.order.status == first.status &&
             now.order.refunded == first.refunded &&
             without_places(now.order.tickets) == without_places(first.tickets),
         "a retried key got another answer");
}

std::vector<wish_number> buyers::waiting() const {
  auto out = std::vector<wish_number>{};
  for (auto const& [n, i] : intents_) {
    if (i.waiting) {
      out.push_back(n);
    }
  }
  return out;
}

}  // namespace chepiao::sim
