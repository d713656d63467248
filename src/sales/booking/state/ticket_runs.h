#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "platform/base/bytes.h"
#include "sales/booking/state/ticket_store.h"
#include "sales/event/ticket_mask.h"

namespace chepiao {

// The tickets of an order lie side by side. A run given back is used again for an order of as many
// tickets.
class ticket_runs : public ticket_store {
 public:
  static constexpr auto kRunMax = std::size_t{252};

  // The first slot of a run of 1 to kRunMax tickets; they are to be filled.
  std::uint32_t add(std::size_t tickets);
  void remove(std::uint32_t first, std::size_t tickets);

  // Narrow until the first run that a narrow snapshot cannot hold.
  mask_width width() const { return width_; }
  std::size_t longest_run() const {
    return width_ == mask_width::wide ? kRunMax : ticket_mask::kWordBits;
  }

  // How many slots there are and which runs are free. load() makes room for all of them; what is
  // not free is in `used` when it returns. Throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&, mask_width, std::vector<bool>& used);

 private:
  mask_width width_ = mask_width::narrow;
  std::array<std::vector<std::uint32_t>, kRunMax + 1> free_;  // by length of the run
};

}  // namespace chepiao
