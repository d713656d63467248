#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/bundle/presets.h"
#include "catalog/routing/change_rules.h"
#include "planning/catalog_versions/catalog_problem.h"
#include "sales/command/sale_limits.h"

namespace chepiao {

// The values of selling.toml, or of the flags of `chepiao serve` with the same names. A setting
// that is absent has its default.
class selling_settings {
 public:
  // Adds a problem for each setting that is unknown or invalid, and for a syntax error.
  static selling_settings parse(std::string_view toml, std::vector<catalog_problem>& problems);
  // The defaults that differ from those of sale_limits and change_rules.
  static selling_settings of(catalog_preset const&);

  // Both throw std::invalid_argument for an unknown name or a value that is not allowed.
  void set(std::string_view name, std::int64_t number);
  void set(std::string_view name, std::string_view choice);

  void apply_to(sale_limits&, change_rules&) const;
  std::vector<std::string> names() const;

 private:
  std::map<std::string, std::int64_t, std::less<>> values_;  // of a choice, its index
};

}  // namespace chepiao
