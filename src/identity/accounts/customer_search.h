#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "identity/accounts/means.h"
#include "identity/accounts/name_index.h"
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

// The matches of a text, with the travellers that it matches by words apart: they may be very many.
struct people_matches {
  static constexpr auto kNamedMax = std::size_t{3000};

  customer_matches others;
  name_query words{};
  std::vector<passenger_id> named{};  // all of them, unless is_common()

  bool is_common() const { return named.size() > kNamedMax; }
};

std::string_view name_of(matched_field);

// Lookup of accounts and travellers by words of a name, document number, email, phone or username.
// It reads indexes of keyed hashes, whose keys come from the root key, which a rotation does not
// change.
class customer_search {
 public:
  static constexpr auto kTextBytesMax = std::size_t{512};

  // Calls catch_up() if there are travellers who are pending or have no search keys.
  explicit customer_search(identity_means const&);

  // Settles and indexes such travellers in the background, whenever the write queue is not busy.
  // Call it on that queue's thread after committing one.
  void catch_up();
  // Likewise for travellers who lack only the words of their names. These are indexed in batches.
  void count_new_names(std::size_t);
  // Indexes such a batch now, so that a search finds the latest sales. False if names are left.
  // Blocks; not on the write queue's thread.
  bool index_new_names() const;

  // Tries the text as every kind of field; a longer text than kTextBytesMax matches nothing.
  // Any thread that may block; throws sql::error, corrupt_bytes.
  customer_matches find(std::string_view typed, std::size_t limit) const;
  people_matches find_people(std::string_view typed, std::size_t limit) const;
  std::vector<passenger_id> among(name_query const&, std::span<passenger_id const>) const;

 private:
  void start_indexing();
  void index_next_batch(writing);

  identity_means const with_;
  std::atomic<bool> is_index_complete_;
  std::size_t new_names_ = 0;
  bool is_indexing_ = false;  // a batch is queued or being written
};

}  // namespace chepiao
