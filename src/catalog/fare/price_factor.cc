#include "catalog/fare/price_factor.h"

#include <algorithm>
#include <array>

#include "catalog/fare/rounding.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/name_pattern.h"

namespace chepiao {
namespace {

bool fits_text(std::vector<std::string> const& patterns, std::string const& text) {
  return patterns.empty() || std::ranges::any_of(patterns, [&](std::string const& pattern) {
           return fits_pattern(pattern, text);
         });
}

bool fits_numbers(fare_multiplier const& m, service const& s) {
  return m.numbers.empty() ||
         std::ranges::any_of(s.numbers, [&](auto const& n) { return fits_text(m.numbers, n); });
}

bool needs_the_sale(fare_multiplier const& m) {
  return !m.travel.empty() || m.weekdays != 0x7F || !m.days_ahead.all() || !m.load_permille.all();
}

bool fits_sale(fare_multiplier const& m, fare_journey const& j, factor_moment const& moment) {
  if (!needs_the_sale(m)) {
    return true;
  }
  if (!j.day || !moment.sold_on) {
    return false;
  }
  auto const day = *j.day;
  auto const in_season = m.travel.empty() || std::ranges::any_of(m.travel, [&](day_range const& r) {
                           return r.from <= day && day <= r.until;
                         });
  auto const on_weekday = ((m.weekdays >> weekday(day)) & 1U) != 0;
  return in_season && on_weekday && m.days_ahead.has(day - *moment.sold_on) &&
         m.load_permille.has(moment.load_permille);
}

bool fits(fare_multiplier const& m, fare_journey const& j, factor_moment const& moment) {
  auto const& call = j.run.calls[std::to_underlying(j.from)];
  auto const leaves = call.departs_s != kNoTime ? call.departs_s : call.arrives_s;
  return fits_kinds(m.kinds, j.run) && fits_numbers(m, j.run) &&
         (m.classes.empty() || std::ranges::count(m.classes, j.place_class) > 0) &&
         m.departs_s.has(leaves % 86'400) && fits_sale(m, j, moment);
}

}  // namespace

minor_units with_factors(tariff const& prices,
                         fare_journey const& j,
                         factor_moment const& moment,
                         fare_amount on,
                         minor_units amount) {
  auto used = std::array<std::string const*, kMultiplierGroupsMax>{};
  auto groups = std::size_t{0};
  auto factor = std::int64_t{1};
  auto divisor = std::int64_t{1};
  for (auto const& m : prices.multipliers) {
    auto const is_same = [&](std::string const* group) { return *group == m.group; };
    auto const* const begin = used.data();
    if (m.on != on || groups == used.size() || std::any_of(begin, begin + groups, is_same) ||
        !fits(m, j, moment)) {
      continue;
    }
    used[groups++] = &m.group;
    if (j.trace != nullptr) {
      j.trace->multipliers.push_back(&m);
    }
    factor *= m.permille;
    divisor *= 1000;
  }
  return groups == 0 ? amount : rounded_share(amount, factor, divisor, prices.executed.round);
}

minor_units bounded_executed(executed_rules const& rules,
                             minor_units public_price,
                             minor_units executed) {
  auto const at = [&](std::int32_t percent) {
    return rounded_share(public_price, percent, 100, rules.round);
  };
  return std::min(std::max(executed, at(rules.floor_percent)), at(rules.cap_percent));
}

}  // namespace chepiao
