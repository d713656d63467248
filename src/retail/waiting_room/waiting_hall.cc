#include "retail/waiting_room/waiting_hall.h"

#include <algorithm>
#include <array>
#include <exception>
#include <string>
#include <unordered_set>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "platform/base/failure.h"
#include "retail/waiting_room/fact_text.h"
#include "retail/waiting_room/question_time.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

constexpr auto kWave = milliseconds{250};               // between two, while people wait
constexpr auto kKeptAfterEnd = std::chrono::hours{24};  // for who asks what became of it

sha256 begun_with(digest256 const& key) {
  auto out = sha256{};
  out.update(std::span<std::byte const>{key});
  return out;
}

}  // namespace

waiting_hall::waiting_hall(hall_records& records,
                           clock const& time,
                           rng& chance,
                           digest256 const& key)
    : records_{records}, time_{time}, chance_{chance}, secret_{begun_with(key)} {
  for (auto const id : records_.sales()) {
    last_id_ = std::to_underlying(id);
    load(id);
  }
}

waiting_hall::~waiting_hall() {
  stop();
}

// Folds the record of a sale that is not long over.
void waiting_hall::load(sale_id id) {
  auto seal = digest256{};
  auto const first = read_page(records_.read(id, 1), seal);
  auto const* announced = first.empty() ? nullptr : std::get_if<sale_announced>(&first.front());
  if (announced == nullptr || announced->sale != id) {
    throw corrupt_bytes{"the record of a waiting room does not begin with its sale"};
  }
  if (announced->plan.ends_at + kKeptAfterEnd < time_.now()) {
    return;
  }
  auto loaded = std::make_shared<sale>(*announced);
  for (auto page = records_.read(id, 1); !page.empty();
       page = records_.read(id, loaded->pages + 1)) {
    auto const before = loaded->seal;
    for (auto const& fact : read_page(page, loaded->seal)) {
      loaded->line.apply(fact, before);
    }
    ++loaded->pages;
  }
  list_.push_back(std::move(loaded));
}

void waiting_hall::stop() {
  auto arrivals = std::vector<arrival>{};
  auto deeds = std::vector<deed>{};
  {
    auto const lock = std::lock_guard{queue_mutex_};
    is_stopping_ = true;
    arrivals.swap(arrivals_);
    deeds.swap(deeds_);
  }
  for (auto& each : arrivals) {
    each.reply(refuse(refusal_code::stopping));
  }
  for (auto& each : deeds) {
    each(true);
  }
}

// ---- who asks
// ------------------------------------------------------------------------------------

entrant waiting_hall::name_of(sale_id id, account_id account) const {
  auto text = byte_writer{};
  text.put_text("entrant");
  text.put(id);
  text.put(account);
  auto const hash = first_u64(sha256{secret_}.update(text.bytes()).finish());
  return entrant{std::max(hash, std::uint64_t{1})};  // 0 is nobody
}

digest256 waiting_hall::seed_of(digest128 const& salt) const {
  auto text = byte_writer{};
  text.put_text("seed of a draw");
  text.put_bytes(salt);
  return sha256{secret_}.update(text.bytes()).finish();
}

waiting_hall::sale_list waiting_hall::list() const {
  auto const lock = std::shared_lock{list_mutex_};
  return list_;
}

std::shared_ptr<waiting_hall::sale> waiting_hall::sale_called(sale_id id) const {
  auto const lock = std::shared_lock{list_mutex_};
  auto const found = std::ranges::find(list_, id, [](auto const& s) { return s->line.id(); });
  return found == list_.end() ? nullptr : *found;
}

my_place waiting_hall::place_in(sale const& s, entrant who, standing found) const {
  auto const now = time_.now();
  auto const& plan = s.line.plan();
  auto const line = s.line.figures();
  auto out = my_place{.who = who, .place = found.place};
  if (found.let_in) {
    out.let_in_at = plan.opens_at + *found.let_in;
    out.good_until = *out.let_in_at + plan.admission_time;
  } else if (found.place > line.let_in) {
    out.ahead = found.place - line.let_in - 1;
    if (line.per_minute > 0) {
      out.wait = milliseconds{(std::int64_t{out.ahead} + 1) * 60'000 / line.per_minute};
    }
  }
  out.ask_after = next_question(plan, line, out.ahead, who, now);
  return out;
}

result<my_place> waiting_hall::find(sale_id id, account_id account) const {
  auto const s = sale_called(id);
  if (!s) return refuse(refusal_code::unknown_sale);
  auto const who = name_of(id, account);
  auto const found = s->line.find(who);
  if (!found) return refuse(refusal_code::waiting_room);
  return place_in(*s, who, *found);
}

void waiting_hall::enter(sale_id id, account_id account, answer<my_place> reply) {
  auto const s = sale_called(id);
  if (!s || s->line.is_over(time_.now())) {
    return reply(refuse(refusal_code::unknown_sale));
  }
  auto const now = time_.now();
  if (now < s->line.plan().doors_at) {
    return reply(refuse(refusal_code::not_on_sale_yet));
  }
  auto const who = name_of(id, account);
  if (auto const found = s->line.find(who); found && !s->line.may_enter(who, now)) {
    return reply(place_in(*s, who, *found));
  }
  auto why = refusal_code::overloaded;
  {
    auto const lock = std::lock_guard{queue_mutex_};
    if (is_stopping_) {
      why = refusal_code::stopping;
    } else if (arrivals_.size() < kQueueMax) {
      // The time is taken here, so that it rises along the queue.
      arrivals_.push_back({s, who, time_.now(), std::exchange(reply, nullptr)});
    }
  }
  if (reply) {
    return reply(refuse(why));
  }
  wake_();
}

std::vector<known_sale> waiting_hall::sales() const {
  auto out = std::vector<known_sale>{};
  for (auto const& s : list()) {
    out.push_back({.id = s->line.id(),
                   .plan = s->line.plan(),
                   .commitment = s->line.announced().commitment,
                   .line = s->line.figures()});
  }
  return out;
}

result<known_sale> waiting_hall::find(sale_id id) const {
  auto const s = sale_called(id);
  if (!s) return refuse(refusal_code::unknown_sale);
  return known_sale{.id = id,
                    .plan = s->line.plan(),
                    .commitment = s->line.announced().commitment,
                    .line = s->line.figures()};
}

std::optional<sale_id> waiting_hall::sale_of(timetable const& schedule, departure_id id) const {
  auto const lock = std::shared_lock{list_mutex_};
  if (list_.empty()) {
    return std::nullopt;
  }
  auto const now = time_.now();
  auto const found = std::ranges::find_if(list_, [&](auto const& s) {
    return covers(s->line.plan(), schedule, id) && !s->line.is_over(now);
  });
  return found == list_.end() ? std::nullopt : std::optional{(*found)->line.id()};
}

hall_figures waiting_hall::figures() const {
  auto out = hall_figures{.writes_failed = writes_failed_.load(std::memory_order_relaxed)};
  for (auto const& s : list()) {
    auto const line = s->line.figures();
    out.waiting += line.entered - line.let_in;
    out.let_in += line.let_in;
  }
  return out;
}

// ---- staff
// ---------------------------------------------------------------------------------------

void waiting_hall::post(deed what) {
  {
    auto const lock = std::lock_guard{queue_mutex_};
    if (!is_stopping_) {
      deeds_.push_back(std::exchange(what, nullptr));
    }
  }
  if (what) {
    return what(true);
  }
  wake_();
}

void waiting_hall::announce(sale_plan plan, answer<sale_id> reply) {
  post([this, plan = std::move(plan), reply = std::move(reply)](bool is_stopping) mutable {
    if (is_stopping) {
      return reply(refuse(refusal_code::stopping));
    }
    reply(announce_now(std::move(plan)));
  });
}

result<sale_id> waiting_hall::announce_now(sale_plan&& plan) {
  auto const now = time_.now();
  TRY(check(plan, now));
  if (list_.size() >= kSalesMax) return refuse(refusal_code::limit_reached);
  for (auto const& s : list_) {  // only this thread changes it
    if (!s->line.is_over(now) && overlap(s->line.plan(), plan)) {
      return refuse(refusal_code::invalid_field, "services");
    }
  }
  // By the clock, so that no number comes again where a folder was made anew.
  auto const second = static_cast<std::uint64_t>(now.time_since_epoch() / seconds{1});
  auto const id = std::max(last_id_ + 1, second);
  auto fact = sale_announced{.sale = sale_id{id}, .at = now, .plan = std::move(plan)};
  chance_.fill(fact.salt);
  fact.commitment = commitment_to(seed_of(fact.salt));
  auto made = std::make_shared<sale>(fact);
  if (!write(*made, {fact})) return refuse(refusal_code::storage_full);
  last_id_ = id;
  auto const lock = std::lock_guard{list_mutex_};
  list_.push_back(std::move(made));
  return fact.sale;
}

void waiting_hall::change_pace(sale_id id, std::uint32_t per_minute, answer<void> reply) {
  post([this, id, per_minute, reply = std::move(reply)](bool is_stopping) mutable {
    auto const s = sale_called(id);
    if (is_stopping || !s) {
      return reply(refuse(is_stopping ? refusal_code::stopping : refusal_code::unknown_sale));
    }
    if (per_minute > kPaceMax) {
      return reply(refuse(refusal_code::invalid_field, "per_minute"));
    }
    auto const at = std::max(time_.now(), s->line.last_at());
    // A draw that is late could not be written: nothing may come before it.
    auto const done = (s->line.figures().is_drawn || at < s->line.plan().opens_at) &&
                      write(*s, {pace_changed{.at = at, .per_minute = per_minute}});
    reply(done ? result<void>{} : refuse(refusal_code::storage_full));
  });
}

void waiting_hall::end(sale_id id, answer<void> reply) {
  post([this, id, reply = std::move(reply)](bool is_stopping) mutable {
    auto const s = sale_called(id);
    if (is_stopping || !s) {
      return reply(refuse(is_stopping ? refusal_code::stopping : refusal_code::unknown_sale));
    }
    auto const at = std::max(time_.now(), s->line.last_at());
    auto const done = s->line.is_over(at) || write(*s, {sale_ended{.at = at}});
    reply(done ? result<void>{} : refuse(refusal_code::storage_full));
  });
}

// ---- the thread that works
// -----------------------------------------------------------------------

void waiting_hall::work() {
  auto arrivals = std::vector<arrival>{};
  auto deeds = std::vector<deed>{};
  {
    auto const lock = std::lock_guard{queue_mutex_};
    arrivals.swap(arrivals_);
    deeds.swap(deeds_);
  }
  for (auto const& s : list()) {
    auto mine = std::vector<arrival>{};
    for (auto& each : arrivals) {
      if (each.to == s) {
        mine.push_back(std::move(each));
      }
    }
    serve(*s, mine);
  }
  for (auto& each : deeds) {
    each(false);
  }
  retire(time_.now());
}

// Whoever came before the opening is drawn, however late this thread looks.
void waiting_hall::serve(sale& s, std::vector<arrival>& arrivals) {
  // The clock may go back a little, and who came last may have seen a later time.
  auto const now_in = [this](sale const& one) { return std::max(time_.now(), one.line.last_at()); };
  auto early = std::size_t{0};
  if (!s.line.figures().is_drawn) {
    early = static_cast<std::size_t>(std::ranges::count_if(
        arrivals, [&](auto const& a) { return a.at < s.line.plan().opens_at; }));
    take_in(s, arrivals, 0, early);
    if (auto const now = now_in(s); now >= s.line.plan().opens_at && !s.line.is_over(now)) {
      draw(s, now);
    }
  }
  if (s.line.figures().is_drawn) {
    take_in(s, arrivals, early, arrivals.size());
  } else {  // it could not be written, and nobody may slip in before it
    refuse_rest(arrivals, early);
  }
  if (auto const now = now_in(s); !s.line.is_over(now)) {
    let_in(s, now);
  }
  for (auto& each : arrivals) {
    if (each.reply) {
      auto const found = s.line.find(each.who);
      CHECK(found);
      each.reply(place_in(s, each.who, *found));
    }
  }
}

void waiting_hall::refuse_rest(std::vector<arrival>& all, std::size_t from) {
  for (auto i = from; i < all.size(); ++i) {
    std::exchange(all[i].reply, nullptr)(refuse(refusal_code::storage_full));
  }
}

// Whoever gets no place is told so here.
void waiting_hall::take_in(sale& s, std::vector<arrival>& all, std::size_t from, std::size_t to) {
  auto facts = std::vector<hall_fact>{};
  auto seen = std::unordered_set<entrant>{};
  auto number = s.line.figures().entered;
  auto at = s.line.last_at();
  for (auto i = from; i < to; ++i) {
    at = std::max(all[i].at, at);
    if (!s.line.may_enter(all[i].who, at) || seen.contains(all[i].who)) {
      continue;
    }
    if (number == s.line.plan().entries_max) {
      std::exchange(all[i].reply, nullptr)(refuse(refusal_code::overloaded));
      continue;
    }
    seen.insert(all[i].who);
    facts.emplace_back(person_entered{.at = at, .number = ++number, .who = all[i].who});
  }
  if (facts.empty() || write(s, facts)) {
    return;
  }
  for (auto i = from; i < to; ++i) {
    if (all[i].reply && seen.contains(all[i].who)) {
      std::exchange(all[i].reply, nullptr)(refuse(refusal_code::storage_full));
    }
  }
}

void waiting_hall::draw(sale& s, instant now) {
  write(s, {order_drawn{.at = now, .seed = seed_of(s.line.announced().salt)}});
}

void waiting_hall::let_in(sale& s, instant now) {
  auto const line = s.line.figures();
  auto const more = s.line.may_be_let_in(now);
  auto const is_whole = more == line.entered - line.let_in;
  if (more == 0 || (!is_whole && now < s.last_wave + kWave)) {
    return;
  }
  if (write(s, {people_let_in{.at = now, .through = line.let_in + more}})) {
    s.last_wave = now;
  }
}

// What cannot be written did not happen: whoever asked is told, and the rest is tried again.
bool waiting_hall::write(sale& s, std::vector<hall_fact> const& facts) {
  auto text = std::string{};
  for (auto const& each : facts) {
    append_line(text, each);
  }
  auto const seal = seal_page(text, s.seal);
  try {
    records_.append(s.line.id(), s.pages + 1, text);
  } catch (std::exception const& e) {
    report_failure("storing waiting-room records", e);
    writes_failed_.fetch_add(1, std::memory_order_relaxed);
    return false;
  }
  for (auto const& each : facts) {
    s.line.apply(each, s.seal);
  }
  s.seal = seal;
  ++s.pages;
  return true;
}

std::optional<instant> waiting_hall::next_due() const {
  auto due = std::optional<instant>{};
  auto const now = time_.now();
  for (auto const& s : list_) {
    auto const line = s->line.figures();
    if (s->line.is_over(now)) {
      continue;
    }
    auto const is_moving = line.is_drawn && line.entered > line.let_in && line.per_minute > 0;
    auto const at = !line.is_drawn ? s->line.plan().opens_at
                    : is_moving    ? now + kWave
                                   : s->line.plan().ends_at;
    // What is late already could not be written a moment ago.
    due = std::min(due.value_or(instant::max()), at > now ? at : now + kWave);
  }
  return due;
}

void waiting_hall::retire(instant now) {
  auto const is_old = [&](auto const& s) { return s->line.plan().ends_at + kKeptAfterEnd < now; };
  if (std::ranges::none_of(list_, is_old)) {
    return;
  }
  auto const lock = std::lock_guard{list_mutex_};
  std::erase_if(list_, is_old);
}

}  // namespace chepiao
