#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "cli/watch/watch_file.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// `chepiao watch ...`: a personal assistant for hosts that speak the 12306 wire.
struct watch_arguments {
  std::filesystem::path folder = "watch";
  std::string name;  // of a job, an account or a channel
  std::string text;
  std::filesystem::path file;
  upstream::wanted_journey job;    // a new one
  std::vector<std::string> dates;  // of it
  std::string leaves_from, leaves_until, arrives_by, begins;
  double price_max = 0;  // yuan
  bool follows = false;  // the log
  std::size_t log_lines = 100;
};

// What the chosen one does goes into `run`.
void add_watch(CLI::App&, watch_arguments&, std::function<int()>& run);

int run_assistant(watch_arguments const&);
int create_watch(watch_arguments const&);
int list_watches(watch_arguments const&);
int show_watch_log(watch_arguments const&);
int stop_watch(watch_arguments const&);
int restart_watch(watch_arguments const&);
int import_watches(watch_arguments const&);
int convert_watches(watch_arguments const&);
int sign_in_at_host(watch_arguments const&);
int answer_host(watch_arguments const&);

}  // namespace chepiao::app
