#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "retail/watch/refusals.h"
#include "retail/watch/watch_checks.h"
#include "retail/watch/watch_order.h"
#include "retail/watch/watch_party.h"
#include "retail/watch/watchman.h"

// A job and its passengers. The account's orders are read when a job starts and after the journal
// has changed them, so that a job that sees a seat does not have to wait for the order store.

namespace chepiao {
namespace {

constexpr auto kReadTimeout = milliseconds{20};

bool shares_a_passenger(watch_wish const& one, watch_wish const& other) {
  auto const is_same = [](passenger_ref const& a, passenger_ref const& b) {
    return a.passenger == b.passenger ||
           (a.document != document_hash{} && a.document == b.document);
  };
  return std::ranges::find_first_of(one.passengers, other.passengers, is_same) !=
         one.passengers.end();
}

}  // namespace

// Two jobs for the same person ask in turn, so that the second sees the order of the first.
bool watchman::waits_for_a_sibling(watch_job const& job) const {
  return std::ranges::any_of(accounts_.at(job.account), [&](place_in_line const& each) {
    auto const& other = jobs_.at(each);
    return other.is_asking && shares_a_passenger(job.wish, other.what.wish);
  });
}

void watchman::reread_orders(account_id account, std::uint64_t seq) {
  auto const found = accounts_.find(account);
  if (found == accounts_.end()) {
    return;
  }
  for (auto const& place : found->second) {
    auto& job = jobs_.at(place);
    job.reads_at = std::max(job.reads_at.value_or(0), seq);
    to_look_after_.insert(place);
  }
}

bool watchman::listen_for_orders(account_id account) {
  auto orders = std::vector<order_id>{};
  auto const add = [&](std::optional<order_id> order) {
    if (order) {
      orders.push_back(*order);
    }
  };
  for (auto const& place : accounts_.at(account)) {
    auto const& job = jobs_.at(place);
    std::ranges::for_each(job.what.progress.party, add, &watched_passenger::order);
    std::ranges::for_each(job.companions, add, &watch_companion::order);
  }
  return inbox_.listen_for(account, std::move(orders));
}

// Without its or its group's place on the waitlist, which its order would replace. A place that it
// has withdrawn counts like any other until it has ended, since the cancellation may be lost.
std::optional<std::vector<order_view>> watchman::account_orders(live_job const& job,
                                                                std::uint64_t seq) {
  if (!with_.read_orders || job.what.wish.only_tell) {
    return std::vector<order_view>{};
  }
  auto orders =
      with_.read_orders(job.what.account, seq, unread_.empty() ? kReadTimeout : milliseconds{0});
  if (orders) {
    auto const replaced = waiting_order_of(job.what);
    std::erase_if(*orders, [&](order_view const& each) { return each.order == replaced; });
  }
  return orders;
}

// False: the job must not act yet.
bool watchman::follow_orders(place_in_line place, live_job& job) {
  while (job.reads_at) {
    auto const orders = account_orders(job, *job.reads_at);
    if (!orders) {
      unread_.insert(place);
      return false;
    }
    job.reads_at.reset();
    if (auto party = party_by(job.what, job.options, *orders); party != party_of(job.what)) {
      set_party(job, std::move(party));
      try_write_changes();  // the email about its next order names who is left
    }
    job.companions = companions_of(job.what, job.options, *orders);
    // An order may have changed between the reading and now.
    if (listen_for_orders(job.what.account)) {
      job.reads_at = with_.sales.figures().durable_seq;
    }
  }
  return true;
}

void watchman::set_party(live_job& job, std::vector<watched_passenger> party) {
  auto const before = job.wish().passengers.size();
  job.what.progress.party = std::move(party);
  job.rest = job.what.wish;
  job.rest->passengers = waiting_passengers(job.what);
  if (job.rest->passengers.size() != before && !job.is_deposit_paid) {
    withdraw_from_waitlist(job, std::nullopt);  // that request is for other passengers
  }
  for (auto& option : job.options) {
    option.refused_at = 0;  // there may be room for these
  }
  job.reads_at = with_.sales.figures().durable_seq;  // for its companions and a withdrawn place
  write_down(job);
}

// An order of the job's own has seats. It is heard of more than once.
void watchman::serve(place_in_line place, order_step const& step, watch_news what) {
  auto& job = jobs_.at(place);
  auto party = party_after(job.what, step.order, step.tickets);
  if (party == party_of(job.what)) {
    return;
  }
  job.what.order = step.order;
  withdraw_from_waitlist(job, step.order);
  set_party(job, std::move(party));
  // The seat may have come from another order's ticket that the job still counts on.
  auto const counts_on_others = std::ranges::any_of(job.what.progress.party, [](auto const& who) {
    return who.has == watched_passenger::status::ticketed;
  });
  if ((!counts_on_others || follow_orders(place, job)) && is_party_served(job.what)) {
    return end(place, std::move(what), step.order);
  }
  write_down(job, std::move(what));
  to_look_after_.insert(place);
  for (auto const& each : groups_.others_of(job.what)) {
    end(each, {.at = with_.time.now(), .what = watch_news::step::superseded});
  }
}

// The engine also knows the tickets that other accounts bought. Their holder must not hold up the
// rest of the party, nor get a ticket for another train.
bool watchman::takes_foreign_ticket(live_job& job, watch_option const& option, refusal const& why) {
  auto const& people = job.what.wish.passengers;
  if (why.code != refusal_code::ticket_exists || people.size() == 1 || option.legs.size() > 1) {
    return false;
  }
  auto const departure = option.first_ride().departure;
  auto const orders = account_orders(job, with_.sales.figures().durable_seq);
  for (auto i = std::size_t{0}; orders && i < job.asked_for.size(); ++i) {
    auto const& who = job.asked_for[i];
    if (why.field != fmt::format("passengers[{}].document_number", i) ||
        who.document == document_hash{} || is_on_departure(who, departure, *orders)) {
      continue;
    }
    auto party = party_of(job.what);
    auto const position = std::ranges::find(people, who.passenger, &passenger_ref::passenger);
    auto& entry = party.at(static_cast<std::size_t>(position - people.begin()));
    if (entry.has == watched_passenger::status::waiting) {
      entry = {.has = watched_passenger::status::ticketed, .departure = departure};
      set_party(job, std::move(party));
    }
    return true;
  }
  return false;
}

// Only those who need a companion are left, and nobody of the party has or awaits an order that
// they could join.
bool watchman::leaves_child_alone(live_job const& job) const {
  if (!job.rest || std::ranges::any_of(job.companions, [](watch_companion const& each) {
        return each.order.has_value();
      })) {
    return false;
  }
  auto const allowed = check_watch_party(*job.rest, *catalog_);
  return !allowed && allowed.error().code == refusal_code::child_alone;
}

// Other orders have served the last of its passengers.
void watchman::end_served(place_in_line place, live_job& job) {
  if (!job.what.order) {
    job.failure = refusal_code::watched_passengers_ticketed;
    return stop_failed(place, job);
  }
  end(place, {.at = with_.time.now(), .what = watch_news::step::ordered}, job.what.order);
}

}  // namespace chepiao
