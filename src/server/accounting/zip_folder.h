#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::api::books {

// A temporary folder whose files become a zip archive, for content that does not fit into memory
// uncompressed. The same files give the same bytes. Throws std::runtime_error.
class zip_folder {
 public:
  explicit zip_folder(std::filesystem::path const& scratch);
  ~zip_folder();
  zip_folder(zip_folder const&) = delete;
  zip_folder& operator=(zip_folder const&) = delete;

  // Where to write the archive's file of this name.
  std::filesystem::path add(std::string name);
  void add(std::string name, std::string_view content);
  // Nothing if it is larger than that.
  std::optional<std::string> archive(std::uintmax_t bytes_max) const;

 private:
  std::filesystem::path folder_;
  std::vector<std::string> names_;  // each is in the file that is named by its position
};

}  // namespace chepiao::api::books
