#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace chepiao::app {

// A folder seen as a tar archive (ustar) that is never written out: any range of it is read
// straight from the files. The same files give the same bytes. It unpacks to a folder of the same
// name, for its owner only, and leaves out symbolic links. Throws std::system_error.
class tar_archive {
 public:
  explicit tar_archive(std::filesystem::path const& folder);

  std::uint64_t size() const { return size_; }
  std::string read(std::uint64_t offset, std::size_t bytes_max) const;

 private:
  struct member {
    std::string name;  // a folder's ends with a slash
    std::uint64_t size = 0;
  };

  std::filesystem::path parent_;
  std::vector<member> members_;
  std::uint64_t size_ = 0;
};

}  // namespace chepiao::app
