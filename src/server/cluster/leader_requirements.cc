#include "server/cluster/leader_requirements.h"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "notify/outbox/smtp_carrier.h"
#include "planning/catalog_versions/selling_setting_table.h"
#include "platform/crypto/hash.h"
#include "platform/http_client/resolver.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "retail/payment/set_up.h"
#include "server/settings/event_destinations.h"
#include "server/settings/listen_address.h"
#include "server/settings/mail_setup.h"
#include "server/settings/realtime_options.h"
#include "server/settings/server_config.h"
#include "server/storage/archive_location.h"

namespace chepiao::app {
namespace {

// For objects that are built only to check their settings. It makes no call.
struct idle_client {
  outbound::system_resolver resolver;
  outbound::dialer dialer{{}, resolver};
  system_clock time;
};

// Reads files, and hashes all that it reads but the line ends, which a copy may have changed.
class digesting_reader final : public io {
 public:
  std::optional<std::vector<std::byte>> read(std::filesystem::path const& path,
                                             std::uint64_t size_max) override {
    auto bytes = system_io{}.read(path, size_max);
    auto text = bytes ? std::string{chars_of(*bytes)} : std::string{};
    std::erase(text, '\r');
    hash_.update(text.substr(0, text.find_last_not_of('\n') + 1));
    return bytes;
  }
  void write_atomic(std::filesystem::path const&, std::span<std::byte const>) override { fail(); }
  std::vector<std::string> list(std::filesystem::path const&) override { fail(); }
  void remove(std::filesystem::path const&) override { fail(); }
  void create_folders(std::filesystem::path const&) override { fail(); }

  std::string digest() { return to_hex(hash_.finish()).substr(0, 16); }

 private:
  [[noreturn]] static void fail() { throw std::logic_error{"settings are only read"}; }

  sha256 hash_;
};

std::string digest_of_table_file(std::filesystem::path const& file) {
  constexpr auto kTableBytesMax = std::uint64_t{1} << 30U;
  auto files = digesting_reader{};
  files.read(file, kTableBytesMax);
  return files.digest();
}

// With the keys that the file names, since a test key takes no money.
std::string payments_digest(std::filesystem::path const& file) {
  auto files = digesting_reader{};
  auto client = idle_client{};
  auto random = system_rng{};
  payment::load_providers(file, files, client.dialer, client.time, random);
  return files.digest();
}

}  // namespace

void require_leader_settings(serve_arguments const& arguments) {
  auto files = system_io{};
  auto client = idle_client{};
  sender_of(arguments.mail);
  if (auto const smtp = smtp_server_of(arguments.mail, files, client.dialer, client.time)) {
    static_cast<void>(outbound::smtp_carrier{*smtp, client.dialer});
  }
  fetcher_options_of(arguments.realtime);
  poller_options_of(arguments.realtime);
  validate_event_settings(arguments.events);
  if (!arguments.cluster.peer_address.empty()) {
    parse_listen_address(arguments.cluster.peer_address);
  }
}

std::unique_ptr<http::port_reservation> reserve_port(std::string const& listen,
                                                     http::tls_files const& certificate) {
  if (listen.empty()) {
    return nullptr;
  }
  auto const address = parse_listen_address(listen);
  auto options = http::server_options{.host = address.host, .port = address.port};
  if (!certificate.certificate_chain.empty()) {
    options.tls = certificate;
  }
  return std::make_unique<http::port_reservation>(options);
}

std::vector<std::unique_ptr<http::port_reservation>> reserve_leader_ports(
    serve_arguments const& a) {
  auto held = std::vector<std::unique_ptr<http::port_reservation>>{};
  held.push_back(reserve_port(a.cluster.peer_listen, {}));
  held.push_back(reserve_port(a.wire12306, {a.wire12306_certificate, a.wire12306_key}));
  held.push_back(reserve_port(a.host_lines, {a.tls_certificate, a.tls_key}));
  return held;
}

std::string shared_settings_of(serve_arguments const& arguments) {
  auto const* const sandbox = arguments.sandbox == "opt-in" ? "opt-in" : "on";
  auto text = fmt::format("sandbox={}\n", has_sandbox(arguments) ? sandbox : "off");
  if (arguments.payments) {
    text += fmt::format("payments={}\n", payments_digest(*arguments.payments));
  }
  if (arguments.changes_table) {
    text += fmt::format("changes-table={}\n", digest_of_table_file(*arguments.changes_table));
  }
  if (arguments.sale_times) {
    text += fmt::format("sale-times={}\n", digest_of_table_file(*arguments.sale_times));
  }
  if (!arguments.archive.empty()) {
    text += fmt::format("archive={}\n", shared_archive_id(arguments.archive));
  }
  auto limits = sale_limits{};
  auto changes = change_rules{};
  arguments.selling.apply_to(limits, changes);
  for (auto const& name : arguments.selling.names()) {
    auto const setting = std::ranges::find(selling_setting_table(), name, &selling_setting::name);
    text += fmt::format("{}={}\n", name, setting->field.read(limits, changes));
  }
  return text;
}

}  // namespace chepiao::app
