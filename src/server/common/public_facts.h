#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/refusal.h"
#include "platform/runtime/live_value.h"

namespace chepiao::api {

struct demo_account {
  std::string username;
  std::string password;
};

struct connected_services {
  bool has_mail = false;
  std::string provider_zh = {};  // the single sign-on provider; empty: none
  std::string provider_en = {};
  bool has_sms = false;
};

// What the web application is told about this service.
struct public_facts {
  std::string operator_name;
  std::string version;
  bool sample_data = false;  // the timetable is no operator's
  bool demo = false;
  std::vector<demo_account> demo_accounts;  // shown to everybody: only those of a demo
  bool agency_only = false;  // the server dispatches agencies' tasks and needs no timetable
  bool rehearsal = false;    // as server_config::is_rehearsal
  bool is_behind_proxy = false;
  live_value<connected_services> connected = {};
  // Why the server takes no changes; nothing if it does. Cheap, on any thread.
  std::function<std::optional<refusal_id>()> read_only = [] { return std::nullopt; };
  std::function<bool()> has_missing_sales = [] { return false; };  // after a take-over
};

}  // namespace chepiao::api
