#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/timetable/transfer_table.h"
#include "sales/offer/sale_start.h"
#include "server/common/leg_text.h"
#include "server/common/stretch.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/questions.h"
#include "server/compat12306/seat_codes.h"
#include "server/compat12306/ticket_row.h"
#include "server/compat12306/told.h"
#include "server/compat12306/transfer_secret.h"

// Journeys with one change, as the API plans them.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kNone = std::string_view{"没有查到中转"};

// The names that a train's fields have here. Seats that it has not are "--", not empty.
constexpr auto kNames =
    std::to_array<std::pair<std::string_view, std::size_t>>({{"train_no", 2},
                                                             {"station_train_code", 3},
                                                             {"start_station_telecode", 4},
                                                             {"end_station_telecode", 5},
                                                             {"from_station_telecode", 6},
                                                             {"to_station_telecode", 7},
                                                             {"start_time", 8},
                                                             {"arrive_time", 9},
                                                             {"lishi", 10},
                                                             {"start_train_date", 13},
                                                             {"train_seat_feature", 14},
                                                             {"from_station_no", 16},
                                                             {"to_station_no", 17},
                                                             {"is_support_card", 18},
                                                             {"controlled_train_flag", 19},
                                                             {"seat_types", 35},
                                                             {"yp_info", 39},
                                                             {"dw_flag", 46},
                                                             {"country_flag", 49},
                                                             {"local_arrive_time", 50},
                                                             {"local_start_time", 51},
                                                             {"bed_level_info", 53},
                                                             {"seat_discount_info", 54}});
constexpr auto kSeatNames =
    std::to_array<std::pair<std::string_view, std::size_t>>({{"gg_num", 20},
                                                             {"gr_num", 21},
                                                             {"qt_num", 22},
                                                             {"rw_num", 23},
                                                             {"rz_num", 24},
                                                             {"tz_num", 25},
                                                             {"wz_num", 26},
                                                             {"yb_num", 27},
                                                             {"yw_num", 28},
                                                             {"yz_num", 29},
                                                             {"ze_num", 30},
                                                             {"zy_num", 31},
                                                             {"swz_num", 32},
                                                             {"srrb_num", 33}});

http::response nothing_found(std::string_view why) {
  return flat({{"data", ""}, {"status", false}, {"errorMsg", why}, {"httpstatus", 200}});
}

std::string length_text(std::int64_t minutes) {
  return minutes < 60 ? fmt::format("{}分钟", minutes)
                      : fmt::format("{}小时{}分钟", minutes / 60, minutes % 60);
}

std::string_view text_at(json::object const& of, std::string_view name) {
  return of.at(name).get_string();
}

// Of a leg of /api/v1: where it runs, in the timetable's terms.
std::optional<direct_journey> way_of(timetable const& schedule, json::object const& leg) {
  auto const departure = departure_of(schedule, text_at(leg, "departure_id"), "");
  if (!departure) {
    return std::nullopt;
  }
  auto const stops =
      stretch_between(schedule, *departure->run, text_at(leg.at("from").get_object(), "code"),
                      text_at(leg.at("to").get_object(), "code"), "");
  if (!stops) {
    return std::nullopt;
  }
  auto const day = departure->id.day;
  return direct_journey{.departure = departure->id,
                        .from = stops->from,
                        .to = stops->to,
                        .departs = schedule.departs_at(*departure->run, day, stops->from),
                        .arrives = schedule.arrives_at(*departure->run, day, stops->to)};
}

struct transfer {
  direct_journey first;
  direct_journey second;
};

// For one answer, on one thread.
class transfer_writer {
 public:
  transfer_writer(dependencies const& c, instant now)
      : c_{c}, now_{now}, offsets_{c.schedule}, trains_{c.rules, now, c.accounts.signature()} {}

  json::object operator()(transfer const& t) {
    auto const& from = station_at(t.first, t.first.from);
    auto const& middle = station_at(t.first, t.first.to);
    auto const& next = station_at(t.second, t.second.from);
    auto const& end = station_at(t.second, t.second.to);
    auto const takes = minutes_between(t.first.departs, t.second.arrives);
    auto const waits = minutes_between(t.first.arrives, t.second.departs);
    auto const is_same = &middle == &next;
    auto const is_same_train = t.first.departure == t.second.departure ||
                               stays_on_board(c_.schedule, {t.first.departure, t.first.to},
                                              {t.second.departure, t.second.from});
    auto const trains = std::vector{train_of(t.first), train_of(t.second)};
    auto const is_sold =
        std::ranges::all_of(trains, [](auto const& each) { return each.fields[11] == "Y"; });
    auto legs = json::array{leg(t.first, trains[0]), leg(t.second, trains[1])};
    return {{"all_lishi", length_text(takes)},
            {"all_lishi_minutes", takes},
            {"wait_time", length_text(waits)},
            {"wait_time_minutes", waits},
            {"train_date", date_at(t.first, t.first.from, t.first.departs)},
            {"start_time", legs[0].at("start_time")},
            {"middle_date", date_at(t.second, t.second.from, t.second.departs)},
            {"arrive_date", date_at(t.second, t.second.to, t.second.arrives)},
            {"arrive_time", legs[1].at("arrive_time")},
            {"from_station_code", from.code},
            {"from_station_name", from.name},
            {"middle_station_code", middle.code},
            {"middle_station_name", is_same ? middle.name : middle.name + '-' + next.name},
            {"end_station_code", end.code},
            {"end_station_name", end.name},
            {"first_train_no", legs[0].at("train_no")},
            {"second_train_no", legs[1].at("train_no")},
            {"train_count", 2},
            {"same_station", is_same ? "0" : "1"},
            {"same_train", is_same_train ? "Y" : "N"},
            {"lishi_flag", "0"},
            {"isHeatTrain", "N"},
            {"isOutStation", "0"},
            {"lCWaitTime", "0"},
            {"scretstr", is_sold ? transfer_secret(trains) : ""},
            {"use_time", ""},
            {"fullList", std::move(legs)}};
  }

  station const& station_at(direct_journey const& way, stop_index stop) const {
    auto const& run = *c_.schedule.find(way.departure.service);
    return *c_.schedule.find(run.calls[std::to_underlying(stop)].at);
  }

 private:
  transfer_train train_of(direct_journey const& way) {
    auto const& run = *c_.schedule.find(way.departure.service);
    auto const opens = sale_start{c_.schedule, c_.limits, now_}(run, way.departure, way.from);
    return {.fields = trains_(way, run, c_.sales.seats().find(way.departure), opens),
            .date = date_at(way, way.from, way.departs),
            .from = station_at(way, way.from).name,
            .to = station_at(way, way.to).name};
  }

  json::object leg(direct_journey const& way, transfer_train const& train) {
    auto const& run = *c_.schedule.find(way.departure.service);
    auto const& fields = train.fields;
    auto out = json::object{};
    for (auto const& [name, field] : kNames) {
      out[name] = fields[field];
    }
    for (auto const& [name, field] : kSeatNames) {
      out[name] = fields[field].empty() ? "--" : fields[field];
    }
    if (!fields[kAllNumbersField].empty()) {
      out["all_train_codes"] = fields[kAllNumbersField];
    }
    out["from_station_name"] = train.from;
    out["to_station_name"] = train.to;
    out["start_station_name"] = c_.schedule.find(run.calls.front().at)->name;
    out["end_station_name"] = c_.schedule.find(run.calls.back().at)->name;
    out["day_difference"] =
        std::to_string(day_at(way, way.to, way.arrives) - day_at(way, way.from, way.departs));
    return out;
  }

  service_day day_at(direct_journey const& way, stop_index stop, instant at) {
    auto const& run = *c_.schedule.find(way.departure.service);
    auto const local = at + offsets_.at(run.calls[std::to_underlying(stop)].at, at);
    auto const days = std::chrono::floor<std::chrono::days>(local.time_since_epoch()).count();
    return {static_cast<std::int32_t>(days)};
  }
  std::string date_at(direct_journey const& way, stop_index stop, instant at) {
    return to_text(day_at(way, stop, at));
  }

  dependencies const& c_;
  instant now_;
  local_offsets offsets_;
  ticket_rows trains_;
};

std::vector<transfer> transfers_in(timetable const& schedule, json::value const& answer) {
  auto out = std::vector<transfer>{};
  for (auto const& journey : answer.at("journeys").get_array()) {
    auto const& legs = journey.at("legs").get_array();
    if (legs.size() != 2) {
      continue;
    }
    auto const first = way_of(schedule, legs[0].get_object());
    auto const second = way_of(schedule, legs[1].get_object());
    if (first && second) {
      out.push_back({*first, *second});
    }
  }
  return out;
}

// Where one changes, each station once: "BXP#北京西". With a station named, only journeys by it.
http::response told_transfers(desk const& d, json::value const& answer, std::string_view by) {
  auto write = transfer_writer{d.c, d.c.time.now()};
  auto journeys = json::array{};
  auto stations = json::array{};
  for (auto const& each : transfers_in(d.c.schedule, answer)) {
    auto const& middle = write.station_at(each.first, each.first.to);
    auto const title = json::value(middle.code + '#' + middle.name);
    if (std::ranges::find(stations, title) == stations.end()) {
      stations.push_back(title);
    }
    if (by.empty() || middle.code == by) {
      journeys.push_back(write(each));
    }
  }
  if (journeys.empty()) {
    return nothing_found(kNone);
  }
  return told(json::object{{"flag", true},
                           {"result_index", journeys.size()},
                           {"can_query", "N"},  // all are here
                           {"middleStationList", std::move(stations)},
                           {"middleList", std::move(journeys)}});
}

}  // namespace

void transfers(desk const& d, asked const& a, reply_to reply) {
  if (!is_query(a.request().captures.at(0))) {
    return reply->respond(http::problem(refusal_code::not_found));
  }
  auto const place = [&](std::string_view field) {
    return std::string{place_around(d.c.schedule, a[field])};
  };
  auto const from = place("from_station_telecode");
  auto const to = place("to_station_telecode");
  if (from.empty() || to.empty()) {
    return reply->respond(nothing_found(kUnknownStation));
  }
  auto by = std::string{a["middle_station"]};
  d.v1(a.request(),
       {.operation = "GET /api/v1/journeys",
        .query =
            {{"from", from}, {"to", to}, {"date", std::string{a["train_date"]}}, {"changes", "1"}}},
       [&d, reply, by = std::move(by)](inner_answer const& got) {
         reply->respond(got.is_good()
                            ? told_transfers(d, got.body, by)
                            : nothing_found(message_of(got.text("code"), got.text("detail_zh"))));
       });
}

}  // namespace chepiao::api::wire12306
