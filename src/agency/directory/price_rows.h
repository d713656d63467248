#pragma once

#include "agency/directory/price_rule.h"
#include "agency/directory/setting.h"
#include "platform/db/sql.h"

// What tasks cost and what is set, in agency.db. One thread at a time; throws sql::error,
// corrupt_bytes.

namespace chepiao::offices {

price_book load_prices(sql::connection&);
void store(sql::connection&, price_rule const&);
void erase_price(sql::connection&, std::uint64_t number);

// Keys of other releases are left alone, and so are values that this one would refuse.
setting_book load_settings(sql::connection&);
void store(sql::connection&, setting, scope const&, set_value const&);
void erase_setting(sql::connection&, setting, scope const&);

// A new file says that everything is free: an operator sees what to change.
inline constexpr auto kPriceTables = R"sql(
CREATE TABLE price_rules (
  number   INTEGER PRIMARY KEY,
  account  INTEGER NOT NULL,
  scope    TEXT    NOT NULL,
  office   TEXT    REFERENCES offices,
  type     INTEGER,
  charged  INTEGER NOT NULL,
  since    INTEGER,
  until    INTEGER
) STRICT;
CREATE TABLE price_tiers (
  rule    INTEGER NOT NULL REFERENCES price_rules ON DELETE CASCADE,
  volume  INTEGER NOT NULL,
  fee     INTEGER NOT NULL,
  PRIMARY KEY (rule, volume)
) STRICT, WITHOUT ROWID;
CREATE TABLE settings (
  key         TEXT    NOT NULL,
  scope       TEXT    NOT NULL,
  value       TEXT    NOT NULL,
  changed_by  INTEGER NOT NULL,
  changed_at  INTEGER NOT NULL,
  PRIMARY KEY (key, scope)
) STRICT, WITHOUT ROWID;
INSERT INTO price_rules (number, account, scope, charged) VALUES (1, 0, '/', 2);
INSERT INTO numbers (kind, last) VALUES ('price rule', 1);
)sql";

}  // namespace chepiao::offices
