#include "notify/push/notifier.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <iterator>
#include <mutex>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "notify/outbox/delivery_queue.h"
#include "notify/push/channel.h"
#include "notify/push/message_store.h"
#include "notify/push/web_push.h"
#include "platform/base/failure.h"
#include "platform/runtime/backoff.h"
#include "platform/text/utf8.h"

namespace chepiao::channels {
namespace {

constexpr auto kRetryDelays = backoff_schedule::exponential(seconds{15}, 4, std::chrono::hours{1});
constexpr auto kWaitingMax = std::size_t{1000};
constexpr auto kRememberedMax = std::size_t{5000};
constexpr auto kPictureMax = std::size_t{1} << 20U;  // WeCom takes 2 MB, ntfy mostly too
constexpr auto kFactsMax = std::size_t{32};
constexpr auto kFactBytesMax = std::size_t{1000};
constexpr auto kLookForAnswers = milliseconds{200};
constexpr auto kPauseAfterTrouble = milliseconds{1000};
constexpr auto kSleepMax = milliseconds{60'000};
constexpr auto kPatienceAtTheEnd = milliseconds{3000};

using channel_list = std::vector<std::shared_ptr<channel const>>;

channel_list opened(std::vector<channel_settings> all,
                    notifier::parts const& with,
                    p256_pair const& sender) {
  auto out = channel_list{};
  for (auto& one : all) {
    if (one.name.empty()) {
      throw std::invalid_argument{"channel: name is missing"};
    }
    if (std::ranges::find(out, one.name, [](auto const& c) { return c->name(); }) != out.end()) {
      throw std::invalid_argument{fmt::format("channel {}: name is given twice", one.name)};
    }
    out.push_back(std::make_shared<channel>(std::move(one), with, sender));
  }
  return out;
}

std::string id_of(std::uint64_t row, instant told_at) {
  return fmt::format("msg{}x{}", told_at.time_since_epoch().count(), row);
}

notice bounded(notice what) {
  if (what.picture.size() > kPictureMax) {
    what.picture.clear();
  }
  while (what.facts.size() > kFactsMax) {
    what.facts.erase(std::prev(what.facts.end()));
  }
  for (auto& [name, fact] : what.facts) {
    fact = shortened(fact, kFactBytesMax);
  }
  return what;
}

}  // namespace

struct notifier::impl {
  impl(parts p, std::vector<channel_settings> all)
      : with{std::move(p)},
        sender{web_push_sender(with.folder, with.files, with.chance)},
        channels{opened(std::move(all), with, sender)},
        queue{
            open_message_store(with.folder / "messages.db"),
            {.retry_delays = kRetryDelays,
             .seal = plaintext_seal(),
             .route = [this](auto const& row, std::string_view text) { return route(row, text); }},
            with.time} {}

  // With the mutex held.
  outbound::delivery route(outbound::letter_row const&, std::string_view content) const;

  parts const with;
  p256_pair const sender;
  mutable std::mutex mutex;
  channel_list channels;
  outbound::delivery_queue queue;
  bool is_stopping = false;
};

outbound::delivery notifier::impl::route(outbound::letter_row const& row,
                                         std::string_view content) const {
  auto const name = outbound::trace_of(row, plaintext_seal()).to;
  auto const found = std::ranges::find(channels, name, [](auto const& c) { return c->name(); });
  auto send = [to = found == channels.end() ? nullptr : *found, what = decode_notice(row, content),
               id = id_of(row.id, row.posted_at)](outbound::carrier::on_receipt done) {
    if (to) {
      to->send(what, id, std::move(done));
    } else {
      done({.is = outbound::receipt::outcome::refused, .said = "the channel was removed"});
    }
  };
  return {.destination = {}, .send = std::move(send)};
}

notifier::notifier(parts with, std::vector<channel_settings> all)
    : impl_{std::make_unique<impl>(std::move(with), std::move(all))} {}

notifier::~notifier() {
  stop();
}

void notifier::exchange(std::vector<channel_settings> all) {
  auto next = opened(std::move(all), impl_->with, impl_->sender);
  auto const guard = std::lock_guard{impl_->mutex};
  impl_->channels = std::move(next);
}

void notifier::tell(notice const& what) {
  auto const kept = bounded(what);
  auto const guard = std::lock_guard{impl_->mutex};
  auto const now = impl_->with.time.now();
  auto& queue = impl_->queue;
  // Whoever was notified of the order must hear that its ticket is replaced.
  auto const is_upgrade = kept.facts.contains("upgraded");
  queue.commit([&] {
    for (auto const& one : impl_->channels) {
      if (one->wants(kept.what) || (is_upgrade && one->wants(event::ordered))) {
        queue.add(encode_notice(kept, one->name(), one->title_of(kept), now));
      }
    }
    for (auto const id : queue.rows().waiting_except_newest(kWaitingMax)) {
      queue.fail(id, "too many newer ones wait");
    }
    queue.rows().remove_ended_except_newest(kRememberedMax);
  });
}

milliseconds notifier::work() {
  auto const guard = std::lock_guard{impl_->mutex};
  auto& queue = impl_->queue;
  try {
    queue.commit();
    if (impl_->is_stopping) {
      return kSleepMax;
    }
    queue.send_due();
    queue.commit();  // some transports respond at once
    if (queue.stats().in_flight > 0) {
      return kLookForAnswers;
    }
    auto const has_more =
        !queue.rows().due(outbound::delivery_lane::direct, impl_->with.time.now(), 1).empty();
    return has_more ? milliseconds{0} : std::min(queue.time_to_next(), kSleepMax);
  } catch (sql::error const& e) {
    report_failure("sending notifications", e);
    return kPauseAfterTrouble;
  }
}

std::vector<sent_message> notifier::latest(std::size_t limit) const {
  auto const guard = std::lock_guard{impl_->mutex};
  auto out = std::vector<sent_message>{};
  for (auto const& row : impl_->queue.rows().newest(limit)) {
    auto trace = outbound::trace_of(row, plaintext_seal());
    out.push_back({.id = row.id,
                   .channel = std::move(trace.to),
                   .what = stored_event(row),
                   .title = std::move(trace.title),
                   .state = row.state,
                   .attempts = row.attempts,
                   .said = std::move(trace.said),
                   .told_at = row.posted_at,
                   .next_at = row.next_at});
  }
  return out;
}

void notifier::stop() {
  auto const guard = std::lock_guard{impl_->mutex};
  if (!std::exchange(impl_->is_stopping, true)) {
    impl_->queue.finish(kPatienceAtTheEnd);
  }
}

outbound::receipt send_test(channel_settings const& one, notifier::parts const& with) {
  auto const sender = web_push_sender(with.folder, with.files, with.chance);
  auto const to = opened({one}, with, sender).front();
  auto told = std::promise<outbound::receipt>{};
  to->send({.what = event::test}, id_of(0, with.time.now()),
           [&](outbound::receipt got) { told.set_value(std::move(got)); });
  return told.get_future().get();
}

}  // namespace chepiao::channels
