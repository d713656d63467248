#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "bench/load/random.h"
#include "bench/load/weighted_choice.h"

namespace chepiao::load {

// One leg of an order. The views point into the demand or market that it came from.
struct leg_choice {
  std::string departure;
  std::string_view from;
  std::string_view to;
  std::string_view place_class;
};

// Weighted demand over station pairs and days, for trains that run daily. Its JSON form:
//
//   {"first_date": "2026-11-22",
//    "day_weights": [1, 0.5],      from that date on
//    "path": "/api/v1/journeys",   of a search; this is the default
//    "pairs": [{"query": "from=A&to=C", "weight": 1,
//               "trains": [["7", 0, "second", "A", "C"]]}]}
//
// A train is its service, the days between its start and boarding, a class and two station codes.
class demand {
 public:
  // Throws std::exception if the text is malformed, or has no day, no pair or a pair without
  // trains.
  explicit demand(std::string_view json_text);

  std::string draw_search_path(random&) const;
  // Any train of the pair is equally likely.
  leg_choice draw_leg(random&) const;

 private:
  struct train {
    std::string service;
    std::chrono::days under_way{};
    std::string place_class;
    std::string from;
    std::string to;
  };
  struct station_pair {
    std::string query;
    std::vector<train> trains;
  };

  std::chrono::sys_days draw_day(random&) const;

  std::string path_ = "/api/v1/journeys";
  std::chrono::sys_days first_day_;
  weighted_choice day_weights_;
  weighted_choice pair_weights_;
  std::vector<station_pair> pairs_;
};

}  // namespace chepiao::load
