#include "identity/accounts/document_keys.h"

#include <chrono>
#include <map>

#include "identity/accounts/traveller_ids.h"
#include "platform/base/bytes.h"
#include "platform/db/postgres.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

// The search for permits reads every traveller, which can outlast the usual limit of a query.
constexpr auto kPermitScanTimeout = milliseconds{std::chrono::minutes{30}};

constexpr auto kStoredPermits = R"sql(
SELECT passenger, document, number, created_at FROM travellers WHERE document IN (?1, ?2)
UNION ALL
SELECT passenger, document, number, created_at FROM pending_travellers WHERE document IN (?1, ?2)
ORDER BY created_at, passenger)sql";

bool is_permit(document_type type) {
  return type == document_type::hk_macau_permit || type == document_type::taiwan_permit;
}

// The first eight digits stay for life. What follows them changes with each new card.
document_hash hash_without_count(key_ring const& keys, traveller who) {
  who.document_number.resize(who.document == document_type::hk_macau_permit ? 9 : 8);  // H or M
  return document_of(keys, who);
}

// From the hash of a number to its key.
std::map<document_hash, document_hash> stored_permit_keys(sql::connection& db,
                                                          cipher const& seals,
                                                          key_ring const& keys) {
  auto out = std::map<document_hash, document_hash>{};
  auto newest = out;
  auto rows = db.prepare(kStoredPermits);
  fill(rows, document_type::hk_macau_permit, document_type::taiwan_permit);
  while (rows.step()) {
    try {
      auto const who =
          traveller{.name = {},
                    .document = value_at<document_type>(rows, 1),
                    .document_number = seals.open(
                        rows.blob(2), {"travellers.number", value_at<std::uint64_t>(rows, 0)})};
      auto const hash = document_of(keys, who);
      out[hash] = hash;
      newest[hash_without_count(keys, who)] = hash;
    } catch (corrupt_bytes const&) {
      continue;  // a damaged row must not stop the upgrade
    }
  }
  out.merge(newest);  // a number that was stored without a count keeps its own hash
  return out;
}

}  // namespace

document_keys::document_keys(identity_db& db, key_ring const& keys) : keys_{keys} {
  auto rows = db.connection.prepare("SELECT hash, person FROM earlier_permits");
  while (rows.step()) {
    earlier_.emplace(value_at<document_hash>(rows, 0), value_at<document_hash>(rows, 1));
  }
}

document_hash document_keys::of(traveller const& who) const {
  auto const hash = document_of(keys_, who);
  if (!is_permit(who.document)) {
    return hash;
  }
  auto const lasting = hash_without_count(keys_, who);
  auto const found = earlier_.find(earlier_.contains(hash) ? hash : lasting);
  return found == earlier_.end() ? lasting : found->second;
}

std::unique_ptr<identity_db> with_earlier_permits(std::unique_ptr<identity_db> writer,
                                                  cipher const& seals,
                                                  key_ring const& keys) {
  auto& db = writer->connection;
  if (db.query_text("SELECT count(*) FROM earlier_permits WHERE hash = 0") != "0") {
    return writer;
  }
  auto const is_postgres = db.speaks() == sql::dialect::postgres;
  auto const usual = is_postgres ? postgres::set_timeout(db, kPermitScanTimeout) : milliseconds{};
  auto const hashes = stored_permit_keys(db, seals, keys);
  if (is_postgres) {
    postgres::set_timeout(db, usual);
  }
  auto all = transaction{db};
  auto insert = db.prepare("INSERT INTO earlier_permits VALUES (?, ?)");
  for (auto const& [hash, key] : hashes) {
    fill(insert, hash, key).run();
  }
  fill(insert, 0, 0).run();
  all.commit();
  return writer;
}

}  // namespace chepiao
