#include "server/storage/same_disk.h"

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <string_view>
#include <system_error>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include "platform/text/scan.h"

namespace chepiao::app {
namespace {

// A line of mountinfo is "ID ... - TYPE SOURCE OPTIONS".
std::string mount_source(std::uint64_t mount_id) {
  auto const start = fmt::format("{} ", mount_id);
  auto mounts = std::ifstream{"/proc/self/mountinfo"};
  for (auto line = std::string{}; std::getline(mounts, line);) {
    if (auto const at = line.find(" - "); line.starts_with(start) && at != std::string::npos) {
      auto rest = std::string_view{line}.substr(at + 3);
      auto const type = take_field(rest, ' ');
      auto source = take_field(rest, ' ');
      return type == "zfs" ? fmt::format("zfs:{}", take_field(source, '/')) : std::string{source};
    }
  }
  return {};
}

// The file system's device number, and the disks or the ZFS pool under it.
std::set<std::string> storage_of(std::filesystem::path const& given) {
  auto error = std::error_code{};
  auto path = absolute(given, error);
  struct statx info{};
  while (::statx(AT_FDCWD, path.c_str(), 0, STATX_MNT_ID, &info) != 0) {
    if (!path.has_relative_path()) return {};
    path = path.parent_path();
  }
  auto const number = fmt::format("{}:{}", info.stx_dev_major, info.stx_dev_minor);
  auto out = disks_under("/sys/dev/block/" + number);
  // Each subvolume of Btrfs or ZFS has a number of its own, which names no device.
  if (out.empty() && (info.stx_mask & STATX_MNT_ID) != 0) {
    auto const source = mount_source(info.stx_mnt_id);
    if (source.starts_with("/dev/")) {
      out = disks_under("/sys/class/block" /
                        weakly_canonical(std::filesystem::path{source}, error).filename());
    }
    if (source.starts_with("/dev/") || source.starts_with("zfs:")) out.insert(source);
  }
  out.insert(number);
  return out;
}

}  // namespace

std::set<std::string> disks_under(std::filesystem::path const& device) {
  auto error = std::error_code{};
  auto const folder = canonical(device, error);
  if (error) return {};
  if (exists(folder / "partition", error)) return disks_under(folder.parent_path());
  auto out = std::set<std::string>{};
  for (auto const& each : std::filesystem::directory_iterator{folder / "slaves", error}) {
    out.merge(disks_under(each.path()));
  }
  if (out.empty()) out.insert(folder.filename().string());
  return out;
}

bool is_on_same_disk(std::filesystem::path const& a, std::filesystem::path const& b) {
  auto const others = storage_of(b);
  return std::ranges::any_of(storage_of(a),
                             [&](auto const& each) { return others.contains(each); });
}

}  // namespace chepiao::app
