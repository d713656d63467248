#pragma once

#include <map>
#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "retail/realtime/trip_updates.h"
#include "sales/command/command.h"
#include "sales/inventory/availability.h"

namespace chepiao::gtfs_rt {

// Turns the successive reports of one feed into commands. A cancellation refunds passengers and is
// final, so a reported one only closes sales at first, which the feed can take back.
class feed_follower {
 public:
  // `cancel_after`: how long the feed must report a cancellation until it is carried out; none:
  // that is left to staff.
  explicit feed_follower(std::optional<seconds> cancel_after) : cancel_after_{cancel_after} {}

  struct reading {
    instant at{};
    std::optional<instant> made_at{};  // the feed's timestamp
  };
  std::vector<command_body> commands_for(trip_reports,
                                         timetable const&,
                                         availability const&,
                                         reading);

  // One of those commands was carried out. The others are made again from the next reports.
  void note_done(command_body const&);

 private:
  struct reported_cancellation {
    std::optional<reading> since;  // none: the last feed did not report it
    bool closed_sales = false;
  };
  void follow_cancellation(
      departure_id, bool is_dated, free_counts const*, reading, std::vector<command_body>&);
  void follow_retractions(trip_reports const&,
                          timetable const&,
                          instant now,
                          std::vector<command_body>&);

  std::optional<seconds> cancel_after_;
  std::map<departure_id, reported_cancellation> cancellations_;
};

}  // namespace chepiao::gtfs_rt
