#include "notify/outbox/delivery_queue.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <exception>
#include <iterator>
#include <mutex>
#include <tuple>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/db/transaction.h"

namespace chepiao::outbound {

// Shared with the transports, which may respond after the queue is gone.
struct delivery_queue::mailbox {
  std::mutex mutex;
  std::condition_variable arrived;
  std::vector<response> responses;
  std::function<void()> on_receipt;
};

letter_trace trace_of(letter_row const& row, letter_seal const& seal) {
  try {
    return trace_in(seal.open(row.trace, row.id));
  } catch (corrupt_bytes const& e) {
    return {.to = {}, .said = e.what()};
  }
}

delivery_queue::delivery_queue(letter_rows rows, options chosen, clock& time)
    : rows_{std::move(rows)},
      options_{std::move(chosen)},
      time_{time},
      stats_{.waiting = rows_.count(letter_state::waiting)},
      mailbox_{std::make_shared<mailbox>()} {
  mailbox_->on_receipt = options_.on_receipt;
}

delivery_queue::~delivery_queue() {
  auto const guard = std::lock_guard{mailbox_->mutex};
  mailbox_->on_receipt = nullptr;
}

void delivery_queue::commit(std::function<void()> const& changes) {
  {
    auto const guard = std::lock_guard{mailbox_->mutex};
    std::ranges::move(std::exchange(mailbox_->responses, {}), std::back_inserter(unrecorded_));
  }
  if (!changes && unrecorded_.empty()) {
    return;
  }
  auto const before = std::pair{last_id_, stats_};
  try {
    auto all = transaction{rows_.connection()};
    // Two `chepiao watch` processes on one folder must not overwrite each other's messages.
    last_id_ = std::max(last_id_, rows_.last_id());
    if (changes) {
      changes();
    }
    for (auto const& each : unrecorded_) {
      record(each);
    }
    all.commit();
  } catch (...) {
    std::tie(last_id_, stats_) = before;
    throw;
  }
  for (auto const& each : std::exchange(unrecorded_, {})) {
    in_flight_.erase(each.id);
  }
}

void delivery_queue::put(letter_row const& row, std::optional<letter_state> before) {
  rows_.put(row);
  stats_.waiting += row.state == letter_state::waiting ? 1U : 0U;
  stats_.waiting -= before == letter_state::waiting ? 1U : 0U;
}

std::uint64_t delivery_queue::add(new_message const& message) {
  auto const now = time_.now();
  auto const id = ++last_id_;
  put({.id = id,
       .kind = message.kind,
       .state = letter_state::waiting,
       .is_urgent = message.is_urgent,
       .posted_at = now,
       .next_at = now,
       .give_up_at = message.give_up_at,
       .content = options_.seal.seal(message.content, id),
       .trace = options_.seal.seal(bytes_of(message.trace), id)},
      std::nullopt);
  return id;
}

result<void> delivery_queue::retry(std::uint64_t id, instant give_up_at_if_failed) {
  auto row = rows_.find(id);
  if (!row || row->content.empty()) {
    return refuse(refusal_code::unknown_message);
  }
  auto const before = std::exchange(row->state, letter_state::waiting);
  row->next_at = time_.now();
  if (before == letter_state::failed) {
    row->attempts = 0;
    row->give_up_at = give_up_at_if_failed;
  }
  put(*row, before);
  return {};
}

result<void> delivery_queue::drop(std::uint64_t id) {
  auto const row = rows_.find(id);
  if (!row) {
    return refuse(refusal_code::unknown_message);
  }
  rows_.remove(id);
  stats_.waiting -= row->state == letter_state::waiting ? 1U : 0U;
  return {};
}

void delivery_queue::fail(std::uint64_t id, std::string const& reason) {
  if (auto row = rows_.find(id); row && row->state == letter_state::waiting) {
    row->next_at = time_.now();
    set_result(*row, letter_state::failed, reason);
  }
}

void delivery_queue::record(response const& got) {
  auto row = rows_.find(got.id);
  if (!row || row->state != letter_state::waiting) {  // dropped or failed while in flight
    return;
  }
  auto const now = time_.now();
  auto const next =
      now + std::max(options_.retry_delays.delay(row->attempts++), got.value.retry_after);
  auto const is_retried = got.value.is == receipt::outcome::try_again && next < row->give_up_at;
  auto const end =
      got.value.is == receipt::outcome::taken ? letter_state::sent : letter_state::failed;
  row->next_at = is_retried ? next : now;
  set_result(*row, is_retried ? letter_state::waiting : end, got.value.said);
}

void delivery_queue::set_result(letter_row& row, letter_state state, std::string const& text) {
  auto trace = trace_of(row, options_.seal);
  trace.said = text;
  row.trace = options_.seal.seal(bytes_of(trace), row.id);
  row.state = state;
  if (state == letter_state::sent || (state == letter_state::failed && row.is_urgent)) {
    row.content.clear();
  }
  put(row, letter_state::waiting);
  stats_.sent += state == letter_state::sent ? 1U : 0U;
  stats_.postponed += state == letter_state::waiting ? 1U : 0U;
  stats_.failed += state == letter_state::failed ? 1U : 0U;
}

// A slow receiver must not delay the messages of those who have minutes to pay for a seat.
bool delivery_queue::has_slot(bool is_urgent) const {
  auto const others =
      std::ranges::count_if(in_flight_, [](auto const& each) { return !each.second.is_urgent; });
  return in_flight_.size() < options_.in_flight_max &&
         (is_urgent || std::cmp_less(others, (options_.in_flight_max + 1) / 2));
}

void delivery_queue::send_due() {
  constexpr auto kCandidatesMax = std::size_t{256};
  if (!has_slot(true)) {
    return;
  }
  for (auto const id : rows_.due(time_.now(), kCandidatesMax)) {  // includes those in flight
    auto const row = in_flight_.contains(id) ? std::nullopt : rows_.find(id);
    if (!row || row->state != letter_state::waiting) {
      continue;
    }
    if (!has_slot(row->is_urgent)) {  // urgent rows come first, so no later one has a slot either
      return;
    }
    send(*row);
  }
}

void delivery_queue::send(letter_row const& row) {
  auto next = delivery{};
  try {
    next = options_.route(row, options_.seal.open(row.content, row.id));
  } catch (corrupt_bytes const& e) {
    next.send = [text = std::string{e.what()}](carrier::on_receipt done) {
      done({.is = receipt::outcome::refused, .said = text});
    };
  }
  auto const is_same = [&](auto const& each) {
    return each.second.destination == next.destination;
  };
  if (!next.destination.empty() && std::ranges::any_of(in_flight_, is_same)) {
    return;
  }
  in_flight_.emplace(row.id, attempt{.destination = next.destination, .is_urgent = row.is_urgent});
  try {
    next.send(receipt_callback(row.id));
  } catch (std::exception const& e) {
    report_failure("handing a message to its transport", e);
    receipt_callback(row.id)(
        {.is = receipt::outcome::try_again, .said = "could not be handed over"});
  }
}

carrier::on_receipt delivery_queue::receipt_callback(std::uint64_t id) const {
  return [box = mailbox_, id](receipt got) {
    auto const guard = std::lock_guard{box->mutex};
    box->responses.push_back({.id = id, .value = std::move(got)});
    box->arrived.notify_all();
    if (box->on_receipt) {
      box->on_receipt();
    }
  };
}

milliseconds delivery_queue::time_to_next() {
  auto const now = time_.now();
  auto const next = rows_.next_after(now);
  return next ? *next - now : milliseconds::max();
}

void delivery_queue::finish(milliseconds timeout) {
  auto const deadline = std::chrono::steady_clock::now() + timeout;
  auto const wait_for_response = [&] {
    auto lock = std::unique_lock{mailbox_->mutex};
    return mailbox_->arrived.wait_until(lock, deadline,
                                        [&] { return !mailbox_->responses.empty(); });
  };
  try {
    commit();
    while (!in_flight_.empty() && wait_for_response()) {
      commit();
    }
  } catch (sql::error const& e) {
    report_failure("recording sent messages", e);
    return;  // they are sent again after the next start
  }
}

delivery_queue::statistics delivery_queue::stats() const {
  auto out = stats_;
  out.in_flight = in_flight_.size();
  return out;
}

}  // namespace chepiao::outbound
