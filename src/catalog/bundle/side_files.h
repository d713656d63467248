#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao {

// A text of a bundle that a feed of any format may bring as a file.
struct side_file {
  std::string_view name;
  std::string catalog_bundle::* text;
  std::string_view error_code;  // of a file that cannot be read
};

inline constexpr auto kSideFiles = std::to_array<side_file>({
    {"quotas.toml", &catalog_bundle::quotas, "bad_quotas"},
    {"forecasts.csv", &catalog_bundle::forecasts, "bad_forecasts"},
    {"transfer_times.csv", &catalog_bundle::transfer_times, "bad_transfer_times"},
    {"sale_times.csv", &catalog_bundle::sale_times, "bad_sale_times"},
    {"invoices.toml", &catalog_bundle::invoice_terms, "bad_invoice_terms"},
    {"selling.toml", &catalog_bundle::settings, "bad_settings"},
    {"products.toml", &catalog_bundle::products, "bad_products"},
    {"preset.toml", &catalog_bundle::preset, "bad_settings"},
});

// The file of one of the texts that rules.toml adds to, counted from 1.
inline std::string base_rules_name(std::size_t number) {
  return "rules_base_" + std::to_string(number) + ".toml";
}

}  // namespace chepiao
