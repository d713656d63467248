#pragma once

#include <cerrno>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <span>

#include <fcntl.h>
#include <unistd.h>

// POSIX file primitives. Failures are std::system_error.

namespace chepiao::posix {

[[noreturn]] void fail(std::filesystem::path const&, char const* call, int error = errno);

class descriptor {
 public:
  descriptor(std::filesystem::path const& path, int flags, mode_t mode = 0)
      : fd_{::open(path.c_str(), flags | O_CLOEXEC, mode)} {}
  ~descriptor() {
    if (fd_ >= 0) {
      ::close(fd_);
    }
  }
  descriptor(descriptor const&) = delete;
  descriptor& operator=(descriptor const&) = delete;

  bool is_open() const { return fd_ >= 0; }
  int get() const { return fd_; }

 private:
  int fd_;
};

// The path is for error messages. read_fully() returns less only at the end of the file.
std::size_t size_of(int fd, std::filesystem::path const&);
std::size_t read_fully(int fd, std::span<std::byte>, std::filesystem::path const&);
void write_all(int fd, std::span<std::byte const>, std::filesystem::path const&);

// Flushes the folder that holds `path`, so that its entry is durable.
void sync_folder(std::filesystem::path const& path);

// Lets `fill` write "<path>.tmp", then flushes it, renames it and flushes the folder.
void replace_file(std::filesystem::path const&,
                  std::function<void(int fd, std::filesystem::path const&)> const& fill);

}  // namespace chepiao::posix
