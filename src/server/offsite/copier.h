#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "server/offsite/chunk_writer.h"
#include "server/offsite/source.h"
#include "server/offsite/writer_claim.h"

namespace chepiao::app::offsite {

// The writer of one run: it uploads a source's changes, and bases for them to start from. One
// thread. After an exception it is of no more use, and a new one begins the next run.
class copier {
 public:
  static constexpr auto kInterval = seconds{2};

  // `on_copied` learns up to when the repository can restore. Throws storage_error if this folder
  // may not write to it.
  copier(source&, repository&, clock const&, std::function<void(instant)> on_copied);
  ~copier();
  copier(copier const&) = delete;
  copier& operator=(copier const&) = delete;

  // Uploads nothing if nothing has changed.
  void copy_changes();
  // For long work to call between its steps.
  void copy_changes_if_due();
  // Uploads a change in any case, by which every other copy of this folder is behind.
  void write_heartbeat();
  // The same, with the word that this server has stopped.
  void finish();
  instant last_upload_at() const { return last_.at; }
  bool has_new_sales() const;

  bool is_base_due() const;
  void write_base();

  // The repository's bases. Throws claim_lost if another server has taken it over.
  std::vector<base_name> own_bases() const;
  // Throws claim_lost if it has any change that this run has not written. One request.
  void confirm_claim();
  // The objects that a restore of the newest moment reads.
  std::vector<std::string> needed_objects() const;
  // Uploads a chunk again, if the source still has it, with the next base. That is due at once.
  void replace(std::string const& bad_name);

  // Whether the last base lacks archived rows, which an earlier one may have.
  bool lacks_segments() const { return lacks_segments_; }
  run_id run() const { return run_; }
  repository& to;
  chunk_writer chunks;

 private:
  bool upload_changed_files(file_versions const&);
  void upload(source_cut, bool has_new_files, instant at, bool is_point);
  void add_journal(contents& base, std::string const& name, journal::archived_log&);
  void add_database(contents& base, std::string const& name);
  void copy_changes(bool must_write);
  void record_position(change_name const&);
  [[noreturn]] void lose_claim() const;

  source& from_;
  clock const& time_;
  std::function<void(instant)> on_copied_;
  writer_claim claim_;
  std::optional<position_file> position_;
  run_id run_;
  std::uint64_t first_shared_row_ = 0;
  std::uint64_t shared_row_ = 0;
  std::vector<change_name> unconfirmed_;  // uploaded since the claim was last confirmed
  std::uint64_t confirmed_row_ = 0;       // `shared_row_` before these
  bool is_finishing_ = false;

  file_versions versions_;
  file_set files_;
  file_set archives_;  // of the last base. An archive's name always has the same content
  std::map<std::string, std::uint64_t> copied_rows_;
  change_name last_{};
  instant cut_at_{};

  std::optional<base_name> base_;
  std::vector<change_name> since_base_;
  std::vector<digest256> base_chunks_;
  bool is_damaged_ = false;
  bool lacks_segments_ = false;
};

}  // namespace chepiao::app::offsite
