#pragma once

#include <filesystem>
#include <set>
#include <string>

namespace chepiao::app {

// Whether the loss of one disk could take both paths: they are on one file system, or on
// partitions, volumes or arrays that share a disk. A path that does not exist counts as its nearest
// parent that does. What the kernel cannot see, such as two virtual disks of one host, counts as
// separate.
bool is_on_same_disk(std::filesystem::path const&, std::filesystem::path const&);

// The names of the disks that hold a block device, given its folder in sysfs.
std::set<std::string> disks_under(std::filesystem::path const& device);

}  // namespace chepiao::app
