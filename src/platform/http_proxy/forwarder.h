#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/http_server/server.h"

namespace chepiao::http {

enum class forward_outcome : std::uint8_t {
  answered,
  unreachable,  // nothing was sent, or the request only reads
  unknown,      // it may have taken effect
  overloaded,   // nothing was sent
};
inline constexpr auto kForwardOutcomes = kEnumCount<forward_outcome>;

struct forwarder_options {
  digest256 peer_key{};  // see peer_tls.h
  // HOST:PORT, or nothing. Must be cheap. Whatever waits on an earlier address ends when it
  // changes.
  std::function<std::optional<std::string>()> upstream;
  // The response for an outcome other than `answered`.
  std::function<response(forward_outcome)> failure;
  std::size_t requests_max = 4096;  // at once, with event streams and WebSockets
  std::size_t idle_connections_max = 256;
  milliseconds idle_deadline{30'000};  // less than the upstream's, so that it never closes first
  milliseconds connect_deadline{2000};
  milliseconds response_deadline{600'000};
};

struct forwarder_metrics {
  std::array<std::uint64_t, kForwardOutcomes> by_outcome{};
  std::uint64_t in_flight = 0;
};

// A reverse proxy to one http::server, over pooled mutual TLS connections. It passes responses,
// event streams and WebSockets, and never sends a request twice. Any thread; it has one of its own.
class forwarder {
 public:
  explicit forwarder(forwarder_options);
  // After the servers whose requests it was given have stopped.
  ~forwarder();
  forwarder(forwarder const&) = delete;
  forwarder& operator=(forwarder const&) = delete;

  void forward(request, std::unique_ptr<responder>);
  forwarder_metrics metrics() const;

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::http
