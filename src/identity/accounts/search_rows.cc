#include "identity/accounts/search_rows.h"

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

std::vector<traveller_hit> traveller_hits(sql::statement& query) {
  auto const reset = reset_after{query};
  auto out = std::vector<traveller_hit>{};
  while (query.step()) {
    auto& hit = out.emplace_back();
    read_row(query, hit.account, hit.passenger);
  }
  return out;
}

void append_account_hits(sql::statement& query, std::vector<account_id>& out) {
  auto const reset = reset_after{query};
  while (query.step()) {
    out.push_back(value_at<account_id>(query, 0));
  }
}

}  // namespace

search_rows::search_rows(sql::connection& db)
    : by_name_{db.prepare("SELECT account, passenger FROM travellers WHERE name_key = ?"
                          " ORDER BY created_at DESC LIMIT ?")},
      by_number_{db.prepare("SELECT account, passenger FROM travellers WHERE number_key = ?"
                            " ORDER BY created_at DESC LIMIT ?")},
      by_email_{db.prepare("SELECT id FROM accounts INDEXED BY accounts_by_email"
                           " WHERE email_key = ? AND is_guest = ?"
                           " ORDER BY created_at DESC LIMIT ?")},
      by_phone_{db.prepare("SELECT account FROM phones CROSS JOIN accounts ON id = account"
                           " WHERE phones.hash = ? ORDER BY created_at DESC LIMIT ?")},
      unindexed_{
          db.prepare("SELECT account, passenger FROM travellers WHERE name_key IS NULL LIMIT ?")},
      set_keys_{
          db.prepare("UPDATE travellers SET name_key = ?, number_key = ? WHERE passenger = ?")} {}

std::vector<traveller_hit> search_rows::by_name(std::int64_t key, std::size_t limit) {
  return traveller_hits(fill(by_name_, key, limit));
}

std::vector<traveller_hit> search_rows::by_number(std::int64_t key, std::size_t limit) {
  return traveller_hits(fill(by_number_, key, limit));
}

std::vector<account_id> search_rows::by_email(digest256 const& key, std::size_t limit) {
  auto out = std::vector<account_id>{};
  for (auto const is_guest : {false, true}) {
    append_account_hits(fill(by_email_, key, is_guest, limit - out.size()), out);
  }
  return out;
}

std::vector<account_id> search_rows::by_phone(std::int64_t key, std::size_t limit) {
  auto out = std::vector<account_id>{};
  append_account_hits(fill(by_phone_, key, limit), out);
  return out;
}

std::vector<traveller_hit> search_rows::unindexed(std::size_t limit) {
  return traveller_hits(fill(unindexed_, limit));
}

void search_rows::set_keys(passenger_id passenger, std::int64_t name_key, std::int64_t number_key) {
  fill(set_keys_, name_key, number_key, passenger).run();
}

}  // namespace chepiao
