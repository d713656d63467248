#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "planning/catalog_versions/selling_settings.h"
#include "platform/base/expiry.h"
#include "platform/base/guarded_clock.h"
#include "server/settings/cluster_settings.h"
#include "server/settings/event_settings.h"
#include "server/settings/grpc_settings.h"
#include "server/settings/mail_settings.h"
#include "server/settings/monitoring_settings.h"
#include "server/settings/realtime_settings.h"

// The subcommands. Each returns the process's exit code (exit_code.h) and lets failures through to
// main.

namespace chepiao::app {

// How the command line activates a catalog version.
struct activation_arguments {
  bool is_dry_run = false;
  std::string comment;
  std::string on_conflict = "refuse";  // or "move", "refund"
  std::string at;                      // empty: now
};

struct import_arguments {
  enum class format : std::uint8_t { gtfs, cn, native };
  format feed{};
  std::filesystem::path source;
  std::filesystem::path data = "data";
  std::optional<std::filesystem::path> mapping;
  std::optional<std::filesystem::path> stations;
  std::optional<std::filesystem::path> rules;
  std::optional<std::filesystem::path> fare_map;
  std::optional<std::filesystem::path> station_map;
  bool replaces_all = false;
  bool discards_edits = false;
  std::vector<std::string> agencies;
  std::string preset;               // empty: by the feed's currency and vehicles
  std::vector<std::string> accept;  // of kRiskNames, or "all"
  std::string encoding;             // of the tables; empty: detect it
  activation_arguments activation;
  enum class output : std::uint8_t { text, json };
  output print = output::text;
};
int import_feed(import_arguments const&);

struct serve_arguments {
  std::filesystem::path data = "data";
  std::filesystem::path settings;  // a file with more of these; empty: none
  std::string listen = "127.0.0.1:8080";
  enum class mode : std::uint8_t { normal, demo };
  mode run = mode::normal;
  std::string demo_wording;  // JSON for seed_wording(); empty: none
  bool agency_only = false;
  selling_settings selling;  // only those that were given: they override the catalog's
  int io_threads = 0;
  int connections_max = 4096;
  int queue_max = 8192;
  std::optional<std::filesystem::path> changes_table;
  std::optional<std::filesystem::path> sale_times;
  std::string encoding;  // of these two tables; empty: detect it
  std::optional<std::filesystem::path> backups;
  std::optional<std::filesystem::path> default_backups;  // the console can change it
  int backups_kept = 7;
  int backup_weeks = 0;
  int backup_months = 0;
  std::filesystem::path archive;  // empty: in the data folder; a cluster then has none
  int archive_base_days = 7;
  int retention_years = kDefaultRetentionYears;   // 0: for ever
  int clock_gap_days = kClockGapDays;             // 0: any gap is believed
  std::optional<std::filesystem::path> payments;  // providers; none: only the sandbox
  std::string sandbox = "auto";                   // or "off", "opt-in", "staging"
  std::optional<std::filesystem::path> sign_on;   // docs/operations/accounts-and-access.md
  std::optional<std::filesystem::path> wechat_domain_file;
  std::filesystem::path tls_certificate;
  std::filesystem::path tls_key;
  std::string wire12306;                        // HOST:PORT for existing 12306 clients; empty: none
  std::filesystem::path wire12306_certificate;  // with its key; else one is made
  std::filesystem::path wire12306_key;
  std::string wire12306_dialect = "auto";  // or "0", "N": what submitOrderRequest says
  std::string wire12306_letter;            // of the only query that is answered; empty: any
  std::string wire12306_check = "none";    // asked beside the password: "message", "slider"
  std::string host_lines;                  // HOST:PORT for host commands line by line; empty: none
  std::string log_level = "info";
  bool guarded = true;                         // programs are held back
  std::vector<std::string> proxies;            // addresses and ranges that say for whom they ask
  std::vector<std::string> callback_networks;  // inside, yet agencies' callbacks may go there
  std::vector<std::uint16_t> callback_ports;   // in addition to the usual ones
  mail_settings mail;
  realtime_settings realtime;
  cluster_settings cluster;
  monitoring_settings monitoring;
  event_settings events;
  grpc_settings grpc;
  std::string site;               // https://HOST of the web application, for links in letters
  std::filesystem::path trusted;  // certificates for calls to providers and mail servers
};

// Clients of the server that run in its process.
class server_companion {
 public:
  virtual ~server_companion() = default;
  // Called once the server listens. Returns lines for the start-up message.
  virtual std::string start(std::string const& address) = 0;
  // Called while the server still answers.
  virtual void stop() = 0;
};
int serve(serve_arguments const&, server_companion* = nullptr);
// Tests what `serve` would use with these arguments. It may run beside a server.
int check_setup(serve_arguments const&);

struct demo_arguments {
  std::filesystem::path data = "data/demo";
  std::string network = "rail";  // or "coach"
  int port = 8080;
};
int run_demo(demo_arguments const&);

struct verify_arguments {
  std::filesystem::path data = "data";
  std::vector<std::string> checkpoints;  // of the logbook, kept elsewhere
  bool reads_all = false;                // else it continues from the newest base
  import_arguments::output print = import_arguments::output::text;
};
int verify(verify_arguments const&);

// Of a sale with a waiting room: from its published record, or from the data folder.
struct fairness_arguments {
  std::optional<std::filesystem::path> record;
  std::filesystem::path data = "data";
  std::uint64_t sale = 0;  // 0: all
  std::string person;      // as the record names them
  std::optional<std::filesystem::path> publish;
  import_arguments::output print = import_arguments::output::text;
};
int verify_fairness(fairness_arguments const&);

struct backup_arguments {
  std::filesystem::path data = "data";
  std::filesystem::path target;
  bool has_full_journal = false;
};
int backup(backup_arguments const&);

// Of a running server.
struct departure_arguments {
  std::filesystem::path data = "data";
  enum class how : std::uint8_t { cancel, shorten, restock };
  how change = how::cancel;
  std::string departure;  // "12-20261122"
  std::string from;       // station codes
  std::string to;
  std::string formation;
  std::vector<std::string> replacements;
  std::string at;  // of a cancellation; empty: by its times
  bool keeps_tickets = false;
};
int change_departure(departure_arguments const&);

struct staff_arguments {
  std::filesystem::path data = "data";
  std::string change;  // "appoint", "dismiss"; empty: they are only listed
  std::string username;
  std::string role = "administrator";
  std::string scope = "/";
};
int change_staff(staff_arguments const&);

struct keys_arguments {
  std::filesystem::path data = "data";
  enum class order : std::uint8_t { tell, rotate };
  order asked = order::tell;
};
int drive_keys(keys_arguments const&);

struct jobs_arguments {
  std::filesystem::path data = "data";
  std::string order;  // "run", "pause", "resume"
  std::string name;   // empty: they are only listed
};
int drive_jobs(jobs_arguments const&);

struct restore_arguments {
  std::filesystem::path source;
  std::filesystem::path data = "data";
};

struct rebuild_arguments {
  std::filesystem::path data = "data";
};
int rebuild(rebuild_arguments const&);

}  // namespace chepiao::app
