#include "identity/accounts/proof_rows.h"

#include <algorithm>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/db/transaction.h"

namespace chepiao {
namespace {

// Of eight digits: one letter in twenty million is guessed.
constexpr auto kTriesMax = std::int64_t{5};

void copy_digest(sql::statement const& row, int column, digest256& out) {
  auto const blob = row.blob(column);
  if (blob.size() != out.size()) {
    throw corrupt_bytes{"a proof of the wrong size"};
  }
  std::ranges::copy(blob, out.begin());
}

proof_row proof_in(sql::statement const& row) {
  auto const email = row.blob(5);
  auto out = proof_row{.link = {},
                       .id = {},
                       .code = {},
                       .purpose = static_cast<proof_purpose>(row.integer(3)),
                       .account = static_cast<account_id>(row.integer(4)),
                       .email = {email.begin(), email.end()},
                       .expires_at = instant{milliseconds{row.integer(6)}}};
  copy_digest(row, 0, out.link);
  copy_digest(row, 1, out.id);
  copy_digest(row, 2, out.code);
  return out;
}

}  // namespace

proof_rows::proof_rows(sql::connection& db)
    : insert_{db.prepare("INSERT INTO proofs (link, id, code, purpose, account, email, expires_at,"
                         " tries, number) VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?)")},
      by_link_{db.prepare("SELECT link, id, code, purpose, account, email, expires_at FROM proofs"
                          " WHERE link = ?")},
      count_try_{db.prepare("UPDATE proofs SET tries = tries + 1 WHERE id = ?")},
      by_id_{db.prepare("SELECT link, id, code, purpose, account, email, expires_at FROM proofs"
                        " WHERE id = ? AND tries <= ?")},
      erase_of_{db.prepare("DELETE FROM proofs WHERE account = ? AND purpose = ?")},
      erase_expired_{db.prepare("DELETE FROM proofs WHERE link IN"
                                " (SELECT link FROM proofs WHERE expires_at <= ? LIMIT 16)")} {}

void proof_rows::insert(proof_row const& row) {
  insert_.bind_blob(1, row.link)
      .bind_blob(2, row.id)
      .bind_blob(3, row.code)
      .bind(4, std::int64_t{std::to_underlying(row.purpose)})
      .bind(5, static_cast<std::int64_t>(row.account))
      .bind_blob(6, row.email)
      .bind(7, row.expires_at.time_since_epoch().count())
      .bind(8, static_cast<std::int64_t>(first_u64(row.link)))
      .run();
}

std::optional<proof_row> proof_rows::by_link(digest256 const& link) {
  auto const reset = reset_after{by_link_};
  return by_link_.bind_blob(1, link).step() ? std::optional{proof_in(by_link_)} : std::nullopt;
}

std::vector<proof_row> proof_rows::by_id(digest256 const& id) {
  count_try_.bind_blob(1, id).run();
  auto const reset = reset_after{by_id_};
  by_id_.bind_blob(1, id).bind(2, kTriesMax);
  auto out = std::vector<proof_row>{};
  while (by_id_.step()) {
    out.push_back(proof_in(by_id_));
  }
  return out;
}

void proof_rows::erase_of(account_id account, proof_purpose purpose) {
  erase_of_.bind(1, static_cast<std::int64_t>(account))
      .bind(2, std::int64_t{std::to_underlying(purpose)})
      .run();
}

void proof_rows::erase_some_expired(instant now) {
  erase_expired_.bind(1, now.time_since_epoch().count()).run();
}

}  // namespace chepiao
