#pragma once

#include <array>
#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"
#include "platform/base/ids.h"
#include "platform/base/io.h"

// A catalog bundle as files in a folder: timetable.bin, tariff.bin, rules.bin, and one file for
// each text that is not empty.

namespace chepiao {

struct bundle_text {
  std::string_view part;  // as in catalog_problem
  std::string_view file;
  std::string catalog_bundle::* text;
  bool is_shown = true;  // in the API and in differences
};

inline constexpr auto kBundleTexts = std::to_array<bundle_text>({
    {"formations", "formations.toml", &catalog_bundle::formations},
    {"quotas", "quotas.toml", &catalog_bundle::quotas},
    {"forecasts", "forecasts.csv", &catalog_bundle::forecasts},
    {"transfer_times", "transfer_times.csv", &catalog_bundle::transfer_times},
    {"sale_times", "sale_times.csv", &catalog_bundle::sale_times},
    {"invoice_terms", "invoices.toml", &catalog_bundle::invoice_terms},
    {"settings", "selling.toml", &catalog_bundle::settings},
    {"products", "products.toml", &catalog_bundle::products},
    {"preset", "preset.toml", &catalog_bundle::preset},
    {"source", "source.json", &catalog_bundle::source, false},
    {"source_values", "source_values.json", &catalog_bundle::source_values, false},
});

struct bundle_file {
  std::string name;
  std::vector<std::byte> bytes;
};

// The name of every file that a bundle can have, in a fixed order.
std::vector<std::string> bundle_file_names();

// In the order of bundle_file_names().
std::vector<bundle_file> encode_bundle(catalog_bundle const&);
std::vector<std::byte> encode_tariff(tariff const&);

// The same for a bundle's files in memory and on disk.
digest256 bundle_digest(std::vector<bundle_file> const&);
digest256 bundle_digest(io&, std::filesystem::path const& folder);

// Each file is written atomically and durably; the folder as a whole is not. Throws
// std::system_error.
void save_bundle(io&, std::filesystem::path const& folder, catalog_bundle const&);

// Throws corrupt_bytes when a file is missing or damaged, and std::system_error.
catalog_bundle load_bundle(io&, std::filesystem::path const& folder);

}  // namespace chepiao
