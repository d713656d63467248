#include "retail/payment/cashier.h"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "retail/payment/back_off.h"
#include "sales/command/refusals.h"

namespace chepiao::payment {
namespace {

constexpr auto kKeysEvery = std::chrono::hours{6};
constexpr auto kHurryEvery = seconds{3};  // for one payment, however many ask
constexpr auto kLookAgain = seconds{1};
constexpr auto kHurriedMax = std::size_t{10'000};

bool is_over(open_payment const& p, instant now) {
  return now >= p.what.until;
}

bool terms_differ(payout const& a, payout const& b) {
  return a.credit != b.credit || a.is_held != b.is_held || a.reversals != b.reversals;
}

// The engine had no room or no time for it, or was about to end the order.
bool is_passing(refusal_id code) {
  return is_temporary(code) || code == refusal_code::hold_expired;
}

}  // namespace

cashier::cashier(till& engine, providers const& all, clock const& time, cashier_options options)
    : till_{engine}, providers_{all}, time_{time}, options_{options} {
  for (auto lane = std::size_t{0}; lane < kBrands; ++lane) {
    scans_.emplace_back(static_cast<brand>(lane), [box = box_] { box->ring(); });
  }
}

cashier::~cashier() {
  on_news({});
}

void cashier::on_news(std::function<void()> wake) {
  auto const lock = std::lock_guard{box_->mutex};
  box_->wake = std::move(wake);
}

template <typename Outcome>
auto cashier::answer(key k) const {
  return [box = box_, k](Outcome got) { box->put(k, std::move(got)); };
}

brand cashier::brand_of(task const& t) {
  return std::visit([](auto const& what) { return what.by; }, t.what);
}

void cashier::work() {
  renew_keys();
  do {
    look();
    for (auto lane = std::size_t{0}; lane < kBrands; ++lane) {
      if (providers_[lane]) {
        scans_[lane].work(*providers_[lane], till_, time_.now());
      }
      while (start_next(lane)) {
      }
    }
  } while (read_mail());
  publish();
}

instant cashier::next() const {
  {
    auto const lock = std::lock_guard{box_->mutex};
    if (!box_->mail.empty() || !box_->changed_orders.empty()) {
      return instant{};
    }
  }
  auto out = std::min(next_look_, next_keys_);
  for (auto lane = std::size_t{0}; lane < kBrands; ++lane) {
    if (providers_[lane]) {
      out = std::min(out, scans_[lane].next());
    }
    if (!queues_[lane].empty() && under_way_[lane] < options_.calls_max) {
      out = std::min(out, queues_[lane].begin()->first);
    }
  }
  return out;
}

void cashier::renew_keys() {
  auto const now = time_.now();
  if (now < next_keys_) {
    return;
  }
  next_keys_ = now + kKeysEvery;
  for (auto const& each : providers_) {
    if (each) {
      each->renew_keys();
    }
  }
}

// ---- what there is to do -----------------------------------------------------------------------

void cashier::look() {
  auto const now = time_.now();
  if (now < next_look_) {
    return;
  }
  looked_ = now;
  next_look_ = now + options_.look_every;
  ++look_;
  for (auto from = std::optional{payment_id{}}; from;) {
    auto const page = till_.read(*from);
    if (!page) {  // the engine has other things to do: what is known stays
      return;
    }
    for (auto const& each : page->open) {
      found({each.what.id, 0}, each, changed_orders_.contains(each.what.order));
    }
    for (auto const& each : page->due) {
      found({each.what.payment, each.what.number}, each);
    }
    from = page->next;
  }
  changed_orders_.clear();
  forget_what_is_gone();
  guard_.keep_only([&](key payout) { return tasks_.contains(payout); });
}

void cashier::found(key k, matter what, bool needs_check) {
  auto const now = time_.now();
  auto const at = tasks_.find(k);
  auto const* const payment = std::get_if<open_payment>(&what);
  auto const is_urgent = payment == nullptr || needs_check || is_over(*payment, now);
  if (at != tasks_.end()) {
    auto& t = at->second;
    auto const is_due_now = payment != nullptr ? is_urgent && !t.is_closing
                                               : terms_differ(std::get<due_payout>(t.what).what,
                                                              std::get<due_payout>(what).what);
    t.look = look_;
    t.what = std::move(what);
    t.needs_check = t.needs_check || (needs_check && !t.is_closing);
    worries_changed_ = worries_changed_ || (payment == nullptr && is_due_now);
    if (is_due_now && !t.is_under_way) {
      plan(k, t, now);
    }
  } else if (tasks_.size() < options_.tasks_max) {
    auto& t = tasks_[k];
    t.look = look_;
    t.what = std::move(what);
    t.tried = now;
    is_urgent ? plan(k, t, now) : rest(k, t);
  }
}

void cashier::forget_what_is_gone() {
  for (auto at = tasks_.begin(); at != tasks_.end();) {
    auto const next = std::next(at);
    if (at->second.look < look_ && !at->second.is_under_way) {
      drop(at->first, at->second);
    }
    at = next;
  }
}

// ---- asking providers --------------------------------------------------------------------------

bool cashier::start_next(std::size_t lane) {
  auto& queue = queues_[lane];
  if (under_way_[lane] == options_.calls_max || queue.empty() ||
      queue.begin()->first > time_.now()) {
    return false;
  }
  auto const k = queue.begin()->second;
  queue.erase(queue.begin());
  ++under_way_[lane];
  auto& t = tasks_.at(k);
  t.is_under_way = true;
  t.needs_check = false;
  t.tried = time_.now();
  if (!providers_[lane]) {
    worry_about(k, t, "this provider is not set up");
    rest(k, t);
    return true;
  }
  std::visit([&](auto const& what) { ask(k, t, what); }, t.what);
  return true;
}

void cashier::ask(key k, task& t, open_payment const& p) {
  auto& by = *providers_[std::to_underlying(p.by)];
  if (!t.is_closing && !is_over(p, time_.now()) && !till_.is_outdated(p.what)) {
    return by.query(p.what, answer<std::expected<standing, trouble>>(k));
  }
  if (!t.is_closing) {
    t.is_closing = true;
    t.tries = 0;
  }
  by.close(p.what, answer<std::expected<standing, trouble>>(k));
}

// A restore can lose a refund that was paid. Requested again in parts, its first part has the old
// number, which the provider recognises, but the others have new numbers and would be paid twice.
bool cashier::defer_behind_earlier(key k, task& t) {
  auto const at = tasks_.find(k);
  auto const earlier = at == tasks_.begin() ? tasks_.end() : std::prev(at);
  t.waits_for_earlier = earlier != tasks_.end() && earlier->first.first == k.first &&
                        earlier->first.second != 0 && !earlier->second.is_number_checked;
  if (!t.waits_for_earlier) {
    return false;
  }
  if (earlier->second.worried_since != instant{}) {
    worry_about(k, t,
                "not sent until an earlier refund of this payment has ended. If the provider has "
                "paid this one already, settle it by hand first");
  }
  plan(k, t, time_.now() + options_.look_every);
  return true;
}

void cashier::ask(key k, task& t, due_payout const& p) {
  if (defer_behind_earlier(k, t)) {
    return;
  }
  if (!guard_.begin_attempt(k)) {
    return rest(k, t);
  }
  if (!till_.is_due(p.what.payment, p.what.number)) {
    guard_.cancel_attempt(k);
    return drop(k, t);
  }
  auto attempt = p.what;
  attempt.is_staff_retry = t.is_staff_retry;
  attempt.refusals = t.refusals;
  providers_[std::to_underlying(p.by)]->refund(attempt,
                                               answer<std::expected<payout_standing, trouble>>(k));
}

// ---- what came of it ---------------------------------------------------------------------------

void cashier::letter_box::put(key k, news what) {
  auto const lock = std::lock_guard{mutex};
  if (std::holds_alternative<hurried>(what) && mail.size() >= kHurriedMax) {
    return;
  }
  mail.emplace_back(k, std::move(what));
  if (wake) {
    wake();
  }
}

void cashier::letter_box::ring() {
  auto const lock = std::lock_guard{mutex};
  if (wake) {
    wake();
  }
}

void cashier::hurry(payment_id payment, std::uint32_t payout) {
  box_->put({payment, payout}, hurried{});
}

void cashier::recheck(order_id order) {
  auto const lock = std::lock_guard{box_->mutex};
  if (box_->changed_orders.size() < kHurriedMax) {
    box_->changed_orders.insert(order);
  }
  if (box_->wake) {
    box_->wake();
  }
}

bool cashier::read_mail() {
  auto mail = std::vector<std::pair<key, news>>{};
  {
    auto const lock = std::lock_guard{box_->mutex};
    mail.swap(box_->mail);
    if (changed_orders_.size() < kHurriedMax) {  // else their next query notices the change
      changed_orders_.merge(box_->changed_orders);
    }
    box_->changed_orders.clear();
  }
  if (!changed_orders_.empty()) {
    next_look_ = std::min(next_look_, std::max(looked_ + kLookAgain, time_.now()));
  }
  for (auto& [k, what] : mail) {
    auto const at = tasks_.find(k);
    if (at != tasks_.end()) {
      std::visit([&](auto& it) { on(at->first, at->second, std::move(it)); }, what);
    } else {  // somebody waits for what is newer than the last look
      next_look_ = std::min(next_look_, std::max(looked_ + kLookAgain, time_.now()));
    }
  }
  return !mail.empty();
}

void cashier::on(key k, task& t, hurried) {
  t.is_staff_retry = k.second != 0;
  auto const soon = std::max(t.tried + kHurryEvery, time_.now());
  if (!t.is_under_way && soon < t.due) {
    plan(k, t, soon);
  }
}

void cashier::on(key k, task& t, std::expected<standing, trouble> got) {
  if (!got) {
    worry_about(k, t, std::move(got.error().said));
    return rest(k, t);
  }
  switch (got->is) {
    case standing::state::open:
      calm(k, t);
      return rest(k, t);
    case standing::state::paid:
      return till_.take(k.first, got->seen, answer<result<void>>(k));
    case standing::state::closed:
      return till_.end(k.first, answer<result<void>>(k));
  }
}

void cashier::on(key k, task& t, std::expected<payout_standing, trouble> got) {
  guard_.end_attempt(k, got);
  set_held(k, got && got->is_held);
  auto const is_refused = !got && got.error().is == trouble::kind::refusal;
  t.refusals += is_refused && !got.error().is_at_provider ? 1U : 0U;
  if (got || is_refused) {
    t.is_staff_retry = false;
    t.is_number_checked = got || !got.error().is_of_lookup;
  }
  if (auto const next = tasks_.upper_bound(k);
      next != tasks_.end() && next->first.first == k.first && next->second.waits_for_earlier) {
    plan(next->first, next->second, time_.now());
  }
  if (!got) {
    worry_about(k, t, std::move(got.error().said));
    return rest(k, t);
  }
  // This ends the task. The next look finds the payout again, with its new terms.
  if (got->unrecorded) {
    return till_.report(brand_of(t), *got->unrecorded, answer<result<void>>(k));
  }
  if (!got->is_done) {
    calm(k, t);
    return rest(k, t);
  }
  till_.settle(k.first, k.second, *got, answer<result<void>>(k));
}

void cashier::on(key k, task& t, result<void> done) {
  if (done) {
    // The payment's next refund may have waited for this one.
    if (auto const next = held_.upper_bound(k); next != held_.end() && next->first == k.first) {
      next_look_ = std::min(next_look_, std::max(looked_ + kLookAgain, time_.now()));
    }
    return drop(k, t);
  }
  if (!is_passing(done.error().code)) {
    worry_about(k, t, std::string{row_of(done.error().code).text_en});
  }
  rest(k, t);
}

// ---- one task's way ----------------------------------------------------------------------------

void cashier::plan(key k, task& t, instant due) {
  auto const lane = std::to_underlying(brand_of(t));
  if (std::exchange(t.is_under_way, false)) {
    --under_way_[lane];
  }
  queues_[lane].erase({t.due, k});
  t.due = due;
  queues_[lane].emplace(due, k);
}

void cashier::rest(key k, task& t) {
  auto const now = time_.now();
  auto due = t.needs_check ? now : now + back_off(t.tries++, k.first);
  if (auto const* const payment = std::get_if<open_payment>(&t.what);
      payment != nullptr && !is_over(*payment, now)) {
    due = std::min(due, payment->what.until);
  }
  plan(k, t, due);
}

void cashier::worry_about(key k, task& t, std::string said) {
  if (t.worried_since == instant{}) {
    t.worried_since = time_.now();
    worried_.emplace(t.worried_since, k);
  }
  t.said = std::move(said);
  worries_changed_ = true;
}

void cashier::calm(key k, task& t) {
  if (t.worried_since != instant{}) {
    worried_.erase({std::exchange(t.worried_since, instant{}), k});
    worries_changed_ = true;
  }
}

void cashier::set_held(key k, bool is_held) {
  auto const has_changed = is_held ? held_.insert(k).second : held_.erase(k) > 0;
  worries_changed_ = worries_changed_ || has_changed;
}

void cashier::drop(key k, task& t) {
  set_held(k, false);
  calm(k, t);
  auto const lane = std::to_underlying(brand_of(t));
  under_way_[lane] -= t.is_under_way ? 1 : 0;
  queues_[lane].erase({t.due, k});
  tasks_.erase(k);
}

void cashier::publish() {
  if (!std::exchange(worries_changed_, false)) {
    return;
  }
  publish_unpaid_refunds();
  auto shown = std::vector<worry>{};
  for (auto const& [since, k] : worried_) {
    if (shown.size() == options_.worries_shown_max) break;
    auto const& t = tasks_.at(k);
    auto const* const payment = std::get_if<open_payment>(&t.what);
    auto const* const payout = std::get_if<due_payout>(&t.what);
    shown.push_back({.payment = k.first,
                     .payout = k.second,
                     .by = brand_of(t),
                     .amount = payment != nullptr ? payment->what.amount : payout->what.amount,
                     .money = payment != nullptr ? payment->what.money : payout->what.money,
                     .since = since,
                     .next = t.due,
                     .tries = static_cast<std::uint32_t>(t.tries),
                     .said = t.said});
  }
  auto const lock = std::lock_guard{mutex_};
  worries_ = std::move(shown);
}

void cashier::publish_unpaid_refunds() {
  auto unpaid = std::map<order_id, unpaid_refunds>{};
  auto const add = [&](key k, minor_units unpaid_refunds::* sum) {
    if (auto const* const due = std::get_if<due_payout>(&tasks_.at(k).what)) {
      unpaid[due->order].*sum += due->what.to_send();
    }
  };
  for (auto const& [since, k] : worried_) {
    add(k, &unpaid_refunds::delayed);
  }
  for (auto const& k : held_) {
    add(k, &unpaid_refunds::held);
  }
  auto const lock = std::lock_guard{mutex_};
  unpaid_refunds_ = std::move(unpaid);
}

unpaid_refunds cashier::unpaid_refunds_of(order_id order) const {
  auto const lock = std::lock_guard{mutex_};
  auto const found = unpaid_refunds_.find(order);
  return found == unpaid_refunds_.end() ? unpaid_refunds{} : found->second;
}

std::vector<worry> cashier::worries() const {
  auto const lock = std::lock_guard{mutex_};
  return worries_;
}

}  // namespace chepiao::payment
