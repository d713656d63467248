#include "cli/agent/machine_use.h"

#include <algorithm>
#include <fstream>
#include <string>
#include <system_error>

namespace chepiao::agent {
namespace {

int percent(std::uint64_t part, std::uint64_t whole) {
  return whole == 0 ? 0 : static_cast<int>(std::min(part, whole) * 100 / whole);
}

int memory_in_use() {
  auto file = std::ifstream{"/proc/meminfo"};
  auto total = std::uint64_t{0};
  auto available = std::uint64_t{0};
  auto unit = std::string{};
  for (auto name = std::string{}; file >> name;) {
    auto value = std::uint64_t{0};
    file >> value;
    std::getline(file, unit);
    total = name == "MemTotal:" ? value : total;
    available = name == "MemAvailable:" ? value : available;
  }
  return percent(total - std::min(total, available), total);
}

int disk_in_use(std::filesystem::path const& folder) {
  auto failed = std::error_code{};
  auto const room = std::filesystem::space(folder, failed);
  return failed ? 0 : percent(room.capacity - room.available, room.capacity);
}

}  // namespace

machine_use machine_watch::look() {
  // "cpu  user nice system idle iowait irq softirq steal ..."
  constexpr auto kColumns = 8;
  constexpr auto kIdle = 3;
  constexpr auto kWaiting = 4;
  auto file = std::ifstream{"/proc/stat"};
  auto name = std::string{};
  file >> name;
  auto busy = std::uint64_t{0};
  auto all = std::uint64_t{0};
  for (auto i = 0; i < kColumns; ++i) {
    auto ticks = std::uint64_t{0};
    file >> ticks;
    all += ticks;
    busy += i == kIdle || i == kWaiting ? 0 : ticks;
  }
  auto const out =
      machine_use{.cpu = percent(busy - std::min(busy, busy_), all - std::min(all, all_)),
                  .memory = memory_in_use(),
                  .disk = disk_in_use(folder_)};
  busy_ = busy;
  all_ = all;
  return out;
}

}  // namespace chepiao::agent
