#pragma once

#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include "platform/base/ids.h"
#include "sales/booking/state/hashes.h"
#include "sales/booking/state/slot_index.h"
#include "sales/booking/state/ticket_store.h"

namespace chepiao {

// An index of ticket slots by identity document. Every call takes the store that the slots are in.
class document_index {
 public:
  void reserve(std::size_t tickets) { slots_.reserve(tickets); }  // requires an empty index
  void prefetch(document_hash document) const { slots_.prefetch(hash_of(document)); }

  void insert(std::uint32_t slot, ticket_store const&);
  void erase(std::uint32_t slot, ticket_store const&);  // requires that it is in the index

  // Calls visit(slot) for the document's tickets, in no particular order, while it returns true.
  template <typename Visit>
  void visit(document_hash document, ticket_store const& tickets, Visit const& visit) const {
    auto const stopped_at = slots_.find(hash_of(document), [&](std::uint32_t slot) {
      return tickets.document(slot) == document && !visit(slot);
    });
    auto const more = overflow_.find(document);
    if (stopped_at != slot_index::kNone || more == overflow_.end()) {
      return;
    }
    for (auto const slot : more->second) {
      if (!visit(slot)) {
        return;
      }
    }
  }

 private:
  slot_index slots_;
  // Entries with one hash form a run that slows every probe through it, so a document has only a
  // few in `slots_`, and the rest here.
  std::unordered_map<document_hash, std::vector<std::uint32_t>> overflow_;
};

}  // namespace chepiao
