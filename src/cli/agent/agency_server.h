#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/agent/handed_task.h"
#include "cli/agent/machine_use.h"
#include "cli/agent/outcome.h"
#include "cli/agent/server_line.h"
#include "platform/base/instant.h"

namespace chepiao::agent {

struct terminal_terms {
  std::string office;
  seconds lease{30};
};

// What the server tells a terminal with every answer.
struct server_signals {
  // What this terminal has, and for how long from some moment after it asked.
  std::map<std::string, milliseconds> leases = {};
  std::vector<std::string> cancel = {};  // tasks that nobody wants any more
  bool is_quiet = false;                 // it gets no new ones
  bool wants_screen = false;
  std::int64_t configuration = 0;  // another number: register again
};

struct poll_answer {
  std::optional<handed_task> task = {};
  server_signals signals = {};
  milliseconds next{};  // when to ask again; 0: it was not said
};

struct heartbeat {
  std::string lease = {};     // that is worked on; "": none
  std::int64_t commands = 0;  // typed at the host since the program started
  std::optional<machine_use> machine = {};
  std::optional<std::string> screen = {};
};

// The calls of docs/agencies/terminals.md, each made once: who wants an answer asks again.
class agency_server {
 public:
  template <typename T>
  using told = std::expected<T, server_no>;
  using pastime = std::function<void()>;

  agency_server(server_line& line, std::string terminal, bool sends_pictures = false)
      : line_{line}, own_{std::move(terminal)}, sends_pictures_{sends_pictures} {}

  struct program {
    std::string version;
    std::string system;
    std::int64_t commands = 0;  // as in a heartbeat
    std::vector<std::string> features = {};
  };
  told<terminal_terms> sign_on(program const&);
  // Says that nothing is worked on. Waits up to `wait` for a task.
  told<poll_answer> poll(seconds wait);
  told<server_signals> beat(heartbeat const&);
  // How it counted: "counted", "repeated" or "late". A long result goes ahead in parts.
  told<std::string> report(handed_task const&, outcome const&, pastime const& meanwhile);

 private:
  told<std::string> send_parts(handed_task const&,
                               std::string const& result,
                               pastime const& meanwhile);

  server_line& line_;
  std::string const own_;
  bool const sends_pictures_;  // of screens
};

}  // namespace chepiao::agent
