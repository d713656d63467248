#include "planning/realtime/feed_follower.h"

#include <utility>
#include <variant>

#include <spdlog/spdlog.h>

#include "platform/base/presale.h"
#include "sales/availability/live_status.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kAnnouncedDaysBack = 3;

instant last_arrival(timetable const& schedule, service const& run, service_day day) {
  return schedule.arrives_at(run, day, stop_index{run.segments()});
}

}  // namespace

std::vector<command_body> feed_follower::commands_for(trip_reports reports,
                                                      timetable const& schedule,
                                                      availability const& seats,
                                                      reading read) {
  auto out = std::vector<command_body>{};
  if (!is_read_[read.feed]) {
    is_read_[read.feed] = true;
    if (std::ranges::count(is_read_, false) == 0) {
      adopt_announced(schedule, seats, read);
    }
  }
  follow_retractions(reports, schedule, seats, read, out);
  for (auto& [id, report] : reports.by_departure) {
    if (auto const known = disruptions_.find(id);
        known != disruptions_.end() && known->second.feed != read.feed &&
        (known->second.cancelled_since || !report.is_cancelled)) {
      continue;
    }
    auto const* const counts = seats.find(id);
    auto const is_over = last_arrival(schedule, *schedule.find(id.service), id.day) <= read.at;
    if (counts != nullptr ? counts->runs().from == counts->runs().to : is_over) {
      disruptions_.erase(id);
    } else if (!report.is_cancelled) {
      disruptions_.erase(id);
      if (report.skips_stops) {
        disruptions_[id] = {.feed = read.feed, .trip_id = report.trip_id};
      }
      if (!report.stops.empty()) {
        out.emplace_back(report_running{.departure = id, .stops = std::move(report.stops)});
      }
    } else if (!is_over) {
      follow_cancellation(id, std::move(report), read, out);
    }
  }
  return out;
}

void feed_follower::follow_cancellation(departure_id id,
                                        trip_report report,
                                        reading read,
                                        std::vector<command_body>& out) {
  auto& known = disruptions_[id];
  known.feed = read.feed;
  known.trip_id = report.trip_id;
  auto const since = known.cancelled_since;
  if (!since) {
    known.cancelled_since = read;
    spdlog::warn("gtfs_realtime: departure {} is reported as cancelled", to_text(id));
  }
  // The feed's own clock must have moved too: one that is stuck confirms nothing.
  if (cancel_after_ && report.is_dated && since && since->made_at && read.made_at &&
      read.at - since->at >= *cancel_after_ && *read.made_at - *since->made_at >= *cancel_after_) {
    out.emplace_back(cancel_departure{.departure = id, .replacements = {}});
    return;
  }
  // Only once, so that staff who know better can open sales again.
  known.is_cancellation_announced |= report.stops.empty();
  if (!known.is_cancellation_announced) {
    out.emplace_back(report_running{.departure = id, .stops = std::move(report.stops)});
  }
}

// Feeds drop a trip or a stop once its time has come; only before that does it take something back.
void feed_follower::follow_retractions(trip_reports const& reports,
                                       timetable const& schedule,
                                       availability const& seats,
                                       reading read,
                                       std::vector<command_body>& out) {
  for (auto each = disruptions_.begin(); each != disruptions_.end();) {
    auto const id = each->first;
    auto const* const run = schedule.find(id.service);
    // A new timetable may have other ids than the feed, which then has taken nothing back.
    auto const is_listed =
        reports.by_departure.contains(id) ||
        (!each->second.trip_id.empty() && reports.unmatched_ids.contains(each->second.trip_id));
    if (each->second.feed != read.feed || is_listed) {
      ++each;
      continue;
    }
    auto const announced = run != nullptr ? announced_status(seats.find(id), *run) : nullptr;
    auto stops = stop_reports{};
    if (announced) {
      auto wanted = *announced;
      std::erase_if(wanted.skipped, [&](stop_index stop) {
        return read.at <
               schedule.departs_at(*run, id.day,
                                   announced->skips_all(run->calls.size()) ? stop_index{} : stop);
      });
      stops = reports_for(*run, *announced, std::move(wanted));
    }
    if (stops.empty()) {
      each = disruptions_.erase(each);
    } else {
      each++->second = {.feed = read.feed};
      out.emplace_back(report_running{.departure = id, .stops = std::move(stops)});
    }
  }
}

// What was announced before a restart, and no other feed has repeated since, counts as this one's.
void feed_follower::adopt_announced(timetable const& schedule,
                                    availability const& seats,
                                    reading read) {
  auto const today = schedule.today(read.at);
  for (auto ahead = -kAnnouncedDaysBack; ahead <= kPresaleDaysMax; ++ahead) {
    for (auto const id : seats.published_on(today + ahead)) {
      auto const* const counts = seats.find(id);
      if (auto const status = counts != nullptr ? counts->status() : nullptr;
          status && !status->skipped.empty()) {
        disruptions_.try_emplace(id, reported_disruption{.feed = read.feed});
      }
    }
  }
}

void feed_follower::note_done(command_body const& done) {
  if (auto const* const running = std::get_if<report_running>(&done)) {
    if (auto const known = disruptions_.find(running->departure); known != disruptions_.end()) {
      known->second.is_cancellation_announced = known->second.cancelled_since.has_value();
    }
  } else if (auto const* const cancelled = std::get_if<cancel_departure>(&done)) {
    disruptions_.erase(cancelled->departure);
    spdlog::warn("gtfs_realtime: departure {} is cancelled", to_text(cancelled->departure));
  }
}

}  // namespace chepiao::gtfs_rt
