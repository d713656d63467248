#include "retail/watch/watchman.h"

#include <algorithm>
#include <iterator>

#include "platform/base/failure.h"
#include "retail/watch/refusals.h"
#include "retail/watch/watch_checks.h"
#include "retail/watch/watch_party.h"

// Adds, resumes, ends and stores jobs.

namespace chepiao {
namespace {

constexpr auto kBeginTimeout = milliseconds{500};

watch_state state_after(watch_news::step what) {
  switch (what) {
    case watch_news::step::ordered:
      return watch_state::ordered;
    case watch_news::step::told:
    case watch_news::step::tried:
      return watch_state::told;
    case watch_news::step::stopped:
    case watch_news::step::superseded:
    case watch_news::step::left_waiting:
      return watch_state::stopped;
    case watch_news::step::over:
      return watch_state::over;
    case watch_news::step::begun:
    case watch_news::step::refused:
    case watch_news::step::joined:
    case watch_news::step::waited:
      return watch_state::watching;
  }
  std::unreachable();
}

}  // namespace

watchman::watchman(parts with)
    : with_{std::move(with)}, orders_{with_.sales, sales::order_source::watch} {}

void watchman::begin(std::function<found_out(account_id, watch_id)> const& find_out) {
  auto const lock = std::lock_guard{mutex_};
  // Whatever an attempt that failed has made.
  while (!jobs_.empty()) {
    take_out(jobs_.begin()->first);
  }
  changes_.clear();
  auto left = with_.records.watching();
  follow_catalog();
  auto ordered = std::vector<std::pair<place_in_line, order_step>>{};
  auto waiting = std::vector<std::pair<place_in_line, std::optional<order_view>>>{};
  for (auto const& each : left) {  // what is ordered elsewhere while it asks is heard of
    inbox_.listen_for(each.id);
  }
  for (auto& each : left) {
    auto now = find_out(each.account, each.id);
    if (now.is_account_gone) {
      with_.records.forget(each.account);
      inbox_.ignore(each.id);
      continue;
    }
    auto const place = place_of(each);
    waiting.emplace_back(place, std::move(now.waiting));
    find_options(place, take_in(std::move(each), {}));
    for (auto& order : now.orders) {
      ordered.emplace_back(place, std::move(order));
    }
  }
  for (auto const& [place, order] : ordered) {
    if (jobs_.contains(place)) {
      serve(place, order, {.at = with_.time.now(), .what = watch_news::step::ordered});
    }
  }
  for (auto const& [place, order] : waiting) {
    find_again(place, order);
  }
  write_changes();
  beginning_.set_value();
}

bool watchman::has_begun(milliseconds timeout) const {
  return begun_.wait_for(timeout) == std::future_status::ready;
}

watchman::live_job& watchman::take_in(watch_job job, std::vector<watch_option> options) {
  auto const place = place_of(job);
  inbox_.listen_for(job.id);
  departures_.insert(place, options);
  groups_.insert(job);
  places_.insert_or_assign(place.second, place);
  accounts_[job.account].insert(place);
  to_look_after_.insert(place);
  auto& live =
      jobs_.insert_or_assign(place, live_job{.what = std::move(job), .options = std::move(options)})
          .first->second;
  if (!live.what.progress.party.empty()) {
    live.rest = live.what.wish;
    live.rest->passengers = waiting_passengers(live.what);
  }
  listen_for_orders(live.what.account);
  live.reads_at = with_.sales.figures().durable_seq;
  return live;
}

void watchman::take_out(place_in_line place) {
  auto const found = jobs_.find(place);
  departures_.erase(place, found->second.options);
  groups_.erase(found->second.what);
  due_.erase({found->second.due, place});
  auto const account = found->second.what.account;
  jobs_.erase(found);
  auto& siblings = accounts_.at(account);
  siblings.erase(place);
  to_look_after_.insert(siblings.begin(), siblings.end());  // they may have waited for its answer
  if (siblings.empty()) {
    accounts_.erase(account);
    inbox_.ignore(account);
  }
  unread_.erase(place);
  places_.erase(place.second);
  inbox_.ignore(place.second);
  to_look_after_.erase(place);
  blocked_.erase(place);
}

void watchman::end(place_in_line place, watch_news why, std::optional<order_id> order) {
  auto const is_served = why.what == watch_news::step::ordered ||
                         why.what == watch_news::step::told ||
                         why.why == row_of(refusal_code::watched_passengers_ticketed).wire_code;
  auto const account = jobs_.at(place).what.account;
  auto const others = groups_.others_of(jobs_.at(place).what);
  auto const now = why.at;
  auto waits = leave_waitlist(jobs_.at(place), why, order);
  take_out(place);
  auto const state = state_after(why.what);
  changes_.push_back({.job = place.second,
                      .state = state,
                      .order = order,
                      .news = std::move(why),
                      .waits = waits});
  if (!is_served) {
    if (!others.empty()) {  // its place on the waitlist is no longer theirs
      reread_orders(account, with_.sales.figures().durable_seq);
    }
    return;
  }
  for (auto const& each : others) {
    end(each, {.at = now, .what = watch_news::step::superseded});
  }
}

result<watch_job> watchman::add(account_id account, watch_id id, watch_wish wish) {
  if (!has_begun(kBeginTimeout)) {
    return refuse(refusal_code::overloaded);
  }
  auto const now = with_.time.now();
  auto job = watch_job{.id = id,
                       .account = account,
                       .wish = std::move(wish),
                       .created_at = now,
                       .news = {{.at = now, .what = watch_news::step::begun}}};
  auto const version = with_.catalog.current();
  auto options = options_of(version->schedule(), with_.sales.seats(), version->limits, job.wish,
                            now);  // may take a while
  auto const tally = options.empty() || !job.wish.services.empty() || !job.wish.not_services.empty()
                         ? tally_trains(version->schedule(), with_.sales.seats(), job.wish, now)
                         : match_tally{};
  job.wish.unmatched_services = tally.unmatched_trains();
  std::ranges::copy(tally.unmatched_exclusions(), std::back_inserter(job.wish.unmatched_services));
  auto const lock = std::lock_guard{mutex_};
  if (auto const known = with_.records.find(id)) {
    return known->account == account ? result<watch_job>{*known}
                                     : refuse(refusal_code::idempotency_key_reused);
  }
  TRY(check_watch_party(job.wish, *version));
  if (options.empty()) {
    return std::unexpected{no_train_refusal(tally.obstacle())};
  }
  auto const his = std::ranges::count_if(
      jobs_, [account](auto const& each) { return each.second.what.account == account; });
  if (std::cmp_greater_equal(his, kJobsPerAccountMax)) {
    return refuse(refusal_code::too_many_waiting);
  }
  auto others = groups_.others_of(job);
  std::erase_if(others, [this](auto const& each) { return jobs_.at(each).what.order.has_value(); });
  if (!others.empty()) {
    job.wish.asks_as = asks_as(jobs_.at(others.front()).what);
  }
  with_.records.add(job);
  follow_catalog();
  take_in(job, std::move(options)).is_outdated = version != catalog_;
  wake_();
  return job;
}

result<void> watchman::stop(account_id account, watch_id id) {
  if (!has_begun(kBeginTimeout)) {
    return refuse(refusal_code::overloaded);
  }
  auto const lock = std::lock_guard{mutex_};
  take_answers();  // its deposit may have been paid a moment ago
  auto const found = places_.find(id);
  if (found == places_.end() || jobs_.at(found->second).what.account != account) {
    return refuse(refusal_code::not_found);
  }
  if (jobs_.at(found->second).is_asking) {
    return refuse(refusal_code::overloaded);  // what comes of it is known in a moment
  }
  end(found->second, {.at = with_.time.now(), .what = watch_news::step::stopped});
  write_changes();
  wake_();
  return {};
}

void watchman::forget(account_id account) {
  auto const lock = std::lock_guard{mutex_};
  auto his = std::vector<place_in_line>{};
  for (auto const& [place, job] : jobs_) {
    if (job.what.account == account) {
      his.push_back(place);
    }
  }
  for (auto const& place : his) {
    end(place, {.at = with_.time.now(), .what = watch_news::step::stopped});
  }
  with_.records.forget(account);
  write_changes();
}

std::vector<watch_job> watchman::jobs_of(account_id account) const {
  return with_.records.of(account, kJobsPerAccountMax + watch_records::kEndedKept);  // all it keeps
}

std::size_t watchman::watching() const {
  if (!has_begun(milliseconds{0})) {  // begin() holds the mutex
    return 0;
  }
  auto const lock = std::lock_guard{mutex_};
  return jobs_.size();
}

watch_news watchman::news(watch_news::step what, watch_option const& of, std::string why) const {
  auto const& first = of.legs.front();
  return {.at = with_.time.now(),
          .what = what,
          .why = std::move(why),
          .departure = first.way.departure,
          .place_class =
              catalog_->schedule().place_classes[std::to_underlying(first.place_class)].code};
}

void watchman::write_changes() {
  with_.records.write(changes_);
  changes_.clear();
}

// What is known is written later otherwise.
bool watchman::try_write_changes() {
  try {
    write_changes();
    return true;
  } catch (sql::error const& e) {
    report_failure("storing watch jobs", e);
    return false;
  }
}

}  // namespace chepiao
