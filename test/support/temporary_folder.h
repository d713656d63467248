#pragma once

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>

namespace chepiao::test {

// Called for each new folder; the result lives as long as the folder. See postgres_folders.cc.
inline std::shared_ptr<void> (*on_new_folder)(std::filesystem::path const&) = nullptr;

// A new folder under the system's temporary one, removed with all it holds.
class temporary_folder {
 public:
  temporary_folder() {
    auto name = (std::filesystem::temp_directory_path() / "chepiao_test_XXXXXX").string();
    if (::mkdtemp(name.data()) == nullptr) {
      throw std::system_error{errno, std::generic_category(), "mkdtemp"};
    }
    path_ = name;
    if (on_new_folder != nullptr) {
      attachment_ = on_new_folder(path_);
    }
  }
  ~temporary_folder() {
    auto ignored = std::error_code{};
    std::filesystem::remove_all(path_, ignored);
  }
  temporary_folder(temporary_folder const&) = delete;
  temporary_folder& operator=(temporary_folder const&) = delete;

  std::filesystem::path const& path() const { return path_; }

 private:
  std::filesystem::path path_;
  std::shared_ptr<void> attachment_;
};

}  // namespace chepiao::test
