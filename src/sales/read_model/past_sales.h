#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <span>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// Seats that were sold and not given back, for one journey and class within one hour.
struct sold_seats {
  departure_id departure;
  place_class_id place_class{};
  station_id from{};
  station_id to{};
  seconds before_departure{};  // from the first stop; may be negative
  std::uint32_t tickets = 0;
};

// Visits the sales of these services from `first` to `last` inclusive, service by service. It reads
// the orders since `first` can have gone on sale, on a connection of its own. Throws sql::error,
// corrupt_bytes.
void visit_past_sales(std::filesystem::path const& data_folder,
                      std::span<service_id const>,
                      service_day first,
                      service_day last,
                      std::function<void(sold_seats const&)> const&);

}  // namespace chepiao
