#include "agency/signing/verifier.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "platform/base/check.h"

namespace chepiao::signing {
namespace {

constexpr auto kWindowMax = seconds{600};

}  // namespace

verifier::verifier(verifier_terms terms)
    : terms_{std::move(terms)}, nonces_{2 * terms_.window, terms_.nonces_max} {
  CHECK(terms_.window <= kWindowMax && terms_.ahead >= seconds{0} && terms_.ahead <= terms_.window);
  if (!terms_.log) {
    return;
  }
  auto const& options = *terms_.log;
  auto known = nonce_log::read(options).value_or(
      nonce_log::history{.remembers_from = terms_.remembers_from});
  // Later times are those of a wrong clock. They would refuse calls until they come.
  auto const latest = std::max(terms_.remembers_from, options.now);
  terms_.remembers_from = known.remembers_from = std::min(known.remembers_from, latest);
  for (auto& each : known.nonces) {
    each.at = std::min(each.at, latest);
    nonces_.restore(each.digest, each.at);
  }
  log_.emplace(options, known);
}

std::optional<fault> verifier::check(claim const& c,
                                     credential const* owner,
                                     call_kind kind,
                                     instant now,
                                     std::function<bool()> const& has_room) {
  auto const lock = std::shared_lock{mutex_};
  if (auto const why = find_fault(c, owner, terms_.window, now)) {
    return why;
  }
  if (has_room && !has_room()) {
    return fault::too_many_calls;
  }
  return kind == call_kind::once ? use_up(c, now) : std::nullopt;
}

void verifier::set_window(seconds window, instant now) {
  CHECK(terms_.ahead <= window && window <= kWindowMax);
  auto const lock = std::unique_lock{mutex_};
  terms_.remembers_from = std::max(terms_.remembers_from, now - 2 * terms_.window);
  terms_.window = window;
  nonces_.keep_for(2 * window);
}

std::optional<fault> verifier::use_up(claim const& c, instant now) {
  if (auto const at = time_in(c.time)) {
    if (*at > now + terms_.ahead) {
      return fault::stale;
    }
    // The process before this one may have taken whatever was signed up to here.
    if (*at < terms_.remembers_from + terms_.ahead) {
      return fault::perhaps_used;
    }
  }
  switch (nonces_.use(c.key, c.request_id, now)) {
    case nonce_book::outcome::fresh:
      if (log_ && !log_->append({nonce_book::digest_of(c.key, c.request_id), now})) {
        return fault::too_many_calls;
      }
      return std::nullopt;
    case nonce_book::outcome::used:
      return fault::replayed;
    case nonce_book::outcome::full:
      return fault::too_many_calls;
  }
  std::unreachable();
}

}  // namespace chepiao::signing
