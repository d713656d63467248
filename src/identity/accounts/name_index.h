#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/search_rows.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/key_ring.h"

// The index of travellers by the keyed hashes of the words of their names. One thread for each
// connection; throws sql::error.

namespace chepiao {

// A migration of identity.db. Travellers are stored without their words, which keeps that work out
// of a hold.
inline constexpr auto kNameIndexTable = R"sql(
CREATE TABLE traveller_words (
  word       INTEGER NOT NULL,
  passenger  INTEGER NOT NULL REFERENCES travellers ON DELETE CASCADE,
  PRIMARY KEY (word, passenger)
) STRICT, WITHOUT ROWID;
CREATE INDEX traveller_words_by_passenger ON traveller_words (passenger);
ALTER TABLE travellers ADD COLUMN has_words INTEGER NOT NULL DEFAULT 0;
CREATE INDEX travellers_without_words ON travellers (created_at) WHERE has_words = 0;
)sql";

bool has_unindexed_names(sql::connection&);
// Indexes up to `limit` travellers, newest first. True if none is left.
bool index_names(sql::connection&, cipher const&, key_ring const&, std::size_t limit);

// A query for the travellers whose names have all the typed words.
class name_query {
 public:
  name_query() = default;  // matches nobody
  name_query(sql::connection&, key_ring const&, std::string_view typed);

  std::vector<passenger_id> any(sql::connection&, std::size_t limit) const;
  // Those of `candidates` who match, sorted.
  std::vector<passenger_id> among(sql::connection&, std::span<passenger_id const> candidates) const;

 private:
  std::string select() const;

  std::vector<std::int64_t> words_;  // the rarest first
};

std::vector<traveller_hit> newest_travellers(sql::connection&,
                                             std::span<passenger_id const>,
                                             std::size_t limit);

}  // namespace chepiao
