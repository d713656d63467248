#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace chepiao::app {

// Whether a running server's data folder still has its files, and room. A deleted file stays
// writable through its descriptor, so no write would fail. Any thread.
class folder_watch {
 public:
  enum class state : std::uint8_t { sound, full, incomplete };

  explicit folder_watch(std::filesystem::path folder) : folder_{std::move(folder)} {}

  // Notes the stores that the folder has now. Until then it is sound.
  void start();

  // Cheap: it is at most a few milliseconds old.
  state current() const;
  // The stores that are gone, or are other files than those that the server has open.
  std::vector<std::string> lost_files() const;

 private:
  struct watched_file {
    std::string name;
    std::optional<std::uint64_t> inode;  // of one that stays open
  };

  std::filesystem::path const folder_;
  std::vector<watched_file> files_;  // constant once it has started
  std::atomic<bool> is_started_ = false;
  std::atomic<state> mutable state_ = state::sound;
  std::atomic<std::chrono::steady_clock::time_point> mutable looked_at_{};
  std::mutex mutable mutex_;  // for looking
};

}  // namespace chepiao::app
