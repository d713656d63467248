#pragma once

#include <cstdint>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao::app {

enum class store_fault : std::uint8_t { missing, empty, foreign, damaged };

// A store, or the manifest, that is not what the data folder should hold.
struct store_problem {
  std::string file;  // the store's name
  store_fault fault{};
  std::string detail = {};
};

// The stable code, such as "store_missing".
std::string_view code_of(store_fault);

// The problems and the ways to recover, in English and Chinese.
std::string describe(std::filesystem::path const& folder, std::vector<store_problem> const&);

// The refusal of a folder with at least one problem.
class incomplete_folder : public std::runtime_error {
 public:
  incomplete_folder(std::filesystem::path const& folder, std::vector<store_problem> const& problems)
      : std::runtime_error{describe(folder, problems)}, code_{code_of(problems.front().fault)} {}
  std::string_view code() const { return code_; }

 private:
  std::string_view code_;
};

}  // namespace chepiao::app
