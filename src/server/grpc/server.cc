#include "server/grpc/server.h"

#include <atomic>
#include <chrono>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <absl/synchronization/mutex.h>
#include <fmt/format.h>
#include <grpcpp/health_check_service_interface.h>
#include <grpcpp/resource_quota.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>
#include <spdlog/spdlog.h>

#include "platform/runtime/bell_thread.h"
#include "server/grpc/call_dispatcher.h"
#include "server/grpc/tls_credentials.h"

namespace chepiao::api::rpc {
namespace {

constexpr auto kMessageBytesMax = 65'536;
constexpr auto kMetadataBytesMax = 16'384;
constexpr auto kCallsPerConnectionMax = 256;
constexpr auto kTransportBytesMax = std::size_t{256} << 20U;
constexpr auto kHandshakeTimeoutMs = 10'000;
constexpr auto kIdleTimeoutMs = 300'000;
constexpr auto kKeepaliveMs = 60'000;
constexpr auto kClientPingIntervalMinMs = 10'000;
constexpr auto kHealthInterval = milliseconds{1'000};

// Set while this thread starts a server, to learn why that failed.
thread_local std::string* start_errors = nullptr;

// gRPC logs an error for each bad connection, and may quote metadata. Only what it says during the
// start, and before it aborts, is kept.
void take_library_log(gpr_log_func_args* entry) {
  auto const text = std::string_view{entry->message};
  if (start_errors != nullptr) {
    start_errors->append(text);
  } else if (text.starts_with("assertion failed")) {
    spdlog::critical("grpc: {}:{}: {}", entry->file, entry->line, text);
  }
}

// The system's reason, from the nested error that gRPC logs when it cannot bind.
std::string_view start_failure_reason(std::string_view errors) {
  constexpr auto kField = std::string_view{"os_error:\""};
  if (auto const at = errors.rfind(kField); at != std::string_view::npos) {
    errors.remove_prefix(at + kField.size());
    return errors.substr(0, errors.find('"'));
  }
  return errors.find("credentials") != std::string_view::npos ||
                 errors.find("Handshaker") != std::string_view::npos
             ? "the TLS certificate and key are not a valid PEM pair"
             : "the host is not an address of this machine";
}

void set_limits(grpc::ServerBuilder& builder) {
  builder.SetMaxReceiveMessageSize(kMessageBytesMax);
  // gRPC inflates a message before it checks the size.
  builder.SetCompressionAlgorithmSupportStatus(GRPC_COMPRESS_GZIP, false);
  builder.SetCompressionAlgorithmSupportStatus(GRPC_COMPRESS_DEFLATE, false);
  builder.SetResourceQuota(grpc::ResourceQuota{}.Resize(kTransportBytesMax));
  builder.AddChannelArgument(GRPC_ARG_MAX_METADATA_SIZE, kMetadataBytesMax);
  builder.AddChannelArgument(GRPC_ARG_MAX_CONCURRENT_STREAMS, kCallsPerConnectionMax);
  builder.AddChannelArgument(GRPC_ARG_SERVER_HANDSHAKE_TIMEOUT_MS, kHandshakeTimeoutMs);
  builder.AddChannelArgument(GRPC_ARG_MAX_CONNECTION_IDLE_MS, kIdleTimeoutMs);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, kKeepaliveMs);
  builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_PERMIT_WITHOUT_CALLS, 1);
  builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS,
                             kClientPingIntervalMinMs);
  // By default a second server on the same port would silently get half of the connections.
  builder.AddChannelArgument(GRPC_ARG_ALLOW_REUSEPORT, 0);
}

}  // namespace

struct server::impl {
  impl(server_options const& options, std::vector<http::route> routes)
      : shared{std::make_shared<call_resources>(options, std::move(routes))}, dispatcher{shared} {}

  void listen(server_options const& options) {
    auto const address = options.host.find(':') == std::string::npos
                             ? fmt::format("{}:{}", options.host, options.port)
                             : fmt::format("[{}]:{}", options.host, options.port);
    auto builder = grpc::ServerBuilder{};
    set_limits(builder);
    credentials =
        options.tls ? make_tls_credentials(*options.tls) : grpc::InsecureServerCredentials();
    builder.AddListeningPort(address, credentials, &port);
    builder.RegisterCallbackGenericService(&dispatcher);
    auto errors = std::string{};
    start_errors = &errors;
    running = builder.BuildAndStart();
    start_errors = nullptr;
    if (!running || port == 0) {
      throw std::runtime_error{
          fmt::format("gRPC cannot listen on {}: {}", address, start_failure_reason(errors))};
    }
  }

  // A route that answers later is heard at the next turn.
  void update_health() {
    if (auto probe = shared->methods.readiness()) {
      run_route(std::move(*probe), [ready = is_ready](http::response const& response) {
        *ready = response.status == 200;
      });
    }
    auto& health = *running->GetHealthCheckService();
    auto const now = is_ready->load();
    if (std::exchange(reported, now) != now) {
      for (auto const* const service : shared->types.services()) {
        health.SetServingStatus(service->full_name(), now);
      }
      health.SetServingStatus(now);
    }
  }

  std::shared_ptr<call_resources> shared;
  call_dispatcher dispatcher;
  int port = 0;
  std::shared_ptr<grpc::ServerCredentials> credentials;
  std::unique_ptr<grpc::Server> running;  // null after stop()
  std::shared_ptr<std::atomic<bool>> is_ready = std::make_shared<std::atomic<bool>>(false);
  std::optional<bool> reported;
  bell_thread health_poller{"grpc-health"};
};

server::server(server_options const& options, std::vector<http::route> routes)
    : impl_{std::make_unique<impl>(options, std::move(routes))} {
  gpr_set_log_function(take_library_log);
  // Debian's Abseil is built with its deadlock detector, which takes a global lock for each mutex.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  grpc::EnableDefaultHealthCheckService(true);
  impl_->listen(options);
  impl_->update_health();
  impl_->health_poller.start([this] {
    impl_->update_health();
    return kHealthInterval;
  });
}

server::~server() {
  stop();
}

std::uint16_t server::port() const {
  return static_cast<std::uint16_t>(impl_->port);
}

void server::stop(milliseconds grace) {
  if (!impl_->running) {
    return;
  }
  impl_->health_poller.stop();
  impl_->running->GetHealthCheckService()->Shutdown();
  impl_->shared->calls.close(grace);
  // The responses have left. While gRPC waited for idle clients, it would fail their new calls with
  // CANCELLED, which they do not retry; a closed connection is UNAVAILABLE.
  impl_->running->Shutdown(std::chrono::system_clock::now());
  impl_->shared->encoders.drain();
  impl_->running = nullptr;
}

}  // namespace chepiao::api::rpc
