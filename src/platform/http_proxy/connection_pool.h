#pragma once

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <string>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao::http {

// A TLS connection to the upstream.
class upstream_connection : public std::enable_shared_from_this<upstream_connection> {
 public:
  using tls_stream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;
  using on_open = std::function<void(bool has_succeeded)>;

  upstream_connection(boost::asio::io_context&, boost::asio::ssl::context&, std::string address);

  // Connects, unless that was done before. The callback may run within the call.
  void open(on_open);
  // Cancels what is under way.
  void close();
  // The other side has neither closed the connection nor sent anything.
  bool is_quiet();

  std::string const& address() const { return address_; }
  tls_stream& stream() { return stream_; }

 private:
  void connect(boost::asio::ip::tcp::resolver::results_type const&, on_open);

  std::string const address_;
  boost::asio::ip::tcp::resolver resolver_;
  tls_stream stream_;
  bool is_open_ = false;
  bool is_closed_ = false;
};

// The idle connections. For the event loop's thread only.
class connection_pool {
 public:
  connection_pool(boost::asio::io_context&, digest256 const& peer_key, std::size_t idle_max);

  // An idle connection to the address, or one that is not open yet.
  std::shared_ptr<upstream_connection> take(std::string const& address);
  void put_back(std::shared_ptr<upstream_connection>);
  void close_idle_for(milliseconds);

 private:
  struct idle_connection {
    std::shared_ptr<upstream_connection> connection;
    std::chrono::steady_clock::time_point since;
  };

  boost::asio::io_context& loop_;
  std::unique_ptr<boost::asio::ssl::context> const tls_;
  std::size_t const idle_max_;
  std::deque<idle_connection> idle_;  // oldest first
};

}  // namespace chepiao::http
