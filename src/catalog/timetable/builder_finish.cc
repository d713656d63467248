#include "catalog/timetable/builder.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/nothing_usable.h"
#include "catalog/timetable/position.h"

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

// Whether a number that was made of an id gives way to the one that passengers have seen. An id
// that looks like a train number is believed, unless nothing else about the train has changed.
bool keeps_number(unmatched_service const& next, service const& old, calendar const& old_days) {
  if (!next.number_from_id || next.run.kind != old.kind) {
    return false;
  }
  if (!next.run.number_assumed) {
    return same_calls(next.run.calls, old.calls) && same_days(next.days, old_days);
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

std::string const& timetable_builder::formation_name(run_draft const& draft) const {
  if (!draft.formation.empty()) {
    return draft.formation;
  }
  return catalog_.choose(draft.rule_kind.empty() ? draft.kind : draft.rule_kind, draft.number);
}

void timetable_builder::add_classes_in_use(std::vector<merged_run> const& runs) {
  auto formations = std::set<std::string_view>{};
  for (auto const& run : runs) {
    formations.insert(formation_name(drafts_[run.drafts.front()]));
  }
  auto codes = std::set<std::string>{};
  for (auto const name : formations) {
    for (auto& code : catalog_.classes_of(name)) {
      codes.insert(std::move(code));
    }
  }
  for (auto const& c : catalog_.classes()) {
    if (codes.contains(c.code) && !classes_added_.contains(c.code)) {
      add_class(c);
    }
  }
}

std::uint32_t timetable_builder::formation_index(std::string const& name, bool assumed) {
  auto const next = static_cast<std::uint32_t>(made_.formations.size());
  auto const [at, is_new] = formation_indices_.emplace(name + (assumed ? " assumed" : ""), next);
  if (is_new) {
    auto made = catalog_.build(
        name, [this](std::string_view code) { return class_ids_.find(code)->second; });
    made.assumed = assumed;
    made_.formations.push_back(std::move(made));
  }
  return at->second;
}

std::uint32_t timetable_builder::calendar_index(calendar const& c) {
  auto const next = static_cast<std::uint32_t>(made_.calendars.size());
  auto const [at, is_new] = calendar_indices_.emplace(text_of(c), next);
  if (is_new) {
    made_.calendars.push_back(c);
  }
  return at->second;
}

unmatched_service timetable_builder::service_from(merged_run const& run) {
  auto const& first = drafts_[run.drafts.front()];
  auto out = service{};
  out.kind = first.kind;
  out.route = first.route;
  out.formation =
      formation_index(formation_name(first), first.formation.empty() || first.formation_assumed);
  out.days = calendar_index(run.days);
  out.zone = first.zone;
  out.calls = first.calls;
  out.number_assumed = first.number_assumed;
  out.distance_usable = first.distance_usable;
  for (auto const i : run.drafts) {
    auto const& draft = drafts_[i];
    out.other_keys.push_back(draft.key);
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
  return {.run = std::move(out), .days = run.days, .number_from_id = first.number_from_id};
}

void timetable_builder::assign_ids(std::vector<unmatched_service>& services,
                                   import_report& report,
                                   service_day today) {
  auto const matches = previous_ != nullptr
                           ? match_services(services, *previous_, today)
                           : std::vector<std::optional<service_id>>(services.size());
  auto renamed = std::size_t{0};
  for (auto i = std::size_t{0}; i < services.size(); ++i) {
    auto& run = services[i].run;
    if (!matches[i]) {
      run.id = service_id{static_cast<std::uint32_t>(made_.services.size())};
      made_.services.emplace_back();
      continue;
    }
    auto const& old = previous_->services[position(*matches[i])];
    run.id = old.id;
    if (rule_ != merge_rule::none) {
      prefer_key(run, old.key);
    }
    renamed += run.key != old.key ? 1 : 0;
    if (!old.calls.empty() && keeps_number(services[i], old, previous_->calendars[old.days])) {
      run.numbers = old.numbers;
      run.number_assumed = old.number_assumed;
    }
  }
  if (renamed > 0) {
    report.note({"", 0, "trains_recognised",
                 fmt::format("{} trains have a new key and keep their sold seats", renamed)});
  }
}

// Merged trips may be measured apart. New trip ids must not choose another one, and so move prices.
void timetable_builder::keep_distances(merged_run const& run, service& made) const {
  auto const* const old = previous_ != nullptr ? previous_->find(made.id) : nullptr;
  for (auto const i : run.drafts) {
    auto const& draft = drafts_[i];
    if (old != nullptr && draft.distance_usable &&
        std::ranges::equal(draft.calls, old->calls, {}, &call::distance_m, &call::distance_m)) {
      made.calls = draft.calls;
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
  auto const runs = merge();
  add_classes_in_use(runs);
  report.services = 0;
  report.departures = 0;
  report.stop_times = 0;
  report.formations_assumed = false;
  draft_services_.resize(drafts_.size());
  auto services = std::vector<unmatched_service>{};
  services.reserve(runs.size());
  for (auto const& run : runs) {
    services.push_back(service_from(run));
  }
  assign_ids(services, report, today);
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    auto& made = services[i].run;
    keep_distances(runs[i], made);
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
  return std::move(made_);
}

std::optional<service_id> timetable_builder::service_of(std::string_view draft_key) const {
  auto const at = draft_keys_.find(draft_key);
  return at == draft_keys_.end() ? std::nullopt : std::optional{draft_services_.at(at->second)};
}

}  // namespace chepiao
