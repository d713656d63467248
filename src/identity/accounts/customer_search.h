#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "identity/accounts/means.h"
#include "platform/base/ids.h"

namespace chepiao {

enum class matched_field : std::uint8_t { username, email, phone, document, name };

struct customer_match {
  matched_field field{};
  account_id account{};
  std::optional<passenger_id> passenger;  // for a document or a name
};

struct customer_matches {
  std::vector<customer_match> found;  // in the order of matched_field, newest first within each
  bool is_truncated = false;          // there are more than the limit
  bool is_index_complete = true;      // false for a while after an upgrade or a sales peak
};

std::string_view name_of(matched_field);

// Lookup of accounts and travellers by a whole name, document number, email, phone or username.
// It reads indexes of keyed hashes, so its cost depends on the limit, not on the size of the
// database. The hash keys come from the root key, which a rotation does not change.
class customer_search {
 public:
  static constexpr auto kTextBytesMax = std::size_t{512};

  // Calls catch_up() if there are travellers who are pending or have no search keys.
  explicit customer_search(identity_means const&);

  // Settles and indexes such travellers in the background, whenever the write queue is not busy.
  // Call it on that queue's thread after committing one.
  void catch_up();

  // Tries the text as every kind of field; a longer text than kTextBytesMax matches nothing.
  // Any thread that may block; throws sql::error, corrupt_bytes.
  customer_matches find(std::string_view typed, std::size_t limit) const;

 private:
  void index_next_batch(writing);

  identity_means const with_;
  std::atomic<bool> is_index_complete_;
  bool is_indexing_ = false;  // a batch is queued or being written
};

}  // namespace chepiao
