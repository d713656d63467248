#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "catalog/import/gtfs_feed.h"

namespace chepiao {

// The values of transfer_type.
enum class gtfs_transfer_type : std::uint8_t {
  recommended,
  timed,
  minimum_time,
  forbidden,
  in_seat,
  not_in_seat
};

// A row of transfers.txt, with positions in the feed's tables for its ids. Types 0 to 3 have both
// stops, and types 4 and 5 both trips.
struct gtfs_transfer_row {
  struct side {
    std::optional<std::uint32_t> stop;
    std::optional<std::uint32_t> route;  // none where there is a trip, which takes precedence
    std::optional<std::uint32_t> trip;
  };

  side from;
  side to;
  gtfs_transfer_type type{};
  std::optional<std::int32_t> minimum_s;
  std::uint32_t line = 0;

  bool links_trips() const { return type >= gtfs_transfer_type::in_seat; }
};

// Passes each usable row of transfers.txt to `use`, and reports the others. The file is optional.
void read_gtfs_transfer_rows(gtfs_input&,
                             gtfs_feed const&,
                             std::function<void(gtfs_transfer_row const&)> const& use);

}  // namespace chepiao
