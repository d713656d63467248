#pragma once

#include <array>

#include "platform/base/refusal.h"

namespace chepiao::refusal_code {

inline constexpr auto kCatalogVersions = std::to_array<refusal_row>({
    {"unknown_version", 404, "该版本不存在或已被清理",
     "This catalog version does not exist or has been deleted"},
    {"catalog_invalid", 422, "该版本的内容有误，无法生效",
     "The catalog has errors and cannot be activated"},
    {"version_damaged", 409, "该版本的文件已损坏，请从备份恢复",
     "The files of this catalog version are corrupt. Restore them from a backup"},
});

inline constexpr auto unknown_version = refusal_id{kCatalogVersions, "unknown_version"};
inline constexpr auto catalog_invalid = refusal_id{kCatalogVersions, "catalog_invalid"};
inline constexpr auto version_damaged = refusal_id{kCatalogVersions, "version_damaged"};

}  // namespace chepiao::refusal_code
