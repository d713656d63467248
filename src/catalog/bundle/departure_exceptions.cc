#include "catalog/bundle/departure_exceptions.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/bundle/carried_services.h"
#include "catalog/bundle/service_days.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"

namespace chepiao {
namespace {

// A departure of so many days ago can still be under way.
constexpr auto kDaysUnderWay = timetable_builder::kLatestTimeS / 86'400;

using exceptions_by_service = std::map<service_id, std::set<service_day>>;

class running_services {
 public:
  explicit running_services(timetable const& schedule) {
    for (auto const& run : schedule.services) {
      if (!run.calls.empty()) {
        by_key_.emplace(run.key, &run);
      }
    }
  }

  service const* find(std::string_view key) const {
    auto const found = by_key_.find(key);
    return found == by_key_.end() ? nullptr : found->second;
  }

 private:
  std::unordered_map<std::string_view, service const*> by_key_;
};

exceptions_by_service exceptions_in(timetable const& schedule) {
  auto out = exceptions_by_service{};
  for (auto const& run : schedule.services) {
    if (!run.calls.empty()) {
      for (auto const day : exception_days(schedule, run)) {
        out[run.id].insert(day);
      }
    }
  }
  return out;
}

void restore_changed_day(timetable& next,
                         timetable const& previous,
                         service changed,
                         service_heir heir,
                         service_day day) {
  // Its times belong to a service day that its service no longer has.
  if (heir.days_later != 0) {
    changed.is_extra = true;
    carry_service(next, previous, std::move(changed),
                  {.from = {}, .until = {}, .added = {day}, .removed = {}});
    return;
  }
  auto const& parent = next.services[position(heir.id)];
  auto const& coaches = previous.formation_of(changed);
  auto const known = next.formation_called(coaches.name);
  changed.formation = known.value_or(static_cast<std::uint32_t>(next.formations.size()));
  if (!known) {
    next.formations.push_back(coaches);
  }
  changed.lasting_key = std::string{usual_lasting_key(changed)};
  changed.key = day_service_key(parent.key, day);
  copy_train_identity(parent, changed);
  // The parent may have taken the key of another service, with withdrawn days of its own.
  for (auto& other : next.services) {
    if (other.calls.empty() && other.key == changed.key) {
      other.key += fmt::format("~{}", std::to_underlying(other.id));
    }
  }
  set_service_days(next, changed, {.from = {}, .until = {}, .added = {day}, .removed = {}}, {});
  next.services[position(changed.id)] = std::move(changed);
}

}  // namespace

std::optional<timetable> without_exceptions(timetable const& schedule) {
  auto const exceptions = exceptions_in(schedule);
  if (exceptions.empty()) {
    return std::nullopt;
  }
  auto const running = running_services{schedule};
  auto out = schedule;
  for (auto const& [id, days] : exceptions) {
    auto& run = out.services[position(id)];
    run.days = calendar_named(out, out.calendars[run.days].name).value();
    for (auto const day : days) {
      if (auto const* const changed = running.find(day_service_key(run.key, day))) {
        out.services[position(changed->id)] = withdrawn_service(schedule, *changed);
      }
    }
  }
  out.build_index();
  return out;
}

void keep_exceptions(timetable& imported,
                     timetable const& previous,
                     service_heirs const& heirs,
                     service_day today,
                     import_report& report) {
  auto const running = running_services{previous};
  auto const keep = [&](service const& old, std::set<service_day> const& days, service_heir heir) {
    auto kept = std::vector<service_day>{};
    for (auto const day : days) {
      if (day - today < -kDaysUnderWay || !heir.takes(day) ||
          !imported.runs({heir.id, day + heir.days_later})) {
        continue;
      }
      auto const* const changed = running.find(day_service_key(old.key, day));
      if (changed != nullptr && changed->id == heir.id) {
        continue;  // the source has the changed day itself, as an export does
      }
      if (changed != nullptr && imported.find(changed->id) == nullptr) {
        restore_changed_day(imported, previous, *changed, heir, day);
      }
      kept.push_back(day + heir.days_later);
      if (day >= today) {
        report.note({"", 0, "exception_kept",
                     fmt::format("{} on {} stays {}, as it was set in a draft",
                                 imported.find(heir.id)->numbers.front(), to_text(day),
                                 changed != nullptr ? "changed" : "removed")});
      }
    }
    if (!kept.empty()) {
      auto& run = imported.services[position(heir.id)];
      std::ranges::copy(exception_days(imported, run), std::back_inserter(kept));  // the feed's own
      set_service_days(imported, run, defined_days(imported, run), std::move(kept));
    }
  };
  for (auto const& [id, days] : exceptions_in(previous)) {
    auto const& old = previous.services[position(id)];
    keep(old, days, {.id = id});
    for (auto [heir, end] = heirs.equal_range(id); heir != end; ++heir) {
      keep(old, days, heir->second);
    }
  }
}

}  // namespace chepiao
