#include "planning/catalog_versions/bundle_files.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include <spdlog/spdlog.h>

#include "catalog/fare/gtfs_fare_upgrade.h"
#include "catalog/timetable/store_file.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

constexpr auto kBundleFileBytesMax = std::uint64_t{1} << 30U;

// Collects what the savers of the timetable, tariff and rulebook write.
class file_collector final : public io {
 public:
  void write_atomic(std::filesystem::path const& path, std::span<std::byte const> bytes) override {
    files.push_back({.name = path.filename().string(), .bytes = {bytes.begin(), bytes.end()}});
  }
  std::optional<std::vector<std::byte>> read(std::filesystem::path const&, std::uint64_t) override {
    return std::nullopt;
  }
  std::vector<std::string> list(std::filesystem::path const&) override { return {}; }
  void remove(std::filesystem::path const&) override {}
  void create_folders(std::filesystem::path const&) override {}

  std::vector<bundle_file> files;
};

void add_to_digest(sha256& digest, std::string_view name, std::span<std::byte const> bytes) {
  digest.update(name).update("\n").update(sha256_of(bytes));
}

}  // namespace

std::vector<std::string> bundle_file_names() {
  auto names = std::vector<std::string>{"timetable.bin", "tariff.bin", "rules.bin"};
  for (auto const& each : kBundleTexts) {
    names.emplace_back(each.file);
  }
  return names;
}

std::vector<bundle_file> encode_bundle(catalog_bundle const& bundle) {
  auto out = file_collector{};
  save_timetable(out, {}, *bundle.schedule);
  save_tariff(out, {}, *bundle.prices);
  save_rulebook(out, {}, *bundle.rules);
  for (auto const& each : kBundleTexts) {
    if (auto const& text = bundle.*each.text; !text.empty()) {
      out.write_atomic(each.file, bytes_of(text));
    }
  }
  return std::move(out.files);
}

std::vector<std::byte> encode_tariff(tariff const& prices) {
  auto out = file_collector{};
  save_tariff(out, {}, prices);
  return std::move(out.files.front().bytes);
}

digest256 bundle_digest(std::vector<bundle_file> const& files) {
  auto digest = sha256{};
  for (auto const& each : files) {
    add_to_digest(digest, each.name, each.bytes);
  }
  return digest.finish();
}

digest256 bundle_digest(io& files, std::filesystem::path const& folder) {
  auto digest = sha256{};
  for (auto const& name : bundle_file_names()) {
    if (auto const bytes = files.read(folder / name, kBundleFileBytesMax)) {
      add_to_digest(digest, name, *bytes);
    }
  }
  return digest.finish();
}

void save_bundle(io& files, std::filesystem::path const& folder, catalog_bundle const& bundle) {
  files.create_folders(folder);
  for (auto const& each : encode_bundle(bundle)) {
    files.write_atomic(folder / each.name, each.bytes);
  }
  for (auto const& each : kBundleTexts) {
    if ((bundle.*each.text).empty()) {
      files.remove(folder / each.file);
    }
  }
}

catalog_bundle load_bundle(io& files, std::filesystem::path const& folder) {
  auto schedule = load_timetable(files, folder);
  auto prices = load_tariff(files, folder);
  if (!schedule || !prices) {
    throw corrupt_bytes{folder.string() + ": a file is missing"};
  }
  if (upgrade_gtfs_fares(*prices, *schedule)) {
    spdlog::warn(
        "the GTFS fares in {} were imported with two decimals and have been converted; import the "
        "feed again to add any fares that were rejected as bad_price",
        schedule->money.text());
  }
  auto rules = load_rulebook(files, folder);
  if (!rules) {
    rules = rulebook::built_in();
  }
  rules->bind(*schedule);
  auto bundle = catalog_bundle{.schedule = std::make_shared<timetable const>(*std::move(schedule)),
                               .prices = std::make_shared<tariff const>(*std::move(prices)),
                               .rules = std::make_shared<rulebook const>(*std::move(rules))};
  for (auto const& each : kBundleTexts) {
    if (auto const bytes = files.read(folder / each.file, kBundleFileBytesMax)) {
      bundle.*each.text = chars_of(*bytes);
    }
  }
  return bundle;
}

}  // namespace chepiao
