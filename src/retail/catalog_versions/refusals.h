#pragma once

#include <array>

#include "platform/base/refusal.h"

namespace chepiao::refusal_code {

inline constexpr auto kCatalogVersions = std::to_array<refusal_row>({
    {"unknown_version", 404, "没有这个版本，或该版本已被清理",
     "There is no such catalog version, or it is no longer kept"},
    {"catalog_invalid", 422, "该版本的内容有误，无法生效",
     "The catalog has errors and cannot be activated"},
    {"version_damaged", 409, "该版本的文件已损坏，请从备份恢复",
     "The files of this catalog version are damaged; copy them from a backup"},
});

inline constexpr auto unknown_version = refusal_id{kCatalogVersions, "unknown_version"};
inline constexpr auto catalog_invalid = refusal_id{kCatalogVersions, "catalog_invalid"};
inline constexpr auto version_damaged = refusal_id{kCatalogVersions, "version_damaged"};

}  // namespace chepiao::refusal_code
