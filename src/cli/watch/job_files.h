#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include "cli/watch/assistant_records.h"
#include "cli/watch/watch_file.h"
#include "platform/base/io.h"

namespace chepiao::upstream {

// What a file says of one job.
struct job_text {
  std::string name;
  std::string toml;
};
job_text text_of_job(wanted_journey const&);
// An object with the keys that docs/clients/watch-client.md gives for [[job]]. Throws
// std::runtime_error.
job_text job_of_json(std::string_view);

// Jobs with a file of their own, job-NAME.toml. All or nothing: the folder is read with what is
// new, and left as it was if that is no good; then they throw std::runtime_error with a sentence
// for its owner. One thread at a time.
class job_files {
 public:
  job_files(std::filesystem::path folder, io& files) : folder_{std::move(folder)}, files_{files} {}

  // What became of an earlier job of that name is forgotten.
  std::filesystem::path add(job_text const&, assistant_records&) const;
  void change(job_text const&) const;
  void remove(std::string const& name) const;
  // Others stand among settings that somebody wrote by hand.
  bool has_own_file(std::string const& name) const;

 private:
  std::filesystem::path file_for(std::string const& name) const;
  std::filesystem::path own_file_of(std::string const& name) const;

  std::filesystem::path folder_;
  io& files_;
};

// Puts a new file into a folder of watch files, likewise.
void add_watch_file(std::filesystem::path const&, std::string const& text, io&);

}  // namespace chepiao::upstream
