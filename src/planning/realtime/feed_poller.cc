#include "planning/realtime/feed_poller.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <exception>
#include <future>
#include <limits>
#include <mutex>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "catalog/timetable/calendar_math.h"
#include "planning/catalog_versions/catalog_service.h"
#include "platform/http_client/destination.h"
#include "platform/http_client/no_answer_text.h"
#include "platform/runtime/bell_thread.h"
#include "proto/gtfs_realtime.pb.h"

namespace chepiao::gtfs_rt {
namespace {

constexpr auto kFeedBytesMax = std::size_t{32} * 1024 * 1024;
constexpr auto kFetchTimeout = seconds{30};
constexpr auto kFeedAgeMax = std::chrono::minutes{10};
constexpr auto kCommandsAtOnce = std::size_t{32};  // leaves the queue to buyers
constexpr auto kStopCheck = milliseconds{100};
constexpr auto kExtraDeparturesMax = std::size_t{1000};

std::optional<instant> timestamp_of(FeedHeader const& header) {
  if (header.timestamp() == 0) {
    return std::nullopt;
  }
  auto const most = std::uint64_t{std::numeric_limits<std::uint32_t>::max()};
  return instant{seconds{static_cast<std::int64_t>(std::min(header.timestamp(), most))}};
}

// Feeds routinely name trains that have arrived, were cancelled by staff or are far ahead.
bool is_routine(refusal_id code) {
  return code == refusal_code::departed || code == refusal_code::already_cancelled ||
         code == refusal_code::not_on_sale || code == refusal_code::stopping;
}

}  // namespace

struct feed_poller::mailbox {
  std::mutex mutex;
  std::vector<std::pair<std::size_t, fetched>> arrived;
  bell_thread worker{"realtime"};
};

feed_poller::feed_poller(poller_options options, dependencies with)
    : options_{std::move(options)}, with_{with}, mailbox_{std::make_shared<mailbox>()} {
  for (auto const& url : options_.urls) {
    sources_.push_back({.url = url});
  }
}

feed_poller::~feed_poller() {
  stop();
}

void feed_poller::start() {
  if (!sources_.empty()) {
    mailbox_->worker.start([this] { return work(); });
  }
}

void feed_poller::stop() {
  is_stopping_ = true;
  mailbox_->worker.stop();
}

milliseconds feed_poller::work() {
  auto lock = std::unique_lock{mailbox_->mutex};
  auto const arrived = std::exchange(mailbox_->arrived, {});
  lock.unlock();
  for (auto const& [feed, answer] : arrived) {
    sources_[feed].is_fetching = false;
    sources_[feed].is_working = true;
    try {
      take(feed, answer);
    } catch (std::exception const& e) {
      fail(feed, "apply", failure_reason::unavailable, e.what());
    }
    if (std::ranges::all_of(sources_, &source::is_working)) {
      with_.failures.record_success(kServiceName);
    }
  }
  auto const now = with_.time.now();
  auto idle = milliseconds{options_.interval};
  for (auto feed = std::size_t{0}; feed < sources_.size(); ++feed) {
    auto& each = sources_[feed];
    if (!each.is_fetching && each.due <= now) {
      each.due = now + options_.interval;
      each.is_fetching = true;
      fetch(feed);
    }
    idle = each.is_fetching ? idle : std::min(idle, each.due - now);
  }
  return idle;
}

void feed_poller::fetch(std::size_t feed) {
  with_.calls.send({.url = sources_[feed].url,
                    .headers = options_.headers,
                    .timeout = kFetchTimeout,
                    .answer_bytes_max = kFeedBytesMax},
                   [box = mailbox_, feed](fetched answer) {
                     auto const lock = std::scoped_lock{box->mutex};
                     box->arrived.emplace_back(feed, std::move(answer));
                     box->worker.ring();
                   });
}

void feed_poller::take(std::size_t feed, fetched const& answer) {
  if (!answer) {
    return fail(feed, "fetch", failure_reason::unavailable, outbound::cause_of(answer.error()));
  }
  if (answer->status != 200) {
    auto const is_denied = answer->status == 401 || answer->status == 403;
    return fail(feed, "fetch",
                is_denied ? failure_reason::credentials : failure_reason::unavailable,
                fmt::format("HTTP status {}", answer->status));
  }
  auto message = FeedMessage{};
  if (!message.ParseFromString(answer->body) || !message.header().has_gtfs_realtime_version()) {
    return fail(feed, "read", failure_reason::configuration,
                "the answer is not a GTFS Realtime feed");
  }
  if (message.header().incrementality() != 0) {
    return fail(feed, "read", failure_reason::configuration,
                "differential feeds are not supported");
  }
  auto const read = feed_follower::reading{with_.time.now(), timestamp_of(message.header()), feed};
  if (read.made_at && std::chrono::abs(read.at - *read.made_at) > kFeedAgeMax) {
    return fail(feed, "read", failure_reason::unavailable,
                "the feed's timestamp is more than 10 minutes from this machine's clock");
  }
  // One of the provider's servers may lag behind the others.
  if (auto& latest = sources_[feed].latest; !read.made_at || read.made_at >= latest) {
    // A timestamp from the future would make the correct ones after it look old.
    latest = read.made_at > read.at ? latest : read.made_at;
    apply(feed, message, read);
  }
}

void feed_poller::apply(std::size_t feed, FeedMessage const& message, feed_follower::reading read) {
  if (auto catalog = with_.catalog.current(); catalog != indexed_) {
    ids_.emplace(catalog->schedule());
    indexed_ = std::move(catalog);
    follower_.note_new_timetable();
  }
  auto const& ids = ids_.value();
  with_.alerts.replace(feed, read_alerts(message, ids, read.at), read.at);
  auto reports = read_trip_updates(message, ids, with_.sales.seats(), read.at);
  spdlog::debug("gtfs_realtime: feed {}: {} trip updates match the timetable, {} do not", feed + 1,
                reports.by_departure.size(), reports.unmatched);
  if (!reports.defect.empty()) {
    fail(feed, "match", failure_reason::configuration, reports.defect);
  } else if (reports.matches_nothing()) {
    fail(feed, "match", failure_reason::configuration,
         "no trip update matches the timetable; import the GTFS feed that it belongs to");
  }
  auto added = std::move(reports.added);
  auto const stops = std::move(reports.added_stops);
  submit(feed,
         follower_.commands_for(std::move(reports), ids.schedule(), with_.sales.seats(), read));
  if (!added.empty() || !stops.empty()) {
    add_trips(feed, std::move(added), stops);
  }
}

// An added trip or stop is for sale like any other, so it takes a catalog version.
void feed_poller::add_trips(std::size_t feed,
                            std::vector<extra_departure> trips,
                            unplanned_stops const& stops) {
  auto next = with_.versions.in_force();
  if (next.info.number != indexed_->version) {
    return;  // the next fetch reads them against the new version
  }
  auto schedule = *next.content.schedule;
  auto const today = schedule.today(with_.time.now());
  auto const coming =
      static_cast<std::size_t>(std::ranges::count_if(schedule.services, [&](service const& run) {
        return (run.is_extra || has_unplanned_calls(run)) &&
               next_running_day(schedule.calendars[run.days], today + -1);
      }));
  if (coming + trips.size() + stops.size() > kExtraDeparturesMax) {
    return fail(feed, "apply", failure_reason::configuration,
                fmt::format("its added trips would make more than {} extra departures",
                            kExtraDeparturesMax));
  }
  auto const comment = fmt::format("{} trips {} by realtime feed {}", trips.size() + stops.size(),
                                   stops.empty() ? "added" : "added or rerouted", feed + 1);
  for (auto const& [id, each] : stops) {
    add_unplanned_stops(schedule, id, each, today);
  }
  for (auto& each : trips) {
    add_extra_departure(schedule, std::move(each), today);
  }
  schedule.build_index();
  next.content.schedule = std::make_shared<timetable const>(std::move(schedule));
  auto const done =
      with_.versions.activate({.content = std::move(next.content),
                               .parent = next.info.number,
                               .origin = {.source = version_source::realtime, .comment = comment}});
  auto const code = !done            ? std::optional{done.error().code}
                    : !done->version ? std::optional{done->refusal()}
                                     : std::nullopt;
  if (code && !is_routine(*code) && *code != refusal_code::catalog_outdated) {
    fail(feed, "apply", failure_reason::unavailable, row_of(*code).wire_code);
  }
}

void feed_poller::submit(std::size_t feed, std::vector<command_body> const& commands) {
  auto answers = std::vector<std::future<result<void>>>{};
  for (auto next = std::size_t{0}; next < commands.size() && !is_stopping_; ++next) {
    while (answers.size() < std::min(next + kCommandsAtOnce, commands.size())) {
      auto promise = std::promise<result<void>>{};
      auto const& command = commands[answers.size()];
      answers.push_back(promise.get_future());
      with_.sales.submit_operation(command,
                                   [promise = std::move(promise)](result<void> done) mutable {
                                     promise.set_value(std::move(done));
                                   });
    }
    // An answer waits while the disk is full, and the server must still be able to stop.
    while (answers[next].wait_for(kStopCheck) != std::future_status::ready) {
      if (is_stopping_) {
        return;
      }
    }
    if (auto const done = answers[next].get()) {
      follower_.note_done(commands[next]);
    } else if (!is_routine(done.error().code)) {
      fail(feed, "apply", failure_reason::unavailable, row_of(done.error().code).wire_code);
    }
  }
}

// Only the host is named: keys stand in paths and queries.
void feed_poller::fail(std::size_t feed,
                       std::string_view operation,
                       failure_reason reason,
                       std::string_view what) {
  auto const to = outbound::destination_in(sources_[feed].url);
  sources_[feed].is_working = false;
  with_.failures.record(
      {.service = kServiceName,
       .operation = operation,
       .reason = reason,
       .message = fmt::format("feed {} at {}: {}", feed + 1, to ? to->host : "?", what),
       .advice =
           "Check the feed's address and headers, and that it belongs to the timetable in force."});
}

}  // namespace chepiao::gtfs_rt
