#include "back_office/records/back_office_db.h"

#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

constexpr auto kBackOfficeTables = R"sql(
-- Orders
CREATE TABLE order_notes (
  note_no INTEGER PRIMARY KEY AUTOINCREMENT,
  order_id TEXT NOT NULL,
  customer INTEGER NOT NULL,
  staff INTEGER NOT NULL,
  at INTEGER NOT NULL,
  request BLOB NOT NULL,        -- hash of the idempotency key
  text BLOB NOT NULL,           -- encrypted
  UNIQUE (staff, request)) STRICT;
CREATE INDEX order_notes_by_order ON order_notes (order_id);
CREATE INDEX order_notes_by_customer ON order_notes (customer);
CREATE TABLE order_resends (
  order_id TEXT NOT NULL,
  staff INTEGER NOT NULL,
  at INTEGER NOT NULL,
  request BLOB NOT NULL,
  UNIQUE (staff, request)) STRICT;
CREATE INDEX order_resends_by_order ON order_resends (order_id, at);
CREATE TABLE staff_commands (
  order_id TEXT NOT NULL,
  seq INTEGER NOT NULL,         -- of the journal
  staff INTEGER NOT NULL,
  PRIMARY KEY (order_id, seq)) STRICT, WITHOUT ROWID;

-- Counter
CREATE TABLE cash_shifts (
  id INTEGER PRIMARY KEY,
  clerk INTEGER NOT NULL,
  currency TEXT NOT NULL,
  opening_float INTEGER NOT NULL,
  opened_at INTEGER NOT NULL,
  opened_seq INTEGER NOT NULL,  -- the last journal row before the shift
  open_key TEXT NOT NULL,       -- Idempotency-Key, like close_key
  closed_at INTEGER,            -- NULL while it is open, like the columns below
  closed_seq INTEGER,           -- its last journal row
  closed_by INTEGER,
  close_key TEXT,
  counted INTEGER,
  note BLOB,                    -- encrypted
  UNIQUE (clerk, open_key));
CREATE INDEX cash_shifts_by_clerk ON cash_shifts (clerk, id);
CREATE UNIQUE INDEX cash_shifts_open ON cash_shifts (clerk) WHERE closed_at IS NULL;

-- Settings
CREATE TABLE settings_history (
  version INTEGER PRIMARY KEY,  -- of the catalog
  created_ms INTEGER NOT NULL,
  source TEXT NOT NULL,
  author INTEGER,
  comment TEXT NOT NULL,
  changes TEXT NOT NULL);       -- JSON
CREATE TABLE settings_seen (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  version INTEGER NOT NULL,
  settings TEXT NOT NULL);      -- JSON

-- Reports
CREATE TABLE report_schedules (
  schedule_no    INTEGER PRIMARY KEY,
  id             TEXT    NOT NULL UNIQUE,
  report         INTEGER NOT NULL,
  frequency      INTEGER NOT NULL,
  format         INTEGER NOT NULL,
  language       INTEGER NOT NULL,
  owner          INTEGER NOT NULL,
  done_until     INTEGER NOT NULL,
  queued         INTEGER NOT NULL,
  last_sent_at   INTEGER,
  last_send_key  TEXT    NOT NULL,
  details        BLOB    NOT NULL  -- name and recipients, encrypted
) STRICT;
)sql";

constexpr auto kExemptionAndErasureTables = R"sql(
CREATE TABLE risk_exemptions (
  account INTEGER PRIMARY KEY,
  until INTEGER NOT NULL) STRICT;
CREATE TABLE pending_erasures (
  account INTEGER PRIMARY KEY,
  at INTEGER NOT NULL,
  email BLOB NOT NULL) STRICT;  -- encrypted
)sql";

constexpr auto kCorrectionAndMessageTables = R"sql(
CREATE TABLE order_corrections (
  correction_no INTEGER PRIMARY KEY,
  order_id TEXT NOT NULL,
  staff INTEGER NOT NULL,
  at INTEGER NOT NULL,
  tickets INTEGER NOT NULL) STRICT;
CREATE INDEX order_corrections_by_order ON order_corrections (order_id);
CREATE TABLE departure_messages (
  message_no INTEGER PRIMARY KEY,
  departure TEXT NOT NULL,
  staff INTEGER NOT NULL,
  at INTEGER NOT NULL,
  request BLOB NOT NULL,        -- hash of the idempotency key
  is_complete INTEGER NOT NULL, -- it is queued for every booking
  text BLOB NOT NULL,           -- encrypted
  UNIQUE (staff, request)) STRICT;
CREATE INDEX departure_messages_by_time ON departure_messages (at);
CREATE TABLE message_bookings (
  message_no INTEGER NOT NULL REFERENCES departure_messages ON DELETE CASCADE,
  booking TEXT NOT NULL,
  PRIMARY KEY (message_no, booking)) STRICT, WITHOUT ROWID;
CREATE INDEX message_bookings_by_booking ON message_bookings (booking);
)sql";

constexpr auto kShopTables = R"sql(
CREATE TABLE shop_color (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  color TEXT NOT NULL) STRICT;  -- #rrggbb
CREATE TABLE shop_images (
  name TEXT PRIMARY KEY,
  file BLOB NOT NULL) STRICT;
CREATE TABLE shop_pages (
  slug TEXT PRIMARY KEY,
  sort_order INTEGER NOT NULL,
  title_zh TEXT NOT NULL,
  title_en TEXT NOT NULL,
  text_zh TEXT NOT NULL,        -- Markdown
  text_en TEXT NOT NULL,
  updated_at INTEGER NOT NULL) STRICT;
)sql";

constexpr auto kWordingTables = R"sql(
CREATE TABLE shop_languages (
  code TEXT PRIMARY KEY,
  sort_order INTEGER NOT NULL) STRICT;
CREATE TABLE rewordings (
  language TEXT NOT NULL,
  name TEXT NOT NULL,           -- the text's key
  text TEXT NOT NULL,
  PRIMARY KEY (language, name)) STRICT;
CREATE TABLE wording_revision (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  revision INTEGER NOT NULL) STRICT;
)sql";

constexpr auto kTenderTables = R"sql(
CREATE TABLE counter_tenders (
  code TEXT PRIMARY KEY,        -- empty: cash
  name TEXT NOT NULL,
  sort_order INTEGER NOT NULL) STRICT;
CREATE TABLE shift_counts (
  shift INTEGER NOT NULL,
  code TEXT NOT NULL,           -- of a tender other than cash
  name TEXT NOT NULL,
  counted INTEGER NOT NULL,
  PRIMARY KEY (shift, code)) STRICT;
)sql";

constexpr auto kTransferAndFeeTables = R"sql(
CREATE TABLE shift_transfers (
  shift INTEGER NOT NULL,
  transfer_no INTEGER NOT NULL,
  at INTEGER NOT NULL,
  amount INTEGER NOT NULL,      -- negative: out of the drawer
  request_key TEXT NOT NULL,    -- Idempotency-Key
  PRIMARY KEY (shift, transfer_no)) STRICT;
CREATE TABLE fee_vouchers (
  booking TEXT NOT NULL,
  voucher INTEGER NOT NULL,
  amount INTEGER NOT NULL,
  attempts INTEGER NOT NULL,    -- those that may have issued it
  PRIMARY KEY (booking, voucher)) STRICT;
)sql";

constexpr auto kVoucherRequestTable = R"sql(
CREATE TABLE voucher_requests (
  request INTEGER PRIMARY KEY,  -- hash of the issuer and the idempotency key
  amount INTEGER NOT NULL,
  until INTEGER NOT NULL) STRICT;
CREATE INDEX voucher_requests_by_end ON voucher_requests (until);
)sql";

constexpr auto kVoucherHandoverTable = R"sql(
CREATE TABLE voucher_handovers (
  voucher INTEGER PRIMARY KEY,
  staff INTEGER NOT NULL,
  at INTEGER NOT NULL) STRICT;
)sql";

constexpr auto kConnectionTable = R"sql(
CREATE TABLE connections (
  section INTEGER PRIMARY KEY,
  settings BLOB NOT NULL) STRICT;  -- JSON, encrypted
)sql";

constexpr auto kDriverTables = R"sql(
CREATE TABLE driver_assignments (
  service TEXT NOT NULL,        -- its base key
  day INTEGER NOT NULL,         -- 0: every day
  driver INTEGER NOT NULL,
  timing TEXT NOT NULL,         -- finds the service again under another key
  PRIMARY KEY (service, day, driver)) STRICT, WITHOUT ROWID;
CREATE INDEX driver_assignments_by_timing ON driver_assignments (day, timing);
CREATE INDEX driver_assignments_by_driver ON driver_assignments (driver, day);
CREATE TABLE no_shows (
  ticket_id TEXT PRIMARY KEY) STRICT, WITHOUT ROWID;
)sql";

constexpr auto kOfflineBoardingTables = R"sql(
CREATE TABLE former_drivers (
  day INTEGER NOT NULL,
  service TEXT NOT NULL,        -- its base key
  driver INTEGER NOT NULL,
  until INTEGER NOT NULL,       -- the last change of drivers before which they were assigned
  PRIMARY KEY (day, service, driver)) STRICT, WITHOUT ROWID;
CREATE TABLE refused_check_ins (
  order_id TEXT NOT NULL,
  ticket INTEGER NOT NULL,      -- its index
  departure TEXT NOT NULL,
  driver INTEGER NOT NULL,
  seen_at INTEGER NOT NULL,
  PRIMARY KEY (order_id, ticket)) STRICT, WITHOUT ROWID;
CREATE INDEX refused_check_ins_by_departure ON refused_check_ins (departure);
)sql";

constexpr auto kLimitAndCountTables = R"sql(
CREATE TABLE role_limits (
  role TEXT NOT NULL,
  currency TEXT NOT NULL,
  goodwill INTEGER,             -- NULL: no limit, like the next two
  waiver INTEGER,
  cash_transfer INTEGER,
  PRIMARY KEY (role, currency)) STRICT;
CREATE TABLE limit_entries (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  status INTEGER NOT NULL,
  staff INTEGER NOT NULL,
  fingerprint INTEGER NOT NULL, -- equal for repeats of a request
  kind INTEGER NOT NULL,
  currency TEXT NOT NULL,
  amount INTEGER NOT NULL,
  beneficiary INTEGER NOT NULL, -- 0: not known
  at INTEGER NOT NULL,
  charged_to INTEGER NOT NULL,  -- whose limit it uses; 0: nobody's
  day INTEGER NOT NULL,         -- on which it does
  attempts INTEGER NOT NULL,    -- those that may have moved the money
  started_at INTEGER,           -- of the first of them
  decided_by INTEGER,
  decided_at INTEGER,
  failure TEXT NOT NULL,        -- an error code
  meaning INTEGER,              -- equal if only the key or the requester differs
  request BLOB) STRICT;         -- JSON, encrypted; NULL within the limit
CREATE INDEX limit_entries_by_fingerprint ON limit_entries (fingerprint, id);
CREATE INDEX limit_entries_by_day ON limit_entries (charged_to, day);
CREATE INDEX limit_entries_by_status ON limit_entries (status, at);
CREATE INDEX limit_entries_listed ON limit_entries (id) WHERE status <> 0;
CREATE TABLE count_corrections (
  id INTEGER PRIMARY KEY AUTOINCREMENT,
  shift INTEGER NOT NULL,
  staff INTEGER NOT NULL,
  at INTEGER NOT NULL,
  currency TEXT NOT NULL,
  was INTEGER NOT NULL,
  counted INTEGER NOT NULL,
  request_key TEXT NOT NULL,    -- Idempotency-Key
  reason BLOB) STRICT;          -- encrypted
CREATE INDEX count_corrections_by_shift ON count_corrections (shift, id);
CREATE TABLE tender_correction_reasons (
  id INTEGER PRIMARY KEY,       -- a hash of the request
  reason BLOB NOT NULL) STRICT; -- encrypted
CREATE INDEX staff_commands_by_seq ON staff_commands (seq);
)sql";

constexpr auto kCompensationTables = R"sql(
CREATE TABLE compensation_schemes (
  version INTEGER PRIMARY KEY,
  since INTEGER NOT NULL,
  terms BLOB NOT NULL) STRICT;
CREATE TABLE delay_causes (
  day INTEGER NOT NULL,
  service INTEGER NOT NULL,
  cause INTEGER NOT NULL,
  PRIMARY KEY (day, service)) STRICT, WITHOUT ROWID;
CREATE TABLE reviewed_departures (
  day INTEGER NOT NULL,
  service INTEGER NOT NULL,
  PRIMARY KEY (day, service)) STRICT, WITHOUT ROWID;
CREATE TABLE compensation_claims (
  claim_no INTEGER PRIMARY KEY,
  booking TEXT NOT NULL UNIQUE,
  at INTEGER NOT NULL,
  earned INTEGER NOT NULL) STRICT;  -- as far as its buyer has been notified or paid
)sql";

constexpr auto kTermsAndPastLoadTables = R"sql(
CREATE TABLE shop_terms (
  version INTEGER PRIMARY KEY,
  title_zh TEXT NOT NULL,
  title_en TEXT NOT NULL,
  text_zh TEXT NOT NULL,
  text_en TEXT NOT NULL,
  published_at INTEGER NOT NULL) STRICT;
CREATE TABLE past_departures (
  day INTEGER PRIMARY KEY,
  departures BLOB NOT NULL) STRICT;  -- see reports/past_departures.cc
CREATE TABLE past_services (
  service INTEGER NOT NULL,
  first_day INTEGER NOT NULL,
  title TEXT NOT NULL,
  form BLOB NOT NULL,
  PRIMARY KEY (service, first_day)) STRICT;
)sql";

constexpr auto kAccountingTables = R"sql(
CREATE TABLE earlier_tax (
  until INTEGER PRIMARY KEY,     -- orders before it have no tax of their own
  terms TEXT NOT NULL,           -- invoices.toml at that time; empty: they had no tax
  country TEXT NOT NULL) STRICT;
CREATE TABLE closed_months (
  month TEXT PRIMARY KEY,        -- 2027-01
  closed_at INTEGER NOT NULL,
  closed_by INTEGER NOT NULL,
  zone TEXT NOT NULL) STRICT;
-- The chart of accounts: that of a closed month, or with an empty month the current one.
CREATE TABLE chart_accounts (
  month TEXT NOT NULL,
  role INTEGER NOT NULL,
  number TEXT NOT NULL,
  PRIMARY KEY (month, role)) STRICT;
CREATE TABLE chart_tax_codes (
  month TEXT NOT NULL,
  country TEXT NOT NULL,
  permille INTEGER NOT NULL,
  code TEXT NOT NULL,
  tax_account TEXT NOT NULL,
  revenue_account TEXT NOT NULL,
  PRIMARY KEY (month, country, permille)) STRICT;
)sql";

constexpr auto kTranslationTable = R"sql(
CREATE TABLE translations (
  language TEXT NOT NULL,
  digest TEXT NOT NULL,         -- of the source, which may be too long for an index
  source TEXT NOT NULL,
  text TEXT NOT NULL,
  PRIMARY KEY (language, digest)) STRICT;
)sql";

// Tickets beyond the 64 that `tickets` has bits for, as ticket_mask::text().
constexpr auto kLargeCorrectionColumn = R"sql(
ALTER TABLE order_corrections ADD COLUMN more_tickets TEXT NOT NULL DEFAULT '';
)sql";

// One row: the latest time of departure for which reminders have been sent.
constexpr auto kReminderTable = R"sql(
CREATE TABLE reminded_until (id INTEGER PRIMARY KEY, at INTEGER NOT NULL) STRICT;
)sql";

// One row while the shop is live and its test sales have been ended.
constexpr auto kWentLiveTable = R"sql(
CREATE TABLE went_live (id INTEGER PRIMARY KEY) STRICT;
)sql";

}  // namespace

store_definition back_office_store() {
  return {
      .name = "back_office.db",
      .postgres_name = "back_office",
      .loss =
          "order notes, cash shifts, closed months, report schedules, and the compensation and "
          "go-live settings",
      .has_personal_data = true,
      .backup = backup_phase::before_journal,
      .migrations = {{1, kBackOfficeTables},
                     {2, kExemptionAndErasureTables},
                     {3, kShopTables},
                     {4, kTenderTables},
                     {5, kWordingTables},
                     {6, kVoucherRequestTable},
                     {7, kConnectionTable},
                     {8, kDriverTables},
                     {9, kCorrectionAndMessageTables},
                     {10, kTransferAndFeeTables},
                     {11, kOfflineBoardingTables},
                     {12, kLimitAndCountTables},
                     {13, kCompensationTables},
                     {14, kTermsAndPastLoadTables},
                     {15, kAccountingTables},
                     {16, kTranslationTable},
                     {17, kLargeCorrectionColumn},
                     {18, kReminderTable},
                     {19, kWentLiveTable},
                     {20, kVoucherHandoverTable}},
      .additive_migrations = {{3, 20},
                              {9, 20},
                              {11, 20},
                              {12, 20},
                              {13, 20},
                              {14, 20},
                              {15, 20},
                              {16, 20},
                              {17, 20},
                              {18, 20},
                              {19, 20}},
      .key = [](key_ring const& keys) { return hmac_sha256(keys.outbox, bytes_of("staff notes")); },
      .encrypted = {{"order_notes", "text", "'order_notes.text'", "note_no"},
                    {"connections", "settings", "'connections.settings'", "section"},
                    {"departure_messages", "text", "'departure_messages.text'", "message_no"},
                    {"cash_shifts", "note", "'cash_shifts.note'", "id"},
                    {"count_corrections", "reason", "'count_corrections.reason'", "id"},
                    {"tender_correction_reasons", "reason", "'tender_correction_reasons.reason'",
                     "id"},
                    {"limit_entries", "request", "'limit_entries.request'", "id"},
                    {"report_schedules", "details", "'report_schedules.details'", "schedule_no"},
                    {"pending_erasures", "email", "'pending_erasures.email'", "account"}},
      .plain_blobs = {"departure_messages.request", "order_notes.request", "order_resends.request",
                      "shop_images.file", "past_departures.departures", "past_services.form",
                      "compensation_schemes.terms"},
      .expiring = {"departure_messages", "order_corrections", "no_shows", "order_notes",
                   "order_resends", "refused_check_ins", "staff_commands", "limit_entries",
                   "compensation_claims"},
      .exempt = {
          {"the cash reconciliation of a past day needs its shifts",
           {"cash_shifts", "count_corrections", "shift_counts", "shift_transfers",
            "tender_correction_reasons"}},
          {"an order needs the terms that it accepted", {"shop_terms"}},
          {"the load of a past day never changes", {"past_departures", "past_services"}},
          {"the export of a past month must stay the same",
           {"chart_accounts", "chart_tax_codes", "closed_months", "earlier_tax"}},
          {"a fee is given back only once, however old its booking", {"fee_vouchers"}},
          {"one row for each change of settings by staff", {"settings_history"}},
          {"at most one row for each language and built-in text",
           {"rewordings", "shop_languages", "wording_revision"}},
          {"one row", {"reminded_until", "went_live"}},
          {"at most 10,000 rows for each language", {"translations"}},
          {"those of single days are deleted after a year", {"driver_assignments"}},
          {"those of past days are deleted at the next assignment", {"former_drivers"}},
          {"one row for each role that was given limits", {"role_limits"}},
          {"a claim needs the terms and causes of its time",
           {"compensation_schemes", "delay_causes"}},
          {"those older than a week are deleted at the next review", {"reviewed_departures"}},
          {"they stop a code from being shown twice", {"voucher_handovers"}},
          {"deleted with their message", {"message_bookings"}},
          {"deleted when they end", {"pending_erasures", "risk_exemptions", "voucher_requests"}},
          {"configuration",
           {"connections", "counter_tenders", "report_schedules", "settings_seen", "shop_color",
            "shop_images", "shop_pages"}}}};
}

back_office_db::back_office_db(std::filesystem::path const& data_folder)
    : db_{open_store(data_folder, back_office_store())} {}

}  // namespace chepiao
