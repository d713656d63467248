#include "bench/load/demand.h"

#include <map>
#include <stdexcept>
#include <string>

#include <gmock/gmock.h>

namespace chepiao::load {
namespace {

TEST(demand, draws_pairs_and_days_by_their_weights) {
  auto const skewed = demand{R"({"first_date": "2026-12-31", "day_weights": [1, 0, 1], "pairs": [
      {"query": "from=A&to=B", "weight": 4, "trains": [["1", 0, "second", "A", "B"]]},
      {"query": "from=C&to=D", "weight": 1, "trains": [["2", 0, "second", "C", "D"]]}]})"};
  auto rng = random{1};
  auto counts = std::map<std::string, double>{};
  for (auto i = 0; i < 10'000; ++i) {
    ++counts[skewed.draw_search_path(rng)];
  }
  EXPECT_EQ(counts.size(), 4U);
  EXPECT_NEAR(counts["/api/v1/journeys?from=A&to=B&date=2026-12-31"], 4'000, 200);
  EXPECT_NEAR(counts["/api/v1/journeys?from=C&to=D&date=2027-01-02"], 1'000, 200);
}

TEST(demand, names_an_overnight_train_by_the_day_it_started) {
  auto const skewed = demand{R"({"first_date": "2027-01-01", "day_weights": [1], "pairs": [
      {"query": "from=A&to=B", "weight": 1, "trains": [["7", 1, "hard_seat", "A", "B"]]}]})"};
  auto rng = random{1};
  auto const leg = skewed.draw_leg(rng);
  EXPECT_EQ(leg.departure, "7-20261231");
  EXPECT_EQ(leg.place_class, "hard_seat");
  EXPECT_EQ(leg.from, "A");
  EXPECT_EQ(leg.to, "B");
}

TEST(demand, rejects_a_file_with_nothing_to_draw) {
  EXPECT_THROW(demand{R"({"first_date": "2027-01-01", "day_weights": [1], "pairs": []})"},
               std::runtime_error);
  EXPECT_THROW(demand{R"({"first_date": "2027-01-01", "day_weights": [1],
                          "pairs": [{"query": "", "weight": 1, "trains": []}]})"},
               std::runtime_error);
}

}  // namespace
}  // namespace chepiao::load
