#include <algorithm>
#include <utility>

#include "platform/journal/durable_write.h"
#include "sales/pipeline/impl.h"

// The flushing thread of the pipeline.

namespace chepiao {

void pipeline::impl::flush_loop() {
  for (;;) {
    auto next = next_work();
    if (next.sealed) {
      flush(std::move(*next.sealed));
    } else if (next.asked) {
      (*next.asked)();
    } else if (next.done) {
      return;
    } else if (next.idle) {
      keep_house(journal::lull::idle);
    }
  }
}

pipeline::impl::work pipeline::impl::next_work() {
  auto lock = std::unique_lock{mutex};
  auto const something = [&] { return slot || !jobs.empty() || decider_done; };
  auto next = work{};
  if (!something()) {
    flusher_idle = true;
    if (house_kept) {
      flusher_bell.wait(lock, something);
    } else if (!flusher_bell.wait_for(lock, journal::kIdleAfter, something)) {
      house_kept = true;
      next.idle = true;
      return next;
    }
  }
  // Batches go first, but a sale that never pauses must not starve backups and reports.
  constexpr auto kBatchesBeforeJobMax = 2;
  batches_before_job = jobs.empty() ? 0 : batches_before_job + 1;
  if (slot && batches_before_job <= kBatchesBeforeJobMax) {
    next.sealed = std::exchange(slot, std::nullopt);
    flusher_idle = false;
    house_kept = false;
    if (decider_waits_for_slot || stopping) {
      decider_bell.notify_one();
    }
  } else if (!jobs.empty()) {
    next.asked = std::move(jobs.front());
    jobs.pop_front();
    batches_before_job = 0;
  } else {
    next.done = true;
  }
  return next;
}

void pipeline::impl::flush(batch&& b) {
  auto const began = std::chrono::steady_clock::now();
  // Once dead, answers alone are refused too: they may rest on records that were never written.
  if (dead || (!b.records.empty() && !make_durable(b))) {
    auto const code = no_room ? no_room_refusal.load() : refusal_code::stopping;
    for (auto& w : b.answers) {
      refuse_waiting(w, code);
    }
    return;
  }
  auto const wrote = !b.records.empty();
  tell(b);
  if (wrote) {
    keep_house(journal::lull::short_gap);
    auto const interval = pace.interval_after(began, b.answers.size());
    // The deciding thread naps in proportion.
    last_flush_us = std::max(last_flush_us.load(), static_cast<std::uint32_t>(interval.count()));
    std::this_thread::sleep_until(began + interval);
  }
}

bool pipeline::impl::make_durable(batch& b) {
  auto const payload = encode(b.records);
  auto const count = static_cast<std::uint32_t>(b.records.size());
  auto const begin = std::chrono::steady_clock::now();
  auto const append = [&] {
    if (auto const first = b.records.front().at; first < given.log.end().at) {
      begin_epoch(first);
    }
    durable_seq.store(given.log.append(b.at, count, payload).seq, std::memory_order_relaxed);
  };
  if (!journal::write_durably(
          append, [&](refusal_id why) { return wait_for_room(b, why); },
          [&](char const* why) { fail(why); })) {
    return false;
  }
  room_again();
  durable_records.store(b.records_so_far, std::memory_order_release);
  journal_bytes.fetch_add(payload.size(), std::memory_order_relaxed);
  batches.fetch_add(1, std::memory_order_relaxed);
  auto const took = std::chrono::duration_cast<std::chrono::microseconds>(
      std::chrono::steady_clock::now() - begin);
  flush_us.fetch_add(static_cast<std::uint64_t>(took.count()), std::memory_order_relaxed);
  last_flush_us.store(static_cast<std::uint32_t>(std::min<std::int64_t>(took.count(), 1'000'000)),
                      std::memory_order_relaxed);
  return true;
}

// Only an epoch's first row may have an earlier time than the row before it.
void pipeline::impl::begin_epoch(instant at) {
  auto const seq = given.log.begin_epoch(at, kWriterName).seq;
  durable_seq.store(seq, std::memory_order_relaxed);
  for (auto const& one : listeners) {
    one.listener->on_durable(seq, std::make_shared<std::vector<record> const>());
  }
}

// False: the pipeline stops, the batch was not written.
bool pipeline::impl::wait_for_room(batch& b, refusal_id why) {
  no_room_refusal = why;
  if (!no_room) {
    refuse_reads(b, why);
  }
  auto lock = std::unique_lock{mutex};
  if (!no_room.exchange(true)) {
    stuck = orders_of(b.records);
    decider_bell.notify_one();
  }
  flusher_bell.wait_for(lock, journal::kFullDiskRetry, [&] { return stopping.load(); });
  // A copy is of what is durable, and the way to make room by moving it elsewhere.
  while (!stopping && !jobs.empty()) {
    auto asked = std::move(jobs.front());
    jobs.pop_front();
    lock.unlock();
    asked();
    lock.lock();
  }
  if (stopping) {
    // What was decided meanwhile rests on this batch: written after it is dropped, that would leave
    // a hole in the journal.
    dead = true;
    decider_bell.notify_one();
  }
  return !dead;
}

void pipeline::impl::room_again() {
  if (no_room) {
    auto const lock = std::lock_guard{mutex};
    no_room = false;
    stuck.clear();
    decider_bell.notify_one();
  }
}

// Takes the batch apart.
void pipeline::impl::tell(batch& b) {
  for (auto& w : b.answers) {
    if (auto* const told = std::get_if<waiting_reply>(&w); told != nullptr && told->answer) {
      told->answer->seq = durable_seq.load(std::memory_order_relaxed);
    }
    release(w);
  }
  if (!b.records.empty()) {
    auto const seq = durable_seq.load(std::memory_order_relaxed);
    auto const records_of = std::make_shared<std::vector<record> const>(std::move(b.records));
    for (auto const& one : listeners) {
      one.listener->on_durable(seq, records_of);
    }
  }
  if (b.state && !dead) {
    snapshots.write_later(std::move(*b.state), given.log.end());
  }
}

void pipeline::impl::keep_house(journal::lull gap) {
  if (dead) {
    return;
  }
  try {
    given.log.keep_house(gap);
  } catch (std::exception const& e) {
    fail(e.what());
  }
}

void pipeline::impl::fail(std::string const& why) {
  dead = true;
  on_fatal(why);
  auto const lock = std::lock_guard{mutex};
  no_room = false;  // refused as `stopping` from here on
  decider_bell.notify_one();
}

}  // namespace chepiao
