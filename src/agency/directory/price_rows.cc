#include "agency/directory/price_rows.h"

#include <map>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::offices {
namespace {

static_assert(std::to_underlying(charging::free) == 2, "the first rule of a new file");

std::map<std::uint64_t, std::vector<price_tier>> load_tiers(sql::connection& db) {
  auto out = std::map<std::uint64_t, std::vector<price_tier>>{};
  auto rows = db.prepare("SELECT rule, volume, fee FROM price_tiers ORDER BY rule, volume");
  while (rows.step()) {
    out[value_at<std::uint64_t>(rows, 0)].push_back(
        {.from = value_at<std::uint64_t>(rows, 1), .fee = value_at<agency::fine_units>(rows, 2)});
  }
  return out;
}

}  // namespace

price_book load_prices(sql::connection& db) {
  auto tiers = load_tiers(db);
  auto out = std::vector<price_rule>{};
  auto rows = db.prepare(
      "SELECT number, account, scope, office, type, charged, since, until FROM price_rules"
      " ORDER BY number");
  while (rows.step()) {
    auto const number = value_at<std::uint64_t>(rows, 0);
    auto const where = scope::parse(rows.text(2));
    if (!where) {
      throw corrupt_bytes{"agency.db has a price for a scope that cannot be"};
    }
    out.push_back(
        {.number = number,
         .user = value_at<account_id>(rows, 1),
         .where = *where,
         .office = rows.is_null(3) ? std::nullopt : agency::office_no::parse(rows.text(3)),
         .type =
             rows.is_null(4) ? std::nullopt : std::optional{value_at<agency::task_type>(rows, 4)},
         .charged = value_at<charging>(rows, 5),
         .tiers = std::move(tiers[number]),
         .from = value_at<std::optional<instant>>(rows, 6),
         .until = value_at<std::optional<instant>>(rows, 7)});
  }
  return price_book{std::move(out)};
}

void store(sql::connection& db, price_rule const& r) {
  erase_price(db, r.number);
  run_once(db,
           "INSERT INTO price_rules (number, account, scope, office, type, charged, since, until)"
           " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
           r.number, r.user, r.where.text(),
           r.office ? std::optional{r.office->text()} : std::nullopt, r.type, r.charged, r.from,
           r.until);
  for (auto const& tier : r.tiers) {
    run_once(db, "INSERT INTO price_tiers (rule, volume, fee) VALUES (?, ?, ?)", r.number,
             tier.from, tier.fee);
  }
}

void erase_price(sql::connection& db, std::uint64_t number) {
  run_once(db, "DELETE FROM price_rules WHERE number = ?", number);
}

setting_book load_settings(sql::connection& db) {
  auto out = setting_book{};
  auto rows = db.prepare("SELECT key, scope, value, changed_by, changed_at FROM settings");
  while (rows.step()) {
    auto const what = setting_named(rows.text(0));
    auto const value = what ? value_in(*what, rows.text(2)) : std::nullopt;
    if (value) {
      out.values.at(std::to_underlying(*what))
          .emplace(value_at<std::string>(rows, 1), set_value{.value = *value,
                                                             .by = value_at<account_id>(rows, 3),
                                                             .at = value_at<instant>(rows, 4)});
    }
  }
  return out;
}

void store(sql::connection& db, setting what, scope const& where, set_value const& value) {
  run_once(db,
           "INSERT OR REPLACE INTO settings (key, scope, value, changed_by, changed_at)"
           " VALUES (?, ?, ?, ?, ?)",
           row_of(what).key, where.text(), text_of(what, value.value), value.by, value.at);
}

void erase_setting(sql::connection& db, setting what, scope const& where) {
  run_once(db, "DELETE FROM settings WHERE key = ? AND scope = ?", row_of(what).key, where.text());
}

}  // namespace chepiao::offices
