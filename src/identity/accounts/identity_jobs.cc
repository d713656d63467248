#include "identity/accounts/identity_jobs.h"

#include <utility>

#include "identity/accounts/traveller_ids.h"

namespace chepiao {

void store_account::write(identity_db& db) {
  is_taken_ = db.accounts.find(row_.username).has_value();
  if (!is_taken_) {
    db.accounts.insert(row_);
  }
}

void store_account::finish(write_outcome outcome) noexcept {
  if (outcome != write_outcome::durable) {
    answer_(refuse(refusal_of(outcome)));
  } else if (is_taken_) {
    answer_(refuse(refusal_code::username_taken, "username"));
  } else {
    answer_(row_.id);
  }
}

void store_travellers::write(identity_db& db) {
  // In SQLite the pages that a traveller dirties are the cost. In PostgreSQL round trips are, and
  // settling later would add some.
  auto const postpones = parts_.writes.is_busy() && db.connection.speaks() == sql::dialect::sqlite;
  for (auto i = std::size_t{0}; i < parts_.travellers.size(); ++i) {
    auto const id = parts_.known[i].passenger;
    auto const& who = parts_.travellers[i];
    // This keeps the order of the party, whose first adult gives a guest their name.
    auto const at = parts_.now + milliseconds{static_cast<std::int64_t>(i)};
    if (db.travellers.contains(id)) {
      db.travellers.move(id, listing::named, listing::bought_for);
    } else if (postpones &&
               db.travellers.append_pending(id, parts_.account, who, at, parts_.seals)) {
      has_unindexed_rows_ = true;
    } else {
      db.travellers.insert(id, parts_.account, who, at, parts_.seals, parts_.keys);
    }
  }
}

void store_travellers::finish(write_outcome outcome) noexcept {
  if (outcome != write_outcome::durable) {
    parts_.answer(refuse(refusal_of(outcome)));
    return;
  }
  if (has_unindexed_rows_) {
    parts_.search.catch_up();
  } else {
    parts_.search.count_new_names(parts_.travellers.size());
  }
  for (auto i = std::size_t{0}; i < parts_.travellers.size(); ++i) {
    parts_.recent.insert(parts_.known[i].passenger, masked(parts_.travellers[i]));
  }
  parts_.answer(std::move(parts_.known));
}

}  // namespace chepiao
