#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <mutex>

#include "agency/directory/terminal_watch.h"
#include "agency/service/trace_file.h"

namespace chepiao::api::cloud {

// Keeps terminals' last screens over a restart, for a month: they show who travels. They are looked
// at where they always are, in the offices' watch. Any thread.
class screen_log {
 public:
  // Shows the watch what was kept. Throws sql::error.
  screen_log(trace_file&, offices::terminal_watch&, instant now);

  void add(agency::terminal_id, offices::terminal_screen);  // never waits for the disk
  void remove_all(agency::terminal_id);  // waits for the disk; throws sql::error
  // To be called every second or so. What finds no room is tried again.
  void write_down();

 private:
  using screens = std::deque<offices::terminal_screen>;  // oldest first

  void put(agency::terminal_id, offices::terminal_screen);
  void write(sql::connection&, std::map<agency::terminal_id, screens> const&);
  void insert(sql::connection&, agency::terminal_id, offices::terminal_screen const&);

  trace_file& file_;
  std::uint64_t last_ = 0;  // number; under the file's lock
  std::mutex mutex_;
  std::map<agency::terminal_id, screens> fresh_;
};

}  // namespace chepiao::api::cloud
