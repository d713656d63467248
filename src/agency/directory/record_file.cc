#include "agency/directory/record_file.h"

#include <span>
#include <stdexcept>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "agency/directory/administration_rows.h"
#include "agency/directory/billing_rows.h"
#include "agency/directory/key_callback_rows.h"
#include "agency/directory/member_rows.h"
#include "agency/directory/office_rows.h"
#include "agency/directory/price_rows.h"
#include "agency/directory/restore_corrections.h"
#include "agency/directory/sale_rows.h"
#include "agency/directory/terminal_rows.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/db/open_database.h"
#include "platform/text/hex.h"

namespace chepiao::offices {
namespace {

constexpr auto kFile = "agency.db";

// `numbers`: the last one given to each kind of record.
constexpr auto kNumberTables = R"sql(
CREATE TABLE numbers (
  kind  TEXT    NOT NULL PRIMARY KEY,
  last  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE installation (
  one   INTEGER PRIMARY KEY CHECK (one = 1),
  keys  TEXT    NOT NULL
) STRICT;
)sql";

constexpr auto kCommandsAreCounted = R"sql(
ALTER TABLE terminal_facts ADD COLUMN commands INTEGER NOT NULL DEFAULT 0;
ALTER TABLE terminal_facts ADD COLUMN commands_told INTEGER NOT NULL DEFAULT 0;
)sql";

constexpr auto kTerminalFeatures = R"sql(
ALTER TABLE terminals ADD COLUMN features INTEGER NOT NULL DEFAULT 0;
)sql";

digest256 derived(digest256 const& key, std::string_view label) {
  return hmac_sha256(key, std::as_bytes(std::span{label}));
}

digest256 cipher_key_of(digest256 const& key) {
  return derived(key, "cipher");
}

// The six characters of an office number as a big-endian integer.
std::string office_as_integer(std::string_view column) {
  auto out = std::string{"0"};
  for (auto at = 1; at <= 6; ++at) {
    out = fmt::format("({} * 256 + unicode(substr({}, {}, 1)))", out, column, at);
  }
  return out;
}

sql::connection opened_file(std::filesystem::path const& file, digest256 const& key) {
  auto const fingerprint = to_hex(derived(key, "fingerprint"));
  auto const tables =
      fmt::format("{}{}{}{}INSERT INTO installation VALUES (1, '{}');", kNumberTables,
                  kOfficeTables, kTerminalTables, kPriceTables, fingerprint);
  auto db = open_database(file, durability::every_commit,
                          {{1, tables},
                           {2, kCommandsAreCounted},
                           {3, kMemberFlagTables},
                           {4, kOfficeKinds},
                           {5, kKeyCallbackTable},
                           {6, kSimpleAndDeletedTerminals},
                           {7, kAdministrationTables},
                           {8, kTerminalFeatures},
                           {9, kPassedOnGrants},
                           {10, kAccountSaleTables},
                           {11, kRefundHandOvers},
                           {12, kBillingTables},
                           {13, kRestoreCorrections}});
  db.query_text("PRAGMA secure_delete = ON");  // who was erased is not in free pages either
  if (db.query_text("SELECT keys FROM installation") != fingerprint) {
    throw std::runtime_error{file.string() + " was written with another key"};
  }
  return db;
}

}  // namespace

digest256 directory_key(key_ring const& keys) {
  return derived(keys.agency, "offices");
}

store_definition directory_store() {
  auto const office = office_as_integer("number");
  auto const account_xor_office =
      fmt::format("(account | {0}) - (account & {0})", office_as_integer("office"));
  return {
      .name = kFile,
      .postgres_name = "agency_directory",
      .loss = "agency offices, users, terminals, keys and prices",
      .is_in_first_release = true,
      .has_personal_data = true,
      .backup = backup_phase::by_module,
      .depends_on = {"identity.key"},
      .upgrade =
          [](std::filesystem::path const& folder, key_ring const& keys) {
            auto time = system_clock{};
            auto random = system_rng{};
            [[maybe_unused]] auto const checked =
                record_file{folder, directory_key(keys), time, random,
                            std::span{keys.ciphers}.first(keys.ciphers.size() - 1)};
          },
      .additive_migrations = {{6, 13}, {7, 13}, {8, 13}, {9, 13}, {10, 13}, {11, 13}, {12, 13}},
      .key = [](key_ring const& keys) { return cipher_key_of(directory_key(keys)); },
      .encrypted = {{"offices", "contact", "'offices.contact'", office},
                    {"office_grants", "remark", "'office_grants.remark'", account_xor_office,
                     "account"},
                    {"members", "username", "'members.username'", "account"},
                    {"member_contacts", "name", "'member_contacts.name'", "account"},
                    {"member_contacts", "company", "'member_contacts.company'", "account"},
                    {"member_contacts", "phone", "'member_contacts.phone'", "account"},
                    {"billing_accounts", "address", "'billing_accounts.address'", "account"},
                    {"api_config_keys", "api_key", "'api_config_keys.api_key'", "config"},
                    {"terminals", "remark", "'terminals.remark'", "id"},
                    {"terminals", "secret", "'terminals.secret'", "id"},
                    {"terminals", "old_secret", "'terminals.secret'", "id"},
                    {"api_configs", "secret", "'api_configs.secret'", "number"},
                    {"api_configs", "old_secret", "'api_configs.secret'", "number"},
                    {"api_configs", "callback", "'api_configs.callback'", "number"},
                    {"api_configs", "old_callback", "'api_configs.callback'", "number"},
                    {"api_config_callbacks", "url", "'api_config_callbacks.url'", "config"}},
      .plain_blobs = {"api_configs.key_hash", "terminals.invitation"},
      .exempt = {{"configuration",
                  {"api_config_callbacks", "api_config_use", "api_configs", "installation",
                   "member_flags", "members", "numbers", "office_grants", "offices", "price_rules",
                   "price_tiers", "settings", "terminal_facts", "terminal_groups", "terminals"}},
                 {"at most one row for each account",
                  {"former_members", "member_contacts", "sales_terms"}},
                 {"accounting records of sales on account",
                  {"billed_months", "billing_accounts", "billing_payments", "restore_corrections",
                   "sale_customers", "sale_postings"}},
                 {"one row for each key or branch", {"api_config_keys", "branches"}},
                 {"the latest 10,000", {"deleted_terminals"}}}};
}

record_file::record_file(std::filesystem::path const& data_folder,
                         digest256 const& key,
                         clock const& time,
                         rng& random,
                         std::span<secret_key const> key_rotations)
    : time_{time},
      random_{random},
      seals_{rotated_keys(cipher_key_of(key), key_rotations), random},
      db_{opened_file(data_folder / kFile, key)},
      now_{std::make_shared<records const>(records{
          .offices = std::make_shared<office_book const>(
              with_branch_names(db_, load_offices(db_, seals_))),
          .members = std::make_shared<member_book const>(
              with_contacts(db_, seals_, with_member_flags(db_, load_members(db_, seals_)))),
          .terminals = std::make_shared<terminal_book const>(load_terminals(db_, seals_)),
          .configs = std::make_shared<config_book const>(
              with_key_texts(db_, seals_, with_default_callbacks(db_, seals_, load_configs(db_)))),
          .prices = std::make_shared<price_book const>(load_prices(db_)),
          .settings = std::make_shared<setting_book const>(load_settings(db_))})} {}

std::shared_ptr<records const> record_file::now() const {
  auto const lock = std::shared_lock{reading_};
  return now_;
}

void record_file::publish(std::shared_ptr<records const> next) noexcept {
  auto const lock = std::lock_guard{reading_};
  now_.swap(next);
}

void record_file::backup_to(std::filesystem::path const& folder) {
  auto const alone = std::lock_guard{writing_};
  sql::backup(db_, folder / kFile);
}

}  // namespace chepiao::offices
