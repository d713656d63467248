#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

#include "platform/base/file_descriptor.h"
#include "server/offsite/object_names.h"

namespace chepiao::app::offsite {

// How far a data folder knows the off-site copy. Whatever the copy has beyond it is another
// server's, or this one's from before it was rolled back.
struct copy_position {
  change_name last{};            // recorded before it is uploaded; its time is not kept
  std::uint64_t shared_row = 0;  // of the sales journal: the last that both surely have
};

// DIR/offsite.position. It is overwritten in place, so that it needs no room on a full disk, and
// keeps its birth time. It records that time, which no copy of the file has. Throws
// std::system_error.
class position_file {
 public:
  struct content {
    std::optional<copy_position> position;  // none before the first off-site copy
    bool is_copy = false;
  };

  // Nothing if it has not been written.
  static std::optional<content> read(std::filesystem::path const& data_folder);

  explicit position_file(std::filesystem::path const& data_folder);
  // Durable. It makes a copied file an original.
  void write(copy_position const&);

 private:
  std::filesystem::path path_;
  posix::descriptor file_;
};

}  // namespace chepiao::app::offsite
