#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <span>
#include <vector>

#include "planning/catalog_versions/version_info.h"
#include "platform/base/io.h"

namespace chepiao {

// The catalog versions of a data folder. DIR/catalogue/<n>/ holds a bundle's files and
// version.json, and never changes. DIR/catalogue/current names the newest version and is written
// last, so a change that is cut off leaves nothing visible. The journal says which version is in
// force; `current` is that one, or one that the next start activates.
//
// Any number of readers, also in other processes, and one writer. All methods throw
// std::system_error, and corrupt_bytes for damaged files.
class version_store {
 public:
  static constexpr auto kFolder = "catalogue";
  static constexpr auto kKeptMax = std::size_t{50};
  // Counted apart, so that the daily forecasts do not displace the operator's versions.
  static constexpr auto kAutomaticKeptMax = std::size_t{3};

  version_store(io&, std::filesystem::path const& data_folder);

  catalog_version current() const;  // 0: there is none

  // The numbers of the kept versions, newest first.
  std::vector<catalog_version> numbers() const;
  // Their metadata, without that which is damaged.
  std::vector<version_info> list() const;
  // Nothing if that version is not kept.
  std::optional<version_info> info(catalog_version) const;
  std::optional<stored_version> load(catalog_version) const;
  // Whether the version's files have the digest that its metadata states.
  bool is_intact(version_info const&) const;

  // Stores a version durably, as `current`. Sets the digest, and raises the number above current().
  // Files that are the same as in the parent become hard links.
  version_info add(catalog_bundle const&, version_info);
  // Makes an earlier version (or 0) current again, and removes the later ones.
  void revert_to(catalog_version);
  // Removes the versions beyond those limits except `keep`, and what a crash left behind.
  void prune(catalog_version keep);

 private:
  std::filesystem::path folder_of(catalog_version) const;
  std::vector<catalog_version> folders() const;
  bool has_metadata(catalog_version) const;
  void write_files(catalog_bundle const&, version_info&);
  void set_current(catalog_version);
  void remove(catalog_version);

  io& files_;
  std::filesystem::path root_;
};

// What a version is compared with by default: its parent, or else the newest kept version before
// that. `kept` is newest first. 0: there is none.
catalog_version kept_ancestor(version_info const&, std::span<version_info const> kept);

}  // namespace chepiao
