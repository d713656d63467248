#include "identity/abuse/rate_limits.h"

#include <span>
#include <utility>

namespace chepiao {
namespace {

std::int64_t microseconds_of(instant t) {
  return std::chrono::duration_cast<std::chrono::microseconds>(t.time_since_epoch()).count();
}

// One number for each bucket: somebody's own ones lie apart.
std::uint64_t bucket_of(std::uint64_t who, errand e, limited_by by) {
  auto const kind = static_cast<std::uint64_t>(e) * kLimits + static_cast<std::uint64_t>(by) + 1;
  return who ^ (kind * 0x9E3779B97F4A7C15ULL);
}

}  // namespace

std::int64_t rate_limits::bucket::worth(instant now) const {
  return tokens.time_to_full(microseconds_of(now));
}

rate_limits::rate_limits(rate_rules const& rules, siphash_key key)
    : rules_{rules}, buckets_{rules.remembered_max, key} {}

std::optional<limit_reached> rate_limits::count(asker const& who, errand e, instant now) {
  return ask(who, e, counting::yes, now);
}

std::optional<limit_reached> rate_limits::look(asker const& who, errand e, instant now) {
  return ask(who, e, counting::no, now);
}

std::optional<limit_reached> rate_limits::ask(asker const& who,
                                              errand e,
                                              counting counted,
                                              instant now) {
  auto const& row = rules_.rows[static_cast<std::size_t>(e)];
  auto const is_known = who.account || who.device != 0;
  // The address last: who is held back by their own limit takes nothing from their neighbours.
  struct {
    limited_by by;
    std::optional<std::uint64_t> id;
    std::int64_t percent;
  } const parts[] = {
      {limited_by::account,
       who.account.transform([](account_id a) { return std::to_underlying(a); }), 100},
      {limited_by::device, who.device == 0 ? std::nullopt : std::optional{who.device}, 100},
      {limited_by::address, who.network, is_known ? row.known_percent : 100},
  };
  auto taken = std::array<share, kLimits>{};
  auto count = std::size_t{0};
  for (auto const& part : parts) {
    auto const& limit = row.limits[static_cast<std::size_t>(part.by)];
    if (!part.id || limit.burst == 0) {
      continue;
    }
    auto const wanted = share{.bucket = bucket_of(*part.id, e, part.by),
                              .limit = limit,
                              .size = limit.each * part.percent / 100};
    auto const wait = take(wanted, counted, now);
    if (wait.count() > 0) {
      for (auto const& each : std::span{taken}.first(count)) {
        give_back(each, counted, now);
      }
      return limit_reached{.by = part.by, .until = now + std::chrono::ceil<milliseconds>(wait)};
    }
    taken[count++] = wanted;
  }
  return std::nullopt;
}

std::chrono::microseconds rate_limits::take(share const& wanted, counting counted, instant now) {
  return buckets_.with(wanted.bucket, now, [&](bucket& mine) {
    auto const now_us = microseconds_of(now);
    auto const cost = wanted.size.count();
    auto const capacity = wanted.limit.each.count() * wanted.limit.burst;
    // Less than empty: the clock was set back, and nobody is locked out for that.
    if (mine.tokens.time_to_full(now_us) > capacity) {
      mine = {};
    }
    return std::chrono::microseconds{counted == counting::yes
                                         ? mine.tokens.take(now_us, cost, capacity)
                                         : mine.tokens.time_to_take(now_us, cost, capacity)};
  });
}

void rate_limits::give_back(share const& taken, counting counted, instant now) {
  if (counted == counting::yes) {
    buckets_.with(taken.bucket, now, [&](bucket& mine) { mine.tokens.refund(taken.size.count()); });
  }
}

}  // namespace chepiao
