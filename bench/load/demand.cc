#include "bench/load/demand.h"

#include <stdexcept>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "bench/load/dates.h"

namespace chepiao::load {

demand::demand(std::string_view json_text) {
  auto arena = boost::json::monotonic_resource{};
  auto const parsed = boost::json::parse({json_text.data(), json_text.size()}, &arena);
  auto const text = [](boost::json::value const& value) { return std::string{value.as_string()}; };
  if (auto const* const path = parsed.as_object().if_contains("path")) {
    path_ = text(*path);
  }
  first_day_ = parse_date(text(parsed.at("first_date")));
  for (auto const& weight : parsed.at("day_weights").as_array()) {
    day_weights_.add(weight.to_number<double>());
  }
  for (auto const& each : parsed.at("pairs").as_array()) {
    pair_weights_.add(each.at("weight").to_number<double>());
    auto& pair = pairs_.emplace_back();
    pair.query = text(each.at("query"));
    for (auto const& row : each.at("trains").as_array()) {
      auto const& cells = row.as_array();
      pair.trains.push_back({.service = text(cells.at(0)),
                             .under_way = std::chrono::days{cells.at(1).to_number<int>()},
                             .place_class = text(cells.at(2)),
                             .from = text(cells.at(3)),
                             .to = text(cells.at(4))});
    }
    if (pair.trains.empty()) {
      throw std::runtime_error{"the demand has no train for " + pair.query};
    }
  }
  if (pairs_.empty() || day_weights_.size() == 0) {
    throw std::runtime_error{"the demand needs a station pair and a day"};
  }
}

std::chrono::sys_days demand::draw_day(random& rng) const {
  return first_day_ + std::chrono::days{static_cast<int>(day_weights_.draw(rng))};
}

std::string demand::draw_search_path(random& rng) const {
  auto const& pair = pairs_[pair_weights_.draw(rng)];
  return fmt::format("{}?{}&date={}", path_, pair.query, format_date(draw_day(rng), "-"));
}

leg_choice demand::draw_leg(random& rng) const {
  auto const& trains = pairs_[pair_weights_.draw(rng)].trains;
  auto const& chosen = trains[rng.below(trains.size())];
  return {.departure = chosen.service + '-' + format_date(draw_day(rng) - chosen.under_way, ""),
          .from = chosen.from,
          .to = chosen.to,
          .place_class = chosen.place_class};
}

}  // namespace chepiao::load
