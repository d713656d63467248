#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "platform/base/instant.h"
#include "retail/waiting_room/fact.h"

namespace chepiao {

// Where somebody stands.
struct standing {
  std::uint32_t place = 0;               // from 1; 0: not drawn yet
  std::optional<milliseconds> let_in{};  // after the opening
  friend bool operator==(standing const&, standing const&) = default;
};

// Who stands where. One thread writes; any others read at the same time without a lock, and see
// each person's standing as it was at some moment, never half of it.
class place_table {
 public:
  // All its memory is taken here: 32 bytes a person.
  explicit place_table(std::uint32_t people_max);

  std::optional<standing> find(entrant) const;
  // The writer's. At most `people_max` different people.
  void put(entrant, standing);

 private:
  struct slot {
    std::atomic<std::uint64_t> who{0};  // 0: free
    std::atomic<std::uint64_t> value{0};
  };
  std::size_t slot_of(entrant) const;

  std::vector<slot> slots_;  // a power of two, at most half full
};

}  // namespace chepiao
