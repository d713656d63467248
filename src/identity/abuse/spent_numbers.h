#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <unordered_set>

#include "platform/base/instant.h"

namespace chepiao {

// Remembers for `lifetime` at least what may be used once only. Any thread.
class spent_numbers {
 public:
  spent_numbers(milliseconds lifetime, std::size_t remembered_max)
      : lifetime_{lifetime}, max_{remembered_max} {}

  // True the first time. Also false when there is no room to remember more: what cannot be
  // remembered cannot be used.
  bool spend(std::uint64_t number, instant now);

 private:
  milliseconds const lifetime_;
  std::size_t const max_;
  std::mutex mutex_;
  instant began_at_{};
  std::unordered_set<std::uint64_t> newer_;
  std::unordered_set<std::uint64_t> older_;
};

}  // namespace chepiao
