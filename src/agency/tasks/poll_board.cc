#include "agency/tasks/poll_board.h"

#include <algorithm>
#include <utility>

#include "agency/tasks/screenshot_requests.h"

namespace chepiao::bureau {
namespace {

// Plain polls come a little later than they are to, by up to a third or a second, each terminal at
// its own pace, so that they do not come all at once. Who waits for news may ask again soon.
constexpr auto kSpreadMax = milliseconds{1000};
constexpr auto kAfterWaiting = milliseconds{100};
// A poll that is kept is a sign of life for as long; terminals count as silent after much longer.
constexpr auto kKeptHeardEvery = seconds{3};

milliseconds next_poll_of(poll const& asked) {
  if (asked.wait > milliseconds{0}) {
    return kAfterWaiting;
  }
  auto const own = std::to_underlying(asked.terminal) * 2'654'435'761U;
  auto const spread = std::clamp(asked.every / 3, milliseconds{1}, kSpreadMax);
  return asked.every + milliseconds{own % spread.count()};
}

void tell_all(std::vector<std::move_only_function<void()>>& all) {
  for (auto& one : all) {
    one();
  }
}

}  // namespace

poll_board::poll_board(writer& w, clock const& time, std::function<void(waiting_poll)> decide)
    : writer_{w}, time_{time}, decide_{std::move(decide)} {}

void poll_board::note_heard(agency::terminal_id id,
                            place& at,
                            std::optional<std::vector<agency::lease_id>> at_work) {
  at.at_work = std::move(at_work);
  if (!std::exchange(at.was_heard, true)) {
    heard_.push_back(id);
  }
}

terminal_signals poll_board::take_signals(agency::terminal_id id, place& at) {
  at.is_news = false;
  auto out = at.signals;
  if (std::exchange(at.signals.wants_screenshot, false)) {
    delivered_.insert(id);
  }
  auto const now = std::max(time_.now(), journal_time_);
  for (auto const& each : at.leases) {
    if (each.ends_at > now) {
      out.leases.push_back({each.lease, each.ends_at - now});
    }
  }
  return out;
}

// On the writer's thread.
void poll_board::note_leases(agency::terminal_id id, place& at) {
  journal_time_ = writer_.now();
  at.leases = writer_.state().leases_of(id);
}

void poll_board::answer(place& at, waiting_poll p, answers& out) {
  auto signals = take_signals(p.asked.terminal, at);
  out.push_back(
      [tell = std::move(p.tell), what = poll_answer{.tasks = {},
                                                    .signals = std::move(signals),
                                                    .next_poll = next_poll_of(p.asked)}]() mutable {
        tell(std::move(what));
      });
}

void poll_board::keep_or_answer(place& at, waiting_poll p, instant now, answers& out) {
  if (at.kept) {  // the terminal has asked again
    ends_.erase({at.kept->until, at.kept->asked.terminal});
    answer(at, *std::exchange(at.kept, std::nullopt), out);
  }
  if (at.is_news || p.until <= now || is_over_) {
    answer(at, std::move(p), out);
  } else {
    ends_.emplace(p.until, p.asked.terminal);
    at.kept = std::move(p);
  }
}

void poll_board::take_in(waiting_poll p, instant now) {
  if (writer_.has_failed()) {
    return p.tell(refuse(refusal_code::storage_failed));
  }
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    auto const found = places_.find(p.asked.terminal);
    if (found == places_.end() || found->second.is_disabled) {
      auto const no = found == places_.end() ? refusal_code::not_found : refusal_code::not_allowed;
      told.push_back([tell = std::move(p.tell), no]() mutable { tell(refuse(no)); });
    } else {
      auto& at = found->second;
      note_heard(found->first, at, p.asked.at_work);
      auto const may_find = at.has_room && (at.has_work || is_anything_pending_);
      if (!at.is_online || may_find || at.would_abandon) {
        if (at.kept) {  // on a connection that may be dead: nothing is to be given to it any more
          ends_.erase({at.kept->until, at.kept->asked.terminal});
          answer(at, *std::exchange(at.kept, std::nullopt), told);
        }
        told.push_back([this, p = std::move(p)]() mutable { decide_(std::move(p)); });
      } else {
        keep_or_answer(at, std::move(p), now, told);
      }
    }
  }
  tell_all(told);
}

void poll_board::heard(agency::terminal_id id,
                       std::optional<std::vector<agency::lease_id>> at_work,
                       told<terminal_signals> tell) {
  auto lock = std::unique_lock{mutex_};
  auto const found = places_.find(id);
  if (found == places_.end() || found->second.is_disabled) {
    auto const no = found == places_.end() ? refusal_code::not_found : refusal_code::not_allowed;
    lock.unlock();
    return tell(refuse(no));
  }
  note_heard(id, found->second, std::move(at_work));
  auto const is_back = !found->second.is_online;
  lock.unlock();
  if (is_back) {
    decide_({.asked = {.terminal = id, .most = 0}, .tell = [](auto const&) {}});
  }
  // A turn of the writer begins with those who were heard: what is said of a lease then holds.
  writer_.ask(std::move(tell), [this, id] { return signals_for(id); }, writer::books::may_lag);
}

void poll_board::ask_for_screenshot(agency::terminal_id id) {
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    if (auto const found = places_.find(id); found != places_.end()) {
      found->second.signals.wants_screenshot = found->second.is_news = true;
      wake(found->second, told);
    }
  }
  tell_all(told);
}

void poll_board::set_configuration(agency::terminal_id id, std::uint32_t number) {
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    if (auto const found = places_.find(id); found != places_.end()) {
      auto& at = found->second;
      at.is_news = at.is_news || at.signals.configuration != number;
      at.signals.configuration = number;
      wake(at, told);
    }
  }
  tell_all(told);
}

std::uint64_t poll_board::waiting() const {
  auto const lock = std::lock_guard{mutex_};
  return ends_.size();
}

// Ends the poll that is kept if there is something for it by now.
void poll_board::wake(place& at, answers& out) {
  auto const may_find = at.has_room && at.has_work;
  if (!at.kept || !(may_find || at.is_news || at.is_disabled || !at.is_online)) {
    return;
  }
  ends_.erase({at.kept->until, at.kept->asked.terminal});
  auto p = *std::exchange(at.kept, std::nullopt);
  if (may_find || at.is_disabled || !at.is_online) {
    out.push_back([this, p = std::move(p)]() mutable { decide_(std::move(p)); });
  } else {
    answer(at, std::move(p), out);
  }
}

void poll_board::refresh(agency::terminal_id id, agency::terminal_glance const& seen, place& at) {
  at.is_disabled = seen.mode == agency::terminal_mode::disabled;
  at.is_online = seen.is_online;
  at.has_room = seen.has_free_slot;
  at.has_work = seen.has_work;
  at.would_abandon = seen.would_abandon;
  auto cancel = writer_.state().to_be_cancelled_at(id);
  auto const is_quiet = seen.mode == agency::terminal_mode::quiet;
  // That a task is gone from the list is no news: the terminal itself reported it.
  at.is_news = at.is_news || is_quiet != at.signals.is_quiet ||
               cancel.size() > at.signals.cancel.size() ||
               (!cancel.empty() && cancel != at.signals.cancel);
  at.signals.cancel = std::move(cancel);
  at.signals.is_quiet = is_quiet;
}

void poll_board::refresh(std::set<agency::terminal_id> const& touched) {
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    auto const tasks = writer_.state().count();
    is_anything_pending_ = tasks.pending + tasks.uncertain > 0;
    for (auto const id : touched) {
      if (auto const seen = writer_.state().glance_at(id)) {
        auto& at = places_[id];
        note_leases(id, at);
        refresh(id, *seen, at);
        wake(at, told);
      }
    }
  }
  tell_all(told);
}

void poll_board::refresh_all() {
  auto const all = writer_.state().terminals();
  refresh({all.begin(), all.end()});
}

void poll_board::keep(waiting_poll p, instant now) {
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    auto& at = places_[p.asked.terminal];
    // Something may have come for it in the same turn.
    if (at.has_room && at.has_work && !std::exchange(p.was_looked_at, true)) {
      told.push_back([this, p = std::move(p)]() mutable { decide_(std::move(p)); });
    } else {
      keep_or_answer(at, std::move(p), now, told);
    }
  }
  tell_all(told);
}

terminal_signals poll_board::signals_for(agency::terminal_id id) {
  auto const lock = std::lock_guard{mutex_};
  auto& at = places_[id];
  note_leases(id, at);
  return take_signals(id, at);
}

std::optional<instant> poll_board::next_due() const {
  auto const lock = std::lock_guard{mutex_};
  return ends_.empty() ? std::nullopt : std::optional{ends_.begin()->first};
}

// Before the engine's timers: who was heard of is not silent.
void poll_board::tell_heard(instant now) {
  auto const tell = [&](agency::terminal_id id, place& at) {
    if (at.at_work) {
      writer_.state().heard_from(id, *at.at_work, now);
    } else {
      writer_.state().heard_from(id, now);
    }
    note_leases(id, at);
  };
  for (auto const id : std::exchange(heard_, {})) {
    auto& at = places_[id];
    at.was_heard = false;
    tell(id, at);
  }
  if (now - kept_heard_at_ >= kKeptHeardEvery) {
    kept_heard_at_ = now;
    for (auto const& [until, id] : ends_) {
      tell(id, places_[id]);
    }
  }
}

// A crash before this only makes the terminal hear a request twice.
void poll_board::erase_delivered_requests() {
  for (auto const id : std::exchange(delivered_, {})) {
    if (!places_[id].signals.wants_screenshot) {  // else staff has asked again
      writer_.write([this, id] { erase_screenshot_request(writer_.db(), id); });
    }
  }
}

void poll_board::look(instant now) {
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    tell_heard(now);
    erase_delivered_requests();
    while (!ends_.empty() && ends_.begin()->first <= now) {
      auto& at = places_[ends_.begin()->second];
      ends_.erase(ends_.begin());
      answer(at, *std::exchange(at.kept, std::nullopt), told);
    }
  }
  tell_all(told);
}

void poll_board::stop() {
  auto told = answers{};
  {
    auto const lock = std::lock_guard{mutex_};
    is_over_ = true;
    for (auto const& [until, id] : std::exchange(ends_, {})) {
      auto& at = places_[id];
      answer(at, *std::exchange(at.kept, std::nullopt), told);
    }
  }
  tell_all(told);
}

}  // namespace chepiao::bureau
