#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "platform/base/instant.h"

namespace chepiao::app {

// Where backups of a server lie beside each other, each in a folder named by when it was made, UTC:
// chepiao-2026-12-17T190000Z. Nothing else in there is touched, nor is another installation's
// backup. Throws std::system_error.
class backup_folder {
 public:
  using owner_test = std::function<bool(std::filesystem::path const& backup)>;

  backup_folder(std::filesystem::path, owner_test is_own);  // it need not exist

  std::filesystem::path const& path() const { return folder_; }
  std::filesystem::path place_for(instant) const;
  std::filesystem::path newest() const;            // empty if there is none
  std::vector<std::string> names() const;          // of its own finished ones, newest first
  std::vector<std::string> foreign_names() const;  // of the others
  bool has(std::string const& name) const;         // among names()
  static instant time_of(std::string name);        // of one of names()
  // Removes what interrupted ones left.
  void remove_unfinished() const;
  // Names those that a wrong clock has dated ahead by the seconds before `now`.
  void correct_dates(instant now) const;
  void remove(std::string const& name) const;

 private:
  std::filesystem::path folder_;
  owner_test is_own_;
};

}  // namespace chepiao::app
