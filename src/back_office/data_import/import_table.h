#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "back_office/data_import/import_file.h"
#include "catalog/fare/products.h"
#include "catalog/feed/table_reader.h"
#include "identity/accounts/identity.h"

namespace chepiao::data_import {

// A cursor over the rows of an import, with typed cells. A cell that cannot be read is reported as
// a problem, and gives nothing. Throws unusable_feed.
class import_table {
 public:
  // Reports missing columns. The file and the result outlive it.
  import_table(import_kind, std::string_view file, import_result&);

  bool next();  // reports malformed rows, and skips them
  std::uint64_t line() const { return reader_.line(); }
  bool has_problem() const { return has_problem_; }  // in this row
  std::nullopt_t report(refusal_id, std::string_view column);
  void add_to_sample(sample_row);  // this row, unless the sample is full

  std::string_view text(std::string_view column) const;  // may be empty
  std::optional<std::string_view> required(std::string_view column);
  // An old reference or code.
  std::optional<std::string> reference(std::string_view column);
  std::optional<service_day> date(std::string_view column);
  // With or without the sign or code of this currency.
  std::optional<minor_units> amount(std::string_view column, currency);
  // From `email`, `phone` and `language`, in normal form. Each may be empty.
  guest_contact contact();
  // From `name`, `passenger_type`, `document_type` and `document_number`.
  std::optional<traveller> passenger(import_services const&);

 private:
  text_source source_;
  import_report report_;
  table_reader reader_;
  import_result& result_;
  std::map<std::string_view, std::size_t> positions_;  // of the columns that the file has
  bool has_problem_ = false;
};

// Whether the text is one of the names, whatever its case and accents.
bool is_called(std::string_view text, std::initializer_list<std::string_view> names);
// By its code or its name. Null if there is none.
product const* product_called(product_book const&, product_kind, std::string_view text);

}  // namespace chepiao::data_import
