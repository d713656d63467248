#include "retail/watch/watchman.h"

#include <algorithm>
#include <array>
#include <iterator>

#include <fmt/format.h>

#include "platform/base/failure.h"
#include "retail/watch/kept_turns.h"
#include "retail/watch/refusals.h"
#include "retail/watch/trip_search.h"
#include "retail/watch/watch_checks.h"
#include "retail/watch/watch_order.h"
#include "retail/watch/watch_party.h"
#include "retail/watch/watch_products.h"
#include "retail/watch_rules/lasting_refusal.h"
#include "sales/command/product_refusals.h"
#include "sales/inventory/seat_wish.h"
#include "sales/live_catalog/ride.h"

namespace chepiao {
namespace {

constexpr auto kSleepMax = milliseconds{1'000};  // the wall clock may be set
constexpr auto kBeginTimeout = milliseconds{500};
constexpr auto kReadAgain = milliseconds{10};
constexpr auto kShortRest = seconds{1};
constexpr auto kLongRest = seconds{30};
// Quotas let go of seats, and fares change, by the clock alone.
constexpr auto kLookAgain = seconds{60};
// One seat comes back and thousands want it: the first of them ask, the others look again when
// those have their answers. People who buy are to find room in the queue.
constexpr auto kAskingMax = std::size_t{64};

// Refusals that last until somebody does something: that say there is no room on the train, and
// that say the house cannot answer now. All others are the buyer's affair.
constexpr auto kNoRoom = std::to_array<refusal_id>(
    {refusal_code::sold_out, refusal_code::seat_taken, refusal_code::wish_not_met,
     refusal_code::product_sold_out, refusal_code::extra_sold_out});
constexpr auto kOfAllTrains =
    std::to_array<refusal_id>({refusal_code::unpaid_order_exists, refusal_code::too_many_orders,
                               refusal_code::too_many_cancellations});
// The deposit of the order on the waitlist is paid, or its owner is about to: no news of the job.
constexpr auto kPaysToWait =
    std::to_array<refusal_id>({refusal_code::not_cancellable, refusal_code::payment_pending});

template <typename List>
bool is_in(List const& list, refusal_id code) {
  return std::ranges::find(list, code) != list.end();
}

// The job under whose key this one asks.
watch_id asks_as(watch_job const& job) {
  return job.wish.asks_as == watch_id{} ? job.id : job.wish.asks_as;
}

// The first order has one key for the job's whole group.
std::string job_order_key(watch_job const& job) {
  auto const made = order_count(job);
  return made == 0 ? to_text(asks_as(job)) : fmt::format("{} order {}", to_text(job.id), made);
}

// The first passenger who has something on a departure; on this one, if it is given.
watched_passenger const* companion_of(watch_job const& job, std::optional<departure_id> on = {}) {
  auto const found = std::ranges::find_if(job.progress.party, [&](watched_passenger const& who) {
    return who.departure && (!on || (who.departure == on && who.order));
  });
  return found == job.progress.party.end() ? nullptr : &*found;
}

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

watch_find find_of(watch_job const& job, watch_option const& option) {
  auto out = watch_find{.account = job.account, .way = option.legs.front().way};
  if (option.legs.size() > 1) {
    out.then = option.legs.back().way;
  }
  return out;
}

std::vector<leg_request> legs_of(timetable const& schedule,
                                 watch_option const& option,
                                 watch_chance const& chance,
                                 watch_wish const& wish) {
  auto const liked = parse_seat_wish(wish.seats).value_or(seat_wish{});  // read when it was made
  auto out = std::vector<leg_request>{};
  for (auto const& leg : option.legs) {
    auto& asked = out.emplace_back(leg_request{.departure = leg.way.departure,
                                               .from = leg.way.from,
                                               .to = leg.way.to,
                                               .place_class = leg.place_class,
                                               .seats = {},
                                               .wish = liked,
                                               .stations = stations_of(schedule, leg.way),
                                               .product = wish.product});
    asked.standing = wish.standing ? standing_choice::if_no_seat : standing_choice::never;
    asked.relay_parts_max = chance.relay[out.size() - 1] ? kWatchRelayParts : std::uint8_t{1};
  }
  return out;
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

void watchman::follow_catalog() {
  auto current = with_.catalog.current();
  if (current == catalog_) {
    return;
  }
  catalog_ = std::move(current);
  rules_.emplace(rules_of(*catalog_));
  for (auto& [place, job] : jobs_) {
    job.is_outdated = true;
    to_look_after_.insert(place);
  }
}

void watchman::follow_delays(live_job& job) const {
  auto const live = live_timetable{catalog_->schedule(), catalog_->limits, with_.sales.seats()};
  auto const is_broken = [&live](watch_option const& each) { return each.is_broken(live); };
  if (!job.is_outdated && job.replacements.empty() &&
      std::ranges::none_of(job.options, is_broken)) {
    return;
  }
  auto current = replacement_trips(live, catalog_->changes, job.what.wish);
  if (current != job.replacements) {
    job.replacements = std::move(current);
    job.is_outdated = true;
  }
}

// Not while the job is asking: the answer refers to an option by its position.
void watchman::find_options(place_in_line place, live_job& job) {
  auto const now = with_.time.now();
  auto const& schedule = catalog_->schedule();
  departures_.erase(place, job.options);
  auto wish = job.what.wish;
  wish.trips.insert(wish.trips.end(), job.replacements.begin(), job.replacements.end());
  job.options = options_of(schedule, with_.sales.seats(), catalog_->limits, wish, now);
  job.is_outdated = false;
  departures_.insert(place, job.options);
  if (auto const party = check_watch_party(job.what.wish, *catalog_); !party) {
    job.failure = party.error().code;
  } else if (job.options.empty()) {
    job.failure = timetable_failure(schedule, with_.sales.seats(), job.what, now);
  }
}

bool watchman::waits_for_its_group(watch_job const& job) const {
  return std::ranges::any_of(groups_.others_of(job), [this](place_in_line const& each) {
    auto const& other = jobs_.at(each);
    return other.is_asking || other.is_deposit_paid;
  });
}

void watchman::look_after_all_of(place_in_line place, live_job const& job) {
  to_look_after_.insert(place);
  auto const others = groups_.others_of(job.what);
  to_look_after_.insert(others.begin(), others.end());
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

void watchman::on_durable(std::uint64_t seq, shared_records const& records) {
  if (inbox_.is_listening() && !records->empty()) {  // a sale without jobs pays nothing for them
    inbox_.put(seq, *records);
    wake_();
  }
}

milliseconds watchman::work() {
  auto const lock = std::lock_guard{mutex_};
  follow_catalog();
  take_answers();
  retry_blocked();
  to_look_after_.merge(std::exchange(unread_, {}));
  departures_.add_changed(with_.sales.seats(), to_look_after_);
  auto const now = with_.time.now();
  while (!due_.empty() && due_.begin()->first <= now) {
    to_look_after_.insert(due_.begin()->second);
    due_.erase(due_.begin());
  }
  auto turns = kept_turns{};
  while (!to_look_after_.empty() && asking_ < kAskingMax) {
    auto const place = *to_look_after_.begin();
    to_look_after_.erase(to_look_after_.begin());
    auto const found = jobs_.find(place);
    if (found == jobs_.end()) {
      continue;
    }
    if (turns.hold_up(found->second.options)) {
      unread_.insert(place);
    } else {
      look_after(place, found->second);
    }
    if (unread_.contains(place)) {
      turns.keep(jobs_.at(place).options);
    }
  }
  if (!try_write_changes()) {
    return kShortRest;
  }
  ask_to_join();
  if (!unread_.empty()) {
    return kReadAgain;
  }
  return due_.empty()
             ? kSleepMax
             : std::clamp(due_.begin()->first - with_.time.now(), milliseconds{0}, kSleepMax);
}

// The journal does not say whose order was paid, so all blocked jobs try, at a limited rate.
void watchman::retry_blocked() {
  constexpr auto kPausePerJob = milliseconds{10};
  auto const now = with_.time.now();
  if (now < blocked_retry_at_ || !std::exchange(has_settled_order_, false)) {
    return;
  }
  blocked_retry_at_ = now + kPausePerJob * std::ssize(blocked_);
  for (auto const& place : std::exchange(blocked_, {})) {
    jobs_.at(place).rests_until = {};
    to_look_after_.insert(place);
  }
}

void watchman::look_after(place_in_line place, live_job& job) {
  if (job.is_asking || job.is_deposit_paid || waits_for_its_group(job.what)) {
    return;  // what comes of it is looked after
  }
  if (waits_for_a_sibling(job.what)) {
    unread_.insert(place);
    return;
  }
  if (!has_trains(place, job) || !follow_orders(place, job)) {
    return;
  }
  if (is_party_served(job.what)) {
    return end_served(place, job);
  }
  auto const may_seek = job.rests_until <= with_.time.now() && !job.wish().passengers.empty() &&
                        !(with_.is_paused && with_.is_paused(job.what.account));
  if (may_seek && seek(place, job)) {
    return;
  }
  follow_disruptions(job);
  job.failure ? stop_failed(place, job) : remember_when_due(place, job);
}

// False: the job has ended, or is about to.
bool watchman::has_trains(place_in_line place, live_job& job) {
  auto const now = with_.time.now();
  follow_delays(job);
  find_delayed_trains(job);
  if (job.is_outdated && !job.failure) {
    find_options(place, job);
  }
  if (job.failure) {
    stop_failed(place, job);
    return false;
  }
  auto const leaves = [&](watch_option const& each) {
    return !each.has_left(catalog_->schedule(), with_.sales.seats(), now);
  };
  if (std::ranges::none_of(job.options, leaves)) {
    end(place, {.at = now, .what = watch_news::step::over});
    return false;
  }
  return true;
}

// True: the job has ended, or waits for an answer. A companion's train is tried first.
bool watchman::seek(place_in_line place, live_job& job) {
  auto const now = with_.time.now();
  auto const find = seat_finder{{rules_.value(), {orders_.channel(), now}}, with_.sales.seats()};
  auto const* const companion = companion_of(job.what);
  auto const chance =
      (companion != nullptr ? find(job.wish(), job.options, companion->departure) : std::nullopt)
          .or_else([&] { return find(job.wish(), job.options); });
  if (!chance) {
    auto wishes =
        may_join(job) ? find.to_wait_for(job.wish(), job.options) : std::vector<wish_request>{};
    if (wishes.empty()) {
      return false;
    }
    join(place, job, std::move(wishes));
    return true;
  }
  auto const& option = job.options[chance->option];
  if (!job.what.wish.only_tell) {
    job.what.wish.dry ? try_out(place, job, *chance) : order(place, job, *chance);
    return true;
  }
  if (with_.tell && !with_.tell(catalog_->schedule(), find_of(job.what, option))) {
    job.rests_until = now + kShortRest;
    return false;
  }
  end(place, news(watch_news::step::told, option));
  return true;
}

// The message is stored first: a crash in between repeats it, where the other order would lose it.
void watchman::stop_failed(place_in_line place, live_job& job) {
  auto const now = with_.time.now();
  if (with_.notify_failure &&
      !with_.notify_failure(catalog_->schedule(),
                            {job.what.account, job.what.wish, *job.failure})) {
    job.rests_until = now + kShortRest;
    remember_when_due(place, job);
    return;
  }
  end(place, {.at = now,
              .what = watch_news::step::stopped,
              .why = std::string{row_of(*job.failure).wire_code}});
}

void watchman::remember_when_due(place_in_line place, live_job& job) {
  auto const now = with_.time.now();
  auto next = now + kLookAgain;
  if (job.rests_until > now) {
    next = std::min(next, job.rests_until);
  }
  for (auto const& each : job.options) {
    if (each.not_before > now) {
      next = std::min(next, each.not_before);
    }
  }
  due_.erase({job.due, place});
  job.due = next;
  due_.emplace(next, place);
}

std::optional<promo_claim> watchman::live_job::promo() const {
  return skips_promo ? std::nullopt : promo_of_job(what.wish);
}

sales::order_request watchman::order_for(live_job const& live,
                                         watch_option const& option,
                                         watch_chance const& chance) const {
  auto const& job = live.what;
  auto const& people = live.wish().passengers;
  auto const* const companion = companion_of(job, option.first_ride().departure);
  return {
      // Its orders differ only in their time.
      .order = order_id_for(job.id, with_.time.now() + milliseconds{order_count(job)}),
      .account = job.account,
      .legs = legs_of(catalog_->schedule(), option, chance, job.wish),
      .passengers = {people.begin(), people.begin() + static_cast<std::ptrdiff_t>(chance.people)},
      .accompanies = companion != nullptr ? companion->order : std::nullopt,
      .instead_of = waiting_order_of(job),
      .promo = live.promo()};
}

void watchman::order(place_in_line place, live_job& job, watch_chance const& chance) {
  job.is_asking = true;
  ++asking_;
  job.asked_for = job.wish().passengers;
  // A key without content: whatever the train, it orders once.
  orders_.place(order_for(job, job.options[chance.option], chance),
                {.name = job_order_key(job.what)}, [this, place, chance](result<reply> told) {
                  inbox_.put({.job = place, .to = chance, .told = std::move(told)});
                  wake_();
                });
}

void watchman::try_out(place_in_line place, live_job& job, watch_chance const& chance) {
  job.is_asking = true;
  ++asking_;
  orders_.quote(order_for(job, job.options[chance.option], chance),
                [this, place, chance](result<quote_view> const& cost) {
                  auto told = cost ? result<reply>{} : std::unexpected{cost.error()};
                  inbox_.put({.job = place,
                              .to = chance,
                              .told = std::move(told),
                              .is_joining = false,
                              .is_trial = true});
                  wake_();
                });
}

void watchman::hear(order_step const& step) {
  if (step.status == order_status::reserved) {
    if (auto const found = places_.find(watch_id{step.order.low}); found != places_.end()) {
      serve(found->second, step, {.at = with_.time.now(), .what = watch_news::step::ordered});
    }
  } else if (auto const waits = places_.find(watch_id{~step.order.low}); waits != places_.end()) {
    hear_waiting(waits->second, jobs_.at(waits->second), step);
  }
}

void watchman::take_answers() {
  auto told = inbox_.take();
  asking_ -= told.answers.size();
  has_settled_order_ = has_settled_order_ || told.has_settled_order;
  for (auto const& [account, seq] : told.accounts) {
    reread_orders(account, seq);
  }
  for (auto const& each : told.answers) {
    auto const found = jobs_.find(each.job);
    if (found == jobs_.end()) {
      continue;  // its account was erased meanwhile, or another node was first
    }
    auto& job = found->second;
    job.is_asking = false;
    auto const& siblings = accounts_.at(job.what.account);
    to_look_after_.insert(siblings.begin(), siblings.end());
    if (each.told && !each.is_trial) {  // before the journal tells of it
      reread_orders(job.what.account, each.told->seq);
    }
    if (!each.told && each.told.error().code == refusal_code::unpaid_order_exists) {
      blocked_.insert(each.job);
    } else {
      blocked_.erase(each.job);
    }
    if (each.told) job.skips_promo = false;
    if (each.is_joining && each.told) {
      take_joined(job, each.told->order, !each.told->replayed);
    } else if (each.is_trial && each.told) {
      end(each.job, news(watch_news::step::tried, job.options[each.to.option]));
    } else if (each.told) {
      take_order(each.job, job, each.to, each.told->order);
    } else {
      each.is_joining ? take_not_joined(job, each.told.error())
                      : take_refusal(job, each.to, each.told.error());
    }
  }
  // What is left of new orders is another node's. They come first, so that nothing else is news of
  // these: not what an order on the waitlist made room for.
  std::ranges::stable_partition(
      told.steps, [](order_step const& each) { return each.status == order_status::reserved; });
  std::ranges::for_each(told.steps, [this](order_step const& each) { hear(each); });
}

void watchman::take_order(place_in_line place,
                          live_job& job,
                          watch_chance const& to,
                          order_view const& made) {
  if (!job.what.wish.group.empty() && !is_order_of(made.order, job.what.id)) {
    // Another node was first, with another job of the group.
    return end(place, {.at = with_.time.now(), .what = watch_news::step::superseded});
  }
  serve(place, {made.order, made.status, made.tickets},
        news(watch_news::step::ordered, job.options[to.option]));
}

// The seats matter more than the discount, and the owner sees the price before paying. After any
// other refusal the code gets another chance, since it may apply to the next train.
bool watchman::retries_without_promo(live_job& job, refusal const& why) {
  job.skips_promo = is_promo_refusal(why);
  if (job.skips_promo && std::exchange(job.promo_refused, why.code) != why.code) {
    changes_.push_back({.job = job.what.id,
                        .state = watch_state::watching,
                        .order = {},
                        .news = watch_news{.at = with_.time.now(),
                                           .what = watch_news::step::refused,
                                           .why = std::string{row_of(why.code).wire_code}}});
  }
  return job.skips_promo;
}

void watchman::take_refusal(live_job& job, watch_chance const& to, refusal const& why) {
  auto const now = with_.time.now();
  if (retries_without_promo(job, why)) {
    return;
  }
  if (is_temporary(why.code)) {
    job.rests_until = now + kShortRest;
    return;
  }
  if (is_in(kPaysToWait, why.code)) {
    job.rests_until = now + kLongRest;
    return;
  }
  auto& option = job.options[to.option];
  if (takes_foreign_ticket(job, option, why)) {
    return;
  }
  auto const is_whole_party = to.people == job.what.wish.passengers.size();
  if (lasting_scope(why.code, is_whole_party) == refusal_scope::job) {
    job.failure = why.code;
  } else if (is_in(kNoRoom, why.code)) {
    option.refused_at = to.version + 1;
  } else if (is_in(kOfAllTrains, why.code)) {
    job.rests_until = now + kLongRest;
  } else {
    option.not_before = now + kLongRest;
  }
  if (std::exchange(option.refused, why.code) != why.code) {
    changes_.push_back(
        {.job = job.what.id,
         .state = watch_state::watching,
         .order = {},
         .news = news(watch_news::step::refused, option, std::string{row_of(why.code).wire_code})});
  }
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
