#include "back_office/compensation/claim_service.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <utility>

#include "back_office/departure_board/former_ids.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/reporting/reporting_store.h"
#include "identity/accounts/customer_directory.h"
#include "identity/accounts/identity.h"
#include "platform/base/rng.h"
#include "sales/command/compensation_refusals.h"
#include "sales/read_model/past_refunds.h"

namespace chepiao::compensation {
namespace {

// The terms of the purchase hold. A scheme that came later holds for the journeys that begin under
// it, since it takes nothing from them.
scheme scheme_of(compensation_records const& records, timed_journey const& journey) {
  auto const at_purchase = records.scheme_at(journey.arrival.bought_at);
  return at_purchase.is_enabled ? at_purchase : records.scheme_at(journey.departure.promised.at);
}

std::vector<delay_cause> causes_of(claim_service const& claims, timed_journey const& journey) {
  auto out = std::vector<delay_cause>{};
  for (auto const id : journey.departures) {
    if (auto const cause = claims.cause_of(id); cause && std::ranges::count(out, *cause) == 0) {
      out.push_back(*cause);
    }
  }
  return out;
}

// One for each order and way of paying that has something due.
std::vector<compensation_claim> claims_of(assessed_booking const& booking) {
  auto claims = std::map<std::pair<order_id, bool>, compensation_claim>{};
  for (auto const& journey : booking.late) {
    auto const delay = std::chrono::floor<seconds>(journey.measured().delay());
    for (auto const& each : journey.totals) {
      auto& claim = claims[{each.ticket.order, each.is_credit}];
      claim.order = each.ticket.order;
      claim.totals.push_back({each.ticket.index, each.amount});
      claim.delay = std::max(claim.delay, delay);
    }
  }
  auto out = std::vector<compensation_claim>{};
  for (auto& [key, claim] : claims) {
    auto const& paid = order_in(booking.stored, claim.order).compensated;
    if (std::ranges::any_of(claim.totals, [&](ticket_amount const& each) {
          return each.amount > amount_for(paid, each.ticket);
        })) {
      out.push_back(std::move(claim));
    }
  }
  return out;
}

}  // namespace

minor_units assessed_booking::due() const {
  auto sum = minor_units{};
  for (auto const& each : late) {
    sum += each.due;
  }
  return sum;
}

minor_units assessed_booking::paid() const {
  auto sum = minor_units{};
  for (auto const& each : stored.orders) {
    sum += total_amount(each.compensated);
  }
  return sum;
}

std::vector<departure_id> claim_service::ids_of(departure_id id) const {
  return with.reporting.read([&](sql::connection& db) { return ids_of_departure(db, id); });
}

std::optional<delay_cause> claim_service::cause_of(departure_id id) const {
  return with.records.cause_of(ids_of(id));
}

void claim_service::set_cause(departure_id id, std::optional<delay_cause> cause) {
  with.records.set_cause(ids_of(id), cause);
}

result<sales_channel> claim_service::channel_of(order_id booking) const {
  auto const find = [&](sql::connection& db) { return find_indexed_order(db, booking); };
  auto found = with.reporting.read(find);
  if (!found && with.reporting.catch_up()) found = with.reporting.read(find);
  if (!found) return refuse(with.reporting.reason_for_lag());
  return found->channel;
}

// The mark may be on a ticket that a breakdown has divided since. A check-in anywhere overrules it.
bool claim_service::is_no_show(stored_booking const& booking, timed_journey const& journey) const {
  auto const first = journey.legs.front().tickets.front();
  auto const& own = order_in(booking, first.order).tickets.at(first.index);
  auto tickets = std::vector<ticket_id>{};
  for (auto const& order : booking.orders) {
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      auto const& each = order.tickets[i];
      if (each.document == own.document && each.departure == own.departure &&
          each.from == own.from) {
        tickets.push_back({order.order, static_cast<std::uint8_t>(i)});
      }
    }
  }
  return with.records.has_no_show(tickets) && with.reporting.read([&](sql::connection& db) {
    return std::ranges::none_of(journey.tickets(), [&](ticket_id id) {
      auto const order = find_indexed_order(db, id.order);
      return order && order->checked_in.has(id.index);
    });
  });
}

result<assessed_booking> claim_service::assess(order_id id) const {
  auto stored = with.copies.orders.find_booking(id);
  if (!stored) return refuse(refusal_code::unknown_order);
  auto out = assessed_booking{*std::move(stored), {}, {}};
  auto const catalog = with.catalog.current();
  auto const now = with.time.now();
  auto const find_pass = [&](order_id pass) {
    return with.copies.orders.find(pass)
        .and_then([](stored_order const& order) { return order.card; })
        .transform([](card_view const& card) { return card.terms; });
  };
  for (auto& journey : timed_journeys(out.stored, catalog->schedule(), catalog->limits)) {
    if (journey.is_broken || now < journey.arrival.actual.at) {
      out.unfinished.push_back(std::move(journey));
      continue;
    }
    auto const was_paid = std::ranges::any_of(journey.tickets(), [&](ticket_id each) {
      return amount_for(order_in(out.stored, each.order).compensated, each.index) > minor_units{};
    });
    if (!was_paid && std::max(journey.departure.delay(), journey.arrival.delay()) < kLateFrom) {
      continue;
    }
    auto late = late_journey{std::move(journey)};
    late.terms = scheme_of(with.records, late);
    if (!was_paid && late.arrival.delay() < kLateFrom && !late.terms.measures_departure) continue;
    late.causes = causes_of(*this, late);
    late.is_no_show = is_no_show(out.stored, late);
    assess_journey(late, out.stored, find_pass, now);
    out.late.push_back(std::move(late));
  }
  return out;
}

result<void> claim_service::claim(assessed_booking const& booking, account_id staff) {
  if (booking.late.empty()) return refuse(refusal_code::no_late_journey);
  if (booking.due() == minor_units{}) return refuse(booking.late.back().obstacle.value());
  TRY(std::move(pay({&booking, 1}, staff).front()));
  with.records.record_claims(std::array{claim_record{booking.id(), booking.paid() + booking.due()}},
                             with.time.now());
  return {};
}

// A command has at most one claim of a booking, so those with several take several rounds.
std::vector<result<void>> claim_service::pay(std::span<assessed_booking const> bookings,
                                             account_id staff) {
  auto out = std::vector<result<void>>(bookings.size());
  auto left = std::vector<std::vector<compensation_claim>>{};
  std::ranges::transform(bookings, std::back_inserter(left), claims_of);
  while (true) {
    auto round = compensate_tickets{.claims = {}, .staff = staff};
    auto positions = std::vector<std::size_t>{};
    for (auto i = std::size_t{0}; i < left.size(); ++i) {
      if (left[i].empty() || positions.size() == compensate_tickets::kClaimsMax) continue;
      round.claims.push_back(std::move(left[i].back()));
      left[i].pop_back();
      positions.push_back(i);
    }
    if (positions.empty()) return out;
    if (positions.size() > 1 && submit(round)) continue;
    // One at a time, so that a refusal holds up nobody else.
    for (auto i = std::size_t{0}; i < positions.size(); ++i) {
      if (auto done = submit({{round.claims[i]}, staff}); !done) out[positions[i]] = done;
    }
  }
}

result<void> claim_service::submit(compensate_tickets command) {
  auto const lock = std::lock_guard{paying_};
  auto done = with.copies.submit(command);
  if (!done && done.error().code == refusal_code::unknown_order) {
    done = with.copies.with_current(0, [&](auto const& recalls) -> result<void> {
      for (auto& claim : command.claims) {
        TRY(add_copy(claim, recalls.last_number));
      }
      return with.copies.submit(command);
    });
  }
  TRY(done);
  return with.copies.catch_up();
}

// The totals make a repeat harmless, so the request's hash only has to be new.
result<void> claim_service::add_copy(compensation_claim& claim, std::uint64_t last_recall) const {
  auto const booking = with.copies.orders.find_booking(claim.order);
  if (!booking) return refuse(refusal_code::unknown_order);
  auto const& first = booking->orders.front();
  auto const channel = TRY(channel_of(first.order));
  auto const request =
      past_refund_request{.order = claim.order,
                          .refund = {},
                          .request = with.random.next_u64(),
                          .channel = channel,
                          .is_buyer_erased = !with.accounts.customers().find(first.account)};
  claim.past = std::make_shared<past_order const>(
      TRY(copy_of_past_order(with.copies.orders, *booking, request, last_recall)));
  return {};
}

}  // namespace chepiao::compensation
