#include "identity/abuse/spent_numbers.h"

#include <utility>

namespace chepiao {

bool spent_numbers::spend(std::uint64_t number, instant now) {
  auto const lock = std::lock_guard{mutex_};
  if (now - began_at_ >= lifetime_) {
    // After a long pause the newer ones are too old, too, but it does no harm to keep them.
    older_ = std::exchange(newer_, {});
    began_at_ = now;
  }
  if (older_.contains(number) || newer_.size() >= max_) {
    return false;
  }
  return newer_.insert(number).second;
}

}  // namespace chepiao
