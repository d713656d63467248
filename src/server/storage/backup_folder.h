#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "platform/base/instant.h"

namespace chepiao::app {

// Where backups of a server lie beside each other, each in a folder named by when it was made, UTC:
// chepiao-2026-12-17T190000Z. Nothing else in there is touched. Throws std::system_error.
class backup_folder {
 public:
  explicit backup_folder(std::filesystem::path);  // made when it is not there

  std::filesystem::path place_for(instant) const;
  std::filesystem::path newest() const;  // empty if there is none
  std::vector<std::string> names() const;  // of the finished ones, newest first
  static instant time_of(std::string name);  // of one of names()
  // Removes what interrupted ones left.
  void remove_unfinished() const;
  // The newest of each day stays, for so many days that have one: who makes many on one day does
  // not push out those before. `verified`, the one just made, stays in any case: after a wrong
  // clock it need not be the newest by its name.
  void keep_days(int, std::filesystem::path const& verified) const;

 private:
  std::filesystem::path folder_;
};

}  // namespace chepiao::app
