#include "server/cluster/peer_listener.h"

#include <span>
#include <string_view>
#include <utility>

#include "platform/base/io.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_generations.h"
#include "platform/http_proxy/forwarded_message.h"
#include "sales/pipeline/pipeline.h"
#include "server/cluster/journal_position.h"

namespace chepiao::app {
namespace {

// Each follower may pass on as much as a public listener takes.
constexpr auto kPeerCapacityFactor = std::size_t{4};

http::handler with_forwarded_client(http::handler next) {
  return [next = std::move(next)](http::request&& request, std::unique_ptr<http::responder> reply) {
    if (auto const client = request.header(http::kForwardedClientHeader)) {
      request.peer = *client;
    }
    next(std::move(request), std::move(reply));
  };
}

}  // namespace

digest256 peer_key_of(std::filesystem::path const& data_folder) {
  constexpr auto kPurpose = std::string_view{"chepiao cluster peer 1"};
  auto files = system_io{};
  return hmac_sha256(read_data_keys(files, data_folder / "identity.key").root,
                     std::as_bytes(std::span{kPurpose}));
}

std::vector<http::route> with_journal_position(std::vector<http::route> routes,
                                               pipeline const& sales) {
  for (auto& each : routes) {
    each = api::with_position(std::move(each), [&sales] { return sales.figures().durable_seq; });
  }
  return routes;
}

std::unique_ptr<http::server> open_peer_listener(listen_address const& address,
                                                 http::server_options options,
                                                 std::filesystem::path const& data_folder,
                                                 std::vector<http::route> routes) {
  options.host = address.host;
  options.port = address.port;
  options.tls.reset();
  options.peer_key = peer_key_of(data_folder);
  options.connections_max *= kPeerCapacityFactor;
  options.streams_max *= kPeerCapacityFactor;
  // A follower adds headers, and its encoding of the target may be three times as long.
  options.headers_max += 8;
  options.target_bytes_max *= 3;
  options.header_bytes_max += options.target_bytes_max;
  for (auto& each : routes) {
    each.handle = with_forwarded_client(std::move(each.handle));
  }
  auto listener = std::make_unique<http::server>(options, std::move(routes), http::handler{});
  listener->start();
  return listener;
}

}  // namespace chepiao::app
