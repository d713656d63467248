#include "catalog/bundle/merged_services.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/bundle/carried_services.h"
#include "catalog/bundle/merged_calls.h"
#include "catalog/bundle/service_days.h"
#include "catalog/bundle/service_edits.h"
#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/departure_map.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/night_services.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/transfer_table.h"
#include "catalog/timetable/zone_time.h"

namespace chepiao {
namespace {

// One changed service in the days and clock of the imported service that runs it now.
struct service_edit {
  source_service base;
  service own;
  calendar own_days;
};

class service_merger {
 public:
  service_merger(timetable& imported,
                 service_merge const& with,
                 service_heirs& heirs,
                 import_report& report)
      : imported_{imported}, with_{with}, heirs_{heirs}, report_{report} {}

  void merge() {
    keep_apart();
    source_calendars_ = imported_.calendars;
    for (auto const& [id, base] : with_.in_force.edited_services) {
      merge_service(id, base);
    }
    for (auto const& old : with_.in_force.services) {
      if (old.is_own && !with_.is_same_source && imported_.find(old.id) != nullptr) {
        entry(old.id).is_own = true;
      }
    }
    drop_transfers(imported_, rerouted_);
  }

 private:
  service& entry(service_id id) { return imported_.services[position(id)]; }
  bool is_edited(service_id id) const { return with_.in_force.edited_services.contains(id); }

  void set_days(service& run, calendar days) {
    set_service_days(imported_, run, std::move(days), {});
  }

  // A change must neither spread to the days of another service nor be lost among them. So days do
  // not pass between two services if one of them was changed.
  void keep_apart() {
    auto predecessors = std::map<service_id, std::vector<service_id>>{};
    for (auto const& [old, heir] : heirs_) {
      predecessors[heir.id].push_back(old);
    }
    for (auto& [old, heir] : heirs_) {
      auto all = predecessors[heir.id];
      if (with_.source.find(heir.id) != nullptr) all.insert(all.begin(), heir.id);
      auto const& was = with_.source.services[position(old)];
      if (!heir.days || all.front() == old || was.is_extra || was.is_own || was.is_disputed ||
          (!is_edited(old) && !is_edited(all.front()))) {
        continue;
      }
      auto days = *heir.days;
      days.first = days.first + heir.days_later;
      auto part = entry(heir.id);
      set_days(entry(heir.id), without_days(imported_.calendars[part.days], days));
      // Its own id is not free for days that are counted anew.
      part.id = heir.days_later == 0 ? old : heir.id;
      part.is_own = false;
      copy_lasting_keys(was, part);
      heir.id = carry_service(imported_, imported_, std::move(part), calendar_of(days));
    }
  }

  std::vector<service_heir> targets_of(service_id id) const {
    auto out = std::vector<service_heir>{{.id = id}};
    for (auto [heir, end] = heirs_.equal_range(id); heir != end; ++heir) {
      if (std::ranges::count(out, heir->second.id, &service_heir::id) == 0)
        out.push_back(heir->second);
    }
    std::erase_if(out, [this](auto const& each) { return imported_.find(each.id) == nullptr; });
    return out;
  }

  // A source that takes up a large change is not recognised by what it had before.
  std::vector<service_heir> caught_up_with(service const& own) {
    for (auto& run : imported_.services) {
      if (!run.calls.empty() && with_.source.find(run.id) == nullptr &&
          have_same_times(run.calls, own.calls) &&
          have_common_day(imported_.calendars[run.days], with_.in_force.calendars[own.days])) {
        copy_lasting_keys(own, run);
        return {heirs_.emplace(own.id, service_heir{.id = run.id})->second};
      }
    }
    return {};
  }

  void merge_service(service_id id, source_service const& base) {
    auto const* const own = with_.in_force.find(id);
    auto targets = targets_of(id);
    if (own == nullptr) {
      return keep_deleted(base, targets);
    }
    targets = targets.empty() ? caught_up_with(*own) : targets;
    auto const& own_days = with_.in_force.calendars[own->days];
    auto added = days_around(own_days, with_.today);
    added.bits &= ~days_around(base.days, with_.today).bits;
    for (auto const& each : targets) {
      days_around(imported_.calendars[entry(each.id).days], with_.today).each([&](service_day day) {
        added.set(day + -each.days_later, false);
      });
    }
    if (targets.empty()) {
      return keep_dropped(*own, base, added);
    }
    for (auto const& each : targets) {
      auto const edit = aligned({base, *own, own_days}, each);
      auto const more = shifted(calendar_of(std::exchange(added, {})), each.days_later);
      merge_into(entry(each.id), edit, more.added, targets.size() == 1);
    }
  }

  void keep_deleted(source_service const& base, std::span<service_heir const> targets) {
    if (targets.empty() && !with_.is_same_source) {
      imported_.edited_services.emplace(base.run.id, base);
    }
    for (auto const& each : targets) {
      auto& run = entry(each.id);
      withdraw(run, source_form_of(imported_, run, imported_.calendars[run.days]));
    }
  }

  void withdraw(service& run, source_service source) {
    imported_.edited_services[run.id] = std::move(source);
    rerouted_.insert(run.id);
    run = withdrawn_service(imported_, run);
  }

  // Selling a bus that does not run is worse than losing a change to it.
  void keep_dropped(service own, source_service const& base, day_set const& added) {
    if (next_running_day(base.days, with_.today)) {
      note_conflict(own, "the source no longer has it, so only days that were added stay");
    }
    if (next_running_day(calendar_of(added), with_.today)) {
      own.is_own = true;
      carry_service(imported_, with_.in_force, std::move(own), calendar_of(added));
    }
  }

  service_edit aligned(service_edit edit, service_heir const& target) {
    auto const start = [this](std::string const& zone) {
      return service_day_start(*find_zone(zone), with_.today);
    };
    auto const clock_shift = start(edit.base.zone) - start(imported_.zones[entry(target.id).zone]);
    auto const shift_s =
        static_cast<std::int32_t>(std::chrono::floor<seconds>(clock_shift).count()) -
        (target.days_later * kDayLengthS);
    if (shift_s != 0) {
      shift_times(edit.base.run.calls, shift_s);
      shift_times(edit.own.calls, shift_s);
      edit.base.days = shifted(edit.base.days, target.days_later);
      edit.own_days = shifted(edit.own_days, target.days_later);
      if (target.days_later != 0) edit.own_days.name.clear();
    }
    return edit;
  }

  void merge_into(service& run,
                  service_edit const& edit,
                  std::span<service_day const> added_days,
                  bool is_only_target) {
    auto const next_days =
        (run.days < source_calendars_.size() ? source_calendars_ : imported_.calendars)[run.days];
    auto next = source_form_of(imported_, run, next_days);
    auto conflicts = merge_details(run, edit, next);
    if (!merge_stops(run, edit)) conflicts.emplace_back("stops or times");
    if (!same_days(edit.own_days, edit.base.days)) {
      set_days(run, merged_days(edit, next_days, added_days, is_only_target));
      if (ended_on(edit.base.days, edit.own_days) &&
          !next_running_day(imported_.calendars[run.days], with_.today + -day_set::kDaysBack)) {
        return withdraw(run, std::move(next));  // an empty calendar would not say that it has ended
      }
    }
    next.conflict_on = conflicts.empty() ? edit.base.conflict_on : with_.today;
    if (!conflicts.empty()) {
      note_conflict(run, fmt::format("the source changed its {} too", fmt::join(conflicts, ", ")));
    }
    if (differs_from_source(imported_, run, imported_.calendars[run.days], next)) {
      imported_.edited_services[run.id] = std::move(next);
    } else if (!with_.is_same_source) {
      (imported_.edited_services[run.id] = edit.base).run.id = run.id;
    }
  }

  calendar merged_days(service_edit const& edit,
                       calendar const& next,
                       std::span<service_day const> added,
                       bool is_only_target) const {
    auto const& own = edit.own_days;
    if (is_only_target && is_shared(own) && own.name != next.name) {
      return shared_or_same(imported_, own);  // it was moved to that calendar, and follows it
    }
    if (is_only_target && (same_days(next, edit.base.days) || same_days(next, own))) {
      return own;
    }
    auto out = without_removed_days(edit.base.days, own, next, with_.today);
    out.added.insert(out.added.end(), added.begin(), added.end());
    return normalized(std::move(out));
  }

  // Returns what both have changed. Where the import may only have kept the operator's value,
  // `next` gets the one that the source had.
  std::vector<std::string_view> merge_details(service& run,
                                              service_edit const& edit,
                                              source_service& next) {
    auto const& base = edit.base;
    auto const& own = edit.own;
    auto conflicts = std::vector<std::string_view>{};
    auto const is_own = [&](std::string_view name, auto const& was, auto const& mine, auto& theirs,
                            bool may_be_kept) {
      if (mine == was) return false;
      if (theirs != was && theirs != mine) conflicts.push_back(name);
      if (theirs == mine && may_be_kept) theirs = was;
      return true;
    };
    auto const is_feed = is_from_gtfs(run);
    if (is_own("number", base.run.numbers, own.numbers, next.run.numbers, false)) {
      if (run.number_assumed && !conflicts.empty()) conflicts.pop_back();
      run.numbers = own.numbers;
      run.number_assumed = own.number_assumed;
    }
    if (is_own("kind", base.run.kind, own.kind, next.run.kind, is_feed)) run.kind = own.kind;
    if (is_own("mode", base.run.mode, own.mode, next.run.mode, true)) run.mode = own.mode;
    if (is_own("line", base.run.line, own.line, next.run.line, false)) {
      run.route = own.line.empty() ? own.route : route_of_line(imported_, own.line);
      run.line = own.line;
    }
    auto const& coaches = with_.in_force.formation_of(own);
    if (is_own("vehicle", base.formation, coaches.name, next.formation, is_feed)) {
      run.formation = carry_formation(imported_, coaches);
    }
    auto const& zone = with_.in_force.zones[own.zone];
    if (is_own("time zone", base.zone, zone, next.zone, false))
      run.zone = carry_zone(imported_, zone);
    return conflicts;
  }

  // False for a conflict.
  bool merge_stops(service& run, service_edit const& edit) {
    auto const merged = merge_calls(edit.base.run.calls, edit.own.calls, run.calls);
    auto calls = merged.value_or(edit.own.calls);
    if (arrival_s(calls.front()) < 0) {
      return false;  // it would leave before the service day that the source counts it to
    }
    if (!std::ranges::equal(calls, run.calls, {}, &call::at, &call::at)) {
      rerouted_.insert(run.id);
      run.stop_numbers.clear();
      run.headsign.clear();
    }
    if (!std::ranges::equal(calls, run.calls, {}, &call::distance_m, &call::distance_m)) {
      run.distance_usable = edit.own.distance_usable;
    }
    run.calls = std::move(calls);
    run.keeps_clock_time = needs_clock_time(run, imported_.zones[run.zone]);
    return merged.has_value();
  }

  void note_conflict(service const& run, std::string_view what) {
    report_.note(
        {"", 0, "edit_conflict",
         fmt::format("service {} was changed in a draft, and {}", run.numbers.front(), what)});
  }

  timetable& imported_;
  service_merge const& with_;
  service_heirs& heirs_;
  import_report& report_;
  std::set<service_id> rerouted_;
  std::vector<calendar> source_calendars_;  // before an edit replaces a shared one
};

}  // namespace

void merge_service_edits(timetable& imported,
                         service_merge const& with,
                         service_heirs& heirs,
                         import_report& report) {
  service_merger{imported, with, heirs, report}.merge();
}

}  // namespace chepiao
