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
  std::string oauth_token_url = {};  // empty: the password is used
  std::string oauth_client_id = {};
  std::filesystem::path oauth_secret = {};
  std::filesystem::path oauth_refresh_token = {};
  std::string oauth_scope = "https://outlook.office365.com/.default";
};

}  // namespace chepiao::app
