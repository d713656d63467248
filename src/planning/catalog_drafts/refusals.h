#pragma once

#include <array>

#include "platform/base/refusal.h"

namespace chepiao::refusal_code {

inline constexpr auto kCatalogDrafts = std::to_array<refusal_row>({
    {"unknown_draft", 404, "草稿不存在", "Draft not found"},
    {"unknown_entity", 404, "草稿中没有这一项", "This item is not in the draft"},
    {"precondition_required", 428, "请在 If-Match 请求头中提供读取时得到的 ETag",
     "Send the resource's ETag in an If-Match header"},
    {"precondition_failed", 412, "内容已被他人修改，请刷新后重试",
     "Someone else has changed this in the meantime. Reload it and try again"},
    {"entity_in_use", 409, "该项仍在使用中，不能删除", "This item is in use and cannot be deleted"},
    {"draft_conflict", 409, "草稿修改的内容已被另一个版本修改",
     "Another version has changed the same items as this draft"},
    {"draft_locked", 409, "草稿正在导入、已定时或已生效，不能修改",
     "This draft cannot be edited because it is being imported, is scheduled or has been "
     "activated"},
    {"draft_empty", 409, "草稿没有任何修改", "The draft has no changes"},
    {"draft_too_large", 409, "草稿已达到大小上限", "The draft has reached its size limit"},
    {"too_many_drafts", 409, "草稿数量已达上限，请先删除一些",
     "There are too many drafts. Delete one first"},
    {"feed_unusable", 422, "无法导入该文件", "The feed cannot be imported"},
});

inline constexpr auto unknown_draft = refusal_id{kCatalogDrafts, "unknown_draft"};
inline constexpr auto unknown_entity = refusal_id{kCatalogDrafts, "unknown_entity"};
inline constexpr auto precondition_required = refusal_id{kCatalogDrafts, "precondition_required"};
inline constexpr auto precondition_failed = refusal_id{kCatalogDrafts, "precondition_failed"};
inline constexpr auto entity_in_use = refusal_id{kCatalogDrafts, "entity_in_use"};
inline constexpr auto draft_conflict = refusal_id{kCatalogDrafts, "draft_conflict"};
inline constexpr auto draft_locked = refusal_id{kCatalogDrafts, "draft_locked"};
inline constexpr auto draft_empty = refusal_id{kCatalogDrafts, "draft_empty"};
inline constexpr auto draft_too_large = refusal_id{kCatalogDrafts, "draft_too_large"};
inline constexpr auto too_many_drafts = refusal_id{kCatalogDrafts, "too_many_drafts"};
inline constexpr auto feed_unusable = refusal_id{kCatalogDrafts, "feed_unusable"};

}  // namespace chepiao::refusal_code
