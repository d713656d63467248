#pragma once

#include <filesystem>
#include <functional>
#include <string>

namespace CLI {
class App;
}

namespace chepiao::app {

// `chepiao agent`: this machine does an agency's tasks at a host (docs/agencies/terminals.md).
struct agent_arguments {
  std::filesystem::path folder = "agent";
  std::string server;  // with `code`: to enrol; else it is that of terminal.toml
  std::string code;
  bool may_be_plain = false;
  std::filesystem::path trusted;   // certificates; empty: those that this machine trusts
  std::filesystem::path playbook;  // empty: the program's own
  std::string script;              // works another host; empty: the server's own host
  std::string driver = "host";     // "sim": with faults on the way to it
  std::string faults = "unsent=3,lost=3,slow=2,unanswered=3,garbled=3";
  bool sends_pictures = false;
  int wait_seconds = 25;
  bool shows_playbook = false;
};

// What it does goes into `run`.
void add_agent(CLI::App&, agent_arguments&, std::function<int()>& run);
int run_agent(agent_arguments const&);

}  // namespace chepiao::app
