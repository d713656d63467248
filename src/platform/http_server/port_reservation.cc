#include "platform/http_server/port_reservation.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "platform/http_server/listener.h"
#include "platform/http_server/server_certificate.h"

namespace chepiao::http {

struct port_reservation::impl {
  boost::asio::io_context context;
  boost::asio::ip::tcp::acceptor socket{context};
};

port_reservation::port_reservation(server_options const& options)
    : impl_{std::make_unique<impl>()} {
  if (options.tls) {
    server_certificate{*options.tls}.current();
  }
  bind_port(impl_->socket, options);
  // Sockets that both allow reuse can share a port while neither listens.
  impl_->socket.set_option(boost::asio::socket_base::reuse_address{false});
}

port_reservation::~port_reservation() = default;

}  // namespace chepiao::http
