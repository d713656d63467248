#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include "cli/watch/assistant_records.h"
#include "cli/watch/entry_files.h"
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

// Jobs with a file of their own, job-NAME.toml; see entry_files.
class job_files {
 public:
  job_files(std::filesystem::path folder, io& files) : entries_{"job", std::move(folder), files} {}

  // What became of an earlier job of that name is forgotten.
  std::filesystem::path add(job_text const&, assistant_records&) const;
  void change(job_text const& job) const { entries_.change(job.name, job.toml); }
  void remove(std::string const& name) const { entries_.remove(name); }
  void take_over(std::string const& name) const { entries_.take_over(name); }
  bool has_own_file(std::string const& name) const { return entries_.has_own_file(name); }

 private:
  entry_files entries_;
};

}  // namespace chepiao::upstream
