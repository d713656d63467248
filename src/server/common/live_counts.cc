#include "server/common/live_counts.h"

#include <algorithm>
#include <chrono>
#include <mutex>
#include <optional>
#include <utility>

#include "platform/runtime/bell_thread.h"

namespace chepiao::api {
namespace {

constexpr auto kPause = std::chrono::milliseconds{100};
constexpr auto kLookAround = std::chrono::seconds{5};  // for clients that left in silence

}  // namespace

// Apart from the follower, so that a watcher never ends its own subscription.
struct live_counts::flag {
  std::optional<std::uint64_t> seq;  // to tell about; guarded by the mailbox
};

struct live_counts::follower {
  std::shared_ptr<http::event_stream> stream;
  std::function<std::string()> render;
  std::shared_ptr<flag> news;
  std::shared_ptr<void> subscription;
};

struct live_counts::mailbox {
  std::mutex mutex;
  std::vector<std::shared_ptr<follower>> arrived;
  bell_thread worker{"live", {.pause = kPause, .sleep_max = kLookAround}};
};

live_counts::live_counts(live_feed& feed) : feed_{feed}, mailbox_{std::make_shared<mailbox>()} {}

live_counts::~live_counts() {
  mailbox_->worker.stop();
  // Watchers hold the mailbox, and those who came last it holds in turn.
  auto const last = std::exchange(mailbox_->arrived, {});
}

bool live_counts::follow(departure_id departure,
                         std::shared_ptr<http::event_stream> stream,
                         std::function<std::string()> render) {
  // Not in the constructor: a thread inherits the low priority of the one that prepares a version.
  std::call_once(started_, [this] {
    mailbox_->worker.start([this] {
      send_changes();
      return milliseconds::max();
    });
  });
  auto joined = std::make_shared<follower>();
  joined->stream = std::move(stream);
  joined->render = std::move(render);
  joined->news = std::make_shared<flag>(feed_.last_seq());
  joined->subscription =
      feed_.watch(departure, [box = mailbox_, news = joined->news](std::uint64_t seq) {
        auto const guard = std::lock_guard{box->mutex};
        news->seq = std::max(seq, news->seq.value_or(0));
        box->worker.ring();
        return true;
      });
  if (!joined->subscription) {
    return false;
  }
  auto const guard = std::lock_guard{mailbox_->mutex};
  mailbox_->arrived.push_back(std::move(joined));
  mailbox_->worker.ring();
  return true;
}

void live_counts::end_streams() {
  has_ended_ = true;
  mailbox_->worker.ring();
}

void live_counts::send_changes() {
  auto due = std::vector<std::pair<std::shared_ptr<follower>, std::uint64_t>>{};
  {
    auto const guard = std::lock_guard{mailbox_->mutex};
    std::ranges::move(std::exchange(mailbox_->arrived, {}), std::back_inserter(followers_));
    for (auto const& each : followers_) {
      if (auto const seq = std::exchange(each->news->seq, std::nullopt)) {
        due.emplace_back(each, *seq);
      }
    }
  }
  for (auto const& [each, seq] : due) {
    if (!has_ended_) {
      each->stream->send("availability", each->render(), std::to_string(seq));
    }
  }
  if (has_ended_) {
    for (auto const& each : std::exchange(followers_, {})) {
      each->stream->close();
    }
  }
  std::erase_if(followers_, [](auto const& each) { return !each->stream->open(); });
}

}  // namespace chepiao::api
