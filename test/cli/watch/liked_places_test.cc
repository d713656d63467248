#include "cli/watch/liked_places.h"

#include <gtest/gtest.h>

namespace chepiao::upstream {
namespace {

struct wish {
  std::vector<std::string> liked;
  char const* place_class;
  std::size_t people;
  liked_places told;
};

TEST(liked_places, are_told_as_the_host_wants_them) {
  for (auto const& each :
       std::vector<wish>{{{"window"}, "second", 1, {"1A", "000"}},
                         {{"window"}, "second", 2, {"1A1F", "000"}},
                         {{"window", "middle", "aisle"}, "second", 3, {"1A1B1C", "000"}},
                         {{"window"}, "second", 5, {"1A1F2A2F1C", "000"}},  // there are two rows
                         {{"middle"}, "first", 1, {"", "000"}},  // first class has no such seat
                         {{"window", "lower"}, "first", 1, {"1A", "000"}},
                         {{"window", "lower"}, "hard_sleeper", 2, {"", "200"}},
                         {{"lower", "middle", "upper"}, "hard_sleeper", 3, {"", "111"}},
                         {{"middle", "upper"}, "soft_sleeper", 1, {"", "001"}},
                         {{"window"}, "standing", 1, {"", "000"}},
                         {{}, "second", 2, {"", "000"}}}) {
    auto const told = liked_places_of(each.liked, *seat_kind_of(each.place_class), each.people);
    EXPECT_EQ(told.seats, each.told.seats) << each.place_class;
    EXPECT_EQ(told.berths, each.told.berths) << each.place_class;
  }
}

}  // namespace
}  // namespace chepiao::upstream
