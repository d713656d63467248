#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "platform/db/sql.h"
#include "platform/db/store_definition.h"
#include "retail/watch/watch_job.h"

namespace chepiao {

store_definition watch_jobs_store();

// Watch jobs on the disk: DIR/watch.db. What a call wrote is durable when it returns; all throw
// sql::error. Any thread.
class watch_records {
 public:
  explicit watch_records(std::filesystem::path const& data_folder);

  // `listener` is called after a job of that account was added or changed, and must not block. Set
  // it before any other thread uses this object.
  void on_change(std::function<void(account_id)> listener) { on_change_ = std::move(listener); }

  // With its news. Of the account's jobs that are over the latest kEndedKept stay.
  void add(watch_job const&);
  static constexpr auto kEndedKept = std::size_t{50};

  // What became of a job, all or nothing.
  struct change {
    watch_id job{};
    watch_state state{};
    std::optional<order_id> order = {};
    std::optional<watch_news> news = {};
    std::optional<watch_waiting> waits = {};      // none: as before
    std::optional<watch_progress> progress = {};  // likewise
  };
  void write(std::span<change const>);
  // The account is erased.
  void forget(account_id);

  std::vector<watch_job> watching() const;  // of everybody, the oldest first; without their news
  std::optional<watch_job> find(watch_id) const;
  // The newest first; each with its latest kNewsShown news.
  std::vector<watch_job> of(account_id, std::size_t limit) const;
  static constexpr auto kNewsShown = std::size_t{20};

  void backup_to(std::filesystem::path const& folder) const;

 private:
  void add_news(watch_id, watch_news const&);
  void forget_ended(account_id);

  std::function<void(account_id)> on_change_ = [](account_id) {};
  mutable std::mutex mutex_;
  mutable sql::connection db_;  // reading prepares statements
};

}  // namespace chepiao
