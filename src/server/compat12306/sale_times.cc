#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "server/compat12306/endpoints.h"
#include "server/compat12306/questions.h"
#include "server/compat12306/sale_times.h"
#include "server/compat12306/told.h"

// When stations begin to sell, and how long changing trains takes in a city.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

std::vector<station_id> around(timetable const& schedule, std::string_view code) {
  return resolve_place(schedule, place_around(schedule, code));
}

}  // namespace

std::string sale_times_text(timetable const& schedule, sale_limits const& limits) {
  auto all = json::array{};
  for (auto i = std::size_t{0}; i < schedule.stations.size(); ++i) {
    auto const& at = schedule.stations[i];
    auto const minutes = sale_time(limits, station_id{static_cast<std::uint32_t>(i)}).count() / 60;
    all.push_back(
        json::object{{"station_telecode", at.code},
                     {"station_name", at.name},
                     {"sale_time", fmt::format("{:02}{:02}", minutes / 60, minutes % 60)}});
  }
  return told(std::move(all)).body;
}

void sale_times(desk const& d, asked const&, reply_to reply) {
  reply->respond({.status = 200,
                  .content_type = "application/json;charset=UTF-8",
                  .headers = {{"Cache-Control", "public, max-age=3600"}},
                  .shared_body = d.sale_times});
}

// "VNP,北京南" each.
void stations_of_city(desk const& d, asked const& a, reply_to reply) {
  auto all = json::array{};
  for (auto const id : around(d.c.schedule, a["station_telecode"])) {
    auto const& at = *d.c.schedule.find(id);
    all.emplace_back(at.code + ',' + at.name);
  }
  reply->respond(told(std::move(all)));
}

// In minutes. Where nobody changes there is no row.
void change_times(desk const& d, asked const& a, reply_to reply) {
  auto const& schedule = d.c.schedule;
  auto all = json::array{};
  if (auto const from = schedule.station_by_code(a["from_station_telecode"])) {
    for (auto const to : around(schedule, a["from_station_telecode"])) {
      if (auto const least = d.c.plan.rules().least(schedule, *from, to)) {
        all.push_back(json::object{{"from_station_telecode", schedule.find(*from)->code},
                                   {"to_station_telecode", schedule.find(to)->code},
                                   {"relay_time", std::to_string(least->count() / 60)}});
      }
    }
  }
  reply->respond(told(std::move(all)));
}

}  // namespace chepiao::api::wire12306
