#pragma once

#include <exception>
#include <string>
#include <utility>

#include "catalog/feed/import_report.h"
#include "platform/text/toml_reader.h"

namespace chepiao {

// A TOML file of the catalog. Its errors are unusable_feed with `code`, such as "bad_rules", and a
// message that names the file, the line and the reason.
inline toml_file catalog_toml(std::string name, std::string code) {
  return {.name = std::move(name),
          .dialect = {.syntax_error = "{file}, line {line}: {reason}",
                      .error = "{file}, line {table_line}, {table}: {reason}",
                      .allows_empty_items = false},
          .make_error = [code = std::move(code)](std::string const& message) {
            return std::make_exception_ptr(unusable_feed{code, message});
          }};
}

}  // namespace chepiao
