#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace chepiao::upstream {

struct converted {
  std::string toml;  // a watch file
  // What has no counterpart here or needs a look: a sentence each, which names the key.
  std::vector<std::string> notes;
  std::size_t jobs = 0;        // in `toml`
  bool has_lost_jobs = false;  // some are not; a note says why
};

// The settings of the assistant py12306, env.py. They are read, never run: a line that would have
// to be run becomes a note. Throws std::runtime_error, "line 12: ...", for what is no Python: a
// text or a bracket without an end.
converted watch_file_of_python(std::string const& source);

}  // namespace chepiao::upstream
