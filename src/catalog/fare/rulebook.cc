#include "catalog/fare/rulebook.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "catalog/fare/builtin_rules.toml.h"
#include "catalog/fare/rulebook_reader.h"
#include "catalog/fare/whole_text.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/name_pattern.h"
#include "platform/base/check.h"

namespace chepiao {
namespace {

bool fits_one(std::vector<std::string> const& patterns, std::span<std::string const> texts) {
  return patterns.empty() || std::ranges::any_of(patterns, [&](std::string const& pattern) {
           return std::ranges::any_of(
               texts, [&](std::string const& text) { return fits_pattern(pattern, text); });
         });
}

bool fits_stations(rule_selector const& s, station_id from, station_id to) {
  auto const touches = s.stations.has(from) || s.stations.has(to);
  auto const joins = std::ranges::any_of(s.pairs, [&](rule_selector::pair const& pair) {
    return from != to && pair.ends.has(from) && pair.ends.has(to);
  });
  return (s.stations.codes.empty() || touches) && (s.pairs.empty() || joins);
}

bool covers(day_range const& days, service_day day) {
  return days.from <= day && day <= days.until;
}

void bind_stations(station_list& list, timetable const& schedule) {
  list.ids.clear();
  for (auto const& code : list.codes) {
    if (auto const id = schedule.station_by_code(code)) {
      list.ids.push_back(*id);
    }
  }
}

void bind_moment(last_moment& until, timetable const& schedule) {
  for (auto& exception : until.exceptions) {
    bind_stations(exception.boarding, schedule);
  }
}

bool same_but_for_the_end(after_sale_rules const& a, after_sale_rules const& b) {
  return a.name == b.name && a.sold.from == b.sold.from && a.selector == b.selector &&
         a.refund == b.refund && a.change == b.change;
}

}  // namespace

after_sale_rules const* rulebook::find(rule_set_id id) const {
  auto const found = std::ranges::find(sets, id, &after_sale_rules::id);
  return found == sets.end() ? nullptr : &*found;
}

after_sale_rules const& rulebook::choose(service const& s,
                                         station_id from,
                                         station_id to,
                                         service_day sale_day,
                                         timetable const&,
                                         std::string_view channel,
                                         std::string_view product) const {
  auto const fits = [&](after_sale_rules const& set) {
    auto const& wanted = set.selector;
    return covers(set.sold, sale_day) && (wanted.channel.empty() || wanted.channel == channel) &&
           fits_kinds(wanted.kinds, s) && fits_one(wanted.numbers, s.numbers) &&
           fits_stations(wanted, from, to);
  };
  for (auto const& set : sets) {
    if (std::ranges::count(set.selector.products, product) > 0 && fits(set)) {
      return set;
    }
  }
  auto const* last_for_all = static_cast<after_sale_rules const*>(nullptr);
  for (auto const& set : sets) {
    auto const& wanted = set.selector;
    if (wanted.products.empty() && fits(set)) {
      return set;
    }
    if (wanted.fits_all() && (last_for_all == nullptr || last_for_all->sold.from < set.sold.from)) {
      last_for_all = &set;
    }
  }
  CHECK(last_for_all != nullptr);
  return *last_for_all;
}

void rulebook::bind(timetable const& schedule) {
  for (auto& set : sets) {
    bind_stations(set.selector.stations, schedule);
    for (auto& pair : set.selector.pairs) {
      bind_stations(pair.ends, schedule);
    }
    bind_moment(set.refund.until, schedule);
    bind_moment(set.change.until, schedule);
    auto const periods = festivals.find(set.change.festival);
    set.festival_periods = periods == festivals.end() ? std::vector<day_range>{} : periods->second;
  }
}

rulebook rulebook::built_in() {
  return rulebook_reader{"the built-in rules"}.read(kBuiltinRules);
}

rulebook rulebook::parse(std::string_view toml, std::string const& name) {
  return rulebook_reader{name}.read(toml);
}

rulebook rulebook::load(std::filesystem::path const& file) {
  return parse(whole_text(file, "bad_rules"), file.filename().string());
}

std::vector<std::string> rulebook_conflicts(rulebook const& previous,
                                            rulebook const& next,
                                            service_day today) {
  auto conflicts = std::vector<std::string>{};
  for (auto const& old : previous.sets) {
    if (old.sold.from > today) {
      continue;
    }
    auto const what = fmt::format("set {} ({})", std::to_underlying(old.id), old.name);
    auto const* const now = next.find(old.id);
    if (now == nullptr) {
      conflicts.push_back(what + " was in force and is missing: keep it and set its valid_until");
    } else if (!same_but_for_the_end(old, *now)) {
      conflicts.push_back(what +
                          " was in force and differs: tickets were sold under it; give the "
                          "new rules an id of their own");
    } else if (now->sold.until != old.sold.until &&
               std::min(now->sold.until, old.sold.until) < today + -1) {
      conflicts.push_back(what + " would end or go on at a day that is over");
    }
  }
  return conflicts;
}

}  // namespace chepiao
