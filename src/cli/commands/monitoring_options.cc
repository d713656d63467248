#include "cli/commands/monitoring_options.h"

#include <stdexcept>
#include <string>

#include <CLI/CLI.hpp>

#include "platform/http_client/destination.h"
#include "server/settings/listen_address.h"

// An empty value is how a settings file says "none".

namespace chepiao::app {
namespace {

// The message does not repeat the URL, which may hold a secret.
std::string collector_url_problem(std::string const& url) {
  auto const target = outbound::destination_in(url);
  auto const is_valid = target && (target->scheme == "http" || target->scheme == "https") &&
                        url.find('?') == std::string::npos;
  return is_valid || url.empty()
             ? ""
             : "expected an http:// or https:// URL without a username or query";
}

std::string metrics_address_problem(std::string const& address) {
  try {
    if (!address.empty()) {
      parse_listen_address(address);
    }
    return "";
  } catch (std::invalid_argument const&) {
    return "expected HOST:PORT, such as 127.0.0.1:9464";
  }
}

// CLI::Range lets "nan" through.
std::string ratio_problem(std::string const& text) {
  auto ratio = 0.0;
  return CLI::detail::lexical_cast(text, ratio) && ratio >= 0 && ratio <= 1
             ? ""
             : "expected a number from 0 to 1";
}

}  // namespace

void add_monitoring(CLI::App& command, monitoring_settings& settings) {
  command
      .add_option("--log-format", settings.log_format,
                  "log format; json writes one object per line, with trace IDs")
      ->check(CLI::IsMember({"text", "json"}))
      ->capture_default_str();
  command.add_flag("--log-requests", settings.log_requests,
                   "log each request with its route, status and duration");
  command
      .add_option(
          "--otlp", settings.otlp,
          "OpenTelemetry collector to send traces to over HTTP, such as http://localhost:4318")
      ->check(CLI::Validator{collector_url_problem, "URL"});
  command
      .add_option("--otlp-sample", settings.otlp_sample,
                  "fraction of new traces to export, from 0 to 1")
      ->check(CLI::Validator{ratio_problem, "RATIO"})
      ->capture_default_str();
  command
      .add_option("--metrics-listen", settings.metrics_listen,
                  "private HOST:PORT to serve /metrics on, such as 127.0.0.1:9464")
      ->check(CLI::Validator{metrics_address_problem, ""});
  command.add_flag("--metrics-public", settings.metrics_public,
                   "serve /metrics to anybody who can reach the shop");
}

}  // namespace chepiao::app
