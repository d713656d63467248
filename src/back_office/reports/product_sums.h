#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "back_office/reporting/sum_table.h"
#include "back_office/reports/day_sums.h"
#include "back_office/reports/sold_products.h"

namespace chepiao::reports {

inline constexpr auto kProductSchema = R"sql(
CREATE TABLE product_days (
  currency   TEXT    NOT NULL,
  day        INTEGER NOT NULL,
  channel    INTEGER NOT NULL,
  method     INTEGER NOT NULL,
  kind       INTEGER NOT NULL,
  product    TEXT    NOT NULL,  -- empty: the standard fare
  passenger  TEXT    NOT NULL,  -- the code of a type; empty for a gift card
  units      INTEGER NOT NULL,
  amount     INTEGER NOT NULL,
  PRIMARY KEY (currency, day, channel, method, kind, product, passenger)
) STRICT, WITHOUT ROWID;
-- The names under which each product and passenger type was last ordered.
CREATE TABLE report_names (
  is_passenger  INTEGER NOT NULL,
  code          TEXT    NOT NULL,
  name_zh       TEXT    NOT NULL,
  name_en       TEXT    NOT NULL,
  PRIMARY KEY (is_passenger, code)
) STRICT, WITHOUT ROWID;
)sql";

bool has_sold_passes(sql::connection& reporting);

// The part of the fold that sums by product and passenger type.
class product_sums {
 public:
  explicit product_sums(sql::connection&);

  // These two also record the names.
  sold_products split(held_ticket const&);
  sold_products split(card_terms const&);
  // `sign` is 1 for a sale, and -1 for what is given back.
  void add(service_day, sales_key const&, sold_products const&, int sign);
  // Lowers the amounts, and not the units.
  void deduct(service_day, sales_key const&, sold_products const&);
  void flush();

 private:
  std::string product_code(coded_name const&);
  std::string passenger_code(passenger_type, coded_name const&);

  sum_table<2,
            currency,
            std::int32_t,
            sales_channel,
            payment_method,
            sold_kind,
            std::string,
            std::string>
      days_;
  sql::statement put_name_;
  std::map<std::pair<bool, std::string>, coded_name> pending_names_;
};

}  // namespace chepiao::reports
