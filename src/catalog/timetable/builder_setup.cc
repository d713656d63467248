// The builder's part in giving services their formations, and in keeping what a source does not
// say about them.

#include <algorithm>
#include <set>
#include <utility>

#include "catalog/timetable/builder.h"
#include "catalog/timetable/line_matching.h"
#include "catalog/timetable/night_services.h"

namespace chepiao {
namespace {

// What the services of one line have in common.
std::string const& line_name_of(run_draft const& draft) {
  return draft.route.empty() ? draft.kind : draft.route;
}

// Otherwise it is that of its line.
bool has_own_kind(timetable const& schedule, service const& run) {
  auto const* const route = schedule.route_of(run);
  return !run.kind.empty() && (route != nullptr ? route->kind != run.kind : !is_from_gtfs(run));
}

using segment_lengths = std::map<std::pair<station_id, station_id>, std::int32_t>;

segment_lengths lengths_in(timetable const& schedule) {
  auto out = segment_lengths{};
  for (auto const& run : schedule.services) {
    for (auto i = std::size_t{1}; run.distance_usable && i < run.calls.size(); ++i) {
      out.emplace(std::pair{run.calls[i - 1].at, run.calls[i].at},
                  run.calls[i].distance_m - run.calls[i - 1].distance_m);
    }
  }
  return out;
}

// Segments that are not known in either direction keep their estimate, if there is one.
void measure_by(segment_lengths const& known, service& run) {
  auto calls = run.calls;
  calls.front().distance_m = 0;
  for (auto i = std::size_t{1}; i < calls.size(); ++i) {
    auto found = known.find({calls[i - 1].at, calls[i].at});
    found = found != known.end() ? found : known.find({calls[i].at, calls[i - 1].at});
    if (found == known.end() && !run.distance_usable) {
      return;
    }
    calls[i].distance_m =
        calls[i - 1].distance_m + (found != known.end()
                                       ? found->second
                                       : run.calls[i].distance_m - run.calls[i - 1].distance_m);
  }
  run.calls = std::move(calls);
  run.distance_usable = true;
}

}  // namespace

void timetable_builder::assign_lines(std::span<merged_run const> runs,
                                     std::span<unmatched_service> services) {
  auto described = std::exchange(made_.routes, {});
  auto recognised = std::vector<recognised_service>{};
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    auto const& run = services[i].run;
    made_.routes.insert(described.extract(run.route));
    if (keeps_setup_ && previous_->routes.contains(run.route)) {
      auto route = previous_->routes.at(run.route);
      route.carrier.clear();  // as if the source had described it
      made_.routes.try_emplace(run.route, std::move(route));
    }
    recognised.push_back({&run, runs[i].old});
  }
  if (previous_ == nullptr) {
    return;
  }
  match_lines(made_, recognised, *previous_);
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    if (auto& run = services[i].run; drafts_[runs[i].drafts.front()].kind_assumed) {
      auto const* const route = made_.route_of(run);
      run.kind = route != nullptr ? route->kind : run.kind;
    }
  }
}

void timetable_builder::choose_formations(std::span<merged_run> runs) const {
  auto const rules_decide = catalog_.has_own_rules();
  auto const kept_formation = [&](merged_run const& run) {
    auto const* const old = keeps_setup_ && run.old != nullptr && !run.old->is_extra
                                ? &previous_->formation_of(*run.old)
                                : nullptr;
    return old != nullptr && catalog_.has(old->name) ? old : nullptr;
  };
  // A new train gets the smallest vehicle of its line, so that no seat is sold that may not exist.
  auto smallest = std::map<std::string_view, formation const*>{};
  for (auto const& run : runs) {
    if (auto const* const old = kept_formation(run); old != nullptr && !old->assumed) {
      auto& known =
          smallest.try_emplace(line_name_of(drafts_[run.drafts.front()]), old).first->second;
      known = old->seat_count() < known->seat_count() ? old : known;
    }
  }
  for (auto& run : runs) {
    auto const& draft = drafts_[run.drafts.front()];
    auto const is_named = !draft.formation.empty();
    run.formation =
        is_named
            ? draft.formation
            : catalog_.choose(draft.rule_kind.empty() ? draft.kind : draft.rule_kind, draft.number);
    run.formation_assumed = !is_named || draft.formation_assumed;
    auto const is_open = !is_named && !rules_decide;
    auto const* old = kept_formation(run);
    if (auto const sibling = smallest.find(line_name_of(draft));
        old == nullptr && is_open && sibling != smallest.end()) {
      old = sibling->second;
    }
    if (old != nullptr && run.formation_assumed && (is_open || !old->assumed)) {
      run.formation = old->name;
      run.formation_assumed = old->assumed;
    }
  }
}

void timetable_builder::add_classes_of(std::span<std::string const> formations) {
  auto codes = std::set<std::string>{};
  for (auto const& name : formations) {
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

void timetable_builder::add_formations(std::span<merged_run const> runs,
                                       std::span<unmatched_service> services) {
  auto used = std::set<std::string>{};
  for (auto const& run : runs) {
    used.insert(run.formation);
  }
  add_classes_of(std::vector<std::string>{used.begin(), used.end()});
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    services[i].run.formation = formation_index(runs[i].formation, runs[i].formation_assumed);
  }
  auto const spares = catalog_.spares(made_.place_classes);
  add_classes_of(spares);
  for (auto const& name : spares) {
    if (!used.contains(name)) {
      formation_index(name, false);
    }
  }
}

// Fares, rules and quotas select services by their kind.
void timetable_builder::keep_kinds(std::span<merged_run const> runs,
                                   std::span<unmatched_service> services) const {
  auto by_route = std::map<std::string_view, std::string_view>{};
  for (auto const& run : runs) {
    if (keeps_setup_ && run.old != nullptr && has_own_kind(*previous_, *run.old)) {
      by_route.emplace(drafts_[run.drafts.front()].route, run.old->kind);
    }
  }
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    auto const& draft = drafts_[runs[i].drafts.front()];
    auto const* const old = runs[i].old;
    auto const sibling = by_route.find(draft.route);
    if (!draft.kind_assumed || sibling == by_route.end()) {
      continue;
    }
    if (old == nullptr || has_own_kind(*previous_, *old)) {
      services[i].run.kind = old != nullptr ? old->kind : sibling->second;
    }
  }
}

// Prices depend on distances, which therefore change only when a source states others.
void timetable_builder::keep_distances(std::span<merged_run const> runs,
                                       std::span<unmatched_service> services) const {
  auto lengths = std::optional<segment_lengths>{};
  for (auto i = std::size_t{0}; i < runs.size(); ++i) {
    auto& made = services[i].run;
    auto const* const old = runs[i].old;
    auto is_stated = false;
    for (auto const index : runs[i].drafts) {
      auto const& draft = drafts_[index];
      is_stated |= !draft.distances_assumed && draft.calls.back().distance_m != kNoDistance;
      // Merged trips may be measured apart, and new trip ids must not choose another one.
      if (old != nullptr && draft.distance_usable &&
          std::ranges::equal(draft.calls, old->calls, {}, &call::distance_m, &call::distance_m)) {
        made.calls = draft.calls;
      }
    }
    if (is_stated || !keeps_setup_ || (old != nullptr && !old->distance_usable)) {
      continue;
    }
    if (old != nullptr && std::ranges::equal(made.calls, old->calls, {}, &call::at, &call::at)) {
      for (auto stop = std::size_t{0}; stop < made.calls.size(); ++stop) {
        made.calls[stop].distance_m = old->calls[stop].distance_m;
      }
      made.distance_usable = true;
    } else {
      measure_by(lengths ? *lengths : lengths.emplace(lengths_in(*previous_)), made);
    }
  }
}

}  // namespace chepiao
