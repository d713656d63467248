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
    {"import_unsafe", 409,
     "该导入会使票价、售票日期或座位减少，或使车站、车票变动过大；请核对后确认接受",
     "The import would lose fares, days on sale or seats, or move a station or a ticket too far. "
     "Check the changes, and accept them if they are meant"},
    {"departure_exists", 409, "已有同一班次在该时刻发车，请换一个班次或时刻",
     "A departure with this number leaves at that time already. Choose another number or time"},
});

inline constexpr auto unknown_version = refusal_id{kCatalogVersions, "unknown_version"};
inline constexpr auto catalog_invalid = refusal_id{kCatalogVersions, "catalog_invalid"};
inline constexpr auto version_damaged = refusal_id{kCatalogVersions, "version_damaged"};
inline constexpr auto import_unsafe = refusal_id{kCatalogVersions, "import_unsafe"};
inline constexpr auto departure_exists = refusal_id{kCatalogVersions, "departure_exists"};

}  // namespace chepiao::refusal_code
