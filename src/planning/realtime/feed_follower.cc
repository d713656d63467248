#include "planning/realtime/feed_follower.h"

#include <utility>
#include <variant>

#include <spdlog/spdlog.h>

#include "catalog/timetable/calendar_math.h"
#include "planning/realtime/taken_back.h"
#include "platform/base/presale.h"
#include "sales/availability/live_status.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kAnnouncedDaysBack = 3;

instant last_arrival(timetable const& schedule, service const& run, service_day day) {
  return schedule.arrives_at(run, day, stop_index{run.segments()});
}

bool is_cancelled_by_staff(free_counts const* counts) {
  return counts != nullptr && counts->runs().from == counts->runs().to;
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
    if (auto const known = reported_.find(id);
        known != reported_.end() && known->second.feed != read.feed &&
        (known->second.cancelled_since || (known->second.skips_stops && !report.is_cancelled))) {
      continue;
    }
    auto const* const counts = seats.find(id);
    auto const is_over = last_arrival(schedule, *schedule.find(id.service), id.day) <= read.at;
    if (counts != nullptr ? is_cancelled_by_staff(counts) : is_over) {
      reported_.erase(id);
    } else if (!report.is_cancelled) {
      reported_[id] = {
          .feed = read.feed, .trip_id = report.trip_id, .skips_stops = report.skips_stops};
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
  auto& known = reported_[id];
  known.feed = read.feed;
  known.trip_id = report.trip_id;
  auto const since = known.cancelled_since;
  if (!since) {
    known.cancelled_since = read;
    spdlog::warn("gtfs_realtime: departure {} is reported as cancelled", to_text(id));
  }
  // The feed's own clock must have moved too: one that is stuck confirms nothing.
  if (cancel_after_ && report.is_dated && !report.is_overruled && since && since->made_at &&
      read.made_at && read.at - since->at >= *cancel_after_ &&
      *read.made_at - *since->made_at >= *cancel_after_) {
    out.emplace_back(cancel_departure{.departure = id, .replacements = {}});
  } else if (!report.stops.empty()) {
    out.emplace_back(report_running{.departure = id, .stops = std::move(report.stops)});
  }
}

void feed_follower::follow_retractions(trip_reports const& reports,
                                       timetable const& schedule,
                                       availability const& seats,
                                       reading read,
                                       std::vector<command_body>& out) {
  for (auto each = reported_.begin(); each != reported_.end();) {
    auto& [id, known] = *each;
    // A new timetable may have other ids than the feed, which then has taken nothing back.
    auto const is_listed = reports.by_departure.contains(id) || reports.unusable.contains(id) ||
                           (known.trip_id.empty() ? reports.matches_nothing()
                                                  : reports.unmatched_ids.contains(known.trip_id));
    if (known.feed != read.feed || is_listed) {
      ++each;
      continue;
    }
    auto const* const run = schedule.find(id.service);
    auto const* const counts = seats.find(id);
    auto stops = stop_reports{};
    if (run != nullptr && schedule.runs(id) && !is_cancelled_by_staff(counts)) {
      auto const status = announced_status(counts, *run);
      auto const announced = status ? *status : departure_status{};
      stops = reports_for(*run, announced, after_leaving_feed(schedule, id, announced, read.at));
    }
    if (stops.empty()) {
      each = reported_.erase(each);
    } else {
      out.emplace_back(report_running{.departure = id, .stops = std::move(stops)});
      each++->second = {.feed = read.feed};
    }
  }
}

// What a feed said before a restart or under an earlier timetable, and no other feed has repeated
// since, counts as this one's.
void feed_follower::adopt_announced(timetable const& schedule,
                                    availability const& seats,
                                    reading read) {
  auto const today = schedule.today(read.at);
  for (auto ahead = -kAnnouncedDaysBack; ahead <= kPresaleDaysMax; ++ahead) {
    for (auto const id : seats.published_on(today + ahead)) {
      auto const* const counts = seats.find(id);
      if (auto const status = counts != nullptr ? counts->status() : nullptr;
          status && (status->by_staff || !status->skipped.empty())) {
        reported_.try_emplace(
            id, reported_departure{.feed = read.feed, .skips_stops = !status->skipped.empty()});
      }
    }
  }
  for (auto const& run : schedule.services) {
    if (auto const day = has_unplanned_calls(run) ? next_running_day(schedule.calendars[run.days],
                                                                     today + -kAnnouncedDaysBack)
                                                  : std::nullopt) {
      reported_.try_emplace({run.id, *day}, reported_departure{.feed = read.feed});
    }
  }
}

void feed_follower::note_done(command_body const& done) {
  if (auto const* const cancelled = std::get_if<cancel_departure>(&done)) {
    reported_.erase(cancelled->departure);
    spdlog::warn("gtfs_realtime: departure {} is cancelled", to_text(cancelled->departure));
  }
}

}  // namespace chepiao::gtfs_rt
