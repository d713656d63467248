#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "server/offsite/object_names.h"
#include "server/offsite/position_file.h"
#include "server/storage/storage_error.h"

namespace chepiao::app::offsite {

// Why a server is read-only. Without an off-site copy, it can only know that it is copied.
enum class standby_reason : std::uint8_t {
  behind,       // the copy has changes that this folder lacks
  copied,       // this folder is a copy of the writer's
  from_backup,  // it has never written to the copy, which may be newer
  restored,     // it was restored from the copy, whose writer may still run
};
std::string_view name_of(standby_reason);  // stable: a value in the API

// A data folder's right to sell, and to write to a repository. It is in no backup and does not
// survive copying, so no other folder has it unless its owner says so.
struct writer_claim {
  enum class status : std::uint8_t {  // stored
    held,
    lost,
    waiting,  // for the writer to stop
    taken,    // by the owner's word, and no run has begun since
  };

  std::uint64_t installation = 0;
  status is = status::held;
  std::vector<std::uint64_t> writers;       // its last ones, newest first
  std::uint64_t replaces = 0;               // the last run of other writers that it may follow
  std::optional<copy_position> position{};  // none before the first run, or from release 0.4.0
  bool is_copy = false;

  // Nothing if the server may sell.
  std::optional<standby_reason> standby() const;
  [[noreturn]] void refuse() const;  // with claim_lost
  bool is_overtaken_in(std::span<base_name const>) const;
  // Throws storage_error.
  void require_installation(std::span<base_name const>) const;
};

// The error of a server whose copy may hold newer sales than it has. It must not sell.
class claim_lost : public storage_error {
 public:
  using storage_error::storage_error;
};

// These throw std::system_error.
writer_claim read_claim(std::filesystem::path const& data_folder);
// Makes this folder the writer after these bases. Throws storage_error for another installation's.
void claim_repository(std::filesystem::path const& data_folder, std::span<base_name const>);
// For a folder that was restored from a repository which ended at this position.
void await_handover(std::filesystem::path const& data_folder, copy_position const&);
// Lets a later start tell this folder from its copies.
void mark_as_original(std::filesystem::path const& data_folder);
// The owner's word that this folder is to sell, whatever the repository holds.
void take_over(std::filesystem::path const& data_folder);
// Records the loss for later starts, unless the folder has made a newer claim.
void record_loss(std::filesystem::path const& data_folder, writer_claim);

}  // namespace chepiao::app::offsite
