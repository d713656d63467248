#include "back_office/accounting/books_basis.h"

#include "platform/db/values.h"
#include "retail/documents/invoice_terms.h"

namespace chepiao::accounting {

books_basis read_books_basis(sql::connection& back_office) {
  auto out = books_basis{};
  if (auto row = back_office.prepare("SELECT until, terms, country FROM earlier_tax");
      row.step() && !row.text(1).empty()) {
    read_row(row, out.earlier.until);
    out.earlier.rules = invoice_terms::parse(row.text(1), "invoices.toml").taxes;
    out.earlier.rules.home = row.text(2);
  }
  if (auto row = back_office.prepare("SELECT zone FROM closed_months ORDER BY month LIMIT 1");
      row.step()) {
    read_row(row, out.zone);
  }
  return out;
}

books_basis read_books_basis(back_office_db& records) {
  return records.read([](sql::connection& db) { return read_books_basis(db); });
}

void fix_earlier_tax(back_office_db& records,
                     catalog_snapshot const& catalog,
                     bool has_history,
                     instant now) {
  auto const is_fixed = [](sql::connection& db) {
    return db.prepare("SELECT 1 FROM earlier_tax").step();
  };
  if (records.read(is_fixed)) return;
  auto const is_taxed = has_history && !catalog.taxes.rates.empty();
  records.write([&](sql::connection& db) {
    run_once(db, "INSERT INTO earlier_tax VALUES (?, ?, ?)", now,
             is_taxed ? catalog.content.invoice_terms : std::string{}, catalog.taxes.home);
  });
}

}  // namespace chepiao::accounting
