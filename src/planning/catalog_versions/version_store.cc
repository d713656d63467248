#include "planning/catalog_versions/version_store.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/version_file.h"
#include "platform/base/bytes.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

constexpr auto kMetadataFile = "version.json";
constexpr auto kMetadataBytesMax = std::uint64_t{64} << 10U;

std::string folder_name(catalog_version number) {
  return std::to_string(std::to_underlying(number));
}

// 0 for anything but a version's number.
catalog_version number_in(std::string_view text) {
  auto number = std::uint32_t{0};
  std::from_chars(text.data(), text.data() + text.size(), number);
  return catalog_version{std::to_string(number) == text ? number : 0};
}

instant modified_at(std::filesystem::path const& file) {
  return std::chrono::floor<milliseconds>(std::chrono::file_clock::to_sys(last_write_time(file)));
}

// False also where the file system has no hard links.
bool link_if_same(io& files,
                  bundle_file const& wanted,
                  std::filesystem::path const& existing,
                  std::filesystem::path const& link) {
  auto error = std::error_code{};
  if (file_size(existing, error) != wanted.bytes.size() || error ||
      files.read(existing, wanted.bytes.size()) != wanted.bytes) {
    return false;
  }
  create_hard_link(existing, link, error);
  return !error;
}

}  // namespace

version_store::version_store(io& files, std::filesystem::path const& data_folder)
    : files_{files}, root_{data_folder / kFolder} {}

std::filesystem::path version_store::folder_of(catalog_version number) const {
  return root_ / folder_name(number);
}

bool version_store::has_metadata(catalog_version number) const {
  return exists(folder_of(number) / kMetadataFile);
}

catalog_version version_store::current() const {
  auto const bytes = files_.read(root_ / "current", 32);
  if (!bytes) {
    return {};
  }
  auto const number = number_in(chars_of(*bytes));
  if (number == catalog_version{}) {
    throw corrupt_bytes{"catalogue/current: not a number"};
  }
  return number;
}

std::vector<catalog_version> version_store::folders() const {
  auto found = std::vector<catalog_version>{};
  if (!exists(root_)) {
    return found;
  }
  for (auto const& entry : std::filesystem::directory_iterator{root_}) {
    if (auto const number = number_in(entry.path().filename().string());
        number != catalog_version{}) {
      found.push_back(number);
    }
  }
  std::ranges::sort(found, std::ranges::greater{});
  return found;
}

std::vector<catalog_version> version_store::numbers() const {
  auto const newest = current();
  auto kept = folders();
  std::erase_if(kept, [&](catalog_version number) {
    return number > newest || (number < newest && !has_metadata(number));
  });
  return kept;
}

std::vector<version_info> version_store::list() const {
  auto out = std::vector<version_info>{};
  for (auto const number : numbers()) {
    try {
      if (auto found = info(number)) {
        out.push_back(*std::move(found));
      }
    } catch (corrupt_bytes const&) {
      continue;  // `chepiao verify` reports it
    }
  }
  return out;
}

std::optional<version_info> version_store::info(catalog_version number) const {
  auto const newest = current();
  if (number == catalog_version{} || number > newest) {
    return std::nullopt;
  }
  auto const folder = folder_of(number);
  if (auto const bytes = files_.read(folder / kMetadataFile, kMetadataBytesMax)) {
    auto found = decode_version_file(chars_of(*bytes));
    if (!found || found->number != number) {
      throw corrupt_bytes{(folder / kMetadataFile).string() + " is damaged"};
    }
    return found;
  }
  if (number != newest) {
    return std::nullopt;
  }
  // Release 0.1.0 wrote no metadata. Reading must not need room on the disk, so add() writes it.
  if (!exists(folder / "timetable.bin")) {
    throw corrupt_bytes{folder.string() + ": a file is missing"};
  }
  return version_info{.number = number,
                      .digest = bundle_digest(files_, folder),
                      .created_at = modified_at(folder / "timetable.bin"),
                      .origin = {.source = version_source::upgrade}};
}

bool version_store::is_intact(version_info const& version) const {
  return bundle_digest(files_, folder_of(version.number)) == version.digest;
}

std::optional<stored_version> version_store::load(catalog_version number) const {
  auto found = info(number);
  if (!found) {
    return std::nullopt;
  }
  auto content = load_bundle(files_, folder_of(number));
  if (!is_intact(*found)) {
    throw corrupt_bytes{folder_of(number).string() + ": a file was changed or is missing"};
  }
  return stored_version{.info = *std::move(found), .content = std::move(content)};
}

void version_store::write_files(catalog_bundle const& content, version_info& version) {
  auto const folder = folder_of(version.number);
  auto const encoded = encode_bundle(content);
  version.digest = bundle_digest(encoded);
  files_.create_folders(folder);
  for (auto const& each : encoded) {
    if (!link_if_same(files_, each, folder_of(version.parent) / each.name, folder / each.name)) {
      files_.write_atomic(folder / each.name, each.bytes);
    }
  }
  // This write flushes the folder, and with it the links.
  files_.write_atomic(folder / kMetadataFile, bytes_of(encode_version_file(version)));
}

version_info version_store::add(catalog_bundle const& content, version_info version) {
  auto const before = current();
  revert_to(before);
  if (before != catalog_version{} && !has_metadata(before)) {
    files_.write_atomic(folder_of(before) / kMetadataFile,
                        bytes_of(encode_version_file(info(before).value())));
  }
  version.number = std::max(version.number, catalog_version{std::to_underlying(before) + 1});
  try {
    write_files(content, version);
  } catch (std::system_error const&) {  // usually a full disk, which the files would keep full
    auto ignored = std::error_code{};
    remove_all(folder_of(version.number), ignored);
    throw;
  }
  set_current(version.number);
  return version;
}

void version_store::set_current(catalog_version number) {
  if (number == catalog_version{}) {
    files_.remove(root_ / "current");
  } else {
    files_.write_atomic(root_ / "current", bytes_of(folder_name(number)));
  }
}

void version_store::revert_to(catalog_version number) {
  if (current() != number) {
    set_current(number);
  }
  for (auto const each : folders()) {
    if (each > number) {
      remove(each);
    }
  }
}

// The metadata goes first, so that a folder that is half removed is not a version.
void version_store::remove(catalog_version number) {
  files_.remove(folder_of(number) / kMetadataFile);
  remove_all(folder_of(number));
}

void version_store::prune(catalog_version keep) {
  auto kept = numbers();
  auto automatic = std::vector<catalog_version>{};
  for (auto const& each : list()) {
    if (is_automatic(each.origin.source)) {
      automatic.push_back(each.number);
      std::erase(kept, each.number);
    }
  }
  kept.resize(std::min(kept.size(), kKeptMax));
  automatic.resize(std::min(automatic.size(), kAutomaticKeptMax));
  kept.insert(kept.end(), automatic.begin(), automatic.end());
  kept.push_back(keep);
  for (auto const each : folders()) {
    if (std::ranges::find(kept, each) == kept.end()) {
      remove(each);
    }
  }
}

catalog_version kept_ancestor(version_info const& version, std::span<version_info const> kept) {
  auto const found = std::ranges::find_if(
      kept, [&](version_info const& each) { return each.number <= version.parent; });
  return found == kept.end() ? catalog_version{} : found->number;
}

}  // namespace chepiao
