#pragma once

#include <cstdint>
#include <filesystem>

namespace chepiao::agent {

// How busy this machine is, in percent.
struct machine_use {
  int cpu = 0;
  int memory = 0;
  int disk = 0;
};

class machine_watch {
 public:
  explicit machine_watch(std::filesystem::path folder) : folder_{std::move(folder)} {}
  // Of the processors since the last call.
  machine_use look();

 private:
  std::filesystem::path const folder_;  // on the disk that counts
  std::uint64_t busy_ = 0;
  std::uint64_t all_ = 0;
};

}  // namespace chepiao::agent
