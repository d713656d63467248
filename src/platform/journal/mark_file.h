#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

#include "platform/base/ids.h"

namespace chepiao::journal {

// The highest acknowledged row, kept beside the log without flushes: a lower bound that survives
// the death of the process. Format: docs/reference/journal-format.md.
class mark_file {
 public:
  struct mark {
    std::uint64_t seq = 0;
    digest256 hash{};
  };

  // Opens it, and creates it unless it is only read. Throws std::system_error.
  mark_file(std::filesystem::path const&, std::uint32_t book, bool is_read_only = false);
  ~mark_file();
  mark_file(mark_file const&) = delete;
  mark_file& operator=(mark_file const&) = delete;

  // The newer of the valid slots; nothing when there is none. Throws std::system_error.
  std::optional<mark> read() const;

  // A write that fails leaves an older mark, which is still true.
  void write(mark const&);

 private:
  int fd_;
  std::uint32_t book_;
};

}  // namespace chepiao::journal
