#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "planning/catalog_drafts/draft.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"

namespace chepiao {

using shared_draft = std::shared_ptr<draft const>;

// The drafts of a data folder: catalogue/drafts/ holds a file for each, and a folder for each feed.
// Changes are durable when they return. Thread-safe, but callers serialize the changes of one
// draft. Methods throw std::system_error.
class draft_store {
 public:
  static constexpr auto kDraftsMax = std::size_t{32};
  static constexpr auto kEditsMax = std::size_t{10'000};
  static constexpr auto kDraftBytesMax = std::size_t{8} << 20U;

  // A damaged draft is logged and left alone.
  draft_store(io&, std::filesystem::path const& data_folder, rng&);

  std::vector<shared_draft> list() const;  // newest first
  draft_result<shared_draft> get(std::string const& id) const;

  // Gives it an id. The oldest activated draft makes room.
  draft_result<shared_draft> add(draft);
  // Removes the feeds that it no longer has.
  draft_result<shared_draft> save(draft);
  void remove(std::string const& id);

  // A scheduled draft with a copy of the request's files. Returns its id.
  draft_result<std::string> add_import(import_request const&, draft_schedule const&);

  // The folder is removed at the next start, or by drop_feed, unless a draft is saved with it.
  draft_feed add_feed(std::string_view archive);
  void drop_feed(draft_feed const&) const;
  import_request request_for(draft_feed const&) const;

 private:
  std::string new_id() const;
  std::filesystem::path file_of(std::string const& id) const { return root_ / (id + ".json"); }
  void copy_request(import_request const&, std::filesystem::path const& folder) const;
  void replace(std::string const& id, shared_draft const& next);

  io& files_;
  std::filesystem::path const root_;
  rng& random_;
  mutable std::mutex mutex_;
  std::map<std::string, shared_draft> drafts_;
};

}  // namespace chepiao
