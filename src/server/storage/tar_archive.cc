#include "server/storage/tar_archive.h"

#include <algorithm>
#include <cerrno>
#include <numeric>
#include <span>
#include <string_view>

#include <fmt/format.h>
#include <sys/stat.h>

#include "platform/base/file_descriptor.h"

namespace chepiao::app {
namespace {

constexpr auto kTarBlock = std::uint64_t{512};

std::uint64_t with_tar_header(std::uint64_t size) {
  return kTarBlock + ((size + kTarBlock - 1) / kTarBlock * kTarBlock);
}

// Octal, or from 8 GiB on the base-256 form that GNU tar and bsdtar read.
std::string tar_number(std::uint64_t value) {
  if (value < (std::uint64_t{1} << 33U)) return fmt::format("{:011o}", value);
  auto out = std::string(12, '\0');
  for (auto at = out.rbegin(); value != 0; value >>= 8U) {
    *at++ = static_cast<char>(value & 0xFFU);
  }
  out[0] = '\x80';
  return out;
}

// The offsets are those of POSIX's ustar header.
std::string tar_header(std::filesystem::path const& file,
                       std::string_view name,
                       std::uint64_t size) {
  struct stat info{};
  if (::stat(file.c_str(), &info) != 0) posix::fail(file, "stat");
  auto out = std::string(kTarBlock, '\0');
  auto const put = [&](std::size_t at, std::string_view text) {
    out.replace(at, text.size(), text);
  };
  auto const is_folder = name.ends_with('/');
  if (name.size() > 100) {
    auto const cut = name.find('/', name.size() - 101);
    if (cut > 155) posix::fail(file, "tar", ENAMETOOLONG);
    put(345, name.substr(0, cut));
    name.remove_prefix(cut + 1);
  }
  put(0, name);
  put(100, is_folder ? "0000700" : "0000600");
  put(108, "0000000");  // owner
  put(116, "0000000");  // group
  put(124, tar_number(size));
  put(136, tar_number(static_cast<std::uint64_t>(info.st_mtime)));
  put(148, "        ");  // the checksum counts itself as blanks
  put(156, is_folder ? "5" : "0");
  put(257, "ustar");
  put(263, "00");
  auto const sum = std::accumulate(out.begin(), out.end(), 0U, [](unsigned total, char c) {
    return total + static_cast<unsigned char>(c);
  });
  put(148, fmt::format("{:06o}", sum) + '\0');
  return out;
}

void read_tar_content(std::filesystem::path const& path,
                      std::uint64_t offset,
                      std::span<char> into) {
  auto const file = posix::descriptor{path, O_RDONLY | O_NOFOLLOW};
  if (!file.is_open() || ::lseek(file.get(), static_cast<off_t>(offset), SEEK_SET) < 0)
    posix::fail(path, "open");
  if (posix::read_fully(file.get(), std::as_writable_bytes(into), path) != into.size())
    posix::fail(path, "read", EIO);
}

}  // namespace

tar_archive::tar_archive(std::filesystem::path const& folder)
    : parent_{folder.parent_path()}, members_{{folder.filename().string() + '/', 0}} {
  for (auto const& each : std::filesystem::recursive_directory_iterator{folder}) {
    auto const name = each.path().lexically_relative(parent_).string();
    if (is_directory(each.symlink_status())) {
      members_.push_back({name + '/', 0});
    } else if (is_regular_file(each.symlink_status())) {
      members_.push_back({name, each.file_size()});
    }
  }
  std::ranges::sort(members_, {}, &member::name);
  for (auto const& each : members_) {
    size_ += with_tar_header(each.size);
  }
  size_ += 2 * kTarBlock;  // the end mark
}

std::string tar_archive::read(std::uint64_t offset, std::size_t bytes_max) const {
  if (offset >= size_) return {};
  auto out = std::string(std::min<std::uint64_t>(bytes_max, size_ - offset), '\0');
  // Calls fill(skipped, into) for the part of these bytes that is in the range.
  auto const overlap = [&](std::uint64_t begin, std::uint64_t length, auto const& fill) {
    auto const from = std::max(begin, offset);
    auto const to = std::min(begin + length, offset + out.size());
    if (from < to) fill(from - begin, std::span{out}.subspan(from - offset, to - from));
  };
  auto at = std::uint64_t{0};
  for (auto const& each : members_) {
    overlap(at, kTarBlock, [&](std::uint64_t skipped, std::span<char> into) {
      tar_header(parent_ / each.name, each.name, each.size).copy(into.data(), into.size(), skipped);
    });
    overlap(at + kTarBlock, each.size, [&](std::uint64_t skipped, std::span<char> into) {
      read_tar_content(parent_ / each.name, skipped, into);
    });
    at += with_tar_header(each.size);
  }
  return out;
}

}  // namespace chepiao::app
