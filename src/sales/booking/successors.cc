#include "sales/booking/successors.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

#include "catalog/timetable/position.h"
#include "sales/booking/recorded_route.h"
#include "sales/booking/stop_map.h"

namespace chepiao {
namespace {

// The best reason first.
enum class likeness : std::uint8_t { base_key, times_and_number, times, number };

// Services by their base key, their numbers, and where and when they start. Look-ups go by hash, so
// the caller compares what it finds.
class service_finder {
 public:
  explicit service_finder(timetable const& schedule) : schedule_{schedule} {
    for (auto const& train : schedule.services) {
      if (train.calls.empty()) {
        continue;
      }
      auto const& first = train.calls.front();
      entries_.emplace_back(text_hash(base_key(train.key)), train.id);
      entries_.emplace_back(
          start_hash(first.at, first.departs_s != kNoTime ? first.departs_s : first.arrives_s),
          train.id);
      for (auto const& number : train.numbers) {
        entries_.emplace_back(text_hash(number), train.id);
      }
    }
    std::ranges::sort(entries_);
  }

  // Those that run that day and may be the train, in order of id.
  std::vector<service const*> candidates(std::string_view key,
                                         itinerary const& run,
                                         service_day day) const {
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
    auto out = std::vector<service const*>{};
    for (auto const id : ids) {
      if (schedule_.runs({id, day})) {
        out.push_back(schedule_.find(id));
      }
    }
    return out;
  }

 private:
  using entry = std::pair<std::uint64_t, service_id>;

  static std::uint64_t text_hash(std::string_view text) {
    return std::hash<std::string_view>{}(text);
  }
  static std::uint64_t start_hash(station_id at, std::int32_t departs_s) {
    return std::uint64_t{std::to_underlying(at)} << 32U | static_cast<std::uint32_t>(departs_s);
  }

  timetable const& schedule_;
  std::vector<entry> entries_;
};

bool shares_number(itinerary const& run, service const& train) {
  return std::ranges::find_first_of(run.numbers, train.numbers) != run.numbers.end();
}

bool shares_most_stops(itinerary const& run, service const& train) {
  auto const kept = stop_map{run, train}.kept();
  return kept >= 2 && 2 * kept > std::min(run.stops.size(), train.calls.size());
}

std::vector<std::pair<likeness, service_id>> lookalikes(timetable const& schedule,
                                                        service_finder const& finder,
                                                        departure_row const& row) {
  auto const& run = *row.route.run;
  auto const own = position(row.id.service);
  auto const key =
      own < schedule.services.size() ? base_key(schedule.services[own].key) : std::string_view{};
  auto out = std::vector<std::pair<likeness, service_id>>{};
  auto namesakes = std::vector<service_id>{};
  for (auto const* const train : finder.candidates(key, run, row.id.day)) {
    auto const has_number = shares_number(run, *train);
    if (!key.empty() && base_key(train->key) == key) {
      out.emplace_back(likeness::base_key, train->id);
    } else if (has_recorded_times(schedule, *train, row)) {
      out.emplace_back(has_number ? likeness::times_and_number : likeness::times, train->id);
    }
    if (has_number && !train->number_assumed && shares_most_stops(run, *train)) {
      namesakes.push_back(train->id);
    }
  }
  // A number that several trains of the day have names a line, not a train.
  if (namesakes.size() == 1) {
    out.emplace_back(likeness::number, namesakes.front());
  }
  return out;
}

}  // namespace

std::string_view base_key(std::string_view key) {
  constexpr auto kSuffix = std::string_view{"@00000000"};
  auto const fits = [](char found, char wanted) {
    return wanted == '0' ? found >= '0' && found <= '9' : found == wanted;
  };
  while (key.size() > kSuffix.size() &&
         std::ranges::equal(key.substr(key.size() - kSuffix.size()), kSuffix, fits)) {
    key.remove_suffix(kSuffix.size());
  }
  return key;
}

std::vector<std::optional<service_id>> find_successors(book const& b,
                                                       timetable const& schedule,
                                                       std::span<departure_row const* const> rows) {
  auto out = std::vector<std::optional<service_id>>(rows.size());
  if (rows.empty()) {
    return out;
  }
  auto const finder = service_finder{schedule};
  auto matches = std::vector<std::tuple<likeness, std::size_t, service_id>>{};
  for (auto i = std::size_t{0}; i < rows.size(); ++i) {
    for (auto const& [how, id] : lookalikes(schedule, finder, *rows[i])) {
      matches.emplace_back(how, i, id);
    }
  }
  std::ranges::sort(matches);
  auto taken = std::set<departure_id>{};
  for (auto const& [how, i, id] : matches) {
    auto const successor = departure_id{id, rows[i]->id.day};
    if (!out[i] && b.find(successor) == nullptr && taken.insert(successor).second) {
      out[i] = id;
    }
  }
  return out;
}

}  // namespace chepiao
