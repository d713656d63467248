#include "retail/waiting_room/waiting_line.h"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "platform/base/check.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kPerson = std::int64_t{60'000};  // what one minute saves for each person of the pace

}  // namespace

waiting_line::waiting_line(sale_announced fact)
    : announced_{std::move(fact)},
      places_{announced_.plan.entries_max},
      last_at_{announced_.at},
      per_minute_{announced_.plan.per_minute} {}

line_figures waiting_line::figures() const {
  // In this order, nobody is seen let in who is not seen entered.
  auto const let_in = let_in_.load(std::memory_order_acquire);
  return {.entered = entered_.load(std::memory_order_acquire),
          .let_in = let_in,
          .per_minute = per_minute_.load(std::memory_order_relaxed),
          .is_drawn = is_drawn_.load(std::memory_order_acquire),
          .is_ended = is_ended_.load(std::memory_order_relaxed)};
}

bool waiting_line::may_enter(entrant who, instant now) const {
  auto const found = places_.find(who);
  return !found ||
         (found->let_in && now >= plan().opens_at + *found->let_in + plan().admission_time);
}

std::int64_t waiting_line::saved_by(instant now) const {
  auto const passed = std::max(now - saved_at_, milliseconds{0}).count();
  auto const most = plan().at_once * kPerson;
  // A lull of years must not overflow.
  auto const enough = per_minute_ == 0 ? 0 : std::min(passed, most / per_minute_ + 1);
  return std::min(most, saved_ + enough * per_minute_);
}

std::uint32_t waiting_line::may_be_let_in(instant now) const {
  if (!is_drawn_) {
    return 0;
  }
  auto const free = static_cast<std::uint32_t>(saved_by(now) / kPerson);
  return std::min(free, entered_ - let_in_);
}

void waiting_line::apply(hall_fact const& fact, digest256 const& seal) {
  std::visit(
      [&](auto const& f) {
        CHECK(f.at >= last_at_);
        apply_one(f, seal);
        last_at_ = f.at;
      },
      fact);
}

void waiting_line::apply_one(sale_announced const& f, digest256 const&) {
  CHECK(f == announced_ && people_.empty());
}

void waiting_line::apply_one(person_entered const& f, digest256 const&) {
  CHECK(f.number == entered_ + 1 && f.number <= plan().entries_max && may_enter(f.who, f.at));
  people_.push_back(f.who);
  entered_.store(f.number, std::memory_order_release);
  places_.put(f.who, {.place = is_drawn_ ? f.number : 0});
}

void waiting_line::apply_one(order_drawn const& f, digest256 const& seal) {
  CHECK(!is_drawn_ && f.at >= plan().opens_at);
  CHECK(commitment_to(f.seed) == announced_.commitment);
  people_ = drawn_order(people_, f.seed, seal);
  for (auto place = std::uint32_t{0}; place < people_.size(); ++place) {
    places_.put(people_[place], {.place = place + 1});
  }
  saved_at_ = f.at;
  saved_ = plan().at_once * kPerson;
  is_drawn_.store(true, std::memory_order_release);
}

void waiting_line::apply_one(people_let_in const& f, digest256 const&) {
  auto const more = f.through - let_in_;
  CHECK(f.through > let_in_ && more <= may_be_let_in(f.at));
  saved_ = saved_by(f.at) - more * kPerson;
  saved_at_ = f.at;
  auto const after = f.at - plan().opens_at;
  for (auto place = let_in_ + 1; place <= f.through; ++place) {
    places_.put(people_[place - 1], {.place = place, .let_in = after});
  }
  let_in_.store(f.through, std::memory_order_release);
}

void waiting_line::apply_one(pace_changed const& f, digest256 const&) {
  saved_ = saved_by(f.at);
  saved_at_ = f.at;
  per_minute_.store(f.per_minute, std::memory_order_relaxed);
}

void waiting_line::apply_one(sale_ended const&, digest256 const&) {
  is_ended_.store(true, std::memory_order_relaxed);
}

// Over text, so that anybody can check a lot with sha256sum.
std::vector<entrant> drawn_order(std::vector<entrant> const& people,
                                 digest256 const& seed,
                                 digest256 const& seal) {
  auto const begun = fmt::format("{} {} ", to_hex(seed), to_hex(seal));
  auto lots = std::vector<std::pair<digest256, entrant>>{};
  lots.reserve(people.size());
  for (auto const who : people) {
    auto person = std::string{};
    append_hex(person, std::to_underlying(who));
    lots.emplace_back(sha256{}.update(begun).update(person).finish(), who);
  }
  std::ranges::sort(lots);
  auto out = std::vector<entrant>{};
  out.reserve(lots.size());
  for (auto const& [lot, who] : lots) {
    out.push_back(who);
  }
  return out;
}

digest256 commitment_to(digest256 const& seed) {
  return sha256{}.update(to_hex(seed)).finish();
}

}  // namespace chepiao
