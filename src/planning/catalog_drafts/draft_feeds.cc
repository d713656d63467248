#include "planning/catalog_drafts/draft_feeds.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/feed/remedies.h"
#include "planning/catalog_drafts/merged_import.h"
#include "planning/catalog_drafts/refusals.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kKeptImportsMax = std::size_t{2};

}  // namespace

draft_error feed_error(std::string const& reason, std::string const& message) {
  auto const text = shortened(repaired_utf8(message), 4000);
  auto const meaning = meaning_of(reason);
  auto error = draft_error{refusal_code::feed_unusable, text,
                           fmt::format("{}（{}）", meaning ? meaning->zh : "无法导入该文件", text)};
  error.details["reason"] = reason;
  if (auto const remedy = remedy_for(reason)) {
    error.details["remedy"] = remedy->en;
    error.details["remedy_zh"] = remedy->zh;
  }
  return error;
}

draft_result<imported_bundle> draft_feeds::import(draft_feed const& feed,
                                                  stored_version const& onto,
                                                  import_progress const& progress) {
  auto request = store_.request_for(feed);
  request.now = time_.now();
  request.sold = versions_.sold();
  request.scratch = scratch_;
  auto made = imported_bundle{};
  try {
    std::filesystem::create_directories(scratch_);
    // A first feed may bring rules that replace the built-in ones.
    auto const is_first =
        onto.info.number == catalog_version{} && onto.content.schedule->stations.empty();
    made = merged_import(request, is_first ? nullptr : &onto.content, progress);
  } catch (unusable_feed const& wrong) {
    return std::unexpected{feed_error(wrong.code(), wrong.what())};
  }
  if (auto const problems = text_problems(made.bundle); !problems.empty()) {
    return std::unexpected{feed_error(problems.front().code, problems.front().message)};
  }
  auto const lock = std::lock_guard{mutex_};
  std::erase_if(kept_, [&](kept_import const& each) { return each.folder == feed.folder; });
  kept_.push_front({feed.folder, onto.info.number, made.bundle});
  kept_.resize(std::min(kept_.size(), kKeptImportsMax));
  return made;
}

draft_result<catalog_bundle> draft_feeds::bundle_of(draft_feed const& feed,
                                                    stored_version const& onto) {
  {
    auto const lock = std::lock_guard{mutex_};
    auto const found = std::ranges::find(kept_, feed.folder, &kept_import::folder);
    if (found != kept_.end() && found->onto == onto.info.number) {
      std::rotate(kept_.begin(), found, found + 1);
      return kept_.front().bundle;
    }
  }
  return TRY(import(feed, onto, {})).bundle;
}

void draft_feeds::drop_stale() {
  auto const in_force = versions_.in_force().info.number;
  auto const drafts = store_.list();
  auto const lock = std::lock_guard{mutex_};
  std::erase_if(kept_, [&](kept_import const& each) {
    return each.onto != in_force || std::ranges::none_of(drafts, [&](shared_draft const& d) {
             return (d->feed && d->feed->folder == each.folder) ||
                    (d->upload && d->upload->folder == each.folder);
           });
  });
}

}  // namespace chepiao
