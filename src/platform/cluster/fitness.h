#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/instant.h"
#include "platform/db/sql.h"

// The conditions under which a node may serve and lead. A node with a problem keeps running and
// reports it, but is neither ready nor elected.

namespace chepiao::cluster {

// The connections that a node opens at most.
inline constexpr auto kLeaderConnections = 25;
inline constexpr auto kFollowerConnections = 4;

inline constexpr auto kClockSkew = "clock_skew";
inline constexpr auto kNameTaken = "name_taken";
inline constexpr auto kSettingsDiffer = "settings_differ";
inline constexpr auto kTooFewConnections = "too_few_connections";
inline constexpr auto kDatabaseBehind = "database_behind";
inline constexpr auto kCannotFollow = "cannot_follow";

struct node_problem {
  std::string code;    // one of the above, or of another release
  std::string detail;  // values in no language, on one line; may be empty
  friend bool operator==(node_problem const&, node_problem const&) = default;
};

// The code, the detail, and what to do in English and Chinese. `node` is the one that has it.
std::string describe(node_problem const&, std::string_view node = "NODE");

struct fitness_rules {
  seconds clock_skew_max{0};  // 0: the clock is not checked
  std::string settings;       // lines of name=value that must equal the cluster's
};

// The names whose values differ between two such lists, sorted.
std::vector<std::string> differing_settings(std::string_view ours, std::string_view theirs);

// The most connections that the database allows this role. Throws sql::error.
std::int64_t read_connection_limit(sql::connection&);

// Checks the clock, the settings and the connection limit. Throws sql::error.
std::vector<node_problem> find_problems(sql::connection&, fitness_rules const&);

}  // namespace chepiao::cluster
