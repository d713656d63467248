#include "back_office/compensation/delay_review.h"

#include <algorithm>
#include <set>
#include <utility>

#include <spdlog/spdlog.h>

#include "back_office/compensation/due_email.h"
#include "back_office/departure_board/departure_rows.h"
#include "back_office/order_index/departure_orders.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/reporting/reporting_store.h"
#include "platform/base/enum_table.h"
#include "platform/db/values.h"

namespace chepiao::compensation {
namespace {

// False if it is worth another try.
bool is_final(result<void> const& done, char const* step, order_id booking) {
  if (done) return true;
  auto const code = done.error().code;
  spdlog::warn("compensation: {} booking {} was refused: {}", step, to_text(booking),
               row_of(code).wire_code);
  return !is_temporary(code) && code != refusal_code::change_pending;
}

bool is_only_credit_due(late_journey const& journey) {
  return journey.due > minor_units{} &&
         std::ranges::all_of(journey.totals, &late_journey::ticket_total::is_credit);
}

}  // namespace

struct delay_review::recent_departure {
  departure_id id;
  bool is_closed = false;
  std::string state;
};

std::vector<delay_review::recent_departure> delay_review::recent_departures(
    service_day since, service_day until) const {
  return claims_.with.reporting.read([&](sql::connection& db) {
    auto out = std::vector<recent_departure>{};
    auto row = db.prepare(
        "SELECT day, service, is_closed,"
        " printf('%d %d %d %d %s', is_closed, runs_from, runs_to, tickets, hex(status))"
        " FROM departures WHERE day BETWEEN ? AND ?"
        " AND (is_closed OR status IS NOT NULL OR runs_from > 0 OR runs_to < stops - 1)");
    for (fill(row, since.days, until.days); row.step();) {
      auto& each = out.emplace_back();
      read_row(row, each.id.day.days, each.id.service, each.is_closed);
      each.state = row.text(3);
    }
    return out;
  });
}

std::size_t delay_review::run(std::stop_token const& stop) {
  auto const lock = std::lock_guard{running_};
  auto const& with = claims_.with;
  auto const first_scheme_at = with.records.first_scheme_at();
  if (!first_scheme_at || !with.reporting.catch_up()) return 0;
  auto const now = with.time.now();
  auto const catalog = with.catalog.current();
  auto const today = catalog->schedule().today(now);
  // It goes on where it was, however long the server has been off.
  auto const reached =
      with.records.last_reviewed_day().value_or(catalog->schedule().today(*first_scheme_at));
  auto const since = service_day{std::min(reached, today).days - kDaysReviewed};
  auto const reviewed = with.records.reviewed_since(since);
  auto const causes = with.records.causes_since(since);
  auto departures = recent_departures(since, today);
  if (!with.copies.catch_up()) return 0;

  std::erase_if(reviews_, [&](auto const& each) { return each.first.day < since; });
  auto finished = std::vector<departure_id>{};
  auto looked_at = std::size_t{0};
  for (auto& each : departures) {
    if (reviewed.contains(each.id) || stop.stop_requested()) continue;
    if (auto const cause = causes.find(each.id); cause != causes.end()) {
      each.state += enum_entry(kDelayCauseNames, cause->second);
    }
    auto& last = reviews_[each.id];
    if (last.state == each.state && now < last.next) continue;
    last = {.state = each.state, .next = review(each.id, stop)};
    ++looked_at;
    // One whose cause has changed meanwhile is left to the next run.
    auto const cause = with.records.cause_of({&each.id, 1});
    if (each.is_closed && last.next == instant::max() &&
        cause == (causes.contains(each.id) ? std::optional{causes.at(each.id)} : std::nullopt)) {
      finished.push_back(each.id);
      reviews_.erase(each.id);
    }
  }
  with.records.set_reviewed(finished, since);
  return looked_at;
}

instant delay_review::review(departure_id id, std::stop_token const& stop) {
  auto const now = claims_.with.time.now();
  auto const is_on_it = [&](timed_journey const& journey) {
    return std::ranges::count(journey.departures, id) > 0;
  };
  auto next = instant::max();
  auto seen = std::set<order_id>{};
  auto batch = std::vector<assessed_booking>{};
  auto const settle_batch = [&] {
    if (!settle(std::exchange(batch, {}))) next = now;
  };
  for (auto const& order : claims_.with.reporting.read(
           [&](sql::connection& db) { return orders_of_departure(db, id); })) {
    auto booking = claims_.assess(order.order);
    if (!booking || stop.stop_requested()) return now;
    if (!seen.insert(booking->id()).second) continue;
    for (auto const& journey : booking->unfinished) {
      // A broken journey may get a new route until its time has passed.
      auto const ends =
          journey.arrival.actual.at + (journey.is_broken ? seconds{86'400} : seconds{});
      if (!is_on_it(journey) || now >= ends) continue;
      next = std::min(next, (journey.is_broken ? now : ends) + kWaitAfterArrival);
    }
    std::erase_if(booking->late, [&](late_journey const& journey) {
      auto const from = journey.arrival.actual.at + kWaitAfterArrival;
      if (now < from && is_on_it(journey)) next = std::min(next, from);
      return now < from;
    });
    if (booking->paid() + booking->due() > minor_units{}) batch.push_back(*std::move(booking));
    if (batch.size() == compensate_tickets::kClaimsMax) settle_batch();
  }
  settle_batch();
  return next;
}

// Somebody who never travelled keeps the choice of a refund for as long as there is one.
bool delay_review::is_paid_unasked(late_journey const& journey) const {
  if (!journey.terms.is_automatic || journey.due == minor_units{}) return false;
  return claims_.with.reporting.read([&](sql::connection& db) {
    return std::ranges::all_of(journey.legs, [&](journey_leg const& leg) {
      auto const ticket = leg.tickets.front();
      auto const order = find_indexed_order(db, ticket.order);
      if (order && order->checked_in.has(ticket.index)) return true;
      auto const departure = find_departure_record(db, leg.departure);
      return departure && departure->is_closed;
    });
  });
}

// The order's channel outlasts its PNR, which is deleted before the time for claims ends.
bool delay_review::is_sold_by_agency(order_id booking) const {
  auto const order = claims_.with.reporting.read(
      [&](sql::connection& db) { return find_indexed_order(db, booking); });
  return (order && order->channel == sales_channel::agency) ||
         (mail_.is_sold_by_agency && mail_.is_sold_by_agency(booking));
}

// False if it has to be tried again.
bool delay_review::notify_agency(assessed_booking const& booking, minor_units earned) const {
  return !mail_.notify_agency || booking.due() == minor_units{} ||
         is_final(mail_.notify_agency(booking, earned), "notifying the agency of", booking.id());
}

// False if something has to be tried again. A crash before the claims are recorded repeats their
// emails.
bool delay_review::settle(std::vector<assessed_booking> bookings) {
  auto const& with = claims_.with;
  auto claims = std::vector<claim_record>{};
  auto unasked = std::vector<assessed_booking>{};
  for (auto& booking : bookings) {
    claims.push_back({booking.id(), booking.paid() + booking.due()});
    auto& to_pay = unasked.emplace_back(assessed_booking{booking.stored, {}, {}});
    for (auto& journey : std::exchange(booking.late, {})) {
      // Nobody would hear of the claim, as when a pass has boarded without a reservation.
      if (is_only_credit_due(journey) && !mail_.recipient_of(booking.owner())) {
        journey.terms.is_automatic = true;
      }
      // An agent has no way to claim, and the money can only go to whoever paid.
      if (is_sold_by_agency(booking.id())) journey.terms.is_automatic = true;
      (is_paid_unasked(journey) ? to_pay : booking).late.push_back(std::move(journey));
    }
  }
  auto is_done = true;
  auto const payments = claims_.pay(unasked, {});
  auto news = std::vector<claim_record>{};
  auto emailed = std::vector<claim_record>{};
  auto emails = std::vector<outbound::letter>{};
  for (auto i = std::size_t{0}; i < bookings.size(); ++i) {
    is_done = is_final(payments[i], "paying", claims[i].booking) && is_done;
    if (claims[i].earned <= with.records.earned_by(claims[i].booking)) continue;
    if (!notify_agency(bookings[i], claims[i].earned)) {
      is_done = false;
      continue;
    }
    auto const to =
        bookings[i].due() > minor_units{} ? mail_.recipient_of(bookings[i].owner()) : std::nullopt;
    (to ? emailed : news).push_back(claims[i]);
    if (to) emails.push_back(due_email(with.accounts, *with.catalog.current(), bookings[i], *to));
  }
  auto const sent = mail_.send(std::move(emails));
  for (auto i = std::size_t{0}; i < sent.size(); ++i) {
    if (is_final(sent[i], "notifying", emailed[i].booking)) {
      news.push_back(emailed[i]);
    } else {
      is_done = false;
    }
  }
  with.records.record_claims(news, with.time.now());
  return is_done;
}

}  // namespace chepiao::compensation
