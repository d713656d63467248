#pragma once

#include <string>
#include <vector>

namespace chepiao::api {

struct demo_account {
  std::string username;
  std::string password;
};

// What the web application is told about this service.
struct public_facts {
  std::string operator_name;
  std::string version;
  bool sample_data = false;  // the timetable is no operator's
  bool demo = false;
  std::vector<demo_account> demo_accounts;  // shown to everybody: only those of a demo
  std::string provider_zh = {};             // who else one can sign in with; empty: nobody
  std::string provider_en = {};
  bool agency_only = false;  // the server dispatches agencies' tasks and needs no timetable
  bool has_mail = false;
};

}  // namespace chepiao::api
