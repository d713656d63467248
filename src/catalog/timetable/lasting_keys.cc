#include "catalog/timetable/lasting_keys.h"

#include <algorithm>
#include <map>
#include <memory>
#include <numeric>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/departure_map.h"
#include "catalog/timetable/night_services.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {
namespace {

std::string unique_key_of(service const& run) {
  return fmt::format("{}~{}", run.key, std::to_underlying(run.id));
}

class lasting_key_assigner {
 public:
  lasting_key_assigner(timetable& imported,
                       timetable const& previous,
                       service_heirs const& heirs,
                       service_day today)
      : imported_{imported}, previous_{previous}, today_{today} {
    for (auto const& [old, heir] : heirs) {
      sources_.emplace(heir.id, source{&previous.services[position(old)], &heir});
    }
    for (auto const& old : previous.services) {
      for (auto const key : lasting_keys_of(old)) {
        in_use_.insert(key);
      }
    }
  }

  void assign() {
    auto holders = std::unordered_map<std::string, std::vector<service*>>{};
    for (auto& run : imported_.services) {
      if (run.calls.empty()) continue;
      choose_usual_key(run);
      for (auto [each, end] = sources_.equal_range(run.id); each != end; ++each) {
        borrow_days(run, each->second);
      }
      for (auto const key : lasting_keys_of(run)) {
        holders[std::string{key}].push_back(&run);
      }
    }
    for (auto const& [key, runs] : holders) {
      if (runs.size() > 1) separate(key, runs);
    }
  }

 private:
  struct source {
    service const* old;
    service_heir const* heir;
  };

  void choose_usual_key(service& run) const {
    auto const* old = previous_.find(run.id);
    // The operator's own keys mean the same train after a break. A feed's ids may not.
    if (old == nullptr && position(run.id) < previous_.services.size() && !is_from_gtfs(run)) {
      old = &previous_.services[position(run.id)];
    }
    if (old != nullptr) {
      copy_lasting_keys(*old, run);
      for (auto& each : run.borrowed) {
        each.days = from_today(each.days);
      }
      std::erase_if(run.borrowed, [](auto const& each) { return each.days.bits.none(); });
      return;
    }
    auto most = std::size_t{0};
    for (auto [each, end] = sources_.equal_range(run.id); each != end; ++each) {
      auto const& days = each->second.heir->days;
      if (auto const count = days ? days->bits.count() : day_set::kDays; count > most) {
        most = count;
        old = each->second.old;
      }
    }
    run.lasting_key = old != nullptr                        ? std::string{usual_lasting_key(*old)}
                      : in_use_.contains(base_key(run.key)) ? unique_key_of(run)
                                                            : std::string{base_key(run.key)};
  }

  day_set from_today(day_set const& days) const {
    auto out = day_set::around(today_);
    days.each([&](service_day day) { out.set(day); });
    return out;
  }

  void set_key(service& run, service_day day, std::string_view key) const {
    if (lasting_key_of(run, day) == key) return;
    for (auto& each : run.borrowed) {
      each.days.set(day, each.lasting_key == key);
    }
    if (key != run.lasting_key && lasting_key_of(run, day) != key) {
      run.borrowed.push_back({std::string{key}, day_set::around(today_)});
      run.borrowed.back().days.set(day);
    }
    std::erase_if(run.borrowed, [](auto const& each) { return each.days.bits.none(); });
  }

  void borrow_days(service& run, source const& from) const {
    auto const* const old = from.old;
    if (old->borrowed.empty() && run.borrowed.empty() &&
        usual_lasting_key(*old) == run.lasting_key) {
      return;
    }
    days_around(previous_.calendars[old->days], today_).each([&](service_day day) {
      if (from.heir->takes(day) && imported_.runs({run.id, day + from.heir->days_later})) {
        set_key(run, day + from.heir->days_later, lasting_key_of(*from.old, day));
      }
    });
  }

  bool ran_before(service const& run, service_day day) const {
    auto const [begin, end] = sources_.equal_range(run.id);
    return previous_.runs({run.id, day}) || std::any_of(begin, end, [&](auto const& each) {
             auto const old_day = day + -each.second.heir->days_later;
             return each.second.heir->takes(old_day) &&
                    previous_.runs({each.second.old->id, old_day});
           });
  }

  // Two departures of one day are two trains, so the one that is new gets a key of its own.
  void separate(std::string const& key, std::vector<service*> const& runs) const {
    auto taken = day_set::around(today_);
    auto days = std::vector<day_set>{};
    for (auto const* const run : runs) {
      days.push_back(days_around(imported_.calendars[run->days], today_));
    }
    for (auto const is_new : {false, true}) {
      for (auto i = std::size_t{0}; i < runs.size(); ++i) {
        auto& run = *runs[i];
        days[i].each([&](service_day day) {
          if (lasting_key_of(run, day) != key || ran_before(run, day) == is_new) return;
          if (is_new && taken.has(day)) set_key(run, day, unique_key_of(run) + '+');
          taken.set(day);
        });
      }
    }
  }

  timetable& imported_;
  timetable const& previous_;
  service_day today_;
  std::multimap<service_id, source> sources_;  // by heir
  std::unordered_set<std::string_view> in_use_;
};

// The table's trips are in order of service.
transfer_table with_new_ids(transfer_table table, std::map<service_id, service_id> const& ids) {
  for (auto& trip : table.trips) {
    if (auto const renewed = ids.find(trip.service); renewed != ids.end()) {
      trip.service = renewed->second;
    }
  }
  auto order = std::vector<std::uint32_t>(table.trips.size());
  std::iota(order.begin(), order.end(), 0U);
  std::ranges::stable_sort(order, {}, [&](std::uint32_t i) { return table.trips[i].service; });
  auto moved = order;
  for (auto i = std::uint32_t{0}; i < order.size(); ++i) {
    moved[order[i]] = i;
  }
  std::ranges::stable_sort(table.trips, {}, &transfer_trip::service);
  for (auto& link : table.links) {
    link.from = moved[link.from];
    link.to = moved[link.to];
  }
  table.sort();
  return table;
}

}  // namespace

std::string_view usual_lasting_key(service const& run) {
  return run.lasting_key.empty() ? base_key(run.key) : run.lasting_key;
}

std::string_view lasting_key_of(service const& run, service_day day) {
  auto const found = std::ranges::find_if(
      run.borrowed, [day](borrowed_days const& each) { return each.days.has(day); });
  return found != run.borrowed.end() ? found->lasting_key : usual_lasting_key(run);
}

std::vector<std::string_view> lasting_keys_of(service const& run) {
  auto out = std::vector{usual_lasting_key(run)};
  for (auto const& each : run.borrowed) {
    out.emplace_back(each.lasting_key);
  }
  return out;
}

void copy_lasting_keys(service const& from, service& to) {
  to.lasting_key = usual_lasting_key(from);
  to.borrowed = from.borrowed;
}

void assign_lasting_keys(timetable& imported,
                         timetable const& previous,
                         service_heirs const& heirs,
                         service_day today) {
  lasting_key_assigner{imported, previous, heirs, today}.assign();
}

void renew_service_ids(timetable& next, timetable const& previous) {
  auto ids = std::map<service_id, service_id>{};
  for (auto const& old : previous.services) {
    auto& run = next.services[position(old.id)];
    auto const has_moved = (!old.line.empty() && old.line != run.line) ||
                           (!old.carrier.empty() && old.carrier != run.carrier);
    if (run.calls.empty() ||
        (!has_moved && (old.calls.empty() || day_shift(old.calls, run.calls) == 0))) {
      continue;
    }
    auto moved = std::exchange(run, withdrawn_service(previous, old));
    run.key = predecessor_key(moved.key, old.id);
    moved.lasting_key = std::string{usual_lasting_key(moved)};
    moved.id = service_id{static_cast<std::uint32_t>(next.services.size())};
    ids.emplace(old.id, moved.id);
    if (auto source = next.edited_services.extract(old.id)) {
      source.key() = source.mapped().run.id = moved.id;
      next.edited_services.insert(std::move(source));
    }
    next.services.push_back(std::move(moved));
  }
  if (next.transfers && !ids.empty()) {
    next.transfers = std::make_shared<transfer_table const>(with_new_ids(*next.transfers, ids));
  }
}

}  // namespace chepiao
