#include <chrono>
#include <string>
#include <utility>

#include "retail/watch/refusals.h"
#include "retail/watch/watch_disruptions.h"
#include "retail/watch/watchman.h"

// A job and the delays and cancellations of its trains.

namespace chepiao {
namespace {

constexpr auto kDelaySearchInterval = seconds{60};
constexpr auto kAlertInterval = std::chrono::hours{1};  // a feed may change its mind every minute

}  // namespace

// Trains outside the time limits are not watched, so nothing wakes the job when they are delayed.
void watchman::find_delayed_trains(live_job& job) const {
  auto const now = with_.time.now();
  if (now < job.next_delay_search || !job.what.wish.window().has_limits()) {
    return;
  }
  job.next_delay_search = now + kDelaySearchInterval;
  auto current = delayed_into_limits(catalog_->schedule(), with_.sales.seats(), job.what.wish);
  if (current != job.delayed_in) {
    job.delayed_in = std::move(current);
    job.is_outdated = true;
  }
}

// For a job that may not order, because of a paid deposit or its group's request. It is not stopped
// meanwhile: what would stop it is found again afterwards.
void watchman::only_report_disruptions(place_in_line place, live_job& job) {
  auto const failure = std::exchange(job.failure, std::nullopt);
  if (job.is_outdated) {
    find_options(place, job);
    job.is_outdated = job.failure.has_value();
  }
  follow_disruptions(job);
  job.failure = failure;
  remember_when_due(place, job);
}

void watchman::follow_disruptions(live_job& job) {
  auto const now = with_.time.now();
  auto& known = job.what.progress;
  auto found =
      disruptions_of(catalog_->schedule(), with_.sales.seats(), job.what.wish, job.options, now);
  if (found.trains != known.trains) {
    known.trains = std::move(found.trains);
    write_down(job);
  }
  if (found.obstacle == refusal_code::watched_trains_cancelled) {
    job.failure = found.obstacle;
    return;
  }
  auto alert = found.obstacle ? std::string{row_of(*found.obstacle).wire_code} : std::string{};
  if (alert == known.alert) {
    return;
  }
  if (!found.obstacle) {
    known.alert.clear();
    return write_down(job);
  }
  if (now < job.next_alert ||
      (with_.notify_failure &&
       !with_.notify_failure(catalog_->schedule(),
                             {job.what.account, job.what.wish, *found.obstacle, false}))) {
    return;  // it is looked at again within a minute
  }
  job.next_alert = now + kAlertInterval;
  known.alert = alert;
  write_down(job,
             watch_news{.at = now, .what = watch_news::step::refused, .why = std::move(alert)});
}

}  // namespace chepiao
