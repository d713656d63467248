#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/io.h"
#include "platform/journal/snapshot_file.h"

namespace chepiao {

// The folder with the snapshots: "<seq>.snap", 20 digits, so that names sort as numbers do.
class snapshot_folder {
 public:
  // `files` outlives this. With a system_io, visit() and the write() of deferred bytes stream the
  // file; with any other it passes through a buffer.
  snapshot_folder(io& files, std::string folder) : files_{files}, folder_{std::move(folder)} {}

  // Newest first.
  std::vector<std::uint64_t> seqs() const;
  // Throws std::system_error, corrupt_bytes when the file is not there.
  std::vector<std::byte> read(std::uint64_t seq) const;
  // Passes the file's bytes to `use`. Throws as read().
  void visit(std::uint64_t seq, std::function<void(std::span<std::byte const>)> const& use) const;
  // Durable when it returns; then removes all but the newest `kept`. Throws std::system_error.
  void write(snapshot const&, std::size_t kept);
  // Likewise. Returns the state's size.
  std::uint64_t write(journal::position const&, deferred_bytes const& state, std::size_t kept);

 private:
  std::string path_of(std::uint64_t seq) const;
  bool is_local() const;
  void prepare();
  void prune(std::size_t kept);

  io& files_;
  std::string folder_;
};

}  // namespace chepiao
