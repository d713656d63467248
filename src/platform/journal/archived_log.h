#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/journal/segment_folder.h"
#include "platform/journal/table_log.h"

namespace chepiao::journal {

// The name of a journal's archive in the folder of that journal.
inline constexpr auto kArchiveFolder = "archive";

// A whole journal: the rows of its table, and before them those of its archive. Unlike other logs,
// any thread may read it while another appends; a reader holds up the writer for one batch of rows.
class archived_log final : public log {
 public:
  archived_log(std::unique_ptr<table_log>, std::filesystem::path archive);

  position end() const override;
  position begin_epoch(instant at, std::string const& writer) override;
  position append(instant at, std::uint32_t records, std::span<std::byte const> payload) override;
  void keep_house(lull) override;

  // These throw corrupt_journal, which names the file, if a row's segment is missing or damaged.
  // read_after() stops at the end that the log had when it was called.
  void read_after(std::uint64_t seq, std::function<void(row const&)> const& visit) override;
  std::vector<row> some_after(std::uint64_t seq, std::size_t bytes) override;
  std::optional<position> find(std::uint64_t seq) override;

  std::filesystem::path const& archive() const { return archive_; }
  // The position that the table's first row follows; row 0 if nothing was pruned.
  position before_table();
  // See table_log::drop and prune_rows().
  void drop(row_range);

 private:
  std::vector<row> archived_rows(std::uint64_t seq);

  std::filesystem::path const archive_;
  mutable std::mutex table_mutex_;
  std::unique_ptr<table_log> const table_;
  std::atomic<std::uint64_t> pruned_through_{0};  // at least
  std::mutex segments_mutex_;
  std::optional<segment_folder> segments_;
};

}  // namespace chepiao::journal
