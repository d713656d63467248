#include "agency/service/talk_places.h"

namespace chepiao::api::cloud {

std::unique_ptr<talk_places::place const> talk_places::take(account_id who) {
  auto const lock = std::lock_guard{mutex_};
  for (auto number = 1; number <= kMost; ++number) {
    if (taken_.emplace(who, number).second) {
      return std::make_unique<place const>(shared_from_this(), who, number);
    }
  }
  return nullptr;
}

void talk_places::leave(account_id who, int number) {
  auto const lock = std::lock_guard{mutex_};
  taken_.erase({who, number});
}

}  // namespace chepiao::api::cloud
