#include "server/storage/file_transfer.h"

#include <algorithm>
#include <optional>
#include <set>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <sys/stat.h>

#include "platform/base/bytes.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

constexpr auto kMirroredBytesMax = std::uint64_t{1} << 32U;
constexpr auto kCatalogTree = std::string_view{"catalogue/"};
constexpr auto kScreensTree = std::string_view{"agency/screens/"};

bool is_loose_store(store_definition const& s) {
  return s.kind == store_kind::key_file || s.kind == store_kind::optional_file;
}

// The key ring is not among them: it is encrypted already, and these need it.
bool is_private_key(std::string_view name) {
  return name.ends_with(".key") && !name.contains('/');
}

cipher file_cipher(std::filesystem::path const& folder, rng& random) {
  auto disk = system_io{};
  auto keys = load_keys(disk, folder / "identity.key").ciphers;
  for (auto& key : keys) {
    key = hmac_sha256(key, bytes_of("chepiao file mirror 1"));
  }
  return cipher{std::move(keys), random};
}

// A reader takes version.json to mean that the version is whole, and `current` that it exists.
// Private keys are opened with the key ring.
int download_rank(std::string_view name) {
  if (is_private_key(name)) {
    return 3;
  }
  if (name == "catalogue/current") {
    return 2;
  }
  return name.ends_with(".json") ? 1 : 0;
}

std::optional<digest256> local_digest(std::filesystem::path const& file,
                                      digest_cache const& before,
                                      digest_cache& seen) {
  struct stat info{};
  if (::stat(file.c_str(), &info) != 0) {
    return std::nullopt;
  }
  auto const identity = digest_cache::key_type{
      info.st_ino, info.st_size, info.st_ctim.tv_sec * 1'000'000'000 + info.st_ctim.tv_nsec};
  for (auto const* const cache : {&before, &std::as_const(seen)}) {
    if (auto const found = cache->find(identity); found != cache->end()) {
      return seen.emplace(*found).first->second;
    }
  }
  auto const bytes = system_io{}.read(file, kMirroredBytesMax);
  return bytes ? std::optional{seen[identity] = sha256_of(*bytes)} : std::nullopt;
}

bool replace_with_link(std::filesystem::path const& existing, std::filesystem::path const& file) {
  auto const temporary = std::filesystem::path{file} += ".tmp";
  auto error = std::error_code{};
  std::filesystem::remove(temporary);
  create_hard_link(existing, temporary, error);
  if (!error) {
    std::filesystem::rename(temporary, file);
  }
  return !error;
}

// It may be the operator's only copy of an edit.
void set_aside_operator_file(std::filesystem::path const& folder, std::string const& name) {
  if (is_operator_file(name) && exists(folder / name)) {
    std::filesystem::rename(folder / name, folder / (name + ".ignored"));
    spdlog::warn("{0} differs from the database's and is now {0}.ignored; see `chepiao files`",
                 name);
  }
}

void remove_local_file(std::filesystem::path const& folder, std::string const& name) {
  set_aside_operator_file(folder, name);
  std::filesystem::remove(folder / name);
  auto not_empty = std::error_code{};
  for (auto parent = std::filesystem::path{name}.parent_path();
       name.starts_with(kCatalogTree) && parent.has_parent_path() && !not_empty;
       parent = parent.parent_path()) {
    std::filesystem::remove(folder / parent, not_empty);
  }
}

}  // namespace

bool is_mirrored(std::string_view name) {
  if (name.starts_with(kCatalogTree) || name.starts_with(kScreensTree)) {
    return !name.ends_with(".tmp") && !name.contains("/../");
  }
  return name == kKeyRingFile || std::ranges::any_of(all_stores(), [&](store_definition const& s) {
           return is_loose_store(s) && s.name == name;
         });
}

bool is_operator_file(std::string_view name) {
  return name == "quotas.toml" || name == "invoices.toml";
}

std::string_view version_folder_of(std::string_view name) {
  auto const end = name.find('/', kCatalogTree.size());
  auto const is_version = name.starts_with(kCatalogTree) && end != std::string_view::npos &&
                          is_digit(name[kCatalogTree.size()]);
  return is_version ? name.substr(0, end) : std::string_view{};
}

std::vector<std::string> mirrored_files(std::filesystem::path const& folder) {
  auto out = system_io{}.list(folder);
  for (auto const tree : {kCatalogTree, kScreensTree}) {
    if (!exists(folder / tree)) {
      continue;
    }
    for (auto const& each : std::filesystem::recursive_directory_iterator{folder / tree}) {
      if (each.is_regular_file()) {
        out.push_back(each.path().lexically_relative(folder).string());
      }
    }
  }
  std::erase_if(out, [](std::string const& name) { return !is_mirrored(name); });
  std::ranges::sort(out);
  return out;
}

void upload_file(file_table& table,
                 std::filesystem::path const& folder,
                 std::string_view name,
                 std::span<std::byte const> content) {
  if (!is_private_key(name)) {
    table.put(name, content);
    return;
  }
  auto random = system_rng{};
  auto const keys = file_cipher(folder, random);
  if (auto const entry = table.find(name)) {
    auto const stored = table.read(*entry);
    if (keys.open(stored, {name}) == chars_of(content) && !keys.renewed(stored, {name})) {
      return;
    }
  }
  table.put(name, keys.seal(chars_of(content), {name}));
}

void upload_file(file_table& table, std::filesystem::path const& folder, std::string_view name) {
  if (auto const content = system_io{}.read(folder / name, kMirroredBytesMax)) {
    upload_file(table, folder, name, *content);
  }
}

std::vector<std::byte> file_content(file_table& table,
                                    std::filesystem::path const& folder,
                                    file_entry const& entry) {
  auto stored = table.read(entry);
  if (!is_private_key(entry.name)) {
    return stored;
  }
  try {
    auto random = system_rng{};
    auto const plain = file_cipher(folder, random).open(stored, {entry.name});
    return {bytes_of(plain).begin(), bytes_of(plain).end()};
  } catch (corrupt_bytes const&) {
    throw storage_error{"store_damaged",
                        fmt::format("the database's copy of {} cannot be decrypted", entry.name),
                        "数据库中的文件无法解密"};
  }
}

void download_files(file_table& table, std::filesystem::path const& folder, digest_cache& cache) {
  auto disk = system_io{};
  auto seen = digest_cache{};
  auto wanted = std::set<std::string>{};
  auto missing = std::vector<file_entry>{};
  auto version_files = std::map<digest256, std::filesystem::path>{};
  for (auto& entry : table.list()) {
    if (!is_mirrored(entry.name)) {  // of a later release
      continue;
    }
    wanted.insert(entry.name);
    if (local_digest(folder / entry.name, cache, seen) != entry.digest) {
      missing.push_back(std::move(entry));
    } else if (!version_folder_of(entry.name).empty()) {
      version_files.emplace(entry.digest, folder / entry.name);
    }
  }
  cache = std::move(seen);
  std::ranges::stable_sort(missing, {}, [](file_entry const& e) { return download_rank(e.name); });
  for (auto const& entry : missing) {
    auto const file = folder / entry.name;
    disk.create_folders(file.parent_path());
    if (!version_folder_of(entry.name).empty()) {
      auto const [first, is_new] = version_files.emplace(entry.digest, file);
      if (!is_new && replace_with_link(first->second, file)) {
        continue;
      }
    }
    auto const content = file_content(table, folder, entry);
    if (!is_private_key(entry.name) || disk.read(file, kMirroredBytesMax) != content) {
      set_aside_operator_file(folder, entry.name);
      disk.write_atomic(file, content);
    }
  }
  auto surplus = mirrored_files(folder);
  std::erase_if(surplus, [&](std::string const& name) { return wanted.contains(name); });
  std::ranges::stable_sort(surplus, std::ranges::greater{}, download_rank);
  for (auto const& name : surplus) {
    remove_local_file(folder, name);
  }
}

}  // namespace chepiao::app
