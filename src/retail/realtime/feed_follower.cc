#include "retail/realtime/feed_follower.h"

#include <utility>
#include <variant>

#include <spdlog/spdlog.h>

namespace chepiao::gtfs_rt {
namespace {

instant last_arrival(timetable const& schedule, service const& run, service_day day) {
  return schedule.arrives_at(run, day, stop_index{run.segments()});
}

}  // namespace

std::vector<command_body> feed_follower::commands_for(trip_reports reports,
                                                      timetable const& schedule,
                                                      availability const& seats,
                                                      reading read) {
  auto out = std::vector<command_body>{};
  follow_retractions(reports, schedule, read.at, out);
  for (auto& [id, report] : reports.by_departure) {
    auto const* const counts = seats.find(id);
    auto const is_over = last_arrival(schedule, *schedule.find(id.service), id.day) <= read.at;
    if (counts != nullptr ? counts->runs().from == counts->runs().to : is_over) {
      cancellations_.erase(id);
    } else if (report.is_cancelled && !is_over) {
      follow_cancellation(id, report.is_dated, counts, read, out);
    } else if (!report.delays.empty()) {
      out.emplace_back(delay_departure{.departure = id, .delays = std::move(report.delays)});
    }
  }
  return out;
}

void feed_follower::follow_cancellation(departure_id id,
                                        bool is_dated,
                                        free_counts const* counts,
                                        reading read,
                                        std::vector<command_body>& out) {
  auto& known = cancellations_[id];
  auto const since = known.since;
  if (!since) {
    known.since = read;
    spdlog::warn("gtfs_realtime: departure {} is reported as cancelled", to_text(id));
  }
  // The feed's own clock must have moved too: one that is stuck confirms nothing.
  if (cancel_after_ && is_dated && since && since->made_at && read.made_at &&
      read.at - since->at >= *cancel_after_ && *read.made_at - *since->made_at >= *cancel_after_) {
    out.emplace_back(cancel_departure{.departure = id, .replacements = {}});
    return;
  }
  // Only once, so that staff who know better can open sales again.
  auto const status = counts != nullptr ? counts->status() : nullptr;
  if (!known.closed_sales && !(status && status->sales_closed)) {
    out.emplace_back(set_sales_closed{.departure = id, .closed = true});
  }
}

void feed_follower::follow_retractions(trip_reports const& reports,
                                       timetable const& schedule,
                                       instant now,
                                       std::vector<command_body>& out) {
  for (auto each = cancellations_.begin(); each != cancellations_.end();) {
    auto& [id, known] = *each;
    auto const* const run = schedule.find(id.service);
    auto const report = reports.by_departure.find(id);
    auto const is_listed = report != reports.by_departure.end();
    auto const is_reported = is_listed && report->second.is_cancelled;
    if (run == nullptr || last_arrival(schedule, *run, id.day) <= now ||
        (!is_reported && !known.closed_sales)) {
      each = cancellations_.erase(each);
      continue;
    }
    if (!is_reported) {
      known.since.reset();
      // Feeds drop a cancelled trip once its time has come; that retracts nothing.
      if (is_listed || now < schedule.departs_at(*run, id.day, {})) {
        out.emplace_back(set_sales_closed{.departure = id, .closed = false});
      }
    }
    ++each;
  }
}

void feed_follower::note_done(command_body const& done) {
  if (auto const* const sales = std::get_if<set_sales_closed>(&done)) {
    cancellations_[sales->departure].closed_sales = sales->closed;
    spdlog::info("gtfs_realtime: sales for {} are {}", to_text(sales->departure),
                 sales->closed ? "closed" : "open again");
  } else if (auto const* const cancelled = std::get_if<cancel_departure>(&done)) {
    cancellations_.erase(cancelled->departure);
    spdlog::warn("gtfs_realtime: departure {} is cancelled", to_text(cancelled->departure));
  }
}

}  // namespace chepiao::gtfs_rt
