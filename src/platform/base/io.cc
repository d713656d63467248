#include "platform/base/io.h"

#include <algorithm>
#include <cerrno>

#include "platform/base/file_descriptor.h"

namespace chepiao {

std::optional<std::vector<std::byte>> system_io::read(std::filesystem::path const& path,
                                                      std::uint64_t size_max) {
  auto const fd = posix::descriptor{path, O_RDONLY};
  if (!fd.is_open()) {
    if (errno == ENOENT) {
      return std::nullopt;
    }
    posix::fail(path, "open");
  }
  auto const size = posix::size_of(fd.get(), path);
  if (size > size_max) {
    posix::fail(path, "read", EFBIG);
  }
  auto bytes = std::vector<std::byte>(size);
  bytes.resize(posix::read_fully(fd.get(), bytes, path));
  return bytes;
}

void system_io::write_atomic(std::filesystem::path const& path, std::span<std::byte const> bytes) {
  posix::replace_file(
      path, [&](int fd, auto const& temporary) { posix::write_all(fd, bytes, temporary); });
}

std::vector<std::string> system_io::list(std::filesystem::path const& folder) {
  auto names = std::vector<std::string>{};
  if (!std::filesystem::exists(folder)) {
    return names;
  }
  for (auto const& entry : std::filesystem::directory_iterator{folder}) {
    if (entry.is_regular_file()) {
      names.push_back(entry.path().filename().string());
    }
  }
  std::ranges::sort(names);
  return names;
}

void system_io::remove(std::filesystem::path const& path) {
  if (::unlink(path.c_str()) != 0 && errno != ENOENT) {
    posix::fail(path, "unlink");
  }
}

void system_io::create_folders(std::filesystem::path const& path) {
  std::filesystem::create_directories(path);
}

}  // namespace chepiao
