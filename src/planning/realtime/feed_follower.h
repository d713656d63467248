#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "planning/realtime/trip_updates.h"
#include "platform/base/instant.h"
#include "sales/command/command.h"
#include "sales/inventory/availability.h"

namespace chepiao::gtfs_rt {

// Turns the successive reports of the feeds into commands. Each is a whole overlay, and takes back
// what it no longer says. A cancellation refunds passengers and is final, so a reported one is at
// first only announced.
class feed_follower {
 public:
  // `cancel_after`: how long the feed must report a cancellation until it is carried out; none:
  // that is left to staff.
  explicit feed_follower(std::optional<seconds> cancel_after, std::size_t feeds = 1)
      : cancel_after_{cancel_after}, is_read_(feeds) {}

  struct reading {
    instant at{};
    std::optional<instant> made_at{};  // the feed's timestamp
    std::size_t feed = 0;
  };
  std::vector<command_body> commands_for(trip_reports,
                                         timetable const&,
                                         availability const&,
                                         reading);

  // Departures may have other ids and stops now.
  void note_new_timetable() { is_read_.assign(is_read_.size(), false); }

  // One of those commands was carried out. The others are made again from the next reports.
  void note_done(command_body const&);

 private:
  // A departure with the feed that last listed it. Only that feed takes anything back.
  struct reported_departure {
    std::size_t feed = 0;
    std::string trip_id{};
    bool skips_stops = false;
    std::optional<reading> cancelled_since{};
  };

  void follow_cancellation(departure_id, trip_report, reading, std::vector<command_body>&);
  void follow_retractions(trip_reports const&,
                          timetable const&,
                          availability const&,
                          reading,
                          std::vector<command_body>&);
  void adopt_announced(timetable const&, availability const&, reading);

  std::optional<seconds> cancel_after_;
  std::vector<bool> is_read_;  // by feed, since the start or the last new timetable
  std::map<departure_id, reported_departure> reported_;
};

}  // namespace chepiao::gtfs_rt
