#include "catalog/fare/after_sale.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include "catalog/fare/after_sale_tiers.h"
#include "catalog/fare/refusals.h"

namespace chepiao {
namespace {

constexpr auto kWholeFare = 100;  // percent
constexpr auto kOneDay = milliseconds{std::chrono::days{1}};

// Days from the one that `now` lies in to the travel day.
std::int64_t calendar_days_to(ticket_terms const& t, instant now) {
  return std::chrono::floor<std::chrono::days>(t.travel_day_ends - now - milliseconds{1}).count();
}

bool reaches(lead_time const& wanted, ticket_terms const& t, instant now, day_count days_are) {
  auto const left = t.departs - now;
  if (wanted.days != 0 && days_are == day_count::calendar) {
    return calendar_days_to(t, now) >= wanted.days && left >= wanted.time;
  }
  return left >= wanted.days * kOneDay + wanted.time;
}

bool in_time(last_moment const& until, ticket_terms const& t, instant now) {
  auto before = until.before;
  for (auto const& exception : until.exceptions) {
    if (exception.boarding.has(t.from)) {
      before = exception.before;
      break;
    }
  }
  return now < t.departs && t.departs - now >= before;
}

minor_units fee_of(minor_units base, std::int32_t percent, rounding const& round) {
  return rounded_share(base, percent, kWholeFare, round);
}

// A minimum counts only where there is a fee at all; nobody pays more than is at stake.
minor_units bounded_fee(minor_units base,
                        std::int32_t percent,
                        rounding const& round,
                        minor_units minimum) {
  auto const fee = fee_of(base, percent, round);
  return std::min(percent == 0 ? fee : std::max(fee, minimum), base);
}

minor_units base_of(fee_base base, minor_units old_price, minor_units new_price) {
  switch (base) {
    case fee_base::lower:
      return std::min(old_price, new_price);
    case fee_base::old_price:
      return old_price;
    case fee_base::difference:
      return old_price < new_price ? new_price - old_price : old_price - new_price;
  }
  std::unreachable();
}

minor_units difference_fee(after_sale_rules const& rules,
                           ticket_terms const& old,
                           ticket_terms const& fresh,
                           instant now) {
  if (fresh.price >= old.price || rules.change.cheaper == ticket_change_rules::difference::whole) {
    return {};
  }
  auto percent = rules.change.difference_percent_departed;
  if (now < old.departs) {
    auto const* const tier = refund_tier_at(rules.refund, old, now);
    percent = tier == nullptr ? kWholeFare : tier->percent;
  }
  return bounded_fee(old.price - fresh.price, percent, rules.refund.round,
                     rules.change.difference_minimum);
}

after_sale_marks marks_after(after_sale_rules const& rules,
                             ticket_terms const& old,
                             ticket_terms const& fresh,
                             instant now) {
  auto marks = old.marks;
  marks.changed = true;
  if (auto const& far = rules.change.stain_at_least) {
    auto const days_are = rules.refund.days_are;
    marks.eight_day_stain = marks.eight_day_stain || (!reaches(*far, old, now, days_are) &&
                                                      reaches(*far, fresh, now, days_are));
  }
  for (auto const& period : rules.festival_periods) {
    marks.festival_stain = marks.festival_stain ||
                           (period.from <= fresh.travel_day && fresh.travel_day <= period.until);
  }
  return marks;
}

// Nothing: it may be changed now.
std::optional<refusal_id> why_not_now(ticket_change_rules const& rules,
                                      ticket_terms const& old,
                                      instant now) {
  using namespace refusal_code;
  if (rules.times == ticket_change_rules::count::never) return not_changeable;
  if (rules.times == ticket_change_rules::count::once && old.marks.changed) return already_changed;
  auto const departed_but_today =
      now >= old.departs && now < old.travel_day_ends &&
      rules.departed == ticket_change_rules::after_departure::until_day_ends;
  if (!departed_but_today && !in_time(rules.until, old, now)) return change_too_late;
  return std::nullopt;
}

std::optional<refusal_id> why_not_there(after_sale_rules const& rules,
                                        ticket_terms const& old,
                                        ticket_terms const& fresh,
                                        instant now) {
  using namespace refusal_code;
  auto const& change = rules.change;
  if (fresh.from != old.from && change.boarding == ticket_change_rules::stations::kept) {
    return station_change_not_allowed;
  }
  if (fresh.to == old.to) return std::nullopt;
  if (change.destination == ticket_change_rules::destinations::kept)
    return station_change_not_allowed;
  if (!reaches(change.destination_at_least, old, now, rules.refund.days_are)) {
    return destination_change_too_late;
  }
  return std::nullopt;
}

}  // namespace

refund_tier const* refund_tier_at(refund_rules const& rules, ticket_terms const& t, instant now) {
  auto const found = std::ranges::find_if(rules.tiers, [&](refund_tier const& tier) {
    return reaches(tier.at_least, t, now, rules.days_are);
  });
  return found == rules.tiers.end() ? nullptr : &*found;
}

change_tier const* change_tier_at(after_sale_rules const& rules,
                                  ticket_terms const& old,
                                  ticket_terms const& fresh,
                                  instant now) {
  auto const phase =
      now < old.departs ? change_phase::before_departure : change_phase::after_departure;
  auto const day = fresh.travel_day > old.travel_day ? new_day::later : new_day::not_later;
  for (auto const& tier : rules.change.tiers) {
    auto const soon_enough = phase == change_phase::after_departure ||
                             reaches(tier.at_least, old, now, rules.refund.days_are);
    if (tier.when == phase && soon_enough && (tier.to_day == new_day::any || tier.to_day == day)) {
      return &tier;
    }
  }
  return nullptr;
}

bool station_list::has(station_id id) const {
  return std::ranges::find(ids, id) != ids.end();
}

bool rule_selector::fits_all() const {
  return kinds.empty() && numbers.empty() && stations.codes.empty() && pairs.empty() &&
         channel.empty() && products.empty();
}

std::uint8_t to_byte(after_sale_marks marks) {
  return static_cast<std::uint8_t>((marks.changed ? 1 : 0) | (marks.eight_day_stain ? 2 : 0) |
                                   (marks.festival_stain ? 4 : 0));
}

std::optional<after_sale_marks> marks_of(std::uint8_t byte) {
  if (byte > 7) {
    return std::nullopt;
  }
  return after_sale_marks{.changed = (byte & 1) != 0,
                          .eight_day_stain = (byte & 2) != 0,
                          .festival_stain = (byte & 4) != 0};
}

result<minor_units> refund_fee(after_sale_rules const& rules, ticket_terms const& t, instant now) {
  auto const& refund = rules.refund;
  auto const changed_for_good =
      t.marks.changed && refund.changed_tickets == refund_rules::after_change::refused;
  if (changed_for_good || !in_time(refund.until, t, now)) {
    return refuse(refusal_code::not_refundable);
  }
  auto const* const tier = refund_tier_at(refund, t, now);
  if (tier == nullptr) {
    return refuse(refusal_code::not_refundable);
  }
  auto percent = tier->percent;
  if (t.marks.eight_day_stain) {
    percent = std::max(percent, refund.eight_day_stain_percent);
  }
  if (t.marks.festival_stain) {
    percent = std::max(percent, refund.festival_stain_percent);
  }
  return bounded_fee(t.price, percent, refund.round, refund.minimum);
}

result<change_cost> cost_of_change(after_sale_rules const& rules,
                                   ticket_terms const& old,
                                   ticket_terms const& fresh,
                                   instant now) {
  if (auto const why = why_not_now(rules.change, old, now)) return refuse(*why);
  if (auto const why = why_not_there(rules, old, fresh, now)) return refuse(*why);
  auto const* const tier = change_tier_at(rules, old, fresh, now);
  if (tier == nullptr) {
    return refuse(now < old.departs ? refusal_code::not_changeable : refusal_code::change_too_late);
  }
  auto const base = base_of(tier->base, old.price, fresh.price);
  return change_cost{.fee = std::min(fee_of(base, tier->percent, rules.change.round), base),
                     .difference_fee = difference_fee(rules, old, fresh, now),
                     .marks = marks_after(rules, old, fresh, now)};
}

}  // namespace chepiao
