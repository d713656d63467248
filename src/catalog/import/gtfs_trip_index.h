#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_transfers.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/transfer_table.h"

namespace chepiao {

// The trips, routes and stops of a feed in the terms of a transfer_table. Numbers follow the order
// of the runs, so that the order of rows in the feed changes nothing.
class gtfs_trip_index {
 public:
  // A run of the finished timetable. Its position in runs() is its index in transfer_table::trips.
  struct run {
    gtfs_added_run const* source = nullptr;
    gtfs_trip const* row = nullptr;
    std::span<call const> calls;
    transfer_trip trip;

    stop_index last_stop() const;
    std::int32_t arrives_s(stop_index) const;
    std::int32_t departs_s(stop_index) const;
  };

  // All must outlive it.
  gtfs_trip_index(gtfs_feed const&,
                  std::span<gtfs_added_run const>,
                  timetable_builder const&,
                  timetable const&);

  std::vector<run> const& runs() const { return runs_; }
  std::vector<calendar> const& calendars() const { return calendars_; }  // as transfer_trip::days

  // These take positions in the feed's tables, and give nothing for what no run uses.
  std::optional<std::uint32_t> run_of(std::uint32_t trip) const { return trip_runs_[trip]; }
  std::optional<std::uint32_t> route_number(std::uint32_t route) const { return routes_[route]; }
  std::optional<transfer_end> place_of(std::uint32_t stop) const { return places_[stop]; }

 private:
  void number_places(gtfs_feed const&, run&);

  std::vector<run> runs_;
  std::vector<calendar> calendars_;
  std::vector<std::optional<std::uint32_t>> trip_runs_;  // the first, of a frequency-based trip
  std::vector<std::optional<std::uint32_t>> routes_;
  std::vector<std::optional<transfer_end>> places_;
  std::uint32_t platforms_ = 0;
};

}  // namespace chepiao
