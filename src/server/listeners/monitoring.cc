#include "server/listeners/monitoring.h"

#include <optional>
#include <utility>

#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include "platform/base/rng.h"
#include "platform/http_client/dialer.h"
#include "server/listeners/host_name.h"
#include "server/settings/listen_address.h"
#include "server/telemetry/log_format.h"
#include "server/telemetry/process_metrics.h"
#include "server/telemetry/request_tracer.h"
#include "server/telemetry/span_exporter.h"

namespace chepiao::app {
namespace {

constexpr auto kMetricsPath = std::string_view{"/metrics"};

bool is_health_check(http::route const& route) {
  return route.pattern == "/healthz" || route.pattern == "/readyz" || route.pattern == "/leaderz";
}

// As with OTEL_EXPORTER_OTLP_ENDPOINT, the option names the collector and we add the path.
std::string traces_endpoint(std::string url) {
  while (url.ends_with('/')) {
    url.pop_back();
  }
  return url.ends_with("/v1/traces") ? url : url.append("/v1/traces");
}

// Appends more metrics to a successful response of /metrics.
class metrics_appender final : public http::responder {
 public:
  metrics_appender(std::string more, std::unique_ptr<http::responder> inner)
      : more_{std::move(more)}, inner_{std::move(inner)} {}

  void respond(http::response response) override {
    if (response.status == 200) {
      response.body += more_;
    }
    inner_->respond(std::move(response));
  }
  std::shared_ptr<http::event_stream> stream() override { return inner_->stream(); }

 private:
  std::string more_;
  std::unique_ptr<http::responder> inner_;
};

http::handler with_more_metrics(http::handler next, std::vector<telemetry::metric_source> sources) {
  return [next = std::move(next), sources = std::move(sources)](
             http::request&& request, std::unique_ptr<http::responder> reply) {
    auto list = telemetry::metric_list{};
    for (auto const& source : sources) {
      source(list);
    }
    next(std::move(request), std::make_unique<metrics_appender>(list.text(), std::move(reply)));
  };
}

}  // namespace

void set_up_log(serve_arguments const& arguments) {
  spdlog::set_default_logger(std::make_shared<spdlog::logger>(
      "chepiao", std::make_shared<spdlog::sinks::stderr_sink_mt>()));
  spdlog::set_level(spdlog::level::from_str(arguments.log_level));
  spdlog::set_formatter(telemetry::log_formatter(arguments.monitoring.log_format == "json"
                                                     ? telemetry::log_format::json
                                                     : telemetry::log_format::text));
}

struct monitoring::impl {
  std::optional<listen_address> private_address;
  bool are_metrics_public = false;
  std::vector<telemetry::metric_source> sources;
  system_rng random;
  outbound::system_resolver resolver;
  std::unique_ptr<outbound::dialer> client;
  std::unique_ptr<telemetry::request_tracer> tracer;   // null: requests are not traced
  std::unique_ptr<telemetry::span_exporter> exporter;  // last: its spans refer to the tracer
};

monitoring::monitoring(serve_arguments const& arguments, std::string node)
    : impl_{std::make_unique<impl>()} {
  auto const& settings = arguments.monitoring;
  impl_->are_metrics_public = settings.metrics_public;
  if (!settings.metrics_listen.empty()) {
    impl_->private_address = parse_listen_address(settings.metrics_listen);
  }
  auto tracing = telemetry::tracer_options{.logs_requests = settings.log_requests,
                                           .sample_ratio = settings.otlp_sample};
  if (!settings.otlp.empty()) {
    impl_->client = std::make_unique<outbound::dialer>(
        outbound::dialer_options{.rules = {.anywhere = true}, .trusted = arguments.trusted},
        impl_->resolver);
    impl_->exporter = std::make_unique<telemetry::span_exporter>(
        telemetry::exporter_options{
            .url = traces_endpoint(settings.otlp),
            .resource = {.version = CHEPIAO_VERSION,
                         .instance = node.empty() ? host_name() : std::move(node)}},
        *impl_->client);
    tracing.on_sampled = [&exporter = *impl_->exporter](telemetry::span finished) {
      exporter.add(std::move(finished));
    };
  }
  if (impl_->exporter || settings.log_requests || settings.log_format == "json") {
    impl_->tracer = std::make_unique<telemetry::request_tracer>(std::move(tracing), impl_->random);
  }
  add_metrics(telemetry::process_metrics(CHEPIAO_VERSION, arguments.data, impl_->exporter.get()));
}

monitoring::~monitoring() = default;

void monitoring::add_metrics(telemetry::metric_source source) {
  impl_->sources.push_back(std::move(source));
}

std::vector<http::route> monitoring::public_routes(std::vector<http::route> routes) {
  for (auto& route : routes) {
    if (route.pattern == kMetricsPath && !impl_->are_metrics_public) {
      // Not even for loopback, where a proxy need not say that it is one. Without a route, a
      // browser would get the shop's page.
      route.handle = [](http::request const&, std::unique_ptr<http::responder> reply) {
        reply->respond(http::problem(refusal_code::not_found));
      };
    } else if (route.pattern == kMetricsPath) {
      route.handle = with_more_metrics(std::move(route.handle), impl_->sources);
    } else if (impl_->tracer && !is_health_check(route)) {
      route = impl_->tracer->wrap(std::move(route));
    }
  }
  return routes;
}

std::unique_ptr<http::server> monitoring::open_private_listener(
    std::vector<http::route> const& routes) {
  auto& address = impl_->private_address;
  if (!address) {
    return nullptr;
  }
  auto chosen = std::vector<http::route>{};
  for (auto const& route : routes) {
    if (route.pattern == kMetricsPath) {
      chosen.emplace_back(route).handle = with_more_metrics(route.handle, impl_->sources);
    } else if (is_health_check(route)) {
      chosen.push_back(route);
    }
  }
  auto listener = std::make_unique<http::server>(
      http::server_options{
          .host = address->host, .port = address->port, .io_threads = 1, .connections_max = 64},
      std::move(chosen), http::handler{});
  listener->start();
  address->port = listener->port();  // a node that takes over keeps the free port that it chose
  spdlog::info("metrics are on port {} of {}", address->port, address->host);
  return listener;
}

}  // namespace chepiao::app
