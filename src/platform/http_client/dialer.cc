#include "platform/http_client/dialer.h"

#include <algorithm>
#include <chrono>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>

#include <curl/curl.h>
#include <pthread.h>

#include "platform/base/check.h"
#include "platform/base/lease_deadline.h"
#include "platform/http_client/http_transfer.h"
#include "platform/http_client/sending_block.h"
#include "platform/http_client/smtp_threads.h"
#include "platform/http_client/trip.h"
#include "platform/runtime/worker_pool.h"

namespace chepiao::outbound {
namespace {

// A name server that never responds, perhaps on purpose, holds a thread for many seconds.
constexpr auto kLookupThreads = std::size_t{4};
constexpr auto kLookupsQueuedMax = std::size_t{65'536};
constexpr auto kSleepMax = milliseconds{60'000};

using steady = std::chrono::steady_clock;

void start_library() {
  static auto once = std::once_flag{};
  std::call_once(once, [] {
    if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK) {
      throw std::runtime_error{"libcurl does not start"};
    }
  });
}

}  // namespace

struct dialer::impl {
  impl(dialer_options o, resolver& names) : options{std::move(o)}, dns{names} {
    start_library();
    multi.reset(curl_multi_init());
    if (!multi) {
      throw std::runtime_error{"libcurl has no memory"};
    }
    curl_multi_setopt(multi.get(), CURLMOPT_MAX_TOTAL_CONNECTIONS, options.connections_max);
    curl_multi_setopt(multi.get(), CURLMOPT_MAXCONNECTS, options.connections_max);
    thread = std::thread{[this] { run(); }};
    ::pthread_setname_np(thread.native_handle(), "outbound");
  }

  void refuse(transfer&, no_answer);
  std::optional<no_answer> take(std::unique_ptr<trip>&);
  void stop();

  // All of the following on the thread.
  void run();
  bool take_inbox();
  void look_up(std::unique_ptr<trip>);
  void connect(found_name const&);
  void end(std::uint64_t id, std::expected<int, no_answer>);
  void end_finished();
  void end_late();
  int wait_milliseconds() const;
  void count(std::expected<int, no_answer> const&);

  dialer_options const options;
  resolver& dns;
  curl_multi multi;
  std::unordered_map<std::uint64_t, std::unique_ptr<trip>> trips;
  std::uint64_t newest_trip = 0;

  mutable std::mutex mutex;
  std::vector<std::unique_ptr<trip>> arrived;
  std::vector<found_name> found;
  dialer_figures figures;
  bool is_stopping = false;

  std::mutex stop_mutex;
  api::worker_pool looking_up{
      {.threads = kLookupThreads, .queue_max = kLookupsQueuedMax, .name = "names"}};
  smtp_threads mail{options, dns, [this](trip& ended, std::expected<int, no_answer> outcome) {
                      count(outcome);
                      ended.what->done(outcome);
                    }};
  std::thread thread;
};

std::optional<no_answer> dialer::impl::take(std::unique_ptr<trip>& next) {
  auto const is_mail = next->to.scheme.starts_with("smtp");
  {
    auto const guard = std::lock_guard{mutex};
    if (is_stopping) {
      return no_answer::stopping;
    }
    if (figures.open >= options.calls_max) {
      return no_answer::too_many;
    }
    ++figures.open;
    if (!is_mail) arrived.push_back(std::exchange(next, nullptr));
  }
  if (is_mail) {
    mail.run(std::move(next));
  } else {
    curl_multi_wakeup(multi.get());
  }
  return std::nullopt;
}

void dialer::impl::stop() {
  auto const once = std::lock_guard{stop_mutex};
  {
    auto const guard = std::lock_guard{mutex};
    is_stopping = true;
  }
  curl_multi_wakeup(multi.get());
  if (thread.joinable()) {
    thread.join();
  }
  mail.stop();
  looking_up.stop();
}

void dialer::impl::run() {
  while (take_inbox()) {
    auto under_way = 0;
    curl_multi_perform(multi.get(), &under_way);
    end_finished();
    end_late();
    curl_multi_poll(multi.get(), nullptr, 0, wait_milliseconds(), nullptr);
  }
  while (!trips.empty()) {
    end(trips.begin()->first, std::unexpected{no_answer::stopping});
  }
}

// False when it is time to stop.
bool dialer::impl::take_inbox() {
  auto lock = std::unique_lock{mutex};
  auto new_trips = std::exchange(arrived, {});
  auto const names = std::exchange(found, {});
  auto const goes_on = !is_stopping;
  lock.unlock();
  for (auto& one : new_trips) {
    look_up(std::move(one));
  }
  for (auto const& name : names) {
    connect(name);
  }
  return goes_on;
}

void dialer::impl::look_up(std::unique_ptr<trip> next) {
  auto const id = ++newest_trip;
  auto const& added = *trips.emplace(id, std::move(next)).first->second;
  // If the queue is full, or the lookup starts too late, end_late() times the call out.
  looking_up.run(urgency::money, [this, id, host = added.to.host, deadline = added.deadline] {
    if (steady::now() >= deadline) {
      return;
    }
    auto addresses = dns.addresses_of(host);
    {
      auto const guard = std::lock_guard{mutex};
      found.push_back({.trip = id, .addresses = std::move(addresses)});
    }
    curl_multi_wakeup(multi.get());
  });
}

void dialer::impl::connect(found_name const& name) {
  auto const at = trips.find(name.trip);
  if (at == trips.end()) {  // too late
    return;
  }
  if (name.addresses.empty() || is_paused()) {
    end(name.trip, std::unexpected{no_answer::unreachable});
  } else if (!allows(options.rules, name.addresses)) {
    end(name.trip, std::unexpected{no_answer::not_allowed});
  } else {
    set_up(*at->second, name.trip, name.addresses, options.trusted);
    CHECK(curl_multi_add_handle(multi.get(), at->second->handle.get()) == CURLM_OK);
  }
}

void dialer::impl::end_finished() {
  auto left = 0;
  while (auto const* const message = curl_multi_info_read(multi.get(), &left)) {
    CHECK(message->msg == CURLMSG_DONE);  // there is no other
    auto const id = trip_of(message->easy_handle);
    end(id, outcome_of(*trips.at(id), message->data.result));
  }
}

// The library knows the time of those that it connects.
void dialer::impl::end_late() {
  auto late = std::vector<std::uint64_t>{};
  auto const now = steady::now();
  for (auto const& [id, one] : trips) {
    if (!one->handle && one->deadline <= now) {
      late.push_back(id);
    }
  }
  for (auto const id : late) {
    end(id, std::unexpected{no_answer::timed_out});
  }
}

int dialer::impl::wait_milliseconds() const {
  auto wait = kSleepMax;
  auto const now = steady::now();
  for (auto const& [id, one] : trips) {
    if (!one->handle) {
      wait = std::min(wait, std::chrono::ceil<milliseconds>(one->deadline - now));
    }
  }
  return static_cast<int>(std::max(wait, milliseconds{0}).count());
}

void dialer::impl::refuse(transfer& what, no_answer reason) {
  {
    auto const guard = std::lock_guard{mutex};
    ++figures.failed.at(std::to_underlying(reason));
  }
  what.done(std::unexpected{reason});
}

void dialer::impl::count(std::expected<int, no_answer> const& outcome) {
  auto const guard = std::lock_guard{mutex};
  --figures.open;
  if (outcome) {
    ++figures.answered;
  } else {
    ++figures.failed.at(std::to_underlying(outcome.error()));
  }
}

void dialer::impl::end(std::uint64_t id, std::expected<int, no_answer> outcome) {
  auto const at = trips.find(id);
  auto const ended = std::move(at->second);
  trips.erase(at);
  if (ended->handle) {
    curl_multi_remove_handle(multi.get(), ended->handle.get());
  }
  count(outcome);
  ended->what->done(outcome);
}

dialer::dialer(dialer_options options, resolver& names)
    : impl_{std::make_unique<impl>(std::move(options), names)} {}

dialer::~dialer() {
  stop();
}

void dialer::send(call asked, on_answer tell) {
  if (auto next = http_transfer(std::move(asked), std::move(tell))) {
    run(std::move(next));
  }
}

void dialer::run(std::unique_ptr<transfer> what) {
  auto to = destination_in(what->url());
  if (sending_block::is_active() || !to || !allows(impl_->options.rules, *to)) {
    impl_->refuse(*what, no_answer::not_allowed);
    return;
  }
  auto const deadline = steady::now() + what->timeout();
  auto next = std::make_unique<trip>(trip{.what = std::move(what),
                                          .to = std::move(*to),
                                          .deadline = deadline,
                                          .rules = impl_->options.rules});
  if (auto const refused = impl_->take(next)) {
    impl_->refuse(*next->what, *refused);
  }
}

void dialer::stop() {
  impl_->stop();
}

dialer_figures dialer::figures() const {
  auto const guard = std::lock_guard{impl_->mutex};
  return impl_->figures;
}

}  // namespace chepiao::outbound
