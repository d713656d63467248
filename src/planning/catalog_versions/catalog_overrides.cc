#include "planning/catalog_versions/catalog_overrides.h"

namespace chepiao {

std::vector<std::string> catalog_overrides::names() const {
  auto out = std::vector<std::string>{};
  auto const add_if = [&out](bool is_set, char const* part) {
    if (is_set) {
      out.emplace_back(part);
    }
  };
  add_if(quotas.has_value(), "quotas");
  add_if(transfer_times.has_value(), "transfer_times");
  add_if(sale_times.has_value(), "sale_times");
  add_if(invoice_terms.has_value(), "invoice_terms");
  for (auto const& name : settings.names()) {
    out.push_back("settings." + name);
  }
  return out;
}

}  // namespace chepiao
