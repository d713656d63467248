#pragma once

#include <memory>
#include <string>
#include <vector>

#include "platform/http_server/port_reservation.h"
#include "server/settings/commands.h"

// What a node would need as leader. It is checked when the node starts, not at a takeover.

namespace chepiao::app {

// Reads the settings and files that only a leader uses, and throws what it would throw.
void require_leader_settings(serve_arguments const&);

// Null for an empty HOST:PORT. An empty certificate stands for none. Throws std::system_error and
// std::invalid_argument.
std::unique_ptr<http::port_reservation> reserve_port(std::string const& listen,
                                                     http::tls_files const& certificate);
// Holds the ports that only a leader opens. Throws likewise.
std::vector<std::unique_ptr<http::port_reservation>> reserve_leader_ports(serve_arguments const&);

// The selling and payment settings that all nodes must share, for cluster::fitness_rules. A file
// stands as its digest. Later releases must give the same text for the same settings.
std::string shared_settings_of(serve_arguments const&);

}  // namespace chepiao::app
