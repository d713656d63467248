#pragma once

#include <filesystem>
#include <string>

#include "server/offsite/restore.h"

namespace CLI {
class App;
}

// The part of `restore` that reads an off-site copy.

namespace chepiao::app {

struct offsite_arguments {
  std::string endpoint;
  std::string region;
  std::filesystem::path recovery_key_file;
  std::filesystem::path trusted;
};

void add_offsite_options(CLI::App&, offsite_arguments&);

bool is_offsite_copy(std::filesystem::path const& source);

// Fills a new or empty folder, which becomes the copy's next writer.
// `until` is empty or an RFC 3339 time. Throws storage_error.
offsite::restored_copy restore_offsite_copy(std::filesystem::path const& source,
                                            offsite_arguments const&,
                                            std::filesystem::path const& data_folder,
                                            std::string const& until);

}  // namespace chepiao::app
