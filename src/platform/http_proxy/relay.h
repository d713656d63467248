#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <unordered_set>

#include <boost/asio/io_context.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>

#include "platform/http_proxy/connection_pool.h"
#include "platform/http_proxy/forwarder.h"

namespace chepiao::http {

class relay;

// What the relays of one forwarder share. All but the counters belongs to the loop's thread.
struct relay_context {
  explicit relay_context(forwarder_options);

  void count(forward_outcome);
  void refuse(responder&, forward_outcome);

  forwarder_options const options;
  boost::asio::io_context loop{1};
  connection_pool pool;
  std::unordered_set<std::shared_ptr<relay>> active;
  std::array<std::atomic<std::uint64_t>, kForwardOutcomes> by_outcome{};
  std::atomic<std::uint64_t> in_flight = 0;
};

// One forwarded request, from connecting to the end of its response, stream or WebSocket. It runs
// on the loop's thread, and has been counted as in flight.
class relay : public std::enable_shared_from_this<relay> {
 public:
  relay(relay_context&, std::unique_ptr<responder>, bool may_write);
  virtual ~relay() = default;
  relay(relay const&) = delete;
  relay& operator=(relay const&) = delete;

  void start(std::string const& address);
  // Ends it if the upstream is another one now, its deadline has passed, or its client is gone.
  void sweep(std::optional<std::string> const& upstream);
  // Closes the connection. A client that has no response yet gets the failure. Idempotent.
  void end();

 protected:
  using upstream_response = boost::beast::http::response<boost::beast::http::string_body>;

  virtual void send() = 0;
  virtual bool is_client_gone() const { return false; }
  virtual void on_end() {}

  bool has_ended() const { return has_ended_; }
  relay_context& context() const { return context_; }
  upstream_connection::tls_stream& stream() const { return connection_->stream(); }
  // For an answer that goes on without a deadline. Once, and not after the end.
  std::unique_ptr<responder> take_responder();
  // Passes the response on, and ends.
  void finish(upstream_response, bool is_connection_reusable);

 private:
  void leave();

  relay_context& context_;
  std::unique_ptr<responder> reply_;  // null once answered
  std::shared_ptr<upstream_connection> connection_;
  std::optional<std::chrono::steady_clock::time_point> deadline_;
  bool const may_write_;
  bool is_sent_ = false;
  bool has_ended_ = false;
};

// Any thread.
std::shared_ptr<relay> make_http_relay(relay_context&, request, std::unique_ptr<responder>);
std::shared_ptr<relay> make_web_socket_relay(relay_context&, request, std::unique_ptr<responder>);

}  // namespace chepiao::http
