#include "back_office/compensation/entitlement.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>

#include "sales/command/compensation_refusals.h"

namespace chepiao::compensation {
namespace {

std::int64_t divided_up(std::int64_t amount, std::int64_t by) {
  return (amount + by - 1) / by;
}

// A cause that nobody has recorded is the operator's own.
result<std::int32_t> percent_earned(late_journey const& journey) {
  auto const& terms = journey.terms;
  auto const& end = journey.measured();
  if (!terms.is_enabled) return refuse(refusal_code::compensation_not_offered);
  if (journey.is_no_show) return refuse(refusal_code::did_not_travel);
  if (terms.percent_for(end.delay()) == 0) return refuse(refusal_code::delay_too_short);
  auto const is_excused = [&](delay_cause cause) {
    return std::ranges::count(terms.excused, cause) > 0;
  };
  if (!journey.causes.empty() && std::ranges::all_of(journey.causes, is_excused)) {
    return refuse(refusal_code::delay_excused);
  }
  auto const percent =
      terms.percent_for(end.delay() - (terms.ignores_announced ? end.announced : seconds{0}));
  if (percent == 0) return refuse(refusal_code::delay_announced);
  return percent;
}

// The part of a pass's price that a ticket stands for. A season pass has one share for a journey,
// which its tickets divide; a card with a number of rides has one for each that is taken.
std::int64_t share_of_pass(scheme const& terms,
                           card_terms const& pass,
                           pass_use const& use,
                           std::int64_t tickets_on_passes) {
  if (pass.rides > 0) return use.takes_ride ? divided_up(count(pass.price), pass.rides) : 0;
  auto const rides = terms.rides_of_pass(pass.last_day - pass.first_day + 1);
  return rides == 0 ? 0 : divided_up(count(pass.price), rides * tickets_on_passes);
}

result<std::vector<late_journey::ticket_total>> totals_earned(late_journey const& journey,
                                                              stored_booking const& booking,
                                                              pass_lookup const& find_pass) {
  auto const percent = TRY(percent_earned(journey));
  auto const ticket_of = [&](ticket_id id) -> held_ticket const& {
    return order_in(booking, id.order).tickets.at(id.index);
  };
  auto const tickets = journey.tickets();
  auto const on_passes = std::ranges::count_if(
      tickets, [&](ticket_id id) { return ticket_of(id).offer->pass.has_value(); });
  auto out = std::vector<late_journey::ticket_total>{};
  auto sum = minor_units{};
  for (auto const id : tickets) {
    auto const& use = ticket_of(id).offer->pass;
    auto price = count(ticket_of(id).price);
    if (auto const pass = use ? find_pass(use->pass) : std::nullopt; use && pass) {
      price += share_of_pass(journey.terms, *pass, *use, on_passes);
    }
    out.push_back({id, minor_units{divided_up(price * percent, 100)}, use.has_value()});
    sum += out.back().amount;
  }
  if (sum == minor_units{} || sum < journey.terms.minimum) {
    return refuse(refusal_code::compensation_too_small);
  }
  return out;
}

}  // namespace

instant late_journey::claim_until() const {
  return arrival.actual.at + std::chrono::days{terms.claim_days};
}

void assess_journey(late_journey& journey,
                    stored_booking const& booking,
                    pass_lookup const& find_pass,
                    instant now) {
  auto const paid_for = [&](ticket_id id) {
    return amount_for(order_in(booking, id.order).compensated, id.index);
  };
  for (auto const id : journey.tickets()) {
    journey.paid += paid_for(id);
  }
  auto totals = totals_earned(journey, booking, find_pass);
  if (totals && now >= journey.claim_until()) totals = refuse(refusal_code::claim_too_late);
  if (totals) {
    for (auto const& each : *totals) {
      journey.due += std::max(each.amount - paid_for(each.ticket), minor_units{});
    }
  }
  if (journey.due > minor_units{}) {
    journey.totals = *std::move(totals);
  } else if (totals || journey.paid > minor_units{}) {
    journey.obstacle = refusal_code::already_compensated;
  } else {
    journey.obstacle = totals.error().code;
  }
}

}  // namespace chepiao::compensation
