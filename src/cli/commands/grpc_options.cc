#include "cli/commands/grpc_options.h"

#include <stdexcept>
#include <string>

#include <CLI/CLI.hpp>

#include "server/settings/listen_address.h"

// An empty value is how a settings file says "none".

namespace chepiao::app {
namespace {

std::string grpc_address_problem(std::string const& address) {
  try {
    if (!address.empty()) {
      parse_listen_address(address);
    }
    return "";
  } catch (std::invalid_argument const&) {
    return "expected HOST:PORT, such as 127.0.0.1:50051";
  }
}

std::string pem_file_problem(std::string& name) {
  return name.empty() ? name : CLI::ExistingFile(name);
}

}  // namespace

void add_grpc(CLI::App& command, grpc_settings& settings) {
  auto* listen = command
                     .add_option("--grpc", settings.listen,
                                 "HOST:PORT to serve gRPC on (see docs/clients/grpc.md)")
                     ->check(CLI::Validator{grpc_address_problem, ""});
  auto* certificate =
      command
          .add_option("--grpc-certificate", settings.certificate,
                      "certificate chain (PEM); default: that of --tls-certificate, or no TLS")
          ->check(CLI::Validator{pem_file_problem, "FILE"})
          ->needs(listen);
  auto* key = command.add_option("--grpc-key", settings.key, "private key (PEM)")
                  ->check(CLI::Validator{pem_file_problem, "FILE"});
  certificate->needs(key);
  key->needs(certificate);
}

}  // namespace chepiao::app
