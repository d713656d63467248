#include "sim/after_sale.h"

#include <algorithm>

#include "catalog/fare/refusals.h"
#include "sim/railway.h"
#include "sim/steps.h"

namespace chepiao::sim {

// The first day is 2026-11-22.
char const* const kRules = R"(
[[festival]]
name = "feast"
periods = [{ from = 2026-11-24, until = 2026-11-24 }]

[[set]]
id = 1
name = "first"
valid_from = 2020-01-01
valid_until = 2026-11-22
[set.refund]
rounding = { step = 50, mode = "half_up" }
minimum = 200
eight_day_stain_percent = 5
festival_stain_percent = 30
tiers = [
  { at_least = "30h", percent = 0 },
  { at_least = "12h", percent = 5 },
  { at_least = "4h", percent = 10 },
  { at_least = "0h", percent = 20 },
]
[set.change]
times = "once"
rounding = { step = 50, mode = "half_up" }
after_departure = "until_day_ends"
cheaper = "by_refund_tiers"
difference_percent_departed = 20
boarding_station = "kept"
destination = "free"
destination_at_least = "6h"
stain_at_least = "30h"
festival = "feast"
tiers = [
  { at_least = "12h", percent = 0 },
  { to_day = "not_later", percent = 0 },
  { at_least = "4h", to_day = "later", base = "lower", percent = 5 },
  { at_least = "0h", to_day = "later", base = "lower", percent = 15 },
  { when = "after_departure", to_day = "not_later", percent = 0 },
  { when = "after_departure", to_day = "later", base = "lower", percent = 40 },
]

[[set]]
id = 2
name = "second"
valid_from = 2026-11-23
[set.refund]
rounding = { step = 100, mode = "down" }
last_moment = "30min"
changed_tickets = "refused"
tiers = [
  { at_least = "6h", percent = 30 },
  { at_least = "0h", percent = 50 },
]
[set.change]
times = "any"
rounding = { step = 100, mode = "down" }
last_moment = "30min"
after_departure = "refused"
cheaper = "whole"
boarding_station = "free"
destination = "free"
tiers = [{ base = "old", percent = 15 }]
)";

namespace {

constexpr auto kChanged = 1;
constexpr auto kFromNearby = 2;
constexpr auto kIntoTheFeast = 4;
constexpr auto kHour = milliseconds{3'600'000};
constexpr auto kHalfAnHour = milliseconds{1'800'000};

std::int64_t to_half_yuan(std::int64_t price, std::int64_t percent) {
  return (price * percent + 2'500) / 5'000 * 50;
}
std::int64_t to_whole_yuan(std::int64_t price, std::int64_t percent) {
  return price * percent / 10'000 * 100;
}

std::int64_t first_percent(milliseconds left) {
  return left >= 30 * kHour ? 0 : left >= 12 * kHour ? 5 : left >= 4 * kHour ? 10 : 20;
}

std::optional<std::int64_t> first_refund_fee(plain_ticket const& t, instant now) {
  if (now >= t.departs) {
    return {};
  }
  auto percent = first_percent(t.departs - now);
  if ((t.marks & kFromNearby) != 0 && percent < 5) {
    percent = 5;
  }
  if ((t.marks & kIntoTheFeast) != 0) {
    percent = 30;
  }
  if (percent == 0) {
    return 0;
  }
  return std::min(std::max<std::int64_t>(to_half_yuan(t.price, percent), 200), t.price);
}

std::optional<std::int64_t> second_refund_fee(plain_ticket const& t, instant now) {
  if ((t.marks & kChanged) != 0 || t.departs - now < kHalfAnHour) {
    return {};
  }
  return to_whole_yuan(t.price, t.departs - now >= 6 * kHour ? 30 : 50);
}

std::optional<refusal_id> first_refusal(plain_ticket const& old,
                                        plain_ticket const& fresh,
                                        instant now) {
  if ((old.marks & kChanged) != 0) {
    return refusal_code::already_changed;
  }
  if (day_of(now) > day_of(old.departs)) {
    return refusal_code::change_too_late;
  }
  if (fresh.from != old.from) {
    return refusal_code::station_change_not_allowed;
  }
  if (fresh.to != old.to && old.departs - now < 6 * kHour) {
    return refusal_code::destination_change_too_late;
  }
  return {};
}

plain_change first_change(plain_ticket const& old, plain_ticket const& fresh, instant now) {
  auto out = plain_change{};
  out.refused = first_refusal(old, fresh, now);
  auto const left = old.departs - now;
  auto const gone = now >= old.departs;
  if (day_of(fresh.departs) > day_of(old.departs)) {
    auto const percent = gone ? 40 : left >= 12 * kHour ? 0 : left >= 4 * kHour ? 5 : 15;
    out.fee = to_half_yuan(std::min(old.price, fresh.price), percent);
  }
  if (fresh.price < old.price) {
    out.difference_fee = to_half_yuan(old.price - fresh.price, gone ? 20 : first_percent(left));
  }
  out.marks = old.marks | kChanged;
  if (left < 30 * kHour && fresh.departs - now >= 30 * kHour) {
    out.marks |= kFromNearby;
  }
  if (day_of(fresh.departs) == day_of(kStart) + 2) {
    out.marks |= kIntoTheFeast;
  }
  return out;
}

plain_change second_change(plain_ticket const& old, instant now) {
  auto out = plain_change{};
  if (old.departs - now < kHalfAnHour) {
    out.refused = refusal_code::change_too_late;
  }
  out.fee = to_whole_yuan(old.price, 15);
  out.marks = old.marks | kChanged;
  return out;
}

}  // namespace

std::uint16_t rules_sold_on(service_day day) {
  return day > day_of(kStart) ? 2 : 1;
}

std::optional<std::int64_t> plain_refund_fee(plain_ticket const& t, instant now) {
  if (now < t.free_until) {
    return 0;
  }
  return rules_sold_on(t.sold) == 1 ? first_refund_fee(t, now) : second_refund_fee(t, now);
}

plain_change change_cost_of(plain_ticket const& old, plain_ticket const& fresh, instant now) {
  if (now < old.free_until) {
    return {.refused = {}, .marks = old.marks};
  }
  return rules_sold_on(old.sold) == 1 ? first_change(old, fresh, now) : second_change(old, now);
}

}  // namespace chepiao::sim
