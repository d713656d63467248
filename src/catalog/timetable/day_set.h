#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>

#include "platform/base/service_day.h"

namespace chepiao {

// A set of days within a window that covers every departure which can have tickets.
struct day_set {
  static constexpr auto kDaysBack = std::int32_t{14};  // no service is under way for longer
  static constexpr auto kDays = std::size_t{400};

  service_day first{};
  std::bitset<kDays> bits{};

  static day_set around(service_day today) { return {.first = today + -kDaysBack}; }

  bool has(service_day day) const { return covers(day) && bits[index_of(day)]; }
  // A day outside the window is ignored.
  void set(service_day day, bool value = true) {
    if (covers(day)) bits[index_of(day)] = value;
  }
  void each(auto const& visit) const {
    for (auto i = std::size_t{0}; i < kDays; ++i) {
      if (bits[i]) visit(first + static_cast<std::int32_t>(i));
    }
  }

 private:
  bool covers(service_day day) const { return first <= day && index_of(day) < kDays; }
  std::size_t index_of(service_day day) const { return static_cast<std::size_t>(day - first); }
};

}  // namespace chepiao
