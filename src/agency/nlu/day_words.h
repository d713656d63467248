#pragma once

#include <cstddef>
#include <string_view>

#include "platform/base/service_day.h"

namespace chepiao::intents {

// A day in front of a text, and how many bytes it takes; 0: there is none.
struct day_read {
  service_day day{};
  std::size_t length = 0;
};

// In small letters: "明天", "下周三", "12月25日", "二十五号", "2026-12-25", "next friday", "25dec".
// A day without a year or month is the next of that name, today included.
day_read read_day(std::string_view, service_day today);

}  // namespace chepiao::intents
