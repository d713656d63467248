#pragma once

#include <filesystem>
#include <memory>
#include <vector>

#include "platform/base/ids.h"
#include "platform/http_server/server.h"
#include "server/settings/listen_address.h"

// What a leader offers to followers.

namespace chepiao {
class pipeline;
}

namespace chepiao::app {

// The secret of the TLS connections between nodes. It comes from the root key, so it is the same on
// all nodes throughout a key rotation. Throws as read_data_keys.
digest256 peer_key_of(std::filesystem::path const& data_folder);

// The same routes, whose responses state the journal position, for read-your-writes.
std::vector<http::route> with_journal_position(std::vector<http::route>, pipeline const&);

// A started listener for requests that followers forward. Only here is the forwarded client address
// believed. `public_options` are those of the public listener. Throws std::system_error.
std::unique_ptr<http::server> open_peer_listener(listen_address const&,
                                                 http::server_options public_options,
                                                 std::filesystem::path const& data_folder,
                                                 std::vector<http::route>);

}  // namespace chepiao::app
