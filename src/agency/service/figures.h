#pragma once

#include <cstdint>
#include <map>
#include <string_view>

namespace chepiao::api {

struct agency_cloud;

// For /metrics.
struct agency_figures {
  std::map<std::string_view, std::uint64_t> tasks;  // that are not over, by state
  std::uint64_t terminals_online = 0;
  std::uint64_t polls_waiting = 0;
  std::uint64_t durable_seq = 0;
  std::uint64_t requests_waiting = 0;
  std::uint64_t requests_shed = 0;
  std::uint64_t host_sessions = 0;
  std::uint64_t host_commands = 0;
  std::uint64_t host_refusals = 0;
  std::uint64_t failures = 0;                        // on threads that read databases
  std::map<std::string_view, std::uint64_t> faults;  // signed requests not believed, by why
};
agency_figures figures_of(agency_cloud const&);

}  // namespace chepiao::api
