#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>

#include "platform/http_server/io_thread.h"

namespace chepiao::http {

// Opens the socket, and binds it to the host and port. Throws std::system_error.
void bind_port(boost::asio::ip::tcp::acceptor&, server_options const&);

// Accepts connections on the first io_thread and deals them out to all in turn.
class listener {
 public:
  // The context for a new connection. OpenSSL keeps what the connection needs of it.
  using tls_source = std::function<std::shared_ptr<boost::asio::ssl::context>()>;

  // Binds and listens; throws std::system_error. `tls` null: without TLS.
  listener(std::shared_ptr<service>,
           std::vector<std::shared_ptr<io_thread>>,
           tls_source tls);

  std::uint16_t port() const { return port_; }

  // Both on the first io_thread.
  void accept();
  void close();

 private:
  void on_accepted(boost::system::error_code, std::size_t turn, boost::asio::ip::tcp::socket);
  void welcome(std::size_t turn, boost::asio::ip::tcp::socket);
  void accept_who_waits();
  void accept_later();

  std::shared_ptr<service> service_;
  std::vector<std::shared_ptr<io_thread>> threads_;
  tls_source tls_;
  boost::asio::ip::tcp::acceptor acceptor_;
  boost::asio::steady_timer pause_;
  std::size_t turn_ = 0;
  std::uint16_t port_ = 0;
};

}  // namespace chepiao::http
