#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"

namespace chepiao {

struct timetable;

// A sale that begins with a waiting room. Rising, never 0, never given twice.
enum class sale_id : std::uint64_t {};

// What is published of a sale before anybody may come.
struct sale_plan {
  std::string name;                  // one line of 1..120 bytes
  service_day first_day{};           // of the departures that it sells
  service_day last_day{};            // the same day, or later
  std::vector<service_id> services;  // rising; empty: all
  instant doors_at{};                // from then on people may come
  instant opens_at{};                // who is there is drawn, and the first are let in
  instant ends_at{};                 // from then on everybody may buy without it
  std::uint32_t at_once = 100;       // let in together, at the opening and after a lull
  std::uint32_t per_minute = 600;    // let in on the average; 0: nobody until that is changed
  seconds admission_time{300};       // an admission is good for so long
  seconds account_age_min{0};        // younger accounts wait outside
  std::uint32_t entries_max = 200'000;
  friend bool operator==(sale_plan const&, sale_plan const&) = default;
};

constexpr auto kSaleNameBytesMax = std::size_t{120};
constexpr auto kPaceMax = std::uint32_t{1'000'000};  // people, at once and per minute
constexpr auto kEntriesMax = std::uint32_t{2'000'000};

// Refusal: invalid_field, naming what contradicts the rest or is out of range.
result<void> check(sale_plan const&, instant now);

// A train stays in the sale when a later catalog version runs it as another service for a day.
bool covers(sale_plan const&, timetable const&, departure_id);
// Is there a departure that both cover?
bool overlap(sale_plan const&, sale_plan const&);

}  // namespace chepiao
