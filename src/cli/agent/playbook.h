#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

// What a terminal types at its host to do a task: docs/agencies/terminals.md explains the file.
// {name} stands for something of the task: command_words.h.

namespace chepiao::agent {

// True when all that it names is so.
struct condition {
  std::string code = {};             // of the screen
  std::string shows = {};            // stands somewhere on it
  std::string field = {};            // of its data, a JSON pointer, for the following
  std::vector<std::string> is = {};  // one of these
  std::string above = {};            // an amount above the one that the task calls so
  // A list of names in the data, compared with the task's passengers.
  enum class compared : std::uint8_t { none, has_all, has_none, misses_some };
  compared passengers = compared::none;
  // A list of journeys in the data, compared with the task's train, date, stations and class.
  enum class ride_test : std::uint8_t { none, held, missing };
  ride_test ride = ride_test::none;
  std::string why = {};  // of step::stop: the code that the task fails with
};

struct step {
  std::string type;
  std::string each = {};                          // once for each of this list of the task
  std::vector<std::string> when = {};             // only if one is given: "product", "type=INF"
  std::vector<std::string> unless = {};           // likewise: only if none is
  std::vector<condition> stop = {};               // the task fails if one of these is so
  std::map<std::string, std::string> learn = {};  // name: field; for {name} in later steps
  std::string only = {};                          // list/field: only what the task is about
  std::vector<condition> done = {};               // of play::look
  std::vector<condition> not_done = {};           // likewise; where both hold, it is done
};

struct play {
  std::vector<step> steps = {};                  // change nothing that lasts
  std::optional<std::string> change = {};        // the command that does
  std::vector<step> look = {};                   // how to find out whether it did
  bool bills = false;                            // tickets are bought
  std::string surcharge = {};                    // the field of the change's screen with its price
  std::map<std::string, std::string> tell = {};  // name: field; the result says that, too
};

struct playbook {
  std::vector<std::string> begin;  // before each task; only the last one has to succeed
  // Codes that say nothing about the task: the host is busy, the session is gone.
  std::set<std::string> again;
  std::map<std::string, std::string> codes;  // of the host: how the server calls them
  std::map<std::string, play> plays;         // by the type of the task
  std::vector<std::string> features = {};    // declared to the server
};

// Throws std::runtime_error, with the line where it can tell, also for names that it does not know.
playbook read_playbook(std::string_view toml, std::string const& file);

// For the server's own host.
std::string_view own_playbook();

}  // namespace chepiao::agent
