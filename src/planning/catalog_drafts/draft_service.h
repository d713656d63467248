#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_feeds.h"
#include "planning/catalog_drafts/draft_store.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_versions/catalog_service.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/worker_pool.h"

namespace chepiao {

// What a client believes the current state to be.
struct precondition {
  std::optional<std::string> if_match{};  // the header
  bool must_be_new = false;               // If-None-Match: *

  // `tag` is empty when there is nothing yet. Refusal: precondition_required or
  // precondition_failed.
  draft_result<void> check(std::string_view tag) const;
};

std::string draft_tag(draft const&);  // its revision as an ETag

// A draft that has been reviewed.
struct reviewed_draft {
  std::string id;
  std::int64_t revision = 0;
  std::optional<catalog_version> parent{};  // the version in force then; none: any
};

// What is being done with a draft.
struct draft_activity {
  bool is_activating = false;
  int percent = 0;  // of an import
  std::string stage{};
};

// Edits, imports, schedules and activates the drafts of a running server. Thread-safe. Methods
// block, and throw std::system_error. Threads: one for edits, one for imports and a timer.
class draft_service {
 public:
  struct parts {
    catalog_service& versions;
    io& files;
    clock const& time;
    rng& random;
    std::filesystem::path data_folder;
    std::filesystem::path scratch;
  };
  struct built_draft {
    shared_draft source;
    stored_version parent;
    catalog_bundle content;
  };
  struct written_entity {
    boost::json::object shown;  // empty after a deletion
    bool is_new = false;
  };
  struct entity_write {
    collection const* of = nullptr;
    std::string key;
    precondition expected;
    entity_value value;  // nothing: delete it
  };
  using entity_change = std::function<draft_result<entity_value>(entity_value)>;
  struct written_batch {
    boost::json::array shown;  // null for what is gone
    std::int64_t revision = 0;
  };

  // The id under which the catalog in force is read as a draft without changes.
  static constexpr auto kInForce = std::string_view{"in-force"};

  explicit draft_service(parts const&);

  // Ends interrupted imports. `with_timer`: scheduled drafts are activated when they are due.
  void start(bool with_timer);
  // Call it before the catalog service stops, and destroy this after that.
  void stop();

  // Queues work for the thread of edits. False when the queue is full or the service has stopped.
  bool run(std::move_only_function<void()>);
  catalog_service& versions() const { return versions_; }

  std::vector<shared_draft> list() const { return store_.list(); }
  draft_result<shared_draft> get(std::string const& id) const { return store_.get(id); }
  draft_result<shared_draft> readable(std::string const& id) const;  // like get, but also kInForce
  draft_activity activity(std::string const& id) const;
  draft_result<shared_draft> create(std::string name, std::string comment, account_id author);
  draft_result<shared_draft> describe(std::string const& id,
                                      precondition const&,
                                      std::optional<std::string> const& name,
                                      std::optional<std::string> const& comment);
  draft_result<void> remove(std::string const& id, precondition const&);

  // The view refers to the draft.
  draft_result<draft_view> view_of(draft const&);
  // `change` turns the entity's value into the new one; nothing means that there is none.
  draft_result<written_entity> edit(std::string const& id,
                                    collection const&,
                                    std::string_view key,
                                    precondition const&,
                                    entity_change const& change);
  // Makes all of the writes, in order, or none. An error has the `index` of its write.
  draft_result<written_batch> edit_all(std::string const& id, std::vector<entity_write>);
  // Takes back the edit of one entity. The precondition is about the draft.
  draft_result<void> discard(std::string const& id,
                             collection const&,
                             std::string_view key,
                             precondition const&);

  // Stores the archive and imports it in the background. Without a format, its files tell.
  draft_result<shared_draft> upload(std::string const& id,
                                    precondition const&,
                                    std::string_view archive,
                                    std::optional<feed_format>,
                                    draft_feed const& options = {});
  // The feed's report with all findings. A draft keeps only a sample, so it is imported again.
  draft_result<boost::json::object> feed_report(std::string const& id);
  draft_result<void> remove_feed(std::string const& id, precondition const&);

  draft_result<built_draft> build(std::string const& id);
  // `how.at` is ignored. The inner result is the catalog service's.
  draft_result<result<activation_outcome>> activate(reviewed_draft const&,
                                                    draft_schedule const& how);
  // Refuses a draft that has errors now. Its impact on tickets is judged when it is due.
  draft_result<shared_draft> schedule(reviewed_draft const&, draft_schedule const&);
  draft_result<void> cancel_schedule(std::string const& id);
  draft_result<std::string> schedule_import(import_request const&, draft_schedule const&);

  // Slow. Imports a fetched archive and activates it under the guard, unless it changes nothing or
  // has been activated before. If it is refused, it stays as a draft for staff to review, in place
  // of an earlier one that nobody has touched, and the cause is returned.
  draft_result<void> import_fetched(std::string const& name, std::string_view archive);

 private:
  // Thrown from an import's progress, which is how import_bundle() is ended.
  struct import_cancelled : std::exception {};

  draft_result<built_draft> build(shared_draft);
  // The draft of that content, unless another fetched one has been activated since; or null.
  shared_draft fetched_before(std::string const& digest) const;
  // The draft counts as activated, and has no feed, if the feed changes nothing.
  draft_result<shared_draft> add_fetched(std::string const& name,
                                         draft_feed,
                                         std::string const& digest);
  // These require the edit mutex.
  draft_result<draft> editable(std::string const& id) const;
  draft_result<draft> reviewed(reviewed_draft const&) const;
  draft_result<shared_draft> save_revision(draft);
  draft_result<std::int64_t> save_edits(draft);  // returns its revision
  bool close_if_activated(draft const&);
  void finish_upload(std::string const& id, draft_feed, std::optional<draft_error> const& failure);

  void set_activity(std::string const& id, std::optional<draft_activity>);
  void import_upload(std::string const& id, draft_feed feed);
  draft_result<result<activation_outcome>> activate_locked(shared_draft const&,
                                                           draft_schedule const&,
                                                           std::unique_lock<std::mutex>&,
                                                           std::optional<catalog_version> parent);
  void while_activating(std::string const& id,
                        std::unique_lock<std::mutex>&,
                        std::function<void()> const&);
  void apply_safe_part(draft&, activation_outcome const& refused);
  shared_draft next_scheduled() const;
  draft_result<void> activate_due();
  milliseconds on_timer();

  catalog_service& versions_;
  clock const& time_;
  draft_store store_;
  draft_feeds feeds_;
  std::mutex edit_mutex_;  // held from reading a draft until its change is saved
  mutable std::mutex activity_mutex_;
  std::map<std::string, draft_activity> activities_;
  std::atomic<bool> is_stopping_ = false;
  std::atomic<bool> is_due_queued_ = false;
  std::atomic<instant> retry_at_{};
  std::pair<std::string, instant>
      failing_;  // a due draft and its first failure; under the edit mutex
  api::worker_pool editor_;
  api::worker_pool importer_;
  bell_thread timer_{"draft-timer"};
};

}  // namespace chepiao
