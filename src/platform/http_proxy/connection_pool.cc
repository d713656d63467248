#include "platform/http_proxy/connection_pool.h"

#include <cerrno>
#include <string_view>
#include <tuple>
#include <utility>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <boost/asio/connect.hpp>

#include "platform/http_server/peer_tls.h"

namespace chepiao::http {
namespace {

using boost::asio::ip::tcp;

// Without these, a network partition would hold requests until their deadline, which long polls
// need to be long. A connection works without them, so failures are ignored.
void detect_dead_peer(tcp::socket& socket) {
  auto const set = [&](int level, int name, int value) {
    ::setsockopt(socket.native_handle(), level, name, &value, sizeof value);
  };
  set(IPPROTO_TCP, TCP_NODELAY, 1);
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 2);
  set(IPPROTO_TCP, TCP_KEEPINTVL, 1);
  set(IPPROTO_TCP, TCP_USER_TIMEOUT, 5000);
}

}  // namespace

upstream_connection::upstream_connection(boost::asio::io_context& loop,
                                         boost::asio::ssl::context& tls,
                                         std::string address)
    : address_{std::move(address)}, resolver_{loop}, stream_{loop, tls} {}

void upstream_connection::open(on_open done) {
  if (is_open_) {
    return done(true);
  }
  auto const colon = address_.rfind(':');
  auto host = std::string_view{address_}.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  }
  resolver_.async_resolve(
      host, std::string_view{address_}.substr(colon + 1), tcp::resolver::numeric_service,
      [self = shared_from_this(), done = std::move(done)](
          boost::system::error_code ec, tcp::resolver::results_type const& found) mutable {
        ec || self->is_closed_ ? done(false) : self->connect(found, std::move(done));
      });
}

void upstream_connection::connect(tcp::resolver::results_type const& found, on_open done) {
  boost::asio::async_connect(
      stream_.next_layer(), found,
      [self = shared_from_this(), done = std::move(done)](boost::system::error_code ec,
                                                          tcp::endpoint const&) mutable {
        if (ec || self->is_closed_) {
          return done(false);
        }
        detect_dead_peer(self->stream_.next_layer());
        self->stream_.async_handshake(
            tls_stream::client, [self, done = std::move(done)](boost::system::error_code failure) {
              self->is_open_ = !failure && !self->is_closed_;
              done(self->is_open_);
            });
      });
}

void upstream_connection::close() {
  is_closed_ = true;
  resolver_.cancel();
  auto ignored = boost::system::error_code{};
  std::ignore = stream_.next_layer().close(ignored);
}

bool upstream_connection::is_quiet() {
  auto next = char{};
  return ::recv(stream_.next_layer().native_handle(), &next, 1, MSG_PEEK | MSG_DONTWAIT) < 0 &&
         errno == EAGAIN;
}

connection_pool::connection_pool(boost::asio::io_context& loop,
                                 digest256 const& peer_key,
                                 std::size_t idle_max)
    : loop_{loop}, tls_{make_peer_tls_context(peer_key)}, idle_max_{idle_max} {}

// A request on a connection that the upstream has closed would have an unknown outcome.
std::shared_ptr<upstream_connection> connection_pool::take(std::string const& address) {
  while (!idle_.empty()) {
    auto newest = std::move(idle_.back().connection);
    idle_.pop_back();
    if (newest->address() == address && newest->is_quiet()) {
      return newest;
    }
  }
  return std::make_shared<upstream_connection>(loop_, *tls_, address);
}

void connection_pool::put_back(std::shared_ptr<upstream_connection> connection) {
  idle_.push_back({std::move(connection), std::chrono::steady_clock::now()});
  if (idle_.size() > idle_max_) {
    idle_.pop_front();
  }
}

void connection_pool::close_idle_for(milliseconds limit) {
  auto const now = std::chrono::steady_clock::now();
  while (!idle_.empty() && now - idle_.front().since >= limit) {
    idle_.pop_front();
  }
}

}  // namespace chepiao::http
