#pragma once

#include <filesystem>
#include <functional>
#include <string_view>

namespace chepiao {

// Tables and TOML files of a zip archive in a private folder, which is removed with this object.
class unpacked_archive {
 public:
  // Unpacks the files for which `is_wanted` is true into a new folder in `parent`. Throws
  // unusable_feed as open_feed does, and std::system_error.
  unpacked_archive(std::filesystem::path const& archive,
                   std::filesystem::path const& parent,
                   std::function<bool(std::string_view name)> const& is_wanted);
  ~unpacked_archive();
  unpacked_archive(unpacked_archive const&) = delete;
  unpacked_archive& operator=(unpacked_archive const&) = delete;

  // Empty when no file was wanted.
  std::filesystem::path const& folder() const { return folder_; }

 private:
  void remove() const;

  std::filesystem::path folder_;
};

}  // namespace chepiao
