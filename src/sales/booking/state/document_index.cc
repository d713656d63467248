#include "sales/booking/state/document_index.h"

#include <algorithm>

namespace chepiao {
namespace {

constexpr auto kIndexedPerDocumentMax = 6;

auto document_hasher(ticket_store const& tickets) {
  return [&tickets](std::uint32_t slot) { return hash_of(tickets.document(slot)); };
}

}  // namespace

void document_index::insert(std::uint32_t slot, ticket_store const& tickets) {
  auto const document = tickets.document(slot);
  auto indexed = 0;
  slots_.find(hash_of(document), [&](std::uint32_t other) {
    return tickets.document(other) == document && ++indexed == kIndexedPerDocumentMax;
  });
  if (indexed < kIndexedPerDocumentMax) {
    slots_.insert(slot, document_hasher(tickets));
  } else {
    overflow_[document].push_back(slot);
  }
}

void document_index::erase(std::uint32_t slot, ticket_store const& tickets) {
  auto const document = tickets.document(slot);
  if (slots_.find(hash_of(document), [&](std::uint32_t other) { return other == slot; }) == slot) {
    slots_.erase(slot, document_hasher(tickets));
    return;
  }
  auto& more = overflow_.at(document);
  *std::find(more.rbegin(), more.rend(), slot) = more.back();
  more.pop_back();
  if (more.empty()) {
    overflow_.erase(document);
  }
}

}  // namespace chepiao
