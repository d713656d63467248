#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <vector>

#include "platform/http_client/curl_pointers.h"
#include "platform/http_client/destination.h"
#include "platform/http_client/egress_rules.h"
#include "platform/http_client/transfer.h"

namespace chepiao::outbound {

// One transfer from the look-up of its name to its end. Stays where it is once it has a handle.
struct trip {
  std::unique_ptr<transfer> what;
  destination to;
  std::chrono::steady_clock::time_point deadline;
  egress_rules const& rules;
  bool is_kept_out = false;  // a socket was asked for that the rules forbid
  curl_list addresses = nullptr;
  curl_easy handle = nullptr;
};

struct found_name {
  std::uint64_t trip = 0;  // for which it was looked up
  std::vector<ip_address> addresses;
};

// Sets up the handle, a new one if it has none, which connects to these addresses only. `trusted`
// as in dialer_options.
void set_up(trip&,
            std::uint64_t id,
            std::vector<ip_address> const&,
            std::filesystem::path const& trusted);
std::uint64_t trip_of(CURL*);
// What came of it, once the library says that it is over.
std::expected<int, no_answer> outcome_of(trip const&, CURLcode);

}  // namespace chepiao::outbound
