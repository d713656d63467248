#include "agency/signing/nonce_book.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "platform/crypto/hash.h"

namespace chepiao::signing {
namespace {

constexpr auto kStretches = 4;  // in the time that is kept
constexpr auto kShares = std::size_t{16};

std::uint64_t number_of(std::string_view key, std::string_view nonce) {
  return first_u64(
      sha256{}.update(std::to_string(key.size())).update(":").update(key).update(nonce).finish());
}

}  // namespace

nonce_book::nonce_book(seconds kept, std::size_t most) : most_{most}, kept_{kept} {}

void nonce_book::keep_for(seconds time) {
  auto const lock = std::lock_guard{mutex_};
  kept_ = time;
}

std::uint64_t nonce_book::digest_of(std::string_view key, std::string_view nonce) {
  return number_of(key, nonce);
}

void nonce_book::restore(std::uint64_t digest, instant used_at) {
  auto const lock = std::lock_guard{mutex_};
  forget(used_at);
  auto& latest = stretches_.back();
  latest.last_at = std::max(latest.last_at, used_at);
  latest.seen.insert(digest);
}

nonce_book::outcome nonce_book::use(std::string_view key, std::string_view nonce, instant now) {
  auto const number = number_of(key, nonce);
  auto const owner = number_of(key, "");
  auto forgotten =
      std::deque<stretch>{};  // destroyed after the lock is given back: it takes a while
  auto const lock = std::lock_guard{mutex_};
  forgotten = forget(now);
  if (std::ranges::any_of(stretches_,
                          [&](stretch const& each) { return each.seen.contains(number); })) {
    return outcome::used;
  }
  auto const all =
      std::accumulate(stretches_.begin(), stretches_.end(), std::size_t{0},
                      [](std::size_t sum, stretch const& each) { return sum + each.seen.size(); });
  if (all >= most_ || count_of(owner) >= std::max(most_ / kShares, std::size_t{1})) {
    return outcome::full;
  }
  auto& latest = stretches_.back();
  latest.last_at = std::max(latest.last_at, now);
  latest.seen.insert(number);
  ++latest.of_key[owner];
  return outcome::fresh;
}

std::deque<nonce_book::stretch> nonce_book::forget(instant now) {
  auto const length = kept_ / kStretches;
  auto out = std::deque<stretch>{};
  while (!stretches_.empty() && now - stretches_.front().last_at > kept_) {
    out.push_back(std::move(stretches_.front()));
    stretches_.pop_front();
  }
  if (stretches_.empty() || now - stretches_.back().began_at >= length) {
    stretches_.push_back({.began_at = now, .last_at = now, .seen = {}, .of_key = {}});
  }
  return out;
}

std::size_t nonce_book::count_of(std::uint64_t key) const {
  auto out = std::size_t{0};
  for (auto const& each : stretches_) {
    auto const found = each.of_key.find(key);
    out += found == each.of_key.end() ? 0 : found->second;
  }
  return out;
}

}  // namespace chepiao::signing
