#include "server/storage/backup_folder.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "platform/text/ascii.h"
#include "server/storage/partial_backup.h"

namespace chepiao::app {
namespace {

constexpr auto kShape = std::string_view{"chepiao-0000-00-00T000000Z"};
constexpr auto kDayLength = std::string_view{"chepiao-0000-00-00"}.size();

bool is_name(std::string_view text) {
  return std::ranges::equal(text, kShape,
                            [](char c, char as) { return as == '0' ? is_digit(c) : c == as; });
}

std::vector<std::string> newest_first(std::filesystem::path const& folder) {
  auto names = std::vector<std::string>{};
  auto unreadable = std::error_code{};  // the next backup reports it
  for (auto const& entry : std::filesystem::directory_iterator{folder, unreadable}) {
    if (auto name = entry.path().filename().string(); entry.is_directory() && is_name(name)) {
      names.push_back(std::move(name));
    }
  }
  std::ranges::sort(names, std::ranges::greater{});
  return names;
}

}  // namespace

backup_folder::backup_folder(std::filesystem::path folder, owner_test is_own)
    : folder_{std::move(folder)}, is_own_{std::move(is_own)} {}

std::filesystem::path backup_folder::place_for(instant now) const {
  constexpr auto kToTheSecond = std::string_view{"0000-00-00T00:00:00"}.size();
  auto name = "chepiao-" + to_rfc3339_utc(now).substr(0, kToTheSecond) + "Z";
  std::erase(name, ':');
  return folder_ / name;
}

std::filesystem::path backup_folder::newest() const {
  auto const all = newest_first(folder_);
  auto const own = std::ranges::find_if(all, [this](auto const& name) { return has(name); });
  return own == all.end() ? std::filesystem::path{} : folder_ / *own;
}

std::vector<std::string> backup_folder::names() const {
  auto all = newest_first(folder_);
  std::erase_if(all, [this](auto const& name) { return !has(name); });
  return all;
}

std::vector<std::string> backup_folder::foreign_names() const {
  auto all = newest_first(folder_);
  std::erase_if(all, [this](auto const& name) { return has(name); });
  return all;
}

bool backup_folder::has(std::string const& name) const {
  return is_name(name) && is_own_(folder_ / name);
}

instant backup_folder::time_of(std::string name) {
  name.insert(kDayLength + 5, ":").insert(kDayLength + 3, ":");
  return parse_rfc3339(name.substr(name.find('-') + 1)).value_or(instant{});
}

void backup_folder::remove_unfinished() const {
  auto left = std::vector<std::filesystem::path>{};
  for (auto const& entry : std::filesystem::directory_iterator{folder_}) {
    auto const name = entry.path().filename().string();
    if (name.ends_with(kPartialSuffix) &&
        is_name(std::string_view{name}.substr(0, name.size() - kPartialSuffix.size()))) {
      left.push_back(entry.path());
    }
  }
  for (auto const& each : left) {
    if (auto const claim = backup_claim{folder_ / each.stem()}; claim.is_held()) {
      std::filesystem::remove_all(each);
    }
  }
}

void backup_folder::correct_dates(instant now) const {
  auto at = now;
  for (auto const& name : names()) {
    if (time_of(name) <= now + std::chrono::hours{1}) return;
    do {
      at -= seconds{1};
    } while (exists(place_for(at)));
    std::filesystem::rename(folder_ / name, place_for(at));
  }
}

// Half deleted under its own name, it would pass for another installation's and stay.
void backup_folder::remove(std::string const& name) const {
  auto const partial = clear_partial_backup(folder_ / name);
  std::filesystem::rename(folder_ / name, partial);
  std::filesystem::remove_all(partial);
}

}  // namespace chepiao::app
