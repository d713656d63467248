#include "catalog/timetable/builder.h"

#include <algorithm>
#include <numeric>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/departure_map.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/night_services.h"
#include "catalog/timetable/nothing_usable.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {
namespace {

// How many runs with the same calls a draft is compared with. Real feeds have a handful; a hostile
// one could make the merge quadratic.
constexpr auto kAlikeMax = std::size_t{16};

// Distances do not make another train: two numbers of one run are often measured apart.
bool same_calls(std::vector<call> const& a, std::vector<call> const& b) {
  return std::ranges::equal(a, b, [](call const& x, call const& y) {
    return x.at == y.at && x.arrives_s == y.arrives_s && x.departs_s == y.departs_s &&
           x.boards == y.boards && x.alights == y.alights;
  });
}

std::uint64_t hash_of(std::vector<call> const& calls) {
  auto hash = std::uint64_t{0xCBF29CE484222325ULL};
  auto const add = [&hash](std::uint64_t word) { hash = (hash ^ word) * 0x100000001B3ULL; };
  for (auto const& c : calls) {
    add(std::to_underlying(c.at));
    add(static_cast<std::uint32_t>(c.arrives_s));
    add(static_cast<std::uint32_t>(c.departs_s));
  }
  return hash;
}

std::string text_of(calendar const& c) {
  auto out = fmt::format("{} {} {}", c.weekdays, c.from.days, c.until.days);
  for (auto const day : c.added) {
    out += fmt::format(" +{}", day.days);
  }
  for (auto const day : c.removed) {
    out += fmt::format(" -{}", day.days);
  }
  return out + '/' + c.name;
}

// "K9" before "K10".
bool number_less(std::string const& a, std::string const& b) {
  return std::pair{a.size(), std::string_view{a}} < std::pair{b.size(), std::string_view{b}};
}

// Makes `key` the service's key, if it is one of its others: a new number must not rename a run.
void prefer_key(service& run, std::string const& key) {
  if (auto const at = std::ranges::find(run.other_keys, key); at != run.other_keys.end()) {
    std::swap(run.key, *at);
    std::ranges::sort(run.other_keys);
  }
}

// A feed that is published every night moves its first and last day along.
// A calendar that is split into periods keeps only some of its days.
bool has_no_new_days(calendar const& a, calendar const& b, service_day today) {
  constexpr auto kDays = 60;
  auto const days = std::views::iota(0, kDays);
  return same_days(a, b) ||
         (days_running(a, today, kDays) > 0 && std::ranges::all_of(days, [&](int i) {
            return !a.runs_on(today + i) || b.runs_on(today + i);
          }));
}

// Whether the numbers that passengers have seen stay. A number that was made of an id gives way to
// them. An id that looks like a train number is believed, unless nothing else has changed and
// the feed no longer has the old number.
bool keeps_number(unmatched_service const& next,
                  service const& old,
                  calendar const& old_days,
                  bool is_number_in_use,
                  service_day today) {
  if (old.numbers.size() > 1 && next.run.numbers.size() == 1 &&
      next.run.numbers.front() == fmt::format("{}", fmt::join(old.numbers, "/"))) {
    return true;  // GTFS has one field for all of them
  }
  if (!next.number_from_id) {
    return false;
  }
  if (!next.run.number_assumed) {
    return !is_number_in_use && have_same_times(next.run.calls, old.calls) &&
           has_no_new_days(next.days, old_days, today);
  }
  // The number of a frequency-based trip ends in its departure time.
  auto const departs_s = old.calls.front().departs_s;
  return next.run.calls.front().departs_s == departs_s ||
         !old.numbers.front().ends_with(
             fmt::format(" {:02}:{:02}", departs_s / 3600, departs_s / 60 % 60));
}

}  // namespace

bool timetable_builder::can_join(merged_run const& run, run_draft const& draft) const {
  auto const& first = drafts_[run.drafts.front()];
  if (first.zone != draft.zone || first.formation != draft.formation ||
      !same_calls(first.calls, draft.calls)) {
    return false;
  }
  switch (rule_) {
    case merge_rule::none:
      return false;
    case merge_rule::numbers_of_one_run:
      return same_days(run.days, draft.days);
    case merge_rule::days_of_one_run:
      return first.group == draft.group && !have_common_day(run.days, draft.days);
  }
  return false;
}

std::vector<timetable_builder::merged_run> timetable_builder::merge() const {
  auto runs = std::vector<merged_run>{};
  auto by_calls = std::map<std::uint64_t, std::vector<std::size_t>>{};
  // By their days, so that the keys do not decide which of two overlapping drafts joins a third.
  auto order = std::vector<std::uint32_t>(drafts_.size());
  std::iota(order.begin(), order.end(), 0U);
  std::ranges::stable_sort(order, std::ranges::greater{}, [this](std::uint32_t i) {
    auto const& days = drafts_[i].days;
    return std::tie(days.from, days.until, days.weekdays, days.added, days.removed);
  });
  for (auto const i : order) {
    auto const& draft = drafts_[i];
    auto& alike = by_calls[hash_of(draft.calls)];
    auto joined = false;
    for (auto const at : alike) {
      if (!can_join(runs[at], draft)) {
        continue;
      }
      if (auto const days = union_of(runs[at].days, draft.days)) {
        runs[at].days = *days;
        runs[at].drafts.push_back(i);
        joined = true;
        break;
      }
    }
    if (!joined) {
      if (alike.size() < kAlikeMax) {
        alike.push_back(runs.size());
      }
      runs.push_back({{i}, draft.days});
    }
  }
  for (auto& run : runs) {
    std::ranges::sort(run.drafts);
  }
  std::ranges::sort(runs, {}, [](merged_run const& run) { return run.drafts.front(); });
  return runs;
}

std::uint32_t timetable_builder::calendar_index(calendar const& c) {
  auto const next = static_cast<std::uint32_t>(made_.calendars.size());
  auto const [at, is_new] = calendar_indices_.emplace(text_of(c), next);
  if (is_new) {
    made_.calendars.push_back(c);
  }
  return at->second;
}

unmatched_service timetable_builder::service_from(merged_run const& run, service_day today) {
  auto const& first = drafts_[run.drafts.front()];
  auto out = service{};
  out.kind = first.kind;
  out.route = first.route;
  out.direction = first.direction;
  out.headsign = first.headsign;
  out.is_extra = first.is_extra;
  out.mode = first.mode;
  out.days = calendar_index(run.days);
  out.zone = first.zone;
  out.calls = first.calls;
  out.number_assumed = first.number_assumed;
  out.distance_usable = first.distance_usable;
  for (auto const i : run.drafts) {
    auto const& draft = drafts_[i];
    out.other_keys.push_back(draft.key);
    out.stop_numbers.insert(draft.stop_numbers.begin(), draft.stop_numbers.end());
    if (!out.distance_usable && draft.distance_usable) {
      out.calls = draft.calls;
      out.distance_usable = true;
    }
    if (!first.number_assumed) {
      out.numbers.push_back(draft.number);
      out.numbers.insert(out.numbers.end(), draft.more_numbers.begin(), draft.more_numbers.end());
    }
  }
  if (first.number_assumed) {
    out.numbers.push_back(first.number);
  }
  std::ranges::sort(out.numbers, number_less);
  auto const doubles = std::ranges::unique(out.numbers);
  out.numbers.erase(doubles.begin(), doubles.end());
  auto const lowest = std::ranges::min_element(out.other_keys);
  out.key = std::move(*lowest);
  out.other_keys.erase(lowest);
  out.other_keys.insert(out.other_keys.end(), first.other_keys.begin(), first.other_keys.end());
  std::ranges::sort(out.other_keys);
  return {.run = std::move(out),
          .days = run.days,
          .number_from_id = first.number_from_id,
          .day_start = service_day_start(*find_zone(made_.zones[first.zone]), today)};
}

void timetable_builder::assign_ids(std::span<merged_run> runs,
                                   std::span<unmatched_service> services,
                                   import_report& report,
                                   service_day today) {
  auto const new_id = [this] {
    made_.services.emplace_back();
    return service_id{static_cast<std::uint32_t>(made_.services.size() - 1)};
  };
  auto const matches = previous_ != nullptr ? match_services(services, *previous_, today)
                                            : std::vector<service_match>(services.size());
  for (auto i = std::size_t{0}; i < services.size(); ++i) {
    if (auto const same = matches[i].same;
        same && services[i].run.numbers == previous_->services[position(*same)].numbers) {
      confirmed_numbers_.insert(*same);
    }
  }
  auto renamed = std::size_t{0};
  for (auto i = std::size_t{0}; i < services.size(); ++i) {
    auto& run = services[i].run;
    auto const [same, split_from] = matches[i];
    run.id = same ? *same : new_id();
    if (!same && !split_from) {
      continue;
    }
    auto const& old = previous_->services[position(same ? *same : *split_from)];
    if (same && rule_ != merge_rule::none) {
      prefer_key(run, old.key);
    }
    renamed += same && run.key != old.key ? 1 : 0;
    if (old.calls.empty()) {
      continue;
    }
    runs[i].old = &old;
    if (keeps_setup_ && !run.mode) {
      run.mode = old.mode;
    }
    auto const aligned = aligned_with(services[i], old, *previous_, today);
    if (keeps_number(aligned ? aligned->next : services[i], old, previous_->calendars[old.days],
                     confirmed_numbers_.contains(old.id), today)) {
      run.numbers = old.numbers;
      run.number_assumed = old.number_assumed;
    }
    if (same && aligned && aligned->days_later != 0) {
      run.id = new_id();
      made_.services[position(old.id)].key = predecessor_key(run.key, old.id);
      heirs_.emplace(old.id, service_heir{run.id, aligned->days_later});
    }
  }
  if (renamed > 0) {
    report.note({"", 0, "trains_recognised",
                 fmt::format("{} services have a new key and keep their sold seats", renamed)});
  }
}

// A service that takes over departures is otherwise treated like the one that had them.
void timetable_builder::hand_over_days(std::span<merged_run> runs,
                                       std::span<unmatched_service> services,
                                       service_day today) {
  if (previous_ == nullptr) {
    return;
  }
  map_departures(services, *previous_, today, heirs_);
  auto predecessors = std::map<service_id, std::vector<service_heirs::value_type const*>>{};
  for (auto const& each : heirs_) {
    predecessors[each.second.id].push_back(&each);
  }
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    auto& run = services[i].run;
    auto const found = predecessors.find(run.id);
    if (found == predecessors.end()) {
      continue;
    }
    if (runs[i].old == nullptr) {
      runs[i].old = previous_->find(found->second.front()->first);
      run.mode = keeps_setup_ && !run.mode ? runs[i].old->mode : run.mode;
    }
    auto const& old = *runs[i].old;
    // The days that it takes over from other periods of the same train are not new.
    auto rest = services[i];
    for (auto const* const each : found->second) {
      if (auto days = each->second.days; days && each->first != old.id) {
        days->first = days->first + each->second.days_later;
        rest.days = without_days(rest.days, *days);
      }
    }
    auto const aligned = aligned_with(rest, old, *previous_, today);
    if (!old.is_extra && !old.is_own &&
        keeps_number(aligned ? aligned->next : rest, old, previous_->calendars[old.days],
                     confirmed_numbers_.contains(old.id), today)) {
      run.numbers = old.numbers;
      run.number_assumed = old.number_assumed;
    }
  }
}

// Keys stay unique when another train has taken that of a withdrawn one.
void timetable_builder::rename_withdrawn_keys() {
  for (auto& s : made_.services) {
    while (s.calls.empty() && draft_keys_.contains(s.key)) {
      s.key += fmt::format("~{}", std::to_underlying(s.id));
    }
  }
}

timetable timetable_builder::finish(import_report& report, service_day today, int presale_days) {
  for (auto const& note : catalog_.notes()) {
    report.note(note);
  }
  if (drafts_.empty()) {
    throw nothing_usable(report);
  }
  auto runs = merge();
  report.services = 0;
  report.departures = 0;
  report.stop_times = 0;
  report.formations_assumed = false;
  draft_services_.resize(drafts_.size());
  auto services = std::vector<unmatched_service>{};
  services.reserve(runs.size());
  for (auto const& run : runs) {
    services.push_back(service_from(run, today));
  }
  assign_ids(runs, services, report, today);
  hand_over_days(runs, services, today);
  assign_lines(runs, services);
  choose_formations(runs);
  add_formations(runs, services);
  keep_kinds(runs, services);
  keep_distances(runs, services);
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    auto& made = services[i].run;
    made.keeps_clock_time = !made.is_extra && needs_clock_time(made, made_.zones[made.zone]);
    for (auto const draft : runs[i].drafts) {
      draft_services_[draft] = made.id;
    }
    auto const days = days_running(made_.calendars[made.days], today, presale_days);
    report.departures += static_cast<std::uint64_t>(days);
    report.formations_assumed |= made_.formations[made.formation].assumed;
    made_.services[position(made.id)] = std::move(made);
  }
  rename_withdrawn_keys();
  for (auto const& draft : drafts_) {
    report.stop_times += draft.calls.size();
    report.services += 1 + draft.more_numbers.size();
  }
  report.runs = runs.size();
  report.stops = static_cast<std::uint64_t>(std::ranges::count(station_added_, true));
  made_.build_index();
  auto const none = timetable{};
  assign_lasting_keys(made_, previous_ != nullptr ? *previous_ : none, heirs_, today);
  return std::move(made_);
}

std::optional<service_id> timetable_builder::service_of(std::string_view draft_key) const {
  auto const at = draft_keys_.find(draft_key);
  return at == draft_keys_.end() ? std::nullopt : std::optional{draft_services_.at(at->second)};
}

}  // namespace chepiao
