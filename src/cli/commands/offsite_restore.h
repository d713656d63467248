#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "server/offsite/restore.h"

namespace CLI {
class App;
}

// The part of `restore` that reads an off-site copy, and the subcommand `take-over`.

namespace chepiao::app {

struct offsite_arguments {
  std::string endpoint;
  std::string region;
  std::filesystem::path recovery_key_file;
  std::filesystem::path trusted;
  bool takes_over = false;
};

void add_offsite_options(CLI::App&, offsite_arguments&);
void add_take_over(CLI::App&, std::function<int()>& run);

bool is_offsite_copy(std::filesystem::path const& source);

struct restored_offsite_copy : offsite::restored_copy {
  bool has_writer_stopped = false;
  instant last_written_at{};
};

// Fills a folder that is marked as unfinished. A server on it waits for the copy's writer to stop.
// `until` is empty or an RFC 3339 time. Throws storage_error.
restored_offsite_copy restore_offsite_copy(std::filesystem::path const& source,
                                           offsite_arguments const&,
                                           std::filesystem::path const& data_folder,
                                           std::string const& until);

}  // namespace chepiao::app
