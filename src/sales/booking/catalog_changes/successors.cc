#include "sales/booking/catalog_changes/successors.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

#include "catalog/timetable/call_times.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "sales/booking/catalog_changes/stop_map.h"
#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

// The best reason first.
enum class likeness : std::uint8_t { lasting_key, times_and_number, times, number };

// Services by their lasting keys, their numbers, and where and when they start. Look-ups go by
// hash, so the caller compares what it finds.
class service_finder {
 public:
  explicit service_finder(timetable const& schedule) {
    for (auto const& train : schedule.services) {
      if (train.calls.empty()) {
        continue;
      }
      auto const& first = train.calls.front();
      for (auto const key : lasting_keys_of(train)) {
        entries_.emplace_back(text_hash(key), train.id);
      }
      entries_.emplace_back(start_hash(first.at, departure_s(first)), train.id);
      for (auto const& number : train.numbers) {
        entries_.emplace_back(text_hash(number), train.id);
      }
    }
    std::ranges::sort(entries_);
  }

  // Those that may be the train, in order of id.
  std::set<service_id> candidates(std::string_view key, itinerary const& run) const {
    auto ids = std::set<service_id>{};
    auto const add = [&](std::uint64_t hash) {
      for (auto const& [same, id] : std::ranges::equal_range(entries_, hash, {}, &entry::first)) {
        ids.insert(id);
      }
    };
    add(text_hash(key));
    add(start_hash(run.stops.front().station.id, run.stops.front().departs_s));
    for (auto const& number : run.numbers) {
      add(text_hash(number));
    }
    return ids;
  }

 private:
  using entry = std::pair<std::uint64_t, service_id>;

  static std::uint64_t text_hash(std::string_view text) {
    return std::hash<std::string_view>{}(text);
  }
  static std::uint64_t start_hash(station_id at, std::int32_t departs_s) {
    return std::uint64_t{std::to_underlying(at)} << 32U |
           static_cast<std::uint32_t>(departs_s % kDayLengthS);
  }

  std::vector<entry> entries_;
};

bool shares_number(itinerary const& run, service const& train) {
  return std::ranges::find_first_of(run.numbers, train.numbers) != run.numbers.end();
}

bool shares_most_stops(itinerary const& run, service const& train, std::int32_t shift_s) {
  auto const kept = stop_map{run, train, shift_s}.kept();
  return kept >= 2 && 2 * kept > std::min(run.stops.size(), train.calls.size());
}

// A train's calls as the book has them, counted from its recorded day.
std::vector<call> recorded_calls(departure_row const& row) {
  auto out = std::vector<call>{};
  for (auto const& stop : row.route.run->stops) {
    out.push_back(
        {.at = stop.station.id, .arrives_s = stop.arrives_s, .departs_s = stop.departs_s});
  }
  return out;
}

std::vector<std::pair<likeness, departure_id>> lookalikes(timetable const& schedule,
                                                          service_finder const& finder,
                                                          departure_row const& row) {
  auto const& run = *row.route.run;
  auto const own = position(row.id.service);
  auto const key = own < schedule.services.size()
                       ? lasting_key_of(schedule.services[own], row.id.day)
                       : std::string_view{};
  auto const recorded = recorded_calls(row);
  auto out = std::vector<std::pair<likeness, departure_id>>{};
  auto namesakes = std::vector<departure_id>{};
  for (auto const id : finder.candidates(key, run)) {
    auto const& train = *schedule.find(id);
    auto const days =
        day_shift(recorded, train.calls, day_start_shift_s(schedule, train, row.id.day, row));
    auto const candidate = departure_id{id, row.id.day + days};
    if (!schedule.runs(candidate) || id == row.id.service) {
      continue;
    }
    auto calls = train.calls;
    auto const shift_s = day_start_shift_s(schedule, train, candidate.day, row);
    shift_times(calls, shift_s);
    auto const has_number = shares_number(run, train);
    if (!key.empty() && lasting_key_of(train, candidate.day) == key) {
      out.emplace_back(likeness::lasting_key, candidate);
    } else if (have_same_times(recorded, calls)) {
      out.emplace_back(has_number ? likeness::times_and_number : likeness::times, candidate);
    }
    if (has_number && !train.number_assumed && shares_most_stops(run, train, shift_s)) {
      namesakes.push_back(candidate);
    }
  }
  // A number that several trains of the day have names a line, not a train.
  if (namesakes.size() == 1) {
    out.emplace_back(likeness::number, namesakes.front());
  }
  return out;
}

}  // namespace

std::vector<std::optional<departure_id>> find_successors(
    book const& b, timetable const& schedule, std::span<departure_row const* const> rows) {
  auto out = std::vector<std::optional<departure_id>>(rows.size());
  if (rows.empty()) {
    return out;
  }
  auto const finder = service_finder{schedule};
  auto matches = std::vector<std::tuple<likeness, std::size_t, departure_id>>{};
  for (auto i = std::size_t{0}; i < rows.size(); ++i) {
    for (auto const& [how, id] : lookalikes(schedule, finder, *rows[i])) {
      matches.emplace_back(how, i, id);
    }
  }
  std::ranges::sort(matches);
  auto taken = std::set<departure_id>{};
  for (auto const& [how, i, successor] : matches) {
    if (!out[i] && b.find(successor) == nullptr && taken.insert(successor).second) {
      out[i] = successor;
    }
  }
  return out;
}

}  // namespace chepiao
