#include "sales/booking/state/ticket_runs.h"

#include "platform/base/check.h"
#include "sales/booking/state/slot_index.h"

namespace chepiao {

std::uint32_t ticket_runs::add(std::size_t tickets) {
  CHECK(tickets >= 1 && tickets <= kRunMax);
  if (tickets > longest_run()) width_ = mask_width::wide;
  auto& free = free_[tickets];
  if (!free.empty()) {
    auto const first = free.back();
    free.pop_back();
    return first;
  }
  auto const first = slots();
  CHECK(first + tickets < slot_index::kNone);
  add_slots(tickets);
  return static_cast<std::uint32_t>(first);
}

void ticket_runs::remove(std::uint32_t first, std::size_t tickets) {
  for (auto i = std::size_t{0}; i < tickets; ++i) {
    clear(first + i);
  }
  free_[tickets].push_back(first);
}

void ticket_runs::save(byte_writer& out) const {
  out.put(static_cast<std::uint32_t>(slots()));
  for (auto tickets = std::size_t{1}; tickets <= longest_run(); ++tickets) {
    out.put(static_cast<std::uint32_t>(free_[tickets].size()));
    for (auto const first : free_[tickets]) {
      out.put(first);
    }
  }
}

void ticket_runs::load(byte_reader& in, mask_width width, std::vector<bool>& used) {
  width_ = width;
  auto const slots = in.get<std::uint32_t>();
  if (slots > in.left()) {  // a ticket, and a free one too, takes more than a byte
    throw corrupt_bytes{"booking: fewer tickets than it says"};
  }
  add_slots(slots);
  used.assign(slots, true);
  for (auto tickets = std::size_t{1}; tickets <= longest_run(); ++tickets) {
    for (auto left = in.get<std::uint32_t>(); left > 0; --left) {
      auto const first = in.get<std::uint32_t>();
      for (auto i = first; i < first + tickets; ++i) {
        if (i >= slots || !used[i]) {
          throw corrupt_bytes{"booking: a free run of tickets that is not there"};
        }
        used[i] = false;
      }
      free_[tickets].push_back(first);
    }
  }
}

}  // namespace chepiao
