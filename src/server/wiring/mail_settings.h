#pragma once

#include <filesystem>
#include <string>

namespace chepiao::app {

// How letters get out.
struct mail_settings {
  std::string server;  // smtp://HOST, smtps://HOST, or a folder; empty: there are no letters
  std::string from;    // "Demo Rail <tickets@example.org>"
  std::string user = {};
  std::filesystem::path password = {};  // the file that holds it
  bool without_tls = false;
};

}  // namespace chepiao::app
