#include "back_office/departure_board/board.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "back_office/departure_board/departure_rows.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/position.h"
#include "platform/base/bytes.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"
#include "sales/live_catalog/itinerary_of.h"

namespace chepiao {
namespace {

constexpr auto kDaySeconds = std::int32_t{86'400};
constexpr auto kNextDaysMax = 31;

constexpr auto kRecordedDays = R"sql(
SELECT day, service, itinerary_no, day_start, stops, runs_from, runs_to, tickets,
       waiting_passengers, delay_s, sales_closed, peak_permille
FROM departures WHERE day BETWEEN ? AND ?
)sql";

// The index spares reading the rows, which hold the whole itinerary.
constexpr auto kBriefItinerary = R"sql(
SELECT title, calls FROM departure_itineraries INDEXED BY departure_itineraries_in_brief
WHERE itinerary_no = ?
)sql";

// What a departure is filtered and sorted by.
struct board_candidate {
  departure_id id;
  stop_index stop{};
  instant at{};
  std::string_view title{};  // valid as long as its search
  bool is_exact_train = false;
  std::int64_t sold = 0;
  std::int64_t peak_permille = 0;
  std::int64_t waiting = 0;
  std::int64_t delay_s = 0;
  bool is_cancelled = false;
  bool is_shortened = false;
  bool sales_closed = false;
};

struct board_call {
  station_id station{};
  std::int32_t departs_s = 0;
};

// What the departures of one itinerary or service share.
struct board_route {
  std::string title;
  std::vector<board_call> calls;
  bool matches = false;         // the query's train and stations
  bool is_exact_train = false;  // the query's train is one of its numbers, not only a prefix
};

std::string number_key(std::string_view text) {
  auto key = folded(half_width(text));
  std::erase(key, ' ');
  return key;
}

// G2 sorts before G10.
auto train_order(std::string_view title) {
  constexpr auto kDigits = "0123456789";
  auto const first = std::min(title.find_first_of(kDigits), title.size());
  auto const end = std::min(title.find_first_not_of(kDigits, first), title.size());
  return std::tuple{title.substr(0, first), end - first, title.substr(first)};
}

std::strong_ordering compare_by(board_sort sort,
                                board_candidate const& a,
                                board_candidate const& b) {
  switch (sort) {
    case board_sort::time:
      return a.at <=> b.at;
    case board_sort::train:
      return std::tuple{!a.is_exact_train, train_order(a.title)} <=>
             std::tuple{!b.is_exact_train, train_order(b.title)};
    case board_sort::sold:
      return a.sold <=> b.sold;
    case board_sort::load:
      return a.peak_permille <=> b.peak_permille;
    case board_sort::waiting:
      return a.waiting <=> b.waiting;
    case board_sort::delay:
      return a.delay_s <=> b.delay_s;
  }
  std::unreachable();
}

bool is_in_state(board_candidate const& c, board_state state) {
  switch (state) {
    case board_state::delayed:
      return c.delay_s > 0;
    case board_state::cancelled:
      return c.is_cancelled;
    case board_state::shortened:
      return c.is_shortened;
    case board_state::sales_closed:
      return c.sales_closed;
    case board_state::waitlisted:
      return c.waiting > 0;
  }
  std::unreachable();
}

class board_search {
 public:
  board_search(sql::connection& db, timetable const& schedule, board_query const& query)
      : db_{db},
        schedule_{schedule},
        query_{query},
        train_{number_key(query.train)},
        first_day_{query.first_day},
        last_day_{query.last_day},
        find_route_{db.prepare(kBriefItinerary)},
        scheduled_routes_(schedule.services.size()) {
    if (!query.stations.empty()) {  // a day more at each end, for stations in other time zones
      first_day_ = first_day_ + -(longest_run_s() / kDaySeconds + 1);
      last_day_ = last_day_ + 1;
    }
  }

  std::vector<board_candidate> run() {
    add_recorded();
    for (auto const& train : schedule_.services) {
      if (!query_.state && !train.calls.empty()) {
        add_scheduled(train);
      }
    }
    return std::move(found_);
  }

 private:
  std::int32_t longest_run_s() const {
    auto longest = db_.prepare("SELECT ifnull(max(last_stop_s), 0) FROM departure_itineraries");
    longest.step();
    auto out = value_at<std::int32_t>(longest, 0);
    for (auto const& train : schedule_.services) {
      if (!train.calls.empty()) {
        out = std::max({out, train.calls.back().arrives_s, train.calls.back().departs_s});
      }
    }
    return out;
  }

  void add_recorded() {
    auto rows = db_.prepare(kRecordedDays);
    fill(rows, first_day_.days, last_day_.days);
    while (rows.step()) {
      auto c = board_candidate{};
      auto itinerary_no = std::optional<std::int64_t>{};
      auto day_start = instant{};
      auto stops = std::size_t{0};
      auto runs_to = stop_index{};
      read_row(rows, c.id.day.days, c.id.service, itinerary_no, day_start, stops, c.stop, runs_to,
               c.sold, c.waiting, c.delay_s, c.sales_closed, c.peak_permille);
      c.is_cancelled = c.stop == runs_to;
      c.is_shortened = !c.is_cancelled && (c.stop != stop_index{} || position(runs_to) + 1 < stops);
      c.stop = c.is_cancelled ? stop_index{} : c.stop;
      if (query_.state && !is_in_state(c, *query_.state)) {
        continue;
      }
      auto const* const train = schedule_.find(c.id.service);
      if (!itinerary_no && (train == nullptr || train->calls.size() != stops)) {
        continue;
      }
      auto const& route = itinerary_no ? recorded_route(*itinerary_no) : scheduled_route(*train);
      if (train != nullptr && scheduled_route(*train).matches) {
        recorded_.insert(c.id);
      }
      if (itinerary_no && !route.calls.empty() && !schedule_.runs(c.id) &&
          position(c.id.service) < schedule_.services.size()) {
        former_.emplace(lasting_key_of(schedule_.services[position(c.id.service)], c.id.day),
                        day_start + seconds{route.calls.front().departs_s});
      }
      if (route.matches) {
        auto const start = itinerary_no ? day_start : day_start_of(*train, route, c.id.day);
        consider(c, route, start);
      }
    }
  }

  void add_scheduled(service const& train) {
    auto const& route = scheduled_route(train);
    for (auto day = first_day_; route.matches && day <= last_day_; day = day + 1) {
      if (auto const id = departure_id{train.id, day};
          schedule_.runs(id) && !recorded_.contains(id) && !ran_under_other_id(train, day)) {
        consider({.id = id}, route, day_start_of(train, route, day));
      }
    }
  }

  // A departure that had arrived when an import gave its day to another service keeps its id.
  bool ran_under_other_id(service const& train, service_day day) const {
    if (former_.empty()) return false;
    auto const [first, end] = former_.equal_range(lasting_key_of(train, day));
    return std::any_of(first, end, [&](auto const& each) {
      return std::chrono::abs(each.second - schedule_.departs_at(train, day, stop_index{})) <
             std::chrono::hours{12};
    });
  }

  void consider(board_candidate c, board_route const& route, instant day_start) {
    auto const time_at = [&](board_call each) { return day_start + seconds{each.departs_s}; };
    if (!query_.stations.empty()) {
      auto const there = std::ranges::find_if(route.calls, [&](board_call each) {
        if (!is_wanted(each.station)) {
          return false;
        }
        auto const date = schedule_.local_date(each.station, time_at(each));
        return query_.first_day <= date && date <= query_.last_day;
      });
      if (there == route.calls.end()) {
        return;
      }
      c.stop = stop_index{static_cast<std::uint16_t>(there - route.calls.begin())};
    }
    c.at = time_at(route.calls.at(position(c.stop)));
    c.title = route.title;
    c.is_exact_train = route.is_exact_train;
    if (!has_left(c)) {
      found_.push_back(c);
    }
  }

  bool has_left(board_candidate const& c) const {
    auto const earliest = c.delay_s == 0 ? c.at : c.at - departure_status::kEarlyMax;
    if (!query_.not_before || earliest >= *query_.not_before) {
      return false;
    }
    if (c.at + std::max(seconds{c.delay_s}, seconds{0}) < *query_.not_before) {
      return true;
    }
    // The longest delay may be that of another stop.
    auto const record = find_departure_record(db_, c.id);
    return !record || c.at + record->status.delay_at(c.stop) < *query_.not_before;
  }

  bool is_wanted(station_id station) const {
    return std::ranges::find(query_.stations, station) != query_.stations.end();
  }

  void match(board_route& route) const {
    auto const calls_there = [&](board_call each) { return is_wanted(each.station); };
    route.matches = query_.stations.empty() || std::ranges::any_of(route.calls, calls_there);
    if (route.matches && !train_.empty()) {
      auto const numbers = '/' + number_key(route.title) + '/';
      route.matches = numbers.contains('/' + train_);
      route.is_exact_train = numbers.contains('/' + train_ + '/');
    }
  }

  board_route const& recorded_route(std::int64_t itinerary_no) {
    auto const [at, is_new] = recorded_routes_.try_emplace(itinerary_no);
    auto& route = at->second;
    if (is_new) {
      auto const reset = reset_after{find_route_};
      if (fill(find_route_, itinerary_no).step()) {
        route.title = find_route_.text(0);
        for (auto in = byte_reader{find_route_.blob(1)}; !in.at_end();) {
          route.calls.push_back({in.get<station_id>(), in.get<std::int32_t>()});
        }
        match(route);
      }
    }
    return route;
  }

  board_route const& scheduled_route(service const& train) {
    auto& route = scheduled_routes_.at(position(train.id));
    if (route.calls.empty()) {
      route.title = train_title(train.numbers);
      route.calls.reserve(train.calls.size());
      for (auto const& each : train.calls) {
        route.calls.push_back(
            {each.at, each.departs_s != kNoTime ? each.departs_s : each.arrives_s});
      }
      match(route);
    }
    return route;
  }

  instant day_start_of(service const& train, board_route const& route, service_day day) const {
    return schedule_.departs_at(train, day, stop_index{}) - seconds{route.calls.front().departs_s};
  }

  sql::connection& db_;
  timetable const& schedule_;
  board_query const& query_;
  std::string train_;
  service_day first_day_;  // the service days to read
  service_day last_day_;
  sql::statement find_route_;
  std::vector<board_route> scheduled_routes_;  // by service, each made at its first use
  std::unordered_map<std::int64_t, board_route> recorded_routes_;
  std::unordered_set<departure_id> recorded_;  // those that the timetable would add again
  std::unordered_multimap<std::string_view, instant> former_;  // starts, by lasting key
  std::vector<board_candidate> found_;
};

}  // namespace

board_page read_board(sql::connection& reporting,
                      timetable const& schedule,
                      board_query const& query) {
  auto search = board_search{reporting, schedule, query};
  auto found = search.run();
  auto const first = std::min(query.offset, found.size());
  auto const end = std::min(first + query.limit, found.size());
  std::ranges::partial_sort(found, found.begin() + static_cast<std::ptrdiff_t>(end),
                            [&](board_candidate const& a, board_candidate const& b) {
                              if (auto const order = compare_by(query.sort, a, b); order != 0) {
                                return query.descending ? order > 0 : order < 0;
                              }
                              return std::tie(a.at, a.id) < std::tie(b.at, b.id);
                            });
  auto out = board_page{.entries = {}, .total = found.size()};
  for (auto const& each : std::span{found}.subspan(first, end - first)) {
    if (auto departure = find_board_departure(reporting, schedule, each.id)) {
      out.entries.push_back({*std::move(departure), each.stop});
    }
  }
  return out;
}

std::vector<board_entry> next_departures(sql::connection& reporting,
                                         timetable const& schedule,
                                         instant now,
                                         std::size_t count) {
  auto const today = schedule.today(now);
  auto query = board_query{.first_day = today + -1, .not_before = now, .limit = count};
  auto page = board_page{};
  // A busy timetable fills the list from today, so the days after it are read only when needed.
  for (auto const days : {0, 1, 7, kNextDaysMax}) {
    query.last_day = today + days;
    page = read_board(reporting, schedule, query);
    if (page.total >= count) {
      break;
    }
  }
  return std::move(page.entries);
}

std::optional<departure_record> find_board_departure(sql::connection& reporting,
                                                     timetable const& schedule,
                                                     departure_id id) {
  auto const* const train = schedule.find(id.service);
  if (auto recorded = find_departure_record(reporting, id)) {
    if (recorded->route.run.stops.empty() && train != nullptr &&
        train->calls.size() == recorded->stops) {
      recorded->route = itinerary_of(schedule, *train, id.day);
    }
    if (!recorded->route.run.stops.empty()) {
      return recorded;
    }
  }
  if (train == nullptr || !schedule.runs(id)) {
    return std::nullopt;
  }
  return scheduled_record(schedule, id);
}

}  // namespace chepiao
