#include "platform/base/large_file.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <vector>

#include <sys/mman.h>

#include "platform/base/check.h"
#include "platform/base/file_descriptor.h"

namespace chepiao {
namespace {

constexpr auto kFileBufferBytes = std::size_t{256} << 10U;
constexpr auto kUnflushedBytesMax = std::size_t{8} << 20U;
constexpr auto kResidentBytesMax = std::size_t{64} << 20U;
constexpr auto kPageReleaseInterval = std::chrono::milliseconds{50};

// A read error inside a mapping is a SIGBUS. Reading the file first makes it an exception.
void read_through(int fd, std::size_t size, std::filesystem::path const& path) {
  auto buffer = std::vector<std::byte>(std::min(size, kFileBufferBytes));
  while (posix::read_fully(fd, buffer, path) > 0) {
  }
}

void seek(int fd, std::size_t offset, std::filesystem::path const& path) {
  if (::lseek(fd, static_cast<off_t>(offset), SEEK_SET) < 0) {
    posix::fail(path, "lseek");
  }
}

void write_pieces(int fd, byte_producer const& source, std::filesystem::path const& path) {
  auto buffer = std::vector<std::byte>{};
  auto unflushed = std::size_t{0};
  source([&](std::span<std::byte const> piece) {
    buffer.insert(buffer.end(), piece.begin(), piece.end());
    if (buffer.size() >= kFileBufferBytes) {
      posix::write_all(fd, buffer, path);
      unflushed += buffer.size();
      buffer.clear();
    }
    if (unflushed >= kUnflushedBytesMax) {
      unflushed = 0;
      if (::fdatasync(fd) != 0) {
        posix::fail(path, "fdatasync");
      }
    }
  });
  posix::write_all(fd, buffer, path);
}

void read_pieces(std::filesystem::path const& path, std::size_t offset, byte_sink const& sink) {
  auto const fd = posix::descriptor{path, O_RDONLY};
  if (!fd.is_open()) {
    posix::fail(path, "open");
  }
  seek(fd.get(), offset, path);
  auto buffer = std::vector<std::byte>(kFileBufferBytes);
  while (auto const size = posix::read_fully(fd.get(), buffer, path)) {
    sink(std::span{buffer}.first(size));
  }
}

// The pages stay in the page cache, and come back if they are read again.
void release_pages(std::stop_token const& stop, std::span<std::byte> mapping) {
  auto mutex = std::mutex{};
  auto lock = std::unique_lock{mutex};
  auto stopped = std::condition_variable_any{};
  while (
      !stopped.wait_for(lock, stop, kPageReleaseInterval, [&] { return stop.stop_requested(); })) {
    ::madvise(mapping.data(), mapping.size(), MADV_DONTNEED);
  }
}

}  // namespace

system_io& local_files() {
  static auto files = system_io{};
  return files;
}

void write_large_file(std::filesystem::path const& path, headed_file const& content) {
  posix::replace_file(path, [&](int fd, std::filesystem::path const& temporary) {
    seek(fd, content.header_bytes, temporary);
    write_pieces(fd, content.body, temporary);
    auto const header = content.header(
        [&](byte_sink const& sink) { read_pieces(temporary, content.header_bytes, sink); });
    CHECK(header.size() == content.header_bytes);
    seek(fd, 0, temporary);
    posix::write_all(fd, header, temporary);
  });
}

mapped_file::mapped_file(std::filesystem::path const& path) {
  auto const fd = posix::descriptor{path, O_RDONLY};
  if (!fd.is_open()) {
    posix::fail(path, "open");
  }
  auto const size = posix::size_of(fd.get(), path);
  if (size == 0) {
    return;
  }
  read_through(fd.get(), size, path);
  auto* const address = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, fd.get(), 0);
  if (address == MAP_FAILED) {
    posix::fail(path, "mmap");
  }
  bytes_ = {static_cast<std::byte*>(address), size};
  if (size > kResidentBytesMax) {
    page_releaser_ = std::jthread{release_pages, bytes_};
  }
}

mapped_file::~mapped_file() {
  page_releaser_ = {};  // stops and joins it
  if (!bytes_.empty()) {
    ::munmap(bytes_.data(), bytes_.size());
  }
}

}  // namespace chepiao
