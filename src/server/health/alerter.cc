#include "server/health/alerter.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <utility>

#include <spdlog/spdlog.h>
#include <boost/json.hpp>

#include "platform/base/failure.h"
#include "platform/runtime/backoff.h"
#include "platform/runtime/service_failures.h"
#include "platform/text/byte_view.h"

namespace chepiao::health {
namespace {

using outbound::receipt;

constexpr auto kRetryDelays =
    backoff_schedule::exponential(seconds{15}, 2, std::chrono::minutes{5});
constexpr auto kPauseAfterRefusal = milliseconds{std::chrono::hours{6}};
constexpr auto kMarksLastFor = std::chrono::hours{25};  // longer than a daily cycle
constexpr auto kSaveRetryDelay = seconds{30};
constexpr auto kFileBytesMax = std::uint64_t{1} << 20U;

// A critical alert includes the warning, so that a problem which eases is not announced again.
std::set<std::string> marks_of(finding const& found) {
  if (!found.is_alert()) return {};
  auto out = std::set<std::string>{found.subjects.begin(), found.subjects.end()};
  out.emplace(name_of(level::warning));
  out.emplace(name_of(found.is));
  return out;
}

}  // namespace

alerter::alerter(check_list const& checks, std::filesystem::path file, io& files, clock const& time)
    : checks_{checks}, file_{std::move(file)}, files_{files}, time_{time} {
  try {
    if (auto const bytes = files_.read(file_, kFileBytesMax)) {
      saved_ = boost::json::value_to<decltype(saved_)>(boost::json::parse(chars_of(*bytes)));
    }
  } catch (std::exception const& e) {
    spdlog::warn("{} cannot be read, so open alerts are sent again: {}", file_.string(), e.what());
  }
  delivered_ = saved_;
  for (auto const& [recipient, alerts] : delivered_) {
    for (auto const& [name, marks] : alerts) {
      for (auto const& mark : marks) {
        states_[name].seen_at[mark] = time_.now();
      }
    }
  }
}

bool alerter::observe() {
  auto has_changed = false;
  for (auto const& each : checks_) {
    has_changed = update(each, states_[each.name]) || has_changed;
  }
  return has_changed;
}

bool alerter::update(check const& what, check_state& state) {
  auto found = run_check(what).value_or(finding{level::ok, {"已停用", "No longer in use"}});
  auto const now = time_.now();
  for (auto const& mark : marks_of(found)) {
    state.seen_at[mark] = now;
  }
  forget_old_marks(what.name, state);
  auto const is_bad = found.is_alert();
  auto const is_good = !is_bad && found.is_conclusive;
  auto const continued = [&](std::optional<instant> since) {
    return std::min(since.value_or(now), now);
  };
  state.bad_since = is_bad ? std::optional{continued(state.bad_since)} : std::nullopt;
  state.good_since = is_good ? std::optional{continued(state.good_since)} : std::nullopt;
  auto const since = is_bad ? state.bad_since : state.good_since;
  if (!since || now - *since < (is_bad ? what.alert_after : what.resolve_after)) return false;
  auto const before = state.settled ? marks_of(state.settled->found) : std::set<std::string>{};
  auto const has_changed = before != marks_of(found);
  if (has_changed) {
    spdlog::log(is_bad ? spdlog::level::warn : spdlog::level::info, "health check {} is {}: {}",
                what.name, name_of(found.is), found.summary.en);
  }
  state.settled = {&what, std::move(found), *since};
  return has_changed;
}

// An alert can stay open for months. A level or subject that has been gone for a day is news again.
void alerter::forget_old_marks(std::string const& name, check_state& state) {
  std::erase_if(state.seen_at, [&](auto const& seen) {
    if (time_.now() - seen.second < kMarksLastFor) return false;
    for (auto& [recipient, alerts] : delivered_) {
      if (auto const open = alerts.find(name); open != alerts.end()) open->second.erase(seen.first);
    }
    state.settled.reset();
    return true;
  });
}

void alerter::set_recipients(std::vector<alert_recipient> all) {
  auto const is_gone = [&](auto const& each) {
    return std::ranges::count(all, each.first, &alert_recipient::id) == 0;
  };
  std::erase_if(recipients_, is_gone);
  std::erase_if(delivered_, is_gone);
  for (auto& each : all) {
    auto& state = recipients_[each.id];
    state.to = std::move(each);
  }
}

bool alerter::deliver() {
  auto is_under_way = false;
  for (auto& [id, each] : recipients_) {
    collect(each, {});
    if (!each.receipt.valid() && has_elapsed(each.pause, each.failed_at, time_.now())) {
      send_changes(each);
      collect(each, {});  // some transports respond at once
    }
    is_under_way = is_under_way || each.receipt.valid();
  }
  if (has_elapsed(kSaveRetryDelay, save_failed_at_, time_.now())) save();
  return is_under_way;
}

void alerter::finish(milliseconds timeout) {
  auto const deadline = std::chrono::steady_clock::now() + timeout;
  for (auto& [id, each] : recipients_) {
    collect(each, deadline);
  }
  save();
}

void alerter::send_changes(recipient_state& recipient) {
  auto const known = delivered_.find(recipient.to.id);
  auto next = known == delivered_.end() ? alert_marks{} : known->second;
  auto changes = std::vector<alert_change>{};
  for (auto const& each : checks_) {
    auto const& settled = states_[each.name].settled;
    if (!settled) continue;
    auto marks = marks_of(settled->found);
    if (marks.empty() ? next.erase(each.name) > 0
                      : !std::ranges::includes(next[each.name], marks)) {
      changes.push_back(*settled);
    }
    if (!marks.empty()) next[each.name].merge(marks);
  }
  if (changes.empty()) return;
  auto promise = std::promise<receipt>{};
  auto answer = promise.get_future();
  try {
    recipient.to.send(changes, [promise = std::move(promise)](receipt got) mutable {
      promise.set_value(std::move(got));
    });
  } catch (std::exception const& e) {
    report_failure("sending an alert", e);
    return postpone(recipient, {.is = receipt::outcome::try_again, .said = "it was not sent"});
  }
  recipient.receipt = std::move(answer);
  recipient.if_delivered = std::move(next);
}

void alerter::collect(recipient_state& recipient,
                      std::chrono::steady_clock::time_point wait_until) {
  if (!recipient.receipt.valid() ||
      recipient.receipt.wait_until(wait_until) != std::future_status::ready) {
    return;
  }
  auto const got = recipient.receipt.get();
  if (got.is != receipt::outcome::taken) return postpone(recipient, got);
  recipient.failures = 0;
  recipient.pause = {};
  delivered_.erase(recipient.to.id);
  if (!recipient.if_delivered.empty()) delivered_[recipient.to.id] = recipient.if_delivered;
}

void alerter::postpone(recipient_state& recipient, receipt const& got) {
  recipient.failed_at = time_.now();
  recipient.pause = got.is == receipt::outcome::refused
                        ? kPauseAfterRefusal
                        : std::max(kRetryDelays.delay(recipient.failures++), got.retry_after);
  spdlog::warn("an alert to {} was not delivered, and is tried again in {} s: {}", recipient.to.id,
               std::chrono::ceil<seconds>(recipient.pause).count(), redacted(got.said));
}

void alerter::save() {
  if (delivered_ == saved_) return;
  try {
    files_.write_atomic(file_,
                        bytes_of(boost::json::serialize(boost::json::value_from(delivered_))));
    saved_ = delivered_;
  } catch (std::exception const& e) {
    save_failed_at_ = time_.now();
    report_failure("recording the delivered alerts", e);
  }
}

}  // namespace chepiao::health
