#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

// Tickets are those held or sold. One ticket can count in several ways.
struct impact_counts {
  std::uint32_t tickets = 0;       // on the departure, affected or not
  std::uint32_t retimed = 0;       // with another time or train number
  std::uint32_t fee_free = 0;      // retimed enough for a free refund or change
  std::uint32_t reseated = 0;      // with another seat
  std::uint32_t lost = 0;          // without a train, stop or seat: to be moved or refunded
  std::uint32_t waiting = 0;       // waitlist requests for the departure
  std::uint32_t waiting_lost = 0;  // those that can no longer be served on it
};

// What a catalog version would do to one departure that has tickets or a waitlist.
struct departure_impact {
  enum class fate : std::uint8_t { runs, service_removed, day_removed };

  departure_id departure;
  departure_id successor;  // differs when another service runs the train that day
  std::string train;       // as it was sold: "D48/D49"
  std::string new_train;   // empty: the same
  fate becomes = fate::runs;
  std::vector<std::string> stops_added;  // station names
  std::vector<std::string> stops_removed;
  seconds largest_shift{};  // at a stop that stays; negative: earlier
  seconds ticket_shift{};   // the most that a ticket's departure or arrival moves, either way
  bool coaches_changed = false;
  impact_counts counts;

  bool is_conflict() const { return counts.lost > 0 || counts.waiting_lost > 0; }
};

// Departures on which passengers would see no difference are left out.
struct catalog_impact {
  static constexpr auto kListedMax = std::size_t{10'000};

  std::vector<departure_impact> listed;  // conflicts first, then by day and train
  std::uint32_t departures = 0;          // including those beyond kListedMax, like the rest
  std::uint32_t conflicts = 0;
  impact_counts totals;
  seconds ticket_shift{};  // the largest of all departures
};

// The answer to activate_catalog.
struct activation_result {
  bool is_active = false;  // false: refused, for conflicts or for moving a ticket too far
  catalog_impact impact;
  // Keeps the replaced catalog alive. Freeing one is slow: do not let the result die on a thread of
  // the pipeline.
  std::shared_ptr<void const> replaced{};
};

}  // namespace chepiao
