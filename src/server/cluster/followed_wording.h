#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace chepiao::app {

// A follower's copy of the operator's languages and rewordings.
class followed_wording {
 public:
  explicit followed_wording(std::filesystem::path const& data_folder);

  // Reads the database. After a failure, the last copy stays in force. One thread at a time.
  void refresh();

 private:
  std::filesystem::path const store_;
  std::optional<std::int64_t> revision_;
  bool is_failing_ = false;
};

}  // namespace chepiao::app
