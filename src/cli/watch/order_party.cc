#include <algorithm>
#include <utility>

#include "cli/watch/order_once.h"
#include "cli/watch/order_words.h"
#include "cli/watch/passenger_choice.h"

// Which orders serve which passengers of a job.

namespace chepiao::upstream {
namespace {

using party_status = job_party::status;

// The number by which later changes of the order are found too.
std::string const& first_number_of(own_order const& order) {
  return order.is_change() ? order.booking : order.number;
}

// A journey with a change has a ticket for each passenger and train.
std::vector<own_passenger> holders_of(own_order const& order) {
  auto const trains = std::max<std::size_t>(order.rides.size(), 1);
  auto out = std::vector<own_passenger>{};
  for (auto each = order.passengers.begin(); each != order.passengers.end(); ++each) {
    auto const earlier = std::count_if(order.passengers.begin(), each, [&](auto const& other) {
      return other.name == each->name && other.document == each->document;
    });
    if (static_cast<std::size_t>(earlier) % trains == 0) {
      out.push_back(*each);
    }
  }
  return out;
}

job_party::seat seat_in(own_order const& order, bool is_own, std::string const& place) {
  auto const others = order.is_paid ? party_status::ticketed : party_status::pending;
  auto const ride = order.rides.empty() ? own_ride{} : order.rides.front();
  return {.has = is_own ? party_status::ordered : others,
          .order = first_number_of(order),
          .train = ride.train,
          .leaves = ride.leaves,
          .place = place};
}

}  // namespace

// A namesake counts only where an account lists one: in doubt, a ticket is theirs, so none is
// bought twice.
bool order_once::may_be_holder(std::size_t position, own_passenger const& holder) const {
  auto const is_holder = [&](listed_person const& who) {
    return who.name == holder.name && may_be_same_document(who.document, holder.document);
  };
  return with_.wish.people[position].name == holder.name &&
         std::ranges::none_of(with_.accounts, [&](signed_account const* account) {
           auto const listed = account->people();
           auto const chosen = choose_passengers(with_.wish.people, listed);
           return chosen && !is_holder(chosen->at(position)) &&
                  std::ranges::any_of(listed, is_holder);
         });
}

// The positions of its passengers who had nothing so far. A ticket serves one of them.
std::vector<std::size_t> order_once::served_by(own_order const& order) const {
  auto left = party().unserved();
  auto out = std::vector<std::size_t>{};
  for (auto const& holder : holders_of(order)) {
    auto const who = std::ranges::find_if(
        left, [&](std::size_t position) { return may_be_holder(position, holder); });
    if (who != left.end()) {
      out.push_back(*who);
      left.erase(who);
    }
  }
  return out;
}

// For one of those who are left; but not an order that they had when they wanted one more.
bool order_once::is_for_them(own_order const& order) const {
  return !served_by(order).empty() && !belongs_to(order, party().all_orders()) &&
         std::ranges::none_of(with_.records.old_orders(with_.wish.name),
                              [&](std::string const& old) { return belongs_to(order, old); });
}

// Only so that the owner knows who has no ticket: a refund may be their own decision, which a
// server does not say. As in follow_others(), one reading without the order proves nothing.
void order_once::follow_own(std::vector<own_order> const& listed, bool is_complete) {
  auto now = party();
  auto const before = now.gone();
  auto const was_unlisted = std::exchange(unlisted_, {});
  for (auto i = std::size_t{0}; i < now.seats().size(); ++i) {
    auto& seat = now.seats()[i];
    auto const holds = [&](own_order const& each) {
      return (belongs_to(each, seat.order) || is_wanted(each)) &&
             std::ranges::any_of(each.passengers,
                                 [&](own_passenger const& who) { return may_be_holder(i, who); });
    };
    if (seat.has != party_status::ordered || std::ranges::any_of(listed, holds)) {
      seat.is_gone = false;
    } else if (is_complete && moment_of_text(seat.leaves) > with_.line.now_there()) {
      seat.is_gone = seat.is_gone || was_unlisted.contains(i);
      if (!seat.is_gone) {
        unlisted_.insert(i);
      }
    }
  }
  if (now.gone() != before) {
    store_party(now, false);
    if (!now.without_ticket().empty()) {
      with_.note(log_line::step::begun, those_left_message(now));
    }
  }
}

// Others' orders are paid, lapse or are refunded. One that is being paid may be in neither list for
// a moment, and one whose train has left is in none. False: it is too soon to say.
bool order_once::follow_others(std::vector<own_order> const& listed, bool is_complete) {
  auto const before = party();
  auto now = before;
  auto const was_missing = std::exchange(missing_, {});
  for (auto i = std::size_t{0}; i < now.seats().size(); ++i) {
    auto& seat = now.seats()[i];
    if (seat.has != party_status::pending && seat.has != party_status::ticketed) {
      continue;
    }
    auto const holds = [&](own_order const& each) {
      return belongs_to(each, seat.order) &&
             std::ranges::any_of(each.passengers,
                                 [&](own_passenger const& who) { return may_be_holder(i, who); });
    };
    auto const has_travelled =
        seat.has == party_status::ticketed && moment_of_text(seat.leaves) <= with_.line.now_there();
    if (auto const order = std::ranges::find_if(listed, holds); order != listed.end()) {
      seat.has = order->is_paid ? party_status::ticketed : seat.has;
    } else if (is_complete && !has_travelled && was_missing.contains(seat.order)) {
      seat = {};
    } else if (is_complete && !has_travelled) {
      missing_.insert(seat.order);
    }
  }
  if (now.encode() != before.encode() || now.is_served()) {  // an edit may have removed the last
    store_party(now, false);
    if (now.left() != before.left()) {
      with_.note(log_line::step::begun, those_left_message(now));
    } else if (now.is_served()) {
      with_.note(log_line::step::owned, now.all_orders());
    }
  }
  return missing_.empty();
}

// Its place on the waitlist would give somebody a second ticket.
bool order_once::has_outdated_place(job_record const& known) const {
  return !known.waiting.empty() &&
         std::ranges::count(party().seats(), known.waiting, &job_party::seat::place) > 0;
}

void order_once::store_party(job_party const& now, bool ends_asking) {
  auto record = with_.so_far();
  record.party = now.encode();
  record.order = now.is_served() ? now.all_orders() : now.own_orders();
  if (now.is_served()) {
    record.state = job_state::ordered;
  }
  if (ends_asking || now.is_served()) {
    record.asked.clear();
  }
  with_.records.set_party(with_.wish.name, record);
}

// The owner is told first: whoever does not hear of it does not pay. A crash between the two tells
// it twice.
void order_once::take_order(own_order const& order, bool is_own, order_wish const* placed) {
  auto now = party();
  auto served = placed != nullptr ? now.left() : served_by(order);
  served.resize(placed != nullptr ? placed->people.size() : served.size());
  for (auto const position : served) {
    now.seats()[position] = seat_in(order, is_own, with_.so_far().waiting);
  }
  auto const journey = placed != nullptr ? journey_text(*placed) : ticket_text(order);
  auto const must_pay = !order.is_paid && (is_own || now.unserved().empty());
  if (must_pay) {
    auto facts =
        placed != nullptr ? delay_facts(placed->train) : std::map<std::string, std::string>{};
    facts.insert({{"journey", journey}, {"people", names_at(with_.wish, served)}});
    if (!now.unserved().empty()) {
      facts["left"] = names_at(with_.wish, now.unserved());
    }
    notify_to_pay(order, std::move(facts));
  } else if (now.is_served()) {
    owned(order);
  }
  store_party(now, is_own);
  if (must_pay) {
    with_.note(log_line::step::ordered, payment_message(order, journey));
  } else {
    with_.note(log_line::step::owned, fmt::format("{} ({})", journey, order.reference));
  }
  if (!now.left().empty()) {
    with_.note(log_line::step::begun, those_left_message(now));
  }
  if (now.has(party_status::waitlisted)) {
    with_.note(log_line::step::begun, waitlisted_message(now));
  }
  reading_ = {};
  if (now.is_served()) {
    tidy_up();
  }
}

void order_once::notify_to_pay(own_order const& order, std::map<std::string, std::string> facts) {
  facts.merge(payment_facts(order));
  facts.insert({{"job", with_.wish.name},
                {"url", with_.line.order_url(order.number)},
                {"host", with_.line.name()}});
  with_.tell({.what = channels::event::ordered, .facts = std::move(facts)});
}

void order_once::owned(own_order const& order) {
  with_.tell({.what = channels::event::over,
              .facts = {{"job", with_.wish.name},
                        {"journey", rides_text(order)},
                        {"why", coded_message("already_paid", "订单已支付：" + order.reference,
                                              "Already paid: " + order.reference)}}});
}

}  // namespace chepiao::upstream
