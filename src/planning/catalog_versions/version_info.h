#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/bundle/catalog_bundle.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/catalog_version.h"

namespace chepiao {

enum class version_source : std::uint8_t {
  upgrade,  // the catalog that release 0.1.0 left
  import,
  draft,
  rollback,
  forecast,   // the daily job that updates the demand forecasts
  settings,   // saved without a draft
  departure,  // staff added or shifted one departure
  realtime,   // a realtime feed added trips
};

// Whether the server makes such versions by itself, and keeps only the newest few.
constexpr bool is_automatic(version_source source) {
  return source == version_source::forecast || source == version_source::realtime;
}

// Who made a catalog version, how and why.
struct version_origin {
  static constexpr auto kCommentBytesMax = std::size_t{1000};

  version_source source{};
  std::optional<account_id> author{};  // a staff account; none: the command line
  std::string comment{};               // UTF-8
  std::string draft{};                 // the id of the draft that was activated
  catalog_version restores{};          // of a rollback
};

// The metadata of a stored catalog version.
struct version_info {
  catalog_version number{};
  catalog_version parent{};  // 0: none
  digest256 digest{};        // of the content
  instant created_at{};
  conflict_policy on_conflict{};
  version_origin origin{};
};

// A catalog version as it is stored: without the server's flags and files.
struct stored_version {
  version_info info;
  catalog_bundle content;
};

// The names in the API, on the command line and in stored files.
std::string_view name_of(version_source);
std::string_view name_of(conflict_policy);
std::optional<version_source> version_source_named(std::string_view);
std::optional<conflict_policy> conflict_policy_named(std::string_view);

}  // namespace chepiao
