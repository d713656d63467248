#include "identity/accounts/traveller_rows.h"

#include <string>
#include <utility>

#include "identity/accounts/pending_travellers.h"
#include "identity/accounts/search_keys.h"
#include "platform/base/bytes.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

cell name_cell(passenger_id id) {
  return {"travellers.name", std::to_underlying(id)};
}
cell number_cell(passenger_id id) {
  return {"travellers.number", std::to_underlying(id)};
}

// A number that names nothing must not become an enumerator.
template <typename Enum>
Enum enumerator(std::int64_t stored, Enum last) {
  if (stored < 0 || stored > std::to_underlying(last)) {
    throw corrupt_bytes{"a traveller's row holds an unknown number"};
  }
  return static_cast<Enum>(stored);
}

std::string copy_pending(std::string const& rows) {
  return "INSERT OR IGNORE INTO travellers (passenger, account, document, type, name, number,"
         " created_at) SELECT passenger, account, document, type, name, number, created_at FROM " +
         rows + " ORDER BY row_no";
}

constexpr auto kOldestPending =
    "pending_travellers WHERE row_no < (SELECT min(row_no) FROM pending_travellers) + ?1";

}  // namespace

traveller_rows::traveller_rows(sql::connection& db)
    : contains_{db.prepare("SELECT 1 FROM travellers WHERE passenger = ?")},
      insert_{db.prepare("INSERT INTO travellers (passenger, account, document, type, name, number,"
                         " created_at, listing, name_key, number_key, category)"
                         " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")},
      // One statement reads both tables, or it could miss a row that is being settled.
      find_{db.prepare("SELECT document, type, name, number, category FROM travellers"
                       " WHERE passenger = ?1"
                       " UNION ALL SELECT document, type, name, number, '' FROM " +
                       pending_travellers_with("passenger"))},
      listed_{db.prepare("SELECT passenger FROM (SELECT passenger, created_at FROM travellers"
                         " WHERE account = ?1 AND listing != 2"
                         " UNION ALL SELECT passenger, created_at FROM " +
                         pending_travellers_with("account") +
                         ") AS known GROUP BY passenger ORDER BY min(created_at), passenger")},
      named_{db.prepare("SELECT count(*) FROM travellers WHERE account = ? AND listing = 1")},
      move_{db.prepare("UPDATE travellers SET listing = ? WHERE passenger = ? AND listing = ?")},
      erase_named_{db.prepare("DELETE FROM travellers WHERE passenger = ? AND listing = 1")},
      last_pending_{db.prepare("SELECT ifnull(max(row_no), 0) FROM pending_travellers")},
      append_pending_{db.prepare("INSERT OR IGNORE INTO pending_travellers (run, passenger,"
                                 " account, document, type, name, number, created_at)"
                                 " VALUES (?, ?, ?, ?, ?, ?, ?, ?)")},
      copy_of_account_{db.prepare(copy_pending(pending_travellers_with("account")))},
      drop_of_account_{db.prepare("DELETE FROM " + pending_travellers_with("account"))},
      copy_oldest_{db.prepare(copy_pending(kOldestPending))},
      drop_oldest_{db.prepare(std::string{"DELETE FROM "} + kOldestPending)} {}

bool traveller_rows::contains(passenger_id id) {
  under_review.erase(id);
  auto const reset = reset_after{contains_};
  return contains_.bind(1, static_cast<std::int64_t>(id)).step();
}

void traveller_rows::insert(passenger_id id,
                            account_id account,
                            traveller const& t,
                            instant created_at,
                            cipher const& seals,
                            key_ring const& keys,
                            listing known_as) {
  auto const name = seals.seal(t.name, name_cell(id));
  auto const number = seals.seal(t.document_number, number_cell(id));
  insert_.bind(1, static_cast<std::int64_t>(id))
      .bind(2, static_cast<std::int64_t>(account))
      .bind(3, std::to_underlying(t.document))
      .bind(4, std::to_underlying(t.type))
      .bind_blob(5, name)
      .bind_blob(6, number)
      .bind(7, created_at.time_since_epoch().count())
      .bind(8, std::to_underlying(known_as))
      .bind(9, name_search_key(keys, t.name))
      .bind(10, number_search_key(keys, t.document_number))
      .bind(11, t.category)
      .run();
}

std::int64_t traveller_rows::last_pending_row() {
  auto const reset = reset_after{last_pending_};
  last_pending_.step();
  return last_pending_.integer(0);
}

bool traveller_rows::append_pending(passenger_id id,
                                    account_id account,
                                    traveller const& t,
                                    instant created_at,
                                    cipher const& seals) {
  auto const last = last_pending_row();  // the numbers start again whenever the table is empty
  if (last >= kPendingRowsMax || !t.category.empty()) {
    return false;
  }
  auto const name = seals.seal(t.name, name_cell(id));
  auto const number = seals.seal(t.document_number, number_cell(id));
  fill(append_pending_, last / kPendingRunRows, id, account, t.document, t.type, name, number,
       created_at)
      .run();
  return true;
}

bool traveller_rows::has_pending() {
  return last_pending_row() > 0;
}

void traveller_rows::settle(account_id account) {
  if (has_pending()) {
    fill(copy_of_account_, account).run();
    fill(drop_of_account_, account).run();
  }
}

void traveller_rows::settle_oldest(std::size_t rows_max) {
  fill(copy_oldest_, rows_max).run();
  fill(drop_oldest_, rows_max).run();
}

std::vector<passenger_id> traveller_rows::listed(account_id account) {
  auto const reset = reset_after{listed_};
  listed_.bind(1, static_cast<std::int64_t>(account));
  auto out = std::vector<passenger_id>{};
  while (listed_.step()) {
    out.push_back(static_cast<passenger_id>(listed_.integer(0)));
  }
  return out;
}

std::size_t traveller_rows::named(account_id account) {
  auto const reset = reset_after{named_};
  named_.bind(1, static_cast<std::int64_t>(account)).step();
  return static_cast<std::size_t>(named_.integer(0));
}

void traveller_rows::move(passenger_id id, listing from, listing to) {
  move_.bind(1, std::to_underlying(to))
      .bind(2, static_cast<std::int64_t>(id))
      .bind(3, std::to_underlying(from))
      .run();
}

void traveller_rows::erase_named(passenger_id id) {
  erase_named_.bind(1, static_cast<std::int64_t>(id)).run();
}

std::optional<traveller> traveller_rows::find(passenger_id id, cipher const& seals) {
  auto const reset = reset_after{find_};
  if (!find_.bind(1, static_cast<std::int64_t>(id)).step()) {
    return std::nullopt;
  }
  return traveller{.name = seals.open(find_.blob(2), name_cell(id)),
                   .document = enumerator(find_.integer(0), document_type::national_id),
                   .document_number = seals.open(find_.blob(3), number_cell(id)),
                   .type = enumerator(find_.integer(1), passenger_type::disabled),
                   .category = std::string{find_.text(4)}};
}

}  // namespace chepiao
