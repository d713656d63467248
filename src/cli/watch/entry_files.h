#pragma once

#include <filesystem>
#include <string>
#include <utility>

#include "platform/base/io.h"

namespace chepiao::upstream {

// Editor for the jobs, accounts or channels that have a file of their own, KIND-NAME.toml. Files
// that hold anything else are changed only by take_over(). A change that makes the
// folder invalid is undone and throws std::runtime_error. One thread at a time.
class entry_files {
 public:
  // `kind` is the name of the TOML table: "job", "account" or "channel".
  entry_files(std::string kind, std::filesystem::path folder, io& files)
      : kind_{std::move(kind)}, folder_{std::move(folder)}, files_{files} {}

  std::filesystem::path const& folder() const { return folder_; }
  bool has_own_file(std::string const& name) const;

  std::filesystem::path add(std::string const& name, std::string const& text) const;
  // Moves the entry's lines from a file with other settings to one of its own.
  void take_over(std::string const& name) const;
  // These throw for an entry without a file of its own.
  std::string read(std::string const& name) const;
  void change(std::string const& name, std::string const& text) const;
  void remove(std::string const& name) const;

 private:
  std::filesystem::path file_for(std::string const& name) const;

  std::string kind_;
  std::filesystem::path folder_;
  io& files_;
};

// Adds a file to a folder of watch files, with the same check. Never overwrites.
void add_watch_file(std::filesystem::path const&, std::string const& text, io&);

}  // namespace chepiao::upstream
