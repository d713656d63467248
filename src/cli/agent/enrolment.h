#pragma once

#include <filesystem>
#include <string>

#include "cli/agent/server_line.h"
#include "platform/base/io.h"

// terminal.toml in the agent's folder: the server, the terminal's id and its secret.

namespace chepiao::agent {

// Throws std::runtime_error when it is missing or says too little.
terminal_identity read_identity(std::filesystem::path const& folder, io&);

// Makes this machine the terminal that the code invites, and writes the file. The code works once.
// Throws std::runtime_error.
void enrol(std::filesystem::path const& folder,
           std::string const& server,
           std::string const& code,
           server_line::parts const&,
           io&);

// "https://host[:port]" without a path; "http://" only to this machine, unless it `may_be_plain`:
// what terminals send names people. Throws std::runtime_error.
void check_server(std::string const& url, bool may_be_plain);

}  // namespace chepiao::agent
