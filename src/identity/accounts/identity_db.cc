#include "identity/accounts/identity_db.h"

#include <array>
#include <stdexcept>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "identity/accounts/document_keys.h"
#include "identity/accounts/guest_checkouts.h"
#include "identity/accounts/imported_records.h"
#include "identity/accounts/last_sign_in.h"
#include "identity/accounts/name_corrections.h"
#include "identity/accounts/name_index.h"
#include "identity/accounts/pending_travellers.h"
#include "identity/accounts/sealed_columns.h"
#include "identity/accounts/sms_codes.h"
#include "identity/accounts/staff_invitations.h"
#include "identity/accounts/staff_sign_in.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/open_database.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kStaffTable = "CREATE TABLE staff (account INTEGER PRIMARY KEY) STRICT;";

// What version 3 brings, each a feature of its own.
constexpr auto kOfVersion3 = std::to_array<std::string_view>(
    {kAccessTables, kSessionTables, kContactColumns, kProofTables, kFactorTables, kInvoiceTable,
     kPhoneTable, kClientTables, kLinkTables});

// Version 1; the later ones build on it, in a new file as in an old one.
constexpr auto kTables = R"sql(
CREATE TABLE accounts (
  id          INTEGER PRIMARY KEY,
  username    TEXT    NOT NULL UNIQUE,
  email       BLOB    NOT NULL,
  salt        BLOB    NOT NULL,
  hash        BLOB    NOT NULL,
  memory_kib  INTEGER NOT NULL,
  passes      INTEGER NOT NULL,
  created_at  INTEGER NOT NULL
) STRICT;
CREATE TABLE sessions (
  token       BLOB    NOT NULL PRIMARY KEY,
  account     INTEGER NOT NULL,
  expires_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX sessions_by_expiry ON sessions (expires_at);
CREATE INDEX sessions_of_account ON sessions (account, expires_at);
CREATE TABLE travellers (
  passenger   INTEGER PRIMARY KEY,
  account     INTEGER NOT NULL,
  document    INTEGER NOT NULL,
  type        INTEGER NOT NULL,
  name        BLOB    NOT NULL,
  number      BLOB    NOT NULL,
  created_at  INTEGER NOT NULL
) STRICT;
CREATE INDEX travellers_of_account ON travellers (account);
CREATE TABLE installation (
  one         INTEGER PRIMARY KEY CHECK (one = 1),
  keys        TEXT    NOT NULL
) STRICT;
)sql";

std::vector<migration> identity_migrations(std::string const& fingerprint) {
  return {{1, fmt::format("{}INSERT INTO installation VALUES (1, '{}');", kTables, fingerprint)},
          {2, kStaffTable},
          {3, fmt::format("{}{}", fmt::join(kOfVersion3, ""), kStaffBecomesAdministrator)},
          {4, fmt::format("{}{}", kNotificationTable, kListingColumn)},
          {5, fmt::format("{}{}", kCustomerColumns, kSearchColumns)},
          {6, kLastSignInTable},
          {7, kGuestReviewColumn},
          {8, kPendingTravellersTable},
          {9, kSetUpColumn},
          {10, kCategoryColumn},
          {11, kInvitationTable},
          {12, fmt::format("{}{}", kNameIndexTable, kCorrectionColumns)},
          {13, "ALTER TABLE accounts ADD COLUMN email_set_by_staff INTEGER NOT NULL DEFAULT 0;"},
          {14, kEarlierPermitsTable},
          {15, kStaffSignInSchema},
          {16, kImportedRecordsTable},
          {17, kSmsCodeSchema}};
}

}  // namespace

store_definition identity_store() {
  static constexpr auto kName = "identity.db";
  // There is no `key`, because key_keeper re-encrypts these while the server runs.
  auto encrypted = std::vector<encrypted_column>{};
  encrypted.reserve(kSealedColumns.size());
  for (auto const& c : kSealedColumns) {
    encrypted.push_back({c.table, c.column, fmt::format("'{}'", c.cell), std::string{c.cell_key},
                         std::string{c.key}});
  }
  return {
      .name = kName,
      .postgres_name = "identity",
      .loss = "accounts, roles, passenger names and invoices",
      .is_in_first_release = true,
      .has_personal_data = true,
      .backup = backup_phase::by_module,
      .depends_on = {"identity.key"},
      .upgrade =
          [](std::filesystem::path const& folder, key_ring const& keys) {
            open_identity_writer(folder / kName, keys.fingerprint);
          },
      .additive_migrations = {{8, 17,
                               "UPDATE installation SET was_set_up = "
                               "EXISTS (SELECT 1 FROM grants WHERE role = 'administrator')"},
                              {9, 17},
                              {10, 17},
                              {12, 17},
                              {13, 17},
                              {14, 17},
                              {15, 17},
                              {16, 17}},
      .encrypted = std::move(encrypted),
      .plain_blobs = {kUnsealedBlobs.begin(), kUnsealedBlobs.end()},
      .expiring = {"invitations", "invoices", "travellers"},
      .exempt = {
          {"an account stays until it is erased", {"accounts"}},
          {"a few rows for each account, erased with it",
           {"clients", "factor_codes", "factors", "last_sign_ins", "linked_accounts",
            "notification_channels", "phones"}},
          {"deleted after their own expiry time", {"proofs", "sessions", "sms_codes", "tokens"}},
          {"moved to travellers after a sales peak", {"pending_travellers"}},
          {"deleted with their traveller", {"traveller_words"}},
          {"keyed hashes as in the journal, written once", {"earlier_permits"}},
          {"they keep a repeated import from changing anything", {"imported_records"}},
          {"configuration", {"grants", "installation", "roles", "second_factor_roles"}}}};
}

identity_db::identity_db(sql::connection db)
    : connection{std::move(db)},
      access{connection},
      accounts{connection},
      contacts{connection},
      customers{connection},
      factors{connection},
      proofs{connection},
      invoices{connection},
      persons{connection},
      clients{connection},
      links{connection},
      notifications{connection},
      search{connection},
      sessions{connection},
      tokens{connection},
      travellers{connection} {}

std::unique_ptr<identity_db> open_identity_writer(std::filesystem::path const& path,
                                                  digest256 const& key_fingerprint) {
  auto const fingerprint = to_hex(key_fingerprint);
  auto db = open_database(path, durability::every_commit, identity_migrations(fingerprint));
  db.query_text("PRAGMA secure_delete = ON");  // who was erased is not in free pages either
  if (db.speaks() == sql::dialect::sqlite) {
    // Travellers have random keys, so each new one dirties a page of every index. SQLite's
    // defaults would checkpoint after every 250 of them. Both are 32 MiB.
    db.execute("PRAGMA cache_size = -32768; PRAGMA wal_autocheckpoint = 8192");
  }
  if (db.query_text("SELECT keys FROM installation") != fingerprint) {
    throw std::runtime_error{path.string() + " was written with another identity.key"};
  }
  return std::make_unique<identity_db>(std::move(db));
}

std::unique_ptr<identity_db> open_identity_reader(std::filesystem::path const& path) {
  return std::make_unique<identity_db>(open_reader(path));
}

}  // namespace chepiao
