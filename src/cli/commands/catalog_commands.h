#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "server/settings/commands.h"

// The subcommands of `chepiao catalog`. They work whether or not a server runs in the folder.

namespace chepiao::app {

struct catalog_arguments {
  std::filesystem::path data = "data";
  std::uint32_t version = 0;  // 0: the newest
  std::uint32_t from = 0;     // of a difference; 0: the version's parent
  activation_arguments activation{};
  std::filesystem::path target{};  // of an export
  std::string format = "native";
  std::string site = "http://127.0.0.1:8080";
  import_arguments::output print = import_arguments::output::text;
};

int list_catalog_versions(catalog_arguments const&);
int print_catalog_difference(catalog_arguments const&);
int roll_back_catalog(catalog_arguments const&);
int export_catalog(catalog_arguments const&);

}  // namespace chepiao::app
