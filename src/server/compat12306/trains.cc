#include <charconv>
#include <cstdint>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/timetable/local_dates.h"
#include "sales/availability/coaches_run.h"
#include "sales/availability/published_leg.h"
#include "sales/offer/fares.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/price_text.h"
#include "server/compat12306/seat_codes.h"
#include "server/compat12306/tokens.h"
#include "server/compat12306/told.h"

// Where a train stops and what it costs.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

std::string hour_text(std::int32_t at_s) {
  auto const minutes = at_s / 60;
  return at_s == kNoTime ? "----" : fmt::format("{:02}:{:02}", minutes / 60 % 24, minutes % 60);
}

json::object stop_of(timetable const& schedule, service const& run, std::size_t i) {
  auto const& c = run.calls[i];
  auto const is_first = i == 0;
  auto const is_last = i + 1 == run.calls.size();
  auto const stays = c.arrives_s != kNoTime && c.departs_s != kNoTime && !is_first && !is_last
                         ? fmt::format("{}分钟", (c.departs_s - c.arrives_s) / 60)
                         : std::string{"----"};
  return {{"station_no", fmt::format("{:02}", i + 1)},
          {"station_name", schedule.find(c.at)->name},
          {"arrive_time", is_first ? "----" : hour_text(c.arrives_s)},
          {"start_time", is_last ? hour_text(c.arrives_s) : hour_text(c.departs_s)},
          {"stopover_time", stays}};
}

// 0 for what is no number.
int number_in(std::string_view text) {
  auto out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

}  // namespace

void stops_of_train(desk const& d, asked const& a, reply_to reply) {
  auto const& schedule = d.c.schedule;
  auto const* const run = service_numbered(schedule, a["train_no"]);
  if (run == nullptr) {
    return reply->respond(failed("没有这个车次", json::object{{"data", json::array{}}}));
  }
  auto const from = schedule.station_by_code(a["from_station_telecode"]);
  auto const to = schedule.station_by_code(a["to_station_telecode"]);
  auto stops = json::array{};
  auto is_on_way = false;
  for (auto i = std::size_t{0}; i < run->calls.size(); ++i) {
    auto stop = stop_of(schedule, *run, i);
    is_on_way = is_on_way || run->calls[i].at == from;
    stop["isEnabled"] = is_on_way;
    is_on_way = is_on_way && run->calls[i].at != to;
    stops.push_back(std::move(stop));
  }
  auto& first = stops.front().as_object();
  first["station_train_code"] = run->numbers.front();
  first["train_class_name"] = run->kind;
  first["service_type"] = "1";
  first["start_station_name"] = schedule.find(run->calls.front().at)->name;
  first["end_station_name"] = schedule.find(run->calls.back().at)->name;
  reply->respond(told(json::object{{"data", std::move(stops)}}));
}

void prices_of_train(desk const& d, asked const& a, reply_to reply) {
  auto const& schedule = d.c.schedule;
  auto const* const run = service_numbered(schedule, a["train_no"]);
  auto const day = parse_service_day(a["train_date"]);
  auto const from = number_in(a["from_station_no"]);
  auto const to = number_in(a["to_station_no"]);
  if (run == nullptr || !day || from < 1 || from >= to || std::cmp_greater(to, run->calls.size())) {
    return reply->respond(failed("车次或区间不正确"));
  }
  auto const boards = stop_index{static_cast<std::uint16_t>(from - 1)};
  auto const run_day = service_day_leaving_on(schedule, *run, boards, *day);
  auto const way = direct_journey{.departure = {run->id, run_day},
                                  .from = boards,
                                  .to = stop_index{static_cast<std::uint16_t>(to - 1)},
                                  .departs = {},
                                  .arrives = {}};
  auto const* const counts = d.c.sales.seats().find(way.departure);
  auto prices = json::object{{"train_no", a["train_no"]}};
  for (auto const& seats : coaches_run(schedule, *run, counts).classes) {
    auto const& known = schedule.place_classes[std::to_underlying(seats.place_class)];
    auto const* const code = seat_code_of(known.code);
    auto const fare = adult_price({d.c.rules, {sales_channel::web, d.c.time.now()}},
                                  published_leg(*run, way, counts, seats));
    if (code == nullptr || !fare) {
      continue;
    }
    auto const price = "¥" + price_text(*fare, schedule.money);
    auto const is_digit = code->letter >= '0' && code->letter <= '9';
    prices[(is_digit ? "A" : "") + std::string{code->letter}] = price;
    if (known.standing_percent > 0) {
      prices["WZ"] = price;
    }
  }
  reply->respond(told(std::move(prices)));
}

}  // namespace chepiao::api::wire12306
