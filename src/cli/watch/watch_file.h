#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/watch/cluster_settings.h"
#include "notify/push/channel_settings.h"
#include "platform/base/instant.h"
#include "platform/base/service_day.h"
#include "retail/watch_rules/departure_window.h"

// What a person wants of the assistant: the TOML files of a folder, docs/clients/watch-client.md.

namespace chepiao::upstream {

struct account_settings {
  std::string name;  // what its owner calls it
  enum class sign_in : std::uint8_t { code, password } how = sign_in::code;
  std::string username;
  std::string password;
  std::string document_end;  // last four characters of its owner's identity document
  std::string solver;        // a URL that answers what hosts ask besides
  std::string cookies;  // of a browser on this machine: "RAIL_DEVICEID=...; RAIL_EXPIRATION=..."

  bool operator==(account_settings const&) const = default;
};

struct wanted_way {
  std::string from;  // names of stations, or their codes
  std::string to;
  // Set once the names are resolved: no other station of the city will do at that end.
  bool is_from_exact = false;
  bool is_to_exact = false;
};

struct wanted_person {
  std::string name;
  std::string ticket;  // "1" adult, "2" child, "3" student; empty: as the host lists them
  // The last characters of the document number, which tell namesakes apart.
  std::string document_end = {};
};

// A journey that somebody wants, said once.
struct wanted_journey {
  std::string name;
  std::vector<std::string> accounts;  // by whom it may be ordered, best liked first; none: all
  std::vector<service_day> days;
  std::vector<wanted_way> ways;
  bool only_these_stations = false;  // none of the same city
  std::vector<wanted_person> people;
  std::size_t fewest = 0;            // buy for the first so many; 0: for all or none
  std::vector<std::string> classes;  // names of seat kinds, best liked first
  std::vector<std::string> places;   // "window", "lower" ...: by one after the other
  std::vector<std::string> trains;   // only these, best liked first; none: any
  std::vector<std::string> not_trains;
  int leaves_from = 0;  // minutes of the day
  int leaves_until = 24 * 60;
  int minutes_max = 0;            // of the journey; 0: any
  int tenths_max = 0;             // of a yuan, for an adult; 0: any
  std::optional<instant> begins;  // by the host's clock: when the sale opens
  bool only_tell = false;
  bool is_dry = false;         // goes through everything but the order itself
  bool may_be_longer = false;  // a ticket for some stops more will do
  bool may_change = false;     // so will a change of trains, where there is nothing else
  bool may_wait = false;       // joins the waitlist when there is nothing, and looks on
  std::string group;           // once one of a group is ordered, the others end
  // What to do about a better train or class once it has a ticket: "notify", "change" or nothing.
  std::string upgrade = {};
  std::optional<int> arrives_by = {};  // minutes of the day

  departure_window window() const { return {leaves_from, leaves_until, arrives_by}; }
  std::vector<service_day> boarding_days() const { return window().boarding_days(days); }
};

struct console_settings {
  std::string listen;  // HOST:PORT; empty: none
  std::string username = "admin";
  std::string password;
};

struct watch_plan {
  std::vector<std::string> hosts;
  std::filesystem::path trusted;  // certificates of hosts that this machine does not know
  seconds interval{5};            // between two looks for a journey, at least; varied a little
  seconds seats_rest{30};         // when they were shown and not there; then ever longer
  std::vector<account_settings> accounts;
  std::vector<channels::channel_settings> channels;
  std::vector<wanted_journey> journeys;
  console_settings console;
  std::optional<cluster_settings> cluster = {};
  bool has_default_account = false;  // the files name no account, so `accounts` holds "me"
};

// Throws std::runtime_error: "FILE: job 'home': ... ".
watch_plan read_watch_folder(std::filesystem::path const&);
watch_plan read_watch_text(std::string const& text, std::filesystem::path const& file);
// Reads only cluster.toml. Nothing for a client that runs alone.
std::optional<cluster_settings> read_cluster_settings(std::filesystem::path const& folder);

// Other files that those of a folder name: passwords, certificates ... They may be missing.
std::vector<std::filesystem::path> files_named_in(std::filesystem::path const& folder);
// The same for one TOML file, as they are written in it.
std::vector<std::filesystem::path> files_named_by(std::filesystem::path const& file);

// A person on the command line: "张三", optionally followed by ":child" and by ":" and the end of
// the document number.
wanted_person person_of_argument(std::string_view);
// A price limit in tenths of the main unit, rounded down. Nothing if it is negative, or so small
// that it would turn into 0, which means any price.
std::optional<int> tenths_of_price_limit(double);

// As they are written there: minutes of "08:30"; "2026-12-10 09:00" in China, or RFC 3339.
std::optional<int> minutes_of_clock(std::string_view);
std::optional<instant> moment_of_text(std::string const&);

// A file with this job alone; and the same keys as JSON.
std::string text_of(wanted_journey const&);
std::string json_of(wanted_journey const&);

}  // namespace chepiao::upstream
