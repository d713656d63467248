#pragma once

#include <string>

#include "back_office/records/back_office_db.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/earlier_tax.h"

namespace chepiao::accounting {

// What the books need beside the journal. Each part is stored once, in back_office.db, and never
// changes. The functions block, and throw sql::error.
struct books_basis {
  earlier_tax earlier{};
  std::string zone{};  // that of the first closed month; empty until then: the catalog's
};

books_basis read_books_basis(sql::connection& back_office);
books_basis read_books_basis(back_office_db&);

// Stores the catalog's rates for the orders before `now`, unless that was done before.
void fix_earlier_tax(back_office_db&, catalog_snapshot const&, bool has_history, instant now);

}  // namespace chepiao::accounting
