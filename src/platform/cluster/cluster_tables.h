#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/instant.h"
#include "platform/cluster/fitness.h"
#include "platform/db/postgres.h"

// The tables through which a cluster's nodes know of each other: `leader` and `cluster_settings`,
// which have one row, and `node` with `node_detail`. All functions throw sql::error.

namespace chepiao::cluster {

// Raised by a release that stores something which earlier ones cannot read.
inline constexpr auto kClusterFormat = std::int64_t{5};
// A node that has not reported for so long is taken to have stopped.
inline constexpr auto kLostAfter = seconds{5};

// Creates what is missing, with the fence table. Several processes may call it at once.
void create_cluster_tables(sql::connection&, postgres::database const&);
bool has_cluster_tables(sql::connection&);

struct lease_row {
  std::uint64_t epoch = 0;
  std::string node;     // empty: nobody holds the lease
  std::string address;  // for other nodes; empty while the leader starts or stops
  std::int64_t renewals = 0;
  milliseconds length{0};  // as its holder counts it
  milliseconds age{0};     // of the last renewal by the database's clock; only for display
  std::int64_t format = 0;

  bool seems_held() const { return !node.empty() && age < length; }
};

lease_row read_lease(sql::connection&);

// The settings that all nodes must share (fitness_rules); nothing until a leader has set them.
std::optional<std::string> read_cluster_settings(sql::connection&);
// Sets them unless they are set. False: they are others.
bool propose_cluster_settings(sql::connection&, std::string const& settings);
void clear_cluster_settings(sql::connection&);
// Replaces them with those that a node has reported. False: there is no such report.
bool accept_settings_of(sql::connection&, std::string const& node);

// What a node says about itself, once a second.
struct node_report {
  std::string name;
  std::string release;
  std::string address;
  std::string key_fingerprints;  // of the keys that it was given, separated by spaces
  std::uint64_t applied_seq = 0;
  std::uint64_t catalog_version = 0;
  bool is_ready = false;
  bool is_lagging = false;               // not stored: only the node itself goes by it
  std::int64_t format = kClusterFormat;  // the newest that it reads
  std::string instance;                  // tells apart running nodes of one name
  std::string settings;
  std::vector<node_problem> problems;
  milliseconds age{0};  // set when it is read

  bool is_live() const { return age < kLostAfter; }
};

// Whether a live node of another instance has this name. Until the caller's transaction ends, no
// other node gets the answer false for it.
bool is_name_taken(sql::connection&, std::string const& name, std::string const& instance);
void write_report(sql::connection&, node_report const&);
// By name. Nodes that were silent for a day are left out.
std::vector<node_report> read_reports(sql::connection&);
void remove_report(sql::connection&, std::string const& name);
void remove_old_reports(sql::connection&);

// The last row of the sales journal; 0 if there is none.
std::uint64_t read_journal_end(sql::connection&, postgres::database const&);

}  // namespace chepiao::cluster
