#pragma once

#include <memory>
#include <optional>
#include <string>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>

#include "platform/http_server/server.h"
#include "platform/http_server/text_wire.h"

namespace chepiao::http {

// The key of a request that asks for a WebSocket as RFC 6455 has it; of any other nothing.
std::optional<std::string> web_socket_key(request const&);

// A connection whose client has asked for it, and waits for the answer.
std::unique_ptr<text_wire> make_web_socket(boost::asio::ip::tcp::socket, speech const&);
std::unique_ptr<text_wire> make_web_socket(boost::asio::ssl::stream<boost::asio::ip::tcp::socket>,
                                           speech const&);

}  // namespace chepiao::http
