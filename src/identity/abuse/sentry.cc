#include "identity/abuse/sentry.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace chepiao {

guard_rules no_rules() {
  constexpr auto kNever = std::numeric_limits<std::uint16_t>::max();
  auto none = guard_rules{};
  none.risks.grades = {0, kNever, kNever, kNever, kNever};
  for (auto& row : none.rates.rows) {
    row.limits = {};
  }
  return none;
}

sentry::sentry(guard_rules const& rules, siphash_key key)
    : risks_{rules.risks}, rates_{rules.rates, key}, accounts_{rules.risks.remembered_max, key} {}

template <typename Change>
void sentry::note(account_id who, instant now, Change change) {
  accounts_.with(std::to_underlying(who), now, change);
}

std::optional<limit_reached> sentry::count(asker const& who, errand e, instant now) {
  auto const reached = rates_.count(who, e, now);
  if (reached && reached->by == limited_by::account) {
    note(*who.account, now, [&](conduct& c) { c.blame(risks_, risk_reason::limit_reached, now); });
  }
  return reached;
}

bool sentry::doubts_sign_in(asker const& who, instant now) {
  return rates_.look(who, errand::failed_sign_in, now).has_value();
}

void sentry::failed_sign_in(asker const& who, instant now) {
  rates_.count(who, errand::failed_sign_in, now);
}

void sentry::signed_up(account_id who, instant now) {
  note(who, now, [&](conduct& c) { c.signed_up(risks_, now); });
}

void sentry::signed_in(account_id who, instant now) {
  note(who, now, [&](conduct& c) { c.signed_in(now); });
}

void sentry::looked(account_id who, instant now) {
  note(who, now, [&](conduct& c) { c.looked(risks_, now); });
}

void sentry::ordered(asker const& who, instant now) {
  auto is_new_device = false;
  note(*who.account, now, [&](conduct& c) {
    c.ordered(risks_, now);
    is_new_device = who.device != 0 && who.device != c.device();
    c.use(who.device);
  });
  if (is_new_device) {
    circles_.share_device(*who.account, who.device);
  }
}

void sentry::held(seat_circles::seats_held const& h, std::uint32_t seats_in_all, instant now) {
  auto const together = circles_.held(h, now);
  if (together >= risks_.gathered_seats &&
      std::uint64_t{together} * 100 >= std::uint64_t{seats_in_all} * risks_.gathered_percent) {
    note(h.account, now, [&](conduct& c) { c.blame(risks_, risk_reason::seats_gathered, now); });
  }
}

void sentry::paid(order_id order, instant now) {
  if (auto const who = circles_.paid(order)) {
    note(*who, now, [&](conduct& c) { c.kept(risks_, now); });
  }
}

void sentry::returned(order_id order, instant now) {
  if (auto const who = circles_.returned(order)) {
    note(*who, now, [&](conduct& c) { c.returned(risks_, now); });
  }
}

void sentry::failed_challenge(account_id who, instant now) {
  note(who, now, [&](conduct& c) { c.blame(risks_, risk_reason::challenge_failed, now); });
}

void sentry::solved_challenge(account_id who, instant now) {
  note(who, now, [&](conduct& c) { c.solved(risks_, now); });
}

risk_verdict sentry::judge(account_id who, instant now) {
  return accounts_.with(std::to_underlying(who), now,
                        [&](conduct const& c) { return c.verdict(risks_, now); });
}

risk_verdict sentry::foresee(account_id who, instant now) {
  return accounts_.with(std::to_underlying(who), now, [&](conduct later) {
    later.ordered(risks_, now);
    return later.verdict(risks_, now);
  });
}

std::vector<demoted_account> sentry::demoted(instant now, std::size_t most) const {
  auto found = std::vector<demoted_account>{};
  accounts_.each([&](std::uint64_t who, conduct const& c) {
    auto const verdict = c.verdict(risks_, now);
    if (verdict.grade != risk_grade::served) {
      found.push_back({.account = account_id{who}, .verdict = verdict});
    }
  });
  std::ranges::sort(found, std::greater{},
                    [](demoted_account const& d) { return d.verdict.points; });
  found.resize(std::min(found.size(), most));
  return found;
}

void sentry::excuse(account_id who, instant until, instant now) {
  note(who, now, [&](conduct& c) { c.excuse(until); });
}

}  // namespace chepiao
