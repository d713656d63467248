#pragma once

#include <array>
#include <cstddef>
#include <string_view>

namespace chepiao::upstream {

// A class as people name it, the letter by which it is ordered, and where a row of left tickets
// or a journey with a change counts it.
struct seat_kind {
  std::string_view name;  // as in watch files
  std::string_view chinese;
  char letter = 0;
  std::size_t field = 0;
  std::string_view name_in_transfers;
  // The letters of the other classes that are counted in the same field. The train's price list
  // says which of them it has.
  std::string_view shares_with = {};
  bool is_default = true;  // for that field, where the price list names none of them
};

inline constexpr auto kSeatKinds = std::to_array<seat_kind>({
    {"business", "商务座", '9', 32, "swz_num"},
    {"special", "特等座", 'P', 25, "tz_num"},
    {"premium_first", "优选一等座", 'D', 20, "gg_num"},
    {"first", "一等座", 'M', 31, "zy_num"},
    {"second", "二等座", 'O', 30, "ze_num"},
    {"deluxe_soft_sleeper", "高级软卧", '6', 21, "gr_num"},
    {"emu_sleeper", "动卧", 'F', 33, "srrb_num"},
    {"first_sleeper", "一等卧", 'I', 23, "rw_num", "4F", false},
    {"second_sleeper", "二等卧", 'J', 28, "yw_num", "3", false},
    {"soft_sleeper", "软卧", '4', 23, "rw_num", "IF"},
    {"hard_sleeper", "硬卧", '3', 28, "yw_num", "J"},
    {"soft_seat", "软座", '2', 24, "rz_num"},
    {"hard_seat", "硬座", '1', 29, "yz_num"},
    {"standing", "无座", 'W', 26, "wz_num"},
});

// Null: nobody calls one so.
constexpr seat_kind const* seat_kind_of(std::string_view name) {
  for (auto const& each : kSeatKinds) {
    if (each.name == name || each.chinese == name) {
      return &each;
    }
  }
  return nullptr;
}

}  // namespace chepiao::upstream
