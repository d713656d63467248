#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/event.h"
#include "sim/dice.h"

namespace chepiao::sim {

// What an operator would write down about who may have seats (docs/reference/quota-format.md), as
// plain data: lines by number, days from that of kStart, stations by number. No code of the
// product's.
struct quota_rule {
  std::uint16_t seats = 0;  // kept on each segment; the larger of the two
  std::uint16_t percent = 0;
  std::optional<std::uint8_t> place_class{};
  std::uint32_t part_from = 0;  // stations; 0: the whole run
  std::uint32_t part_to = 0;
  // For whom.
  std::uint16_t min_segments = 0;
  std::vector<std::uint32_t> boards_at{};  // stations; empty: anywhere
  std::uint8_t channels = 0;               // a bit for each sales_channel; 0: all
  struct release {
    std::uint32_t hours = 0;  // before the departure of the run
    std::uint16_t left_percent = 0;
    friend bool operator==(release const&, release const&) = default;
  };
  std::vector<release> releases{};
  friend bool operator==(quota_rule const&, quota_rule const&) = default;
};
struct quota_plan_terms {
  std::optional<std::uint32_t> line{};  // nothing: all
  std::optional<std::int32_t> from{};
  std::optional<std::int32_t> until{};  // inclusive
  std::vector<quota_rule> rules{};
  friend bool operator==(quota_plan_terms const&, quota_plan_terms const&) = default;
};
struct quota_terms {
  std::uint8_t channels = 0;  // those that the file names
  std::vector<quota_plan_terms> plans{};
  friend bool operator==(quota_terms const&, quota_terms const&) = default;
};

quota_terms draw_quotas(dice&);
std::string to_toml(quota_terms const&);

// Who asks, and when.
struct seat_asker {
  sales_channel channel{};
  instant now{};
};
// How many of the so many seats of the class must stay free on this segment for others than who
// gets on at `from` and off at `to`, `left` before the departure of the run.
std::uint16_t seats_kept(quota_terms const&,
                         departure_id,
                         place_class_id,
                         std::uint16_t seats,
                         std::uint16_t segment,
                         std::uint16_t from,
                         std::uint16_t to,
                         sales_channel,
                         milliseconds left);

}  // namespace chepiao::sim
