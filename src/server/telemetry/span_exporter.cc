#include "server/telemetry/span_exporter.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <iterator>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include <pthread.h>
#include <spdlog/spdlog.h>

namespace chepiao::telemetry {
namespace {

constexpr auto kNoResponse = 0;

// The statuses that the OTLP specification names as retryable.
bool is_retryable(int status) {
  return status == kNoResponse || status == 429 || status == 502 || status == 503 || status == 504;
}

}  // namespace

struct span_exporter::state : std::enable_shared_from_this<state> {
  using lock = std::unique_lock<std::mutex>;

  state(exporter_options chosen, outbound::caller& caller)
      : options{std::move(chosen)}, client{caller} {}

  void run() {
    auto held = lock{mutex};
    while (true) {
      changed.wait_for(held, options.interval,
                       [this] { return stop_by || queue.size() >= options.batch_max; });
      auto const goes_on = queue.empty() ? !stop_by : export_batch(held);
      if (!goes_on) {
        return;
      }
    }
  }

  // False if the exporter is stopping and should not try another.
  bool export_batch(lock& held) {
    auto const end =
        queue.begin() + static_cast<std::ptrdiff_t>(std::min(queue.size(), options.batch_max));
    auto const batch =
        std::vector<span>(std::make_move_iterator(queue.begin()), std::make_move_iterator(end));
    queue.erase(queue.begin(), end);
    for (auto retry = std::size_t{0};; ++retry) {
      auto const status = post(held, batch);
      auto const is_accepted = status / 100 == 2;
      log_change(held, is_accepted, status);
      if (is_accepted) {
        counts.exported += batch.size();
        return !stop_by || std::chrono::steady_clock::now() < *stop_by;
      }
      if (stop_by || !is_retryable(status)) {
        counts.dropped += batch.size();
        return !stop_by;
      }
      changed.wait_for(held, options.retries.delay(retry), [this] { return stop_by.has_value(); });
    }
  }

  int post(lock& held, std::vector<span> const& batch) {
    response.reset();
    held.unlock();
    client.send({.method = "POST",
                 .url = options.url,
                 .headers = {{"Content-Type", "application/json"}},
                 .body = otlp_request(options.resource, batch)},
                [self = shared_from_this()](auto const& answer) {
                  auto const guard = std::scoped_lock{self->mutex};
                  self->response = answer ? answer->status : kNoResponse;
                  self->changed.notify_one();
                });
    held.lock();
    changed.wait(held, [this] { return response || stop_by; });
    if (stop_by) {
      changed.wait_until(held, *stop_by, [this] { return response.has_value(); });
    }
    return response.value_or(kNoResponse);
  }

  // One line for each outage. The URL may hold a secret, so it is left out.
  void log_change(lock& held, bool is_accepted, int status) {
    if (std::exchange(is_healthy, is_accepted) == is_accepted) {
      return;
    }
    held.unlock();
    if (is_accepted) {
      spdlog::info("the OTLP collector accepts traces again");
    } else if (status == kNoResponse) {
      spdlog::warn("cannot export traces: the OTLP collector does not respond");
    } else {
      spdlog::warn("cannot export traces: the OTLP collector responds with status {}", status);
    }
    held.lock();
  }

  exporter_options const options;
  outbound::caller& client;
  bool is_healthy = true;  // the exporter's thread only

  std::mutex mutex;
  std::condition_variable changed;
  std::deque<span> queue;
  exporter_counts counts;
  std::optional<int> response;  // the status for the batch in flight
  std::optional<std::chrono::steady_clock::time_point> stop_by;
};

span_exporter::span_exporter(exporter_options options, outbound::caller& client)
    : state_{std::make_shared<state>(std::move(options), client)},
      thread_{[this] { state_->run(); }} {
  ::pthread_setname_np(thread_.native_handle(), "otlp");
}

span_exporter::~span_exporter() {
  {
    auto const guard = std::scoped_lock{state_->mutex};
    state_->stop_by = std::chrono::steady_clock::now() + state_->options.stop_timeout;
  }
  state_->changed.notify_one();
  thread_.join();
}

void span_exporter::add(span finished) {
  auto const guard = std::scoped_lock{state_->mutex};
  if (state_->queue.size() >= state_->options.queue_max) {
    ++state_->counts.dropped;
    return;
  }
  state_->queue.push_back(std::move(finished));
  if (state_->queue.size() == state_->options.batch_max) {
    state_->changed.notify_one();
  }
}

exporter_counts span_exporter::counts() const {
  auto const guard = std::scoped_lock{state_->mutex};
  return state_->counts;
}

}  // namespace chepiao::telemetry
