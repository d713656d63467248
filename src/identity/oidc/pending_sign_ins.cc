#include "identity/oidc/pending_sign_ins.h"

#include <utility>

namespace chepiao::oidc {

void pending_sign_ins::insert(std::string state, pending_sign_in what) {
  auto const lock = std::lock_guard{mutex_};
  while (order_.size() >= max_) {
    all_.erase(order_.front());
    order_.pop_front();
  }
  order_.push_back(state);
  all_.emplace(std::move(state), std::move(what));
}

std::optional<pending_sign_in> pending_sign_ins::take(std::string const& state, instant now) {
  auto const lock = std::lock_guard{mutex_};
  auto const found = all_.extract(state);
  return found.empty() || found.mapped().until <= now ? std::nullopt
                                                      : std::optional{std::move(found.mapped())};
}

}  // namespace chepiao::oidc
