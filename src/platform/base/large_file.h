#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <span>
#include <thread>
#include <vector>

#include "platform/base/deferred_bytes.h"
#include "platform/base/io.h"

// Access to local files that are too large for a buffer. Failures are std::system_error.

namespace chepiao {

// The process-wide system_io.
system_io& local_files();

// A file whose header depends on its body.
struct headed_file {
  std::size_t header_bytes = 0;
  byte_producer body;  // called once
  // Called after `body`, with a producer that reads it back from the file.
  std::function<std::vector<std::byte>(byte_producer const&)> header;
};

// As io::write_atomic(), in pieces. Flushes as it goes, so that flushes of other files do not queue
// behind gigabytes of dirty pages.
void write_large_file(std::filesystem::path const&, headed_file const&);

// A read-only mapping of a whole file, which must not change meanwhile. Only the pages of the last
// moments stay in the resident set.
class mapped_file {
 public:
  explicit mapped_file(std::filesystem::path const&);
  ~mapped_file();
  mapped_file(mapped_file const&) = delete;
  mapped_file& operator=(mapped_file const&) = delete;

  std::span<std::byte const> bytes() const { return bytes_; }

 private:
  std::span<std::byte> bytes_;
  std::jthread page_releaser_;
};

}  // namespace chepiao
