#include "planning/catalog_drafts/draft_store.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <system_error>
#include <utility>

#include <spdlog/spdlog.h>

#include "catalog/feed/table_files.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_file.h"
#include "planning/catalog_drafts/refusals.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kFeedSource = "source";
constexpr auto kCopiedFeedBytesMax = std::uint64_t{512} << 20U;
// A draft at its limit can still get a report, a schedule and a failure.
constexpr auto kDraftFileBytesMax = 4 * draft_store::kDraftBytesMax;

struct feed_option_file {
  char const* name;
  std::optional<std::filesystem::path> import_request::* path;
};
constexpr auto kFeedOptionFiles = std::to_array<feed_option_file>({
    {"formations.toml", &import_request::mapping},
    {"stations.txt", &import_request::stations},
    {"rules.toml", &import_request::rules},
    {"fare_map.toml", &import_request::fare_map},
    {"station_map.csv", &import_request::station_map},
});

std::set<std::string> feed_folders_of(shared_draft const& d) {
  auto out = std::set<std::string>{};
  if (d && d->feed) {
    out.insert(d->feed->folder);
  }
  if (d && d->upload) {
    out.insert(d->upload->folder);
  }
  return out;
}

draft_result<void> check_draft_size(draft const& d) {
  auto bytes = std::size_t{0};
  for (auto const& [name, edit] : d.edits) {
    bytes += edit.value.size() + key_text(name.second).size();
  }
  if (d.edits.size() > draft_store::kEditsMax || bytes > draft_store::kDraftBytesMax) {
    return refuse(refusal_code::draft_too_large);
  }
  return {};
}

}  // namespace

draft_store::draft_store(io& files, std::filesystem::path const& data_folder, rng& random)
    : files_{files}, root_{data_folder / "catalogue" / "drafts"}, random_{random} {
  auto in_use = std::set<std::string>{};
  auto has_all = true;
  for (auto const& name : files_.list(root_)) {
    if (!name.ends_with(".json")) {
      continue;
    }
    try {
      auto const bytes = files_.read(root_ / name, kDraftFileBytesMax).value();
      auto const found = std::make_shared<draft const>(decode_draft(chars_of(bytes)));
      if (found->id + ".json" != name) {
        throw std::runtime_error{"it has another id"};
      }
      in_use.merge(feed_folders_of(found));
      drafts_[found->id] = found;
    } catch (std::exception const& e) {
      spdlog::error("the draft {} cannot be read and is ignored: {}", (root_ / name).string(),
                    e.what());
      has_all = false;
    }
  }
  auto absent = std::error_code{};
  for (auto const& each : std::filesystem::directory_iterator{root_, absent}) {
    if (has_all && each.is_directory() && !in_use.contains(each.path().filename())) {
      drop_feed({.folder = each.path().filename()});
    }
  }
}

std::string draft_store::new_id() const {
  auto id = std::string{};
  append_hex(id, random_.next_u64());
  return id;
}

std::vector<shared_draft> draft_store::list() const {
  auto const lock = std::lock_guard{mutex_};
  auto const all = std::views::values(drafts_);
  auto out = std::vector<shared_draft>{all.begin(), all.end()};
  std::ranges::stable_sort(out, std::greater{}, &draft::created_at);
  return out;
}

draft_result<shared_draft> draft_store::get(std::string const& id) const {
  auto const lock = std::lock_guard{mutex_};
  auto const found = drafts_.find(id);
  if (found == drafts_.end()) return refuse(refusal_code::unknown_draft);
  return found->second;
}

draft_result<shared_draft> draft_store::add(draft made) {
  if (auto const all = list(); all.size() >= kDraftsMax) {
    auto const oldest = std::ranges::find_if(all.rbegin(), all.rend(), &draft::is_activated);
    if (oldest == all.rend()) return refuse(refusal_code::too_many_drafts);
    remove((*oldest)->id);
  }
  made.id = new_id();
  return save(std::move(made));
}

draft_result<shared_draft> draft_store::save(draft changed) {
  TRY(check_draft_size(changed));
  auto const text = encode_draft(changed);
  files_.create_folders(root_);
  files_.write_atomic(file_of(changed.id), std::as_bytes(std::span{text}));
  auto saved = std::make_shared<draft const>(std::move(changed));
  replace(saved->id, saved);
  return saved;
}

void draft_store::remove(std::string const& id) {
  files_.remove(file_of(id));
  replace(id, nullptr);
}

void draft_store::replace(std::string const& id, shared_draft const& next) {
  auto old = shared_draft{};
  {
    auto const lock = std::lock_guard{mutex_};
    old = std::exchange(drafts_[id], next);
    if (!next) {
      drafts_.erase(id);
    }
  }
  auto const kept = feed_folders_of(next);
  for (auto const& folder : feed_folders_of(old)) {
    if (!kept.contains(folder)) {
      drop_feed({.folder = folder});
    }
  }
}

void draft_store::copy_request(import_request const& request,
                               std::filesystem::path const& folder) const {
  auto left = kCopiedFeedBytesMax;
  auto const copy = [&](std::filesystem::path const& from, std::filesystem::path const& to) {
    auto const bytes = files_.read(from, left);
    if (!bytes) {
      throw std::system_error{std::make_error_code(std::errc::no_such_file_or_directory), from};
    }
    left -= bytes->size();
    files_.create_folders(to.parent_path());
    files_.write_atomic(to, *bytes);
  };
  for (auto const& option : kFeedOptionFiles) {
    if (auto const& path = request.*option.path) {
      copy(*path, folder / option.name);
    }
  }
  if (!is_directory(request.source)) {
    return copy(request.source, folder / kFeedSource);
  }
  // The tables may lie in one folder below. They are listed first, as the copy may go there too.
  auto tables = std::vector<std::filesystem::path>{};
  using walk = std::filesystem::recursive_directory_iterator;
  for (auto each = walk{request.source}; each != walk{}; ++each) {
    auto const name = lower_case(each->path().filename().string());
    if (each.depth() > 0) {
      each.disable_recursion_pending();
    }
    if (each->is_regular_file() && (is_table_name(name) || name.ends_with(".toml"))) {
      tables.push_back(each->path());
    }
  }
  for (auto const& table : tables) {
    copy(table, folder / kFeedSource / table.lexically_relative(request.source));
  }
}

draft_result<std::string> draft_store::add_import(import_request const& request,
                                                  draft_schedule const& schedule) {
  auto const feed = draft_feed{.folder = new_id(),
                               .format = request.format,
                               .encoding = request.encoding,
                               .replaces_all = request.replaces_all,
                               .agencies = request.agencies,
                               .discards_edits = request.discards_edits};
  auto const source = std::filesystem::weakly_canonical(request.source).filename().string();
  try {
    copy_request(request, root_ / feed.folder);
    auto const added = add({.id = {},
                            .name = shortened(repaired_utf8("Import of " + source), 200),
                            .created_at = request.now,
                            .updated_at = request.now,
                            .feed = feed,
                            .schedule = schedule});
    if (!added) drop_feed(feed);
    return TRY(added)->id;
  } catch (...) {
    drop_feed(feed);
    throw;
  }
}

draft_feed draft_store::add_feed(std::string_view archive) {
  auto feed = draft_feed{.folder = new_id()};
  try {
    files_.create_folders(root_ / feed.folder);
    files_.write_atomic(root_ / feed.folder / kFeedSource, std::as_bytes(std::span{archive}));
  } catch (...) {
    drop_feed(feed);
    throw;
  }
  return feed;
}

void draft_store::drop_feed(draft_feed const& feed) const {
  auto const folder = root_ / feed.folder;
  try {
    // File by file, because `files_` may keep a copy of each elsewhere.
    auto absent = std::error_code{};
    auto const all = std::vector<std::filesystem::directory_entry>{
        std::filesystem::recursive_directory_iterator{folder, absent}, {}};
    for (auto const& each : all) {
      if (each.is_regular_file()) {
        files_.remove(each.path());
      }
    }
    std::filesystem::remove_all(folder);
  } catch (std::system_error const& e) {
    spdlog::warn("a draft's feed is left for the next start to remove: {}", e.what());
  }
}

import_request draft_store::request_for(draft_feed const& feed) const {
  auto const folder = root_ / feed.folder;
  auto out = import_request{.format = feed.format,
                            .source = folder / kFeedSource,
                            .encoding = feed.encoding,
                            .replaces_all = feed.replaces_all,
                            .keeps_terms = feed.keeps_terms,
                            .preset = feed.preset,
                            .agencies = feed.agencies,
                            .discards_edits = feed.discards_edits};
  for (auto const& option : kFeedOptionFiles) {
    if (exists(folder / option.name)) {
      out.*option.path = folder / option.name;
    }
  }
  return out;
}

}  // namespace chepiao
