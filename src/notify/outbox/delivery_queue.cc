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
namespace {

// For emails that the mail server has put off for reasons of its own. Its pace spares it.
constexpr auto kServerRetryDelays =
    backoff_schedule::exponential(seconds{1}, 2, std::chrono::hours{1});
constexpr auto kUnclearRefusalsMax = 3U;
constexpr auto kTimeAfterOutage = std::chrono::days{1};
constexpr auto kOutageMax = std::chrono::days{30};

}  // namespace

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

void delivery_queue::take_receipts() {
  auto lock = std::unique_lock{mailbox_->mutex};
  auto arrived = std::exchange(mailbox_->responses, {});
  lock.unlock();
  auto const mail_in_flight = in_flight_in(delivery_lane::mail);
  for (auto& each : arrived) {
    auto const found = in_flight_.find(each.id);
    if (found == in_flight_.end() || std::exchange(found->second.is_answered, true)) continue;
    // An email that is always refused, say as spam, must not slow the others down.
    auto const says_nothing =
        found->second.is_repeat && each.value.because == receipt::obstacle::unclear;
    if (found->second.lane == delivery_lane::mail && !says_nothing &&
        mail_pace_.record(each.value, found->second.round, mail_in_flight, time_.now())) {
      has_outage_ended_ = true;
    }
    unrecorded_.push_back(std::move(each));
  }
}

void delivery_queue::commit(std::function<void()> const& changes) {
  take_receipts();
  if (!changes && unrecorded_.empty()) {
    return;
  }
  auto const before = std::pair{last_id_, stats_};
  try {
    auto all = transaction{rows_.connection()};
    // Two `chepiao watch` processes on one folder must not overwrite each other's messages.
    last_id_ = std::max(last_id_, rows_.last_id());
    // First, so that the changes do not replace a message that was in fact sent.
    for (auto const& each : unrecorded_) {
      record(each);
    }
    if (changes) {
      changes();
    }
    if (has_outage_ended_) rows_.make_all_due(delivery_lane::mail, time_.now());
    all.commit();
    has_outage_ended_ = false;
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
       .trace = options_.seal.seal(bytes_of(message.trace), id),
       .lane = message.lane,
       .goes_first = message.goes_first,
       .topic = message.topic,
       .news = message.news},
      std::nullopt);
  order_topic(message.topic, true);
  return id;
}

// Removes what newer news replaces, and holds all but the first of the rest. That one takes on the
// haste of those behind it, and with `has_news` it is tried again at once.
void delivery_queue::order_topic(std::int64_t topic, bool has_news) {
  if (topic == 0) return;
  auto const all = rows_.of_topic(topic);
  auto is_first = true;
  for (auto at = all.begin(); at != all.end(); ++at) {
    auto const later = std::span{std::next(at), all.end()};
    auto const sending = in_flight_.find(at->id);
    auto const is_on_its_way = sending != in_flight_.end() && !sending->second.is_answered;
    if (at->news != 0 && !is_on_its_way &&
        std::ranges::count(later, at->news, &letter_row::news) > 0) {
      remove(*at);
    } else if (at->state == letter_state::waiting) {
      auto row = *at;
      row.is_held = !std::exchange(is_first, false);
      row.goes_first = row.goes_first || std::ranges::any_of(later, &letter_row::goes_first);
      if (has_news) row.next_at = std::min(row.next_at, time_.now());
      if (std::tie(row.is_held, row.goes_first, row.next_at) !=
          std::tie(at->is_held, at->goes_first, at->next_at)) {
        rows_.put(row);
      }
    }
  }
}

// They stay listed, but are too old to be sent again.
void delivery_queue::retire_failed(std::int64_t topic, std::uint64_t before) {
  if (topic == 0) return;
  for (auto& each : rows_.of_topic(topic)) {
    if (each.id > before || each.state != letter_state::failed) continue;
    each.topic = 0;
    each.content.clear();
    rows_.put(each);
  }
}

void delivery_queue::drop_topic(std::int64_t topic) {
  for (auto const& each : rows_.of_topic(topic)) {
    remove(each);
  }
}

void delivery_queue::remove(letter_row const& row) {
  rows_.remove(row.id);
  stats_.waiting -= row.state == letter_state::waiting ? 1U : 0U;
}

void delivery_queue::use_new_mail_server() {
  mail_pace_ = send_pace{kMailConnectionsMax};
  has_outage_ended_ = true;
}

result<void> delivery_queue::retry(std::uint64_t id, instant give_up_at_if_failed) {
  auto const row = rows_.find(id);
  if (!row || row->content.empty()) {
    return refuse(refusal_code::unknown_message);
  }
  // The later ones of its topic follow it, or outdated news would have the last word.
  for (auto& each : row->topic == 0 ? std::vector{*row} : rows_.of_topic(row->topic)) {
    if (each.id < id) continue;
    auto const before = std::exchange(each.state, letter_state::waiting);
    each.next_at = time_.now();
    if (before == letter_state::failed) {
      each.attempts = 0;
      each.give_up_at = give_up_at_if_failed;
    }
    put(each, before);
  }
  order_topic(row->topic, true);
  pace_of(row->lane).end_pause();
  return {};
}

result<void> delivery_queue::drop(std::uint64_t id) {
  auto const row = rows_.find(id);
  if (!row) {
    return refuse(refusal_code::unknown_message);
  }
  remove(*row);
  order_topic(row->topic, false);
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
  auto const is_up_to_server =
      row->lane == delivery_lane::mail && got.value.because != receipt::obstacle::recipient;
  if (is_up_to_server && !row->is_urgent) {
    row->give_up_at = std::max(
        row->give_up_at, std::min<instant>(now + kTimeAfterOutage, row->posted_at + kOutageMax));
  }
  auto const& delays = is_up_to_server ? kServerRetryDelays : options_.retry_delays;
  auto const next = now + std::max(delays.delay(row->attempts++), got.value.retry_after);
  auto const blocks_later_news = got.value.because == receipt::obstacle::unclear &&
                                 row->attempts >= kUnclearRefusalsMax && row->topic != 0 &&
                                 rows_.of_topic(row->topic).back().id != row->id;
  auto const is_retried =
      got.value.is == receipt::outcome::try_again && next < row->give_up_at && !blocks_later_news;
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
  auto const topic = row.topic;
  if (state == letter_state::sent || (state == letter_state::failed && row.is_urgent)) {
    row.topic = 0;
    row.content.clear();
  }
  put(row, letter_state::waiting);
  if (state != letter_state::waiting && options_.on_end) options_.on_end(row);
  if (state == letter_state::sent) retire_failed(topic, row.id);
  order_topic(topic, false);
  stats_.sent += state == letter_state::sent ? 1U : 0U;
  stats_.postponed += state == letter_state::waiting ? 1U : 0U;
  stats_.failed += state == letter_state::failed ? 1U : 0U;
}

std::size_t delivery_queue::in_flight_in(delivery_lane lane) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      in_flight_, [&](auto const& each) { return each.second.lane == lane; }));
}

void delivery_queue::send_due() {
  looked_at_ = time_.now();
  send_due(delivery_lane::direct);
  send_due(delivery_lane::mail);
}

void delivery_queue::send_due(delivery_lane lane) {
  constexpr auto kCandidatesMax = std::size_t{256};
  auto const& pace = pace_of(lane);
  auto const now = time_.now();
  if (!pace.has_slot(in_flight_in(lane), true, now)) return;
  for (auto const id : rows_.due(lane, now, kCandidatesMax)) {  // includes those in flight
    auto const row = in_flight_.contains(id) ? std::nullopt : rows_.find(id);
    if (!row || row->state != letter_state::waiting) continue;
    // Urgent rows come first, so no later one has a slot either.
    if (!pace.has_slot(in_flight_in(lane), row->is_urgent, now)) return;
    if (pace.is_paused(now) && !row->is_urgent) return;
    // Somebody waits for an urgent one, and the server may be back.
    if (!pace.is_paused(now) || row->attempts == 0) send(*row);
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
  in_flight_.emplace(row.id, attempt{.destination = next.destination,
                                     .lane = row.lane,
                                     .round = pace_of(row.lane).begin(time_.now()),
                                     .is_repeat = row.attempts > 0});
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
  auto next = rows_.next_after(looked_at_);
  if (auto const opens_at = mail_pace_.opens_at(); opens_at > looked_at_) {
    next = std::min(next.value_or(opens_at), opens_at);
  }
  return next ? std::max(*next - time_.now(), milliseconds{0}) : milliseconds::max();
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
