#include "notify/push/notifier.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <future>
#include <iterator>
#include <mutex>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "notify/push/channel.h"
#include "notify/push/message_rows.h"
#include "notify/push/text.h"
#include "notify/push/web_push.h"
#include "platform/base/bytes.h"

namespace chepiao::channels {
namespace {

constexpr auto kUnderWayMax = std::size_t{16};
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

struct told_receipt {
  std::uint64_t message = 0;
  outbound::receipt what;
};

// Where answers are left, which may come when there is no notifier any more.
struct answer_box {
  std::mutex mutex;
  std::condition_variable came;
  std::vector<told_receipt> receipts;
};

struct notifier::impl {
  impl(parts p, std::vector<channel_settings> all)
      : with{std::move(p)},
        sender{web_push_sender(with.folder, with.files, with.chance)},
        channels{opened(std::move(all), with, sender)},
        rows{with.folder / "messages.db"} {}

  // All with the mutex held.
  void note_answers();
  void begin_due();
  void begin(std::uint64_t id);
  milliseconds pause();

  parts const with;
  p256_pair const sender;
  mutable std::mutex mutex;
  channel_list channels;
  message_rows rows;
  std::set<std::uint64_t> under_way;
  std::vector<told_receipt> unwritten;  // that the disk did not take yet
  bool is_stopping = false;
  std::shared_ptr<answer_box> const answers = std::make_shared<answer_box>();
};

void notifier::impl::note_answers() {
  {
    auto const guard = std::lock_guard{answers->mutex};
    std::ranges::move(std::exchange(answers->receipts, {}), std::back_inserter(unwritten));
  }
  if (unwritten.empty()) {
    return;
  }
  rows.write([&] {
    for (auto const& told : unwritten) {
      rows.note(told.message, told.what, with.time.now());
    }
  });
  for (auto const& told : unwritten) {
    under_way.erase(told.message);
  }
  unwritten.clear();
}

void notifier::impl::begin_due() {
  for (auto const id : rows.due(with.time.now(), kUnderWayMax)) {  // those under way are still due
    if (under_way.size() < kUnderWayMax && !under_way.contains(id)) {
      begin(id);
    }
  }
}

void notifier::impl::begin(std::uint64_t id) {
  under_way.insert(id);
  auto tell = [box = answers, id](outbound::receipt what) {
    {
      auto const guard = std::lock_guard{box->mutex};
      box->receipts.push_back({.message = id, .what = std::move(what)});
    }
    box->came.notify_all();
  };
  try {
    auto const next = rows.find(id);
    auto const at = std::ranges::find(channels, next.channel, [](auto& c) { return c->name(); });
    if (at == channels.end()) {
      tell(
          {.is = outbound::receipt::outcome::refused, .said = "there is no such channel any more"});
    } else {
      (*at)->send(next.what, id_of(id, next.told_at), std::move(tell));
    }
  } catch (corrupt_bytes const& e) {  // nothing will mend it
    tell({.is = outbound::receipt::outcome::refused, .said = e.what()});
  }
}

milliseconds notifier::impl::pause() {
  if (!under_way.empty()) {
    return kLookForAnswers;
  }
  auto const next = rows.next_due();
  return next ? std::clamp(*next - with.time.now(), milliseconds{0}, kSleepMax) : kSleepMax;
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
  impl_->rows.write([&] {
    for (auto const& one : impl_->channels) {
      if (one->wants(kept.what)) {
        impl_->rows.add(one->name(), one->title_of(kept), kept, now);
      }
    }
    impl_->rows.tidy(now);
  });
}

milliseconds notifier::work() {
  auto const guard = std::lock_guard{impl_->mutex};
  try {
    impl_->note_answers();
    if (impl_->is_stopping) {
      return kSleepMax;
    }
    impl_->begin_due();
    impl_->note_answers();  // some come at once
    return impl_->pause();
  } catch (sqlite::error const&) {  // a full disk: perhaps it is not later
    return kPauseAfterTrouble;
  }
}

std::vector<sent_message> notifier::latest(std::size_t limit) const {
  auto const guard = std::lock_guard{impl_->mutex};
  return impl_->rows.latest(limit);
}

void notifier::stop() {
  auto const guard = std::lock_guard{impl_->mutex};
  if (std::exchange(impl_->is_stopping, true)) {
    return;
  }
  {  // Those under way are most probably taken: to know it saves sending them again.
    auto& box = *impl_->answers;
    auto lock = std::unique_lock{box.mutex};
    box.came.wait_for(lock, kPatienceAtTheEnd, [&] {
      return box.receipts.size() + impl_->unwritten.size() >= impl_->under_way.size();
    });
  }
  try {
    impl_->note_answers();
  } catch (sqlite::error const&) {
    // Then they are sent again.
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
