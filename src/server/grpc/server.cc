#include "server/grpc/server.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fstream>
#include <functional>
#include <mutex>
#include <sstream>
#include <stdexcept>
#include <string_view>
#include <thread>
#include <typeinfo>
#include <utility>

// gRPC's headers are slow to compile, so no other file includes them.
#include <absl/synchronization/mutex.h>
#include <fmt/format.h>
#include <grpcpp/alarm.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/health_check_service_interface.h>
#include <grpcpp/resource_quota.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>
#include <spdlog/spdlog.h>

#include "platform/base/lease_deadline.h"
#include "platform/http_server/response_writer.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/worker_pool.h"
#include "server/grpc/call_limit.h"
#include "server/grpc/methods.h"
#include "server/grpc/reflection.h"
#include "server/grpc/reply.h"

namespace chepiao::api::rpc {
namespace {

using wall_clock = std::chrono::system_clock;

constexpr auto kMessageBytesMax = 65'536;
constexpr auto kMetadataBytesMax = 16'384;
constexpr auto kCallsPerConnectionMax = 256;
constexpr auto kTransportBytesMax = std::size_t{256} << 20U;
constexpr auto kHandshakeTimeoutMs = 10'000;
constexpr auto kIdleTimeoutMs = 300'000;
constexpr auto kKeepaliveMs = 60'000;
constexpr auto kClientPingIntervalMinMs = 10'000;
constexpr auto kReflectionStreamsMax = std::size_t{256};
constexpr auto kReflectionLifetime = std::chrono::minutes{10};
constexpr auto kHealthInterval = milliseconds{1'000};

}  // namespace

// What the calls of one server share. Outlives the server while a route holds a responder.
struct call_resources {
  call_resources(server_options const& options, std::vector<http::route> routes)
      : request_timeout{options.request_timeout},
        methods{types, std::move(routes)},
        calls{options.calls_max},
        encoders{{.threads = std::clamp(std::thread::hardware_concurrency() / 2, 1U, 8U),
                  .queue_max = options.calls_max,
                  .name = "grpc-reply"}} {}

  milliseconds const request_timeout;
  schema const types;
  method_table const methods;
  call_limit calls;
  call_limit reflection_streams{kReflectionStreamsMax};
  worker_pool encoders;  // keeps the conversion of responses off the journal's flush thread
};

namespace {

// A responder that passes on the response, or the 500 of a handler that dropped it.
class callback_responder final : public http::responder {
 public:
  using callback = std::move_only_function<void(http::response)>;

  explicit callback_responder(callback done) : done_{std::move(done)} {}
  ~callback_responder() override {
    if (done_) {
      done_(http::internal_error());
    }
  }
  callback_responder(callback_responder const&) = delete;
  callback_responder& operator=(callback_responder const&) = delete;

  void respond(http::response response) override { std::exchange(done_, {})(std::move(response)); }
  std::shared_ptr<http::event_stream> stream() override {
    respond(http::problem(refusal_code::too_many_streams));
    return nullptr;
  }

 private:
  callback done_;
};

// Only the type is logged, because an exception's text may quote the request.
void log_failure(std::exception const& failure) {
  spdlog::error("grpc: a call failed with {}", typeid(failure).name());
}

void run_route(routed_request routed, callback_responder::callback done) {
  try {
    routed.route->handle(std::move(routed.request),
                         std::make_unique<callback_responder>(std::move(done)));
  } catch (std::exception const& failure) {
    log_failure(failure);
  }
}

std::string bytes_of(grpc::ByteBuffer const& buffer) {
  auto slice = grpc::Slice{};
  if (!buffer.DumpToSingleSlice(&slice).ok()) {
    return {};
  }
  return {slice.begin(), slice.end()};
}

grpc::ByteBuffer buffer_of(std::string const& bytes) {
  auto const slice = grpc::Slice{bytes};
  return {&slice, 1};
}

// Puts the reply's metadata on the call, and returns its status.
grpc::Status apply_reply(grpc::CallbackServerContext& context, reply const& outcome) {
  for (auto const& [name, value] : outcome.headers) {
    context.AddInitialMetadata(name, value);
  }
  for (auto const& [name, value] : outcome.trailers) {
    context.AddTrailingMetadata(name, value);
  }
  return {static_cast<grpc::StatusCode>(outcome.status), outcome.error_text, outcome.error_details};
}

class refused_call final : public grpc::ServerGenericBidiReactor {
 public:
  refused_call(schema const& types, grpc::CallbackServerContext& context, refusal const& why) {
    Finish(apply_reply(context, error_reply(types, http::problem(why))));
  }
  void OnDone() override { delete this; }
};

// One call of chepiao.v1. It holds its place in the limit until both gRPC and the route are done
// with it, so cancelled calls cannot pile up work.
//
// The client, the timeout and the route race to finish it. Whoever moves `phase_` to `finished`
// calls Finish; the context is valid until then.
class unary_call final : public grpc::ServerGenericBidiReactor,
                         public std::enable_shared_from_this<unary_call> {
 public:
  unary_call(std::shared_ptr<call_resources> shared,
             method const& called,
             grpc::CallbackServerContext& context)
      : shared_{std::move(shared)}, method_{called}, context_{context} {}
  ~unary_call() override { shared_->calls.release(); }
  unary_call(unary_call const&) = delete;
  unary_call& operator=(unary_call const&) = delete;

  void start() {
    self_ = shared_from_this();
    StartRead(&request_);
    timeout_.Set(wall_clock::now() + shared_->request_timeout,
                 [weak = weak_from_this()](bool has_expired) {
                   auto const call = has_expired ? weak.lock() : nullptr;
                   if (call && call->advance(phase::reading, phase::finished)) {
                     call->send(http::problem(refusal_code::request_timeout));
                   }
                 });
  }

  void OnReadDone(bool has_message) override {
    if (!advance(phase::reading, phase::handling)) {
      return;
    }
    if (!has_message) {
      answer(http::problem(refusal_code::bad_framing));
    } else if (context_.deadline() <= wall_clock::now()) {
      answer(http::problem(refusal_code::request_timeout));
    } else {
      dispatch();
    }
  }

  // Also when the deadline passes. A command that was submitted still runs; a retry with its
  // idempotency key gets the result.
  void OnCancel() override {
    if (phase_.exchange(phase::finished) != phase::finished) {
      Finish(grpc::Status::CANCELLED);
    }
  }

  void OnDone() override { self_.reset(); }

 private:
  enum class phase : std::uint8_t { reading, handling, finished };

  bool advance(phase from, phase to) { return phase_.compare_exchange_strong(from, to); }

  void dispatch() {
    auto entries = metadata{};
    for (auto const& [name, value] : context_.client_metadata()) {
      entries.emplace_back(std::string{name.begin(), name.end()},
                           std::string{value.begin(), value.end()});
    }
    try {
      auto routed = shared_->methods.route(method_, bytes_of(request_), std::move(entries),
                                           peer_address(context_.peer()));
      if (!routed) {
        answer(http::problem(routed.error()));
        return;
      }
      run_route(std::move(*routed), [call = shared_from_this()](http::response response) {
        // The queue has room for every call, so it only refuses once all were cancelled by stop().
        call->shared_->encoders.run(urgency::money,
                                    [call, response = std::move(response)]() mutable {
                                      call->answer(std::move(response));
                                    });
      });
    } catch (std::exception const& failure) {
      log_failure(failure);
      answer(http::internal_error());
    }
  }

  void answer(http::response response) {
    if (advance(phase::handling, phase::finished)) {
      send(std::move(response));
    }
  }

  reply encode(http::response response) const {
    try {
      http::repair_text_body(response);
      return reply_of(shared_->types, method_.descriptor->output_type(), response);
    } catch (std::exception const& failure) {
      log_failure(failure);
      return error_reply(shared_->types, http::internal_error());
    }
  }

  void send(http::response response) {
    auto const outcome = encode(std::move(response));
    auto status = apply_reply(context_, outcome);
    require_lease();
    if (!status.ok()) {
      Finish(std::move(status));
      return;
    }
    response_ = buffer_of(outcome.message);
    StartWriteAndFinish(&response_, {}, std::move(status));
  }

  std::shared_ptr<call_resources> shared_;
  method const& method_;
  grpc::CallbackServerContext& context_;
  std::shared_ptr<unary_call> self_;  // gRPC's reference, until OnDone
  std::atomic<phase> phase_ = phase::reading;
  grpc::Alarm timeout_;  // also keeps gRPC initialised for the buffers
  grpc::ByteBuffer request_;
  grpc::ByteBuffer response_;
};

// One stream of server reflection. It reads the next request when the last response has left.
class reflection_stream final : public grpc::ServerGenericBidiReactor,
                                public std::enable_shared_from_this<reflection_stream> {
 public:
  reflection_stream(std::shared_ptr<call_resources> shared,
                    pb::MethodDescriptor const& called,
                    grpc::CallbackServerContext& context)
      : shared_{std::move(shared)}, method_{called}, context_{&context} {}

  void start() {
    self_ = shared_from_this();
    StartRead(&request_);
    timeout_.Set(wall_clock::now() + kReflectionLifetime,
                 [weak = weak_from_this()](bool has_expired) {
                   if (auto const stream = has_expired ? weak.lock() : nullptr) {
                     stream->cancel();
                   }
                 });
  }

  void OnReadDone(bool has_message) override {
    if (!has_message) {
      Finish(grpc::Status::OK);
    } else if (auto const response = reflect(shared_->types, method_, bytes_of(request_))) {
      response_ = buffer_of(*response);
      StartWrite(&response_);
    } else {
      Finish(apply_reply(*context_,
                         error_reply(shared_->types, http::problem(refusal_code::bad_framing))));
    }
  }

  void OnWriteDone(bool is_written) override {
    if (is_written) {
      StartRead(&request_);
    } else {
      Finish(grpc::Status::CANCELLED);
    }
  }

  void OnDone() override {
    auto const self = std::move(self_);
    auto const lock = std::scoped_lock{mutex_};
    context_ = nullptr;
    shared_->reflection_streams.release();
  }

 private:
  void cancel() {
    auto const lock = std::scoped_lock{mutex_};
    if (context_ != nullptr) {
      context_->TryCancel();
    }
  }

  std::shared_ptr<call_resources> shared_;
  pb::MethodDescriptor const& method_;
  std::mutex mutex_;
  grpc::CallbackServerContext* context_;     // null after OnDone
  std::shared_ptr<reflection_stream> self_;  // gRPC's reference, until OnDone
  grpc::Alarm timeout_;
  grpc::ByteBuffer request_;
  grpc::ByteBuffer response_;
};

}  // namespace

// Receives every call but those of the health service.
class call_dispatcher final : public grpc::CallbackGenericService {
 public:
  explicit call_dispatcher(std::shared_ptr<call_resources> shared) : shared_{std::move(shared)} {}

  grpc::ServerGenericBidiReactor* CreateReactor(
      grpc::GenericCallbackServerContext* context) override {
    if (auto const* const called = shared_->methods.find(context->method())) {
      return begin<unary_call>(shared_->calls, *called, *context);
    }
    if (auto const* const called = reflection_method(shared_->types, context->method())) {
      return begin<reflection_stream>(shared_->reflection_streams, *called, *context);
    }
    return new refused_call{shared_->types, *context, refusal_code::not_found};
  }

 private:
  template <typename Reactor, typename Method>
  grpc::ServerGenericBidiReactor* begin(call_limit& limit,
                                        Method const& called,
                                        grpc::CallbackServerContext& context) {
    if (auto const admitted = limit.acquire(); !admitted) {
      return new refused_call{shared_->types, context, admitted.error()};
    }
    auto const reactor = std::make_shared<Reactor>(shared_, called, context);
    reactor->start();
    return reactor.get();  // it owns itself now
  }

  std::shared_ptr<call_resources> shared_;
};

namespace {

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

std::string pem_text(std::filesystem::path const& file) {
  auto text = std::ostringstream{};
  if (!(text << std::ifstream{file}.rdbuf())) {
    throw std::runtime_error{fmt::format("gRPC cannot read {}", file.string())};
  }
  return std::move(text).str();
}

std::shared_ptr<grpc::ServerCredentials> credentials_of(server_options const& options) {
  if (!options.tls) {
    return grpc::InsecureServerCredentials();
  }
  auto tls = grpc::SslServerCredentialsOptions{};
  tls.pem_key_cert_pairs.push_back({.private_key = pem_text(options.tls->private_key),
                                    .cert_chain = pem_text(options.tls->certificate_chain)});
  return grpc::SslServerCredentials(tls);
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
    builder.AddListeningPort(address, credentials_of(options), &port);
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
  impl_->running->Shutdown(wall_clock::now());
  impl_->shared->encoders.drain();
  impl_->running = nullptr;
}

}  // namespace chepiao::api::rpc
