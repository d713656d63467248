#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/journal/journal.h"
#include "server/offsite/position_file.h"
#include "server/offsite/repository.h"

namespace chepiao::app::offsite {

// A sale, change or refund that only one of two histories has.
struct unshared_sale {
  order_id order;
  instant at{};
  bool is_refund = false;
  bool is_here = false;  // this server has it; otherwise the off-site copy

  friend bool operator==(unshared_sale const&, unshared_sale const&) = default;
};

// Where a data folder and its off-site copy have parted.
struct divergence {
  std::vector<unshared_sale> sales{};  // those of the copy first, each side in order
  bool is_truncated = false;
  std::optional<instant> other_server_at{};  // of the copy's last change that this folder lacks
  bool has_other_data = false;               // those changes are more than heartbeats
  bool has_writer_stopped = false;           // the copy ends with a server's last change
};

// The search for it, which reads each of the copy's changes once. It only reads.
class divergence_search {
 public:
  // Without a position, it begins at the time of the journal's last record.
  divergence_search(repository const&, journal::log& own, std::optional<copy_position> const& from);

  // Throws what the repository and the journal throw.
  divergence update();

 private:
  void read(change_name const&);

  repository const& copy_;
  journal::log& own_;
  copy_position at_;
  run_id const first_run_;
  std::size_t changes_read_ = 0;
  divergence theirs_;
};

// DIR/missing-sales: what take-overs have left behind. Both throw std::system_error.
std::vector<unshared_sale> read_missing_sales(std::filesystem::path const& data_folder);
void write_missing_sales(std::filesystem::path const& data_folder, std::span<unshared_sale const>);

// For the log and the restore report. It holds no personal data.
std::string describe(divergence const&);

}  // namespace chepiao::app::offsite
