#include "identity/abuse/conduct.h"

#include <algorithm>
#include <numeric>

namespace chepiao {
namespace {

constexpr auto kOne = std::uint16_t{16};

// Eight steps make a half-life: 2^(-1/8) is 235 of 256.
constexpr auto kStepsPerHalfLife = 8;
constexpr std::uint16_t after_step(std::uint16_t value) {
  return static_cast<std::uint16_t>(value * 235U / 256U);
}
// After so many steps nothing is left of the largest number.
constexpr auto kStepsMax = std::int64_t{8 * 16};

milliseconds step_of(risk_rules const& rules) {
  return rules.half_life / kStepsPerHalfLife;
}

bool is_within(instant earlier, instant now, milliseconds span) {
  return earlier != instant{} && now - earlier < span;
}

}  // namespace

void conduct::decay(risk_rules const& rules, instant now) {
  auto const step = step_of(rules);
  if (decayed_at_ == instant{} || now < decayed_at_) {
    decayed_at_ = now;
    return;
  }
  auto const steps = (now - decayed_at_) / step;
  decayed_at_ += steps * step;
  for (auto i = std::min(std::int64_t{steps}, kStepsMax); i > 0; --i) {
    std::ranges::transform(parts_, parts_.begin(), after_step);
    kept_ = after_step(kept_);
    returned_ = after_step(returned_);
  }
}

void conduct::blame(risk_rules const& rules, risk_reason why, instant now) {
  decay(rules, now);
  auto const& weight = rules.weights[static_cast<std::size_t>(why)];
  auto& part = parts_[static_cast<std::size_t>(why)];
  part = static_cast<sixteenths>(std::min(part + weight.points * kOne, weight.limit * kOne));
}

void conduct::signed_up(risk_rules const& rules, instant now) {
  blame(rules, risk_reason::new_account, now);
}

void conduct::keep_pace(risk_rules const& rules, instant now) {
  auto const gap = now - acted_at_;
  if (acted_at_ != instant{} && gap >= milliseconds{0} && gap < rules.same_page) {
    return;
  }
  auto const before = milliseconds{gap_ms_};
  auto const slack = std::max(rules.even_slack, before / 50);
  even_gaps_ = std::chrono::abs(gap - before) <= slack ? static_cast<std::uint8_t>(even_gaps_ + 1)
                                                       : std::uint8_t{0};
  gap_ms_ = static_cast<std::int32_t>(
      std::clamp(gap, milliseconds{0}, milliseconds{1'000'000'000}).count());
  acted_at_ = now;
  if (even_gaps_ >= rules.even_intervals) {
    even_gaps_ = static_cast<std::uint8_t>(rules.even_intervals / 2);
    blame(rules, risk_reason::even_pace, now);
  }
}

void conduct::looked(risk_rules const& rules, instant now) {
  keep_pace(rules, now);
  looked_at_ = now;
}

void conduct::ordered(risk_rules const& rules, instant now) {
  keep_pace(rules, now);
  if (is_within(signed_in_at_, now, rules.instant)) {
    blame(rules, risk_reason::instant_order, now);
  }
  if (is_within(looked_at_, now, rules.hasty)) {
    blame(rules, risk_reason::hasty_order, now);
  }
}

void conduct::kept(risk_rules const& rules, instant now) {
  decay(rules, now);
  kept_ = static_cast<sixteenths>(std::min(kept_ + kOne, 1'000 * kOne));
}

void conduct::returned(risk_rules const& rules, instant now) {
  decay(rules, now);
  returned_ = static_cast<sixteenths>(std::min(returned_ + kOne, 1'000 * kOne));
  if (returned_ > rules.returned_free * kOne + kept_ * rules.returned_per_kept) {
    blame(rules, risk_reason::seats_returned, now);
  }
}

void conduct::solved(risk_rules const& rules, instant now) {
  proof_until_ = now + rules.proof_lasts;
}

void conduct::excuse(instant until) {
  excused_until_ = until;
  parts_ = {};
  even_gaps_ = 0;
}

std::uint16_t conduct::points() const {
  return static_cast<std::uint16_t>(std::accumulate(parts_.begin(), parts_.end(), 0) / kOne);
}

risk_reason conduct::heaviest() const {
  return static_cast<risk_reason>(std::ranges::max_element(parts_) - parts_.begin());
}

risk_verdict conduct::verdict(risk_rules const& rules, instant now) const {
  if (now < excused_until_) {
    return {};
  }
  auto later = *this;
  later.decay(rules, now);
  auto out = risk_verdict{.points = later.points()};
  auto const reached = [&](risk_grade g) {
    return later.points() >= rules.grades[static_cast<std::size_t>(g)];
  };
  for (auto i = kRiskGrades; i-- > 0 && out.grade == risk_grade::served;) {
    out.grade = reached(static_cast<risk_grade>(i)) ? static_cast<risk_grade>(i) : out.grade;
  }
  if (out.grade == risk_grade::served ||
      (out.grade == risk_grade::challenged && now < proof_until_)) {
    return {.points = out.points};
  }
  out.why = later.heaviest();
  auto const step = step_of(rules);
  for (auto i = kStepsMax; i > 0 && reached(out.grade); --i) {
    later.decay(rules, later.decayed_at_ + step);
  }
  out.until = later.decayed_at_;
  return out;
}

// Who is held to something first, or excused; then who came last: 43 bits of milliseconds last
// until 2248.
std::int64_t conduct::worth(instant now) const {
  auto const held_to = points() + (now < excused_until_ ? 100 : 0);
  return (std::int64_t{held_to} << 43U) + acted_at_.time_since_epoch().count();
}

}  // namespace chepiao
