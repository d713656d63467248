#include "platform/base/file_descriptor.h"

#include <cstdio>
#include <string>
#include <system_error>

#include <sys/stat.h>

namespace chepiao::posix {

void sync_folder(std::filesystem::path const& path) {
  auto const folder = path.has_parent_path() ? path.parent_path() : std::filesystem::path{"."};
  auto const fd = descriptor{folder, O_RDONLY | O_DIRECTORY};
  if (!fd.is_open() || ::fsync(fd.get()) != 0) {
    fail(folder, "fsync");
  }
}

void fail(std::filesystem::path const& path, char const* call, int error) {
  throw std::system_error{error, std::generic_category(), std::string{call} + " " + path.string()};
}

std::size_t size_of(int fd, std::filesystem::path const& path) {
  struct stat info{};
  if (::fstat(fd, &info) != 0) {
    fail(path, "fstat");
  }
  return static_cast<std::size_t>(info.st_size);
}

std::size_t read_fully(int fd, std::span<std::byte> bytes, std::filesystem::path const& path) {
  auto filled = std::size_t{0};
  while (filled < bytes.size()) {
    auto const n = ::read(fd, bytes.data() + filled, bytes.size() - filled);
    if (n < 0 && errno == EINTR) {
      continue;
    }
    if (n < 0) {
      fail(path, "read");
    }
    if (n == 0) {
      break;
    }
    filled += static_cast<std::size_t>(n);
  }
  return filled;
}

void write_all(int fd, std::span<std::byte const> bytes, std::filesystem::path const& path) {
  while (!bytes.empty()) {
    auto const n = ::write(fd, bytes.data(), bytes.size());
    if (n < 0) {
      if (errno == EINTR) {
        continue;
      }
      fail(path, "write");
    }
    bytes = bytes.subspan(static_cast<std::size_t>(n));
  }
}

void replace_file(std::filesystem::path const& path,
                  std::function<void(int, std::filesystem::path const&)> const& fill) {
  auto temporary = path;
  temporary += ".tmp";
  {
    auto const fd = descriptor{temporary, O_WRONLY | O_CREAT | O_TRUNC, 0600};
    if (!fd.is_open()) {
      fail(temporary, "open");
    }
    fill(fd.get(), temporary);
    if (::fsync(fd.get()) != 0) {
      fail(temporary, "fsync");
    }
  }
  if (::rename(temporary.c_str(), path.c_str()) != 0) {
    fail(path, "rename");
  }
  sync_folder(path);
}

}  // namespace chepiao::posix
