#include "planning/catalog_drafts/line_diagram.h"

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "catalog/bundle/service_days.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/entity_key.h"
#include "sales/event/itinerary.h"

namespace chepiao {
namespace {

constexpr auto kDiagramTrainsMax = std::size_t{1000};
constexpr auto kDiagramDayS = std::int64_t{86'400};

std::int64_t time_of_call(call const& c) {
  return c.departs_s == kNoTime ? c.arrives_s : c.departs_s;
}

// Between two calls of a service; nothing where its distances are missing or unusable.
std::optional<std::int64_t> metres_between(service const& run, call const& a, call const& b) {
  if (!run.distance_usable || a.distance_m == kNoDistance || b.distance_m == kNoDistance) {
    return std::nullopt;
  }
  return std::abs(std::int64_t{b.distance_m} - a.distance_m);
}

// The calls of a service between the line's ends.
struct line_section {
  service const* run;
  std::span<call const> calls;
  bool is_reversed = false;

  call const& start() const { return is_reversed ? calls.back() : calls.front(); }
  // Zero unless every call has a distance.
  std::int64_t metres() const {
    auto const has_all = std::ranges::all_of(
        calls, [&](call const& c) { return metres_between(*run, start(), c).has_value(); });
    return has_all ? metres_between(*run, calls.front(), calls.back()).value_or(0) : 0;
  }
};

std::vector<line_section> sections_between(timetable const& t, station_id from, station_id to) {
  auto out = std::vector<line_section>{};
  for (auto const& run : t.services) {
    auto const a = std::ranges::find(run.calls, from, &call::at);
    auto const b = std::ranges::find(run.calls, to, &call::at);
    if (a != run.calls.end() && b != run.calls.end() && a != b) {
      out.push_back({&run, {std::min(a, b), std::max(a, b) + 1}, b < a});
    }
  }
  return out;
}

draft_result<station_id> diagram_end(timetable const& t,
                                     std::string const& field,
                                     std::string const& code) {
  auto const id = t.station_by_code(code);
  if (!id) {
    return reject_field(field, field + " must be the code of a station, unless service is given",
                        "未填写 service 时，" + field + " 应为车站代码");
  }
  return *id;
}

// The service that gives the line its stations.
draft_result<line_section> reference_section(timetable const& t, diagram_line const& line) {
  if (!line.service.empty()) {
    auto const key = parse_key(line.service, 1).value_or(entity_key(1));
    auto const run = std::ranges::find(t.services, key[0], &service::key);
    if (run == t.services.end() || run->calls.empty()) {
      return reject_field("service", "Service not found", "没有这个班次");
    }
    return line_section{&*run, run->calls};
  }
  auto const from = TRY(diagram_end(t, "from", line.from));
  auto const all = sections_between(t, from, TRY(diagram_end(t, "to", line.to)));
  if (all.empty()) {
    return reject_field("to", "No service calls at both stations", "没有同时经停这两个车站的班次");
  }
  auto shortest = std::numeric_limits<std::int64_t>::max();
  for (auto const& each : all) {
    if (auto const metres = each.metres(); metres > 0) {
      shortest = std::min(shortest, metres);
    }
  }
  // The one with the most stops, among those that make no detour.
  return *std::ranges::max_element(all, {}, [&](line_section const& each) {
    auto const metres = each.metres();
    return std::pair{metres > 0 && metres - shortest <= shortest / 50, each.calls.size()};
  });
}

struct line_layout {
  bool is_by_distance = false;                   // else by the reference's running time
  std::map<station_id, std::int64_t> offsets{};  // metres or seconds from the start
};

line_layout layout_of_line(timetable const& t, line_section const& reference) {
  auto const length = reference.metres();
  auto out = line_layout{.is_by_distance = length > 0};
  auto seen = std::map<station_id, std::vector<std::int64_t>>{};
  auto const add = [&](line_section const& section) {
    auto visited = std::set<station_id>{};  // a loop's station stays where it is first reached
    for (auto const& c : section.calls) {
      if (visited.insert(c.at).second) {
        seen[c.at].push_back(out.is_by_distance
                                 ? metres_between(*section.run, section.start(), c).value_or(0)
                                 : std::abs(time_of_call(c) - time_of_call(section.start())));
      }
    }
  };
  add(reference);
  if (out.is_by_distance) {
    // Services of the same length take the same way, and add the stations that the reference skips.
    auto const& end = reference.is_reversed ? reference.calls.front() : reference.calls.back();
    for (auto const& other : sections_between(t, reference.start().at, end.at)) {
      if (std::abs(other.metres() - length) <= length / 200) {
        add(other);
      }
    }
  }
  // The median, because imported timetables have single wrong distances.
  for (auto& [id, offsets] : seen) {
    std::ranges::sort(offsets);
    out.offsets.emplace(id, offsets[offsets.size() / 2]);
  }
  return out;
}

// The indices of the calls on the line, split where the service turns or takes another way.
std::vector<std::vector<stop_index>> paths_on_line(service const& run, line_layout const& line) {
  auto out = std::vector<std::vector<stop_index>>{};
  auto last = std::optional<std::size_t>{};
  auto was_outbound = false;
  for (auto i = std::size_t{0}; i < run.calls.size(); ++i) {
    auto const here = line.offsets.find(run.calls[i].at);
    if (here == line.offsets.end()) {
      continue;
    }
    if (auto const before = std::exchange(last, i)) {
      auto const step = here->second - line.offsets.at(run.calls[*before].at);
      auto const metres = metres_between(run, run.calls[*before], run.calls[i]);
      if (line.is_by_distance && metres && i > *before + 1 && *metres > std::abs(step) * 5 / 4) {
        continue;
      }
      auto const from = static_cast<stop_index>(*before);
      if (out.empty() || out.back().back() != from || (step != 0 && was_outbound != (step > 0))) {
        out.push_back({from});
        was_outbound = step >= 0;
      }
      out.back().push_back(static_cast<stop_index>(i));
    }
  }
  return out;
}

}  // namespace

draft_result<boost::json::object> line_diagram(timetable const& t,
                                               diagram_line const& wanted,
                                               service_day day) {
  auto const line = layout_of_line(t, TRY(reference_section(t, wanted)));
  auto ordered =
      std::vector<std::pair<station_id, std::int64_t>>{line.offsets.begin(), line.offsets.end()};
  std::ranges::stable_sort(ordered, {}, [](auto const& each) { return each.second; });
  auto stations = boost::json::array{};
  for (auto const& [id, offset] : ordered) {
    auto const& s = t.stations[position(id)];
    stations.emplace_back(
        boost::json::object{{"code", s.code}, {"name", s.name}, {"position", offset}});
  }

  auto const since_midnight = [start = t.day_start(day)](instant at) {
    return std::int64_t{std::chrono::duration_cast<seconds>(at - start).count()};
  };
  auto trains = boost::json::array{};
  auto total = std::size_t{0};
  for (auto const& run : t.services) {
    for (auto const& path : paths_on_line(run, line)) {
      auto const call_at = [&](stop_index i) -> call const& { return run.calls[position(i)]; };
      // It may have started days ago, and its zone may be a day ahead of the operator's.
      auto const days_ago = static_cast<int>(time_of_call(call_at(path.back())) / kDiagramDayS);
      for (auto shift = -days_ago - 1; shift <= 1; ++shift) {
        auto const started = day + shift;
        if (!t.calendars[run.days].runs_on(started) ||
            since_midnight(t.arrives_at(run, started, path.back())) <= 0 ||
            since_midnight(t.departs_at(run, started, path.front())) >= kDiagramDayS ||
            ++total > kDiagramTrainsMax) {
          continue;
        }
        auto stops = boost::json::array{};
        for (auto const i : path) {
          stops.emplace_back(
              boost::json::object{{"station", t.stations[position(call_at(i).at)].code},
                                  {"arrive", since_midnight(t.arrives_at(run, started, i))},
                                  {"depart", since_midnight(t.departs_at(run, started, i))}});
        }
        auto const of_one_day = parse_day_service_key(run.key);
        auto const is_outbound =
            line.offsets.at(call_at(path.front()).at) <= line.offsets.at(call_at(path.back()).at);
        trains.emplace_back(boost::json::object{
            {"service", key_text({of_one_day ? std::string{of_one_day->first} : run.key})},
            {"train", train_title(run.numbers)},
            {"date", to_text(started)},
            {"direction", is_outbound ? "outbound" : "inbound"},
            {"stops", std::move(stops)}});
      }
    }
  }
  return boost::json::object{{"date", to_text(day)},
                             {"scale", line.is_by_distance ? "metres" : "seconds"},
                             {"stations", std::move(stations)},
                             {"trains", std::move(trains)},
                             {"total", total}};
}

}  // namespace chepiao
