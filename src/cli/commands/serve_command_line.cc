#include "cli/commands/serve_command_line.h"

#include <sstream>
#include <string>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/commands/cluster_command.h"
#include "cli/commands/encoding_option.h"
#include "cli/commands/events_command_line.h"
#include "cli/commands/grpc_options.h"
#include "cli/commands/monitoring_options.h"
#include "cli/commands/serve_config.h"
#include "server/wiring/exit_code.h"

namespace chepiao::app {
namespace {

// A missing file is a usage error, after which the service is not restarted. An empty name is how
// a settings file says "none".
CLI::Validator file_or_none() {
  return {[](std::string& name) { return name.empty() ? name : CLI::ExistingFile(name); }, "FILE"};
}

void add_changes(CLI::App& command, serve_arguments& a) {
  constexpr auto kDayMinutes = 24 * 60;
  command.add_option("--change-minutes", a.change_minutes, "least time to change at a station")
      ->check(CLI::Range(0, kDayMinutes))
      ->capture_default_str();
  command
      .add_option("--city-change-minutes", a.city_change_minutes,
                  "the same between two stations of a city")
      ->check(CLI::Range(0, kDayMinutes))
      ->capture_default_str();
  command
      .add_option("--change-wait-hours", a.change_wait_hours_max,
                  "most time between two trains of a journey")
      ->check(CLI::Range(1, 48))
      ->capture_default_str();
  command
      .add_option("--changes-table", a.changes_table,
                  "CSV of exceptions: from, to, minutes (docs/reference/timetable-format.md)")
      ->check(file_or_none());
}

void add_daily(CLI::App& command, serve_arguments& a) {
  command
      .add_option("--sale-times", a.sale_times,
                  "CSV: station, time at which the newest day goes on sale there "
                  "(docs/reference/timetable-format.md)")
      ->check(file_or_none());
  add_encoding(command, a.encoding, "--changes-table and --sale-times");
  command
      .add_option("--sign-on", a.sign_on,
                  "an OpenID provider: docs/operations/accounts-and-access.md")
      ->check(CLI::ExistingFile);
  auto* backups = command.add_option("--backups", a.backups, "folder for a backup each night");
  command.add_option("--backups-kept", a.backups_kept, "so many days back; older ones are removed")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str()
      ->needs(backups);
}

void add_mail(CLI::App& command, serve_arguments& a) {
  auto* server = command.add_option("--mail-server", a.mail.server,
                                    "smtp://HOST, smtps://HOST, or a folder for .eml files");
  command.add_option("--mail-from", a.mail.from, "sender of letters: 'NAME <ADDRESS>'")
      ->needs(server);
  auto* user = command.add_option("--mail-user", a.mail.user)->needs(server);
  command.add_option("--mail-password-file", a.mail.password, "the file that holds it")
      ->check(file_or_none())
      ->needs(user);
  command
      .add_flag("--mail-without-tls", a.mail.without_tls,
                "letters go unencrypted: for a relay on this machine")
      ->needs(server);
  command.add_option("--site", a.site,
                     "https://HOST where people find the web application, for links in messages "
                     "and as the Web Push contact; else the address listened on");
  command.add_option("--trusted-certificates", a.trusted,
                     "PEM file for calls to providers and mail servers; else the system's");
}

void add_wire12306(CLI::App& command, serve_arguments& a) {
  auto* wire = command.add_option("--wire12306", a.wire12306,
                                  "HOST:PORT where existing 12306 clients are served, over TLS: "
                                  "docs/clients/12306-compatibility.md");
  auto* certificate = command
                          .add_option("--wire12306-certificate", a.wire12306_certificate,
                                      "PEM chain; else one is made in the data folder")
                          ->check(file_or_none())
                          ->needs(wire);
  auto* key =
      command.add_option("--wire12306-key", a.wire12306_key, "PEM key")->check(file_or_none());
  certificate->needs(key);
  key->needs(certificate);
  command
      .add_option("--wire12306-dialect", a.wire12306_dialect,
                  "0 or N, as submitOrderRequest says it; auto: as each client asks")
      ->check(CLI::IsMember({"auto", "0", "N"}))
      ->capture_default_str()
      ->needs(wire);
  command
      .add_option("--wire12306-letter", a.wire12306_letter,
                  "A to Z: of the only query for left tickets; others are told its name")
      ->check(CLI::Validator{[](std::string const& text) {
                               auto const is_one =
                                   text.size() == 1 && text[0] >= 'A' && text[0] <= 'Z';
                               return is_one || text.empty() ? "" : "one letter, A to Z";
                             },
                             "LETTER"})
      ->needs(wire);
  command
      .add_option("--wire12306-check", a.wire12306_check,
                  "what signing in by password takes besides, for clients to try")
      ->check(CLI::IsMember({"none", "message", "slider"}))
      ->capture_default_str()
      ->needs(wire);
}

void add_realtime(CLI::App& command, realtime_settings& a) {
  command.add_option("--gtfs-rt-url", a.urls,
                     "a GTFS Realtime feed of trip updates or alerts; may be repeated: "
                     "docs/reference/gtfs-realtime.md");
  command.add_option("--gtfs-rt-seconds", a.interval_seconds, "time between two fetches")
      ->check(CLI::Range(1, 600))
      ->capture_default_str();
  command
      .add_option("--gtfs-rt-header-file", a.header_file,
                  "lines of 'Name: value' to send to every feed, such as an API key")
      ->check(file_or_none());
  command
      .add_option("--gtfs-rt-cancellations", a.cancellations,
                  "what a cancelled trip does; cancel also refunds its passengers, and is final")
      ->check(CLI::IsMember({"close-sales", "cancel"}))
      ->capture_default_str();
  command
      .add_option("--gtfs-rt-cancel-seconds", a.cancel_after_seconds,
                  "how long a feed must report a cancellation before it is carried out")
      ->check(CLI::Range(0, 86'400))
      ->capture_default_str();
}

void add_host_lines(CLI::App& command, serve_arguments& a) {
  command.add_option("--host-lines", a.host_lines,
                     "HOST:PORT where programs type host commands line by line, over TLS: "
                     "docs/agencies/host-commands.md");
}

// What holds when nobody says otherwise, as comments: a newer release may have better defaults.
int print_settings(CLI::App const& serve) {
  auto lines = std::istringstream{serve.config_to_str(true, true)};
  for (auto line = std::string{}; std::getline(lines, line);) {
    fmt::print("{}{}\n", line.empty() || line.starts_with('#') ? "" : "#", line);
  }
  return kDone;
}

void add_settings(CLI::App& command, serve_arguments& a) {
  command.add_option("--data", a.data, "the data folder")->capture_default_str();
  command
      .add_option("--config", a.settings,
                  "settings from a TOML file; `chepiao settings` prints one")
      ->check(CLI::ExistingFile)
      ->configurable(false);
  command.add_option("--listen", a.listen, "HOST:PORT; port 0 takes any free one")
      ->capture_default_str();
  command.add_flag_callback(
      "--demo", [&a] { a.run = serve_arguments::mode::demo; },
      "demo accounts, and a note that the data is a sample");
  command.add_flag("--agency-only", a.agency_only,
                   "only dispatch agencies' tasks, with no timetable: docs/agencies/flights.md");
  command.add_option("--hold-seconds", a.hold_seconds, "time to pay")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str();
  command.add_option("--presale-days", a.presale_days, "days on sale, today included")
      ->check(CLI::Range(1, 60))
      ->capture_default_str();
  command.add_option("--passengers-per-order", a.passengers_per_order_max)
      ->check(CLI::Range(1, 16))
      ->capture_default_str();
  command.add_option("--unpaid-orders-per-account", a.unpaid_orders_per_account_max)
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  command.add_option("--open-orders-per-account", a.open_orders_per_account_max)
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str();
  command
      .add_option("--cancellations-per-day", a.cancellations_per_day_max, "of an account; 0: any")
      ->check(CLI::Range(0, 1'000'000))
      ->capture_default_str();
  command
      .add_option("--unpaid", a.unpaid,
                  "counted: an order that nobody paid in time counts as cancelled")
      ->check(CLI::IsMember({"forgiven", "counted"}))
      ->capture_default_str();
  command
      .add_option("--documents", a.documents,
                  "one-journey: no document travels twice at a time; any: it may")
      ->check(CLI::IsMember({"one-journey", "any"}))
      ->capture_default_str();
  command.add_option("--children", a.children, "accompanied by an adult, or alone")
      ->check(CLI::IsMember({"accompanied", "alone"}))
      ->capture_default_str();
  command
      .add_option("--standing-percent", a.standing_percent_max,
                  "of a class's seats, at the most, whatever the timetable says")
      ->check(CLI::Range(0, 100))
      ->capture_default_str();
  command.add_flag_callback(
      "--unguarded", [&a] { a.guarded = false; },
      "serve programs like people: no limits by account, device and address, no challenges");
  command.add_option("--proxy", a.proxies,
                     "address or range of a proxy whose X-Forwarded-For is to be believed");
  command.add_option("--callback-network", a.callback_networks,
                     "address or range inside your network that agencies' callbacks may reach");
  command
      .add_option("--callback-port", a.callback_ports,
                  "port that agencies' callbacks may reach, besides 80, 443 and 8443")
      ->check(CLI::Range(1, 65535));
  command
      .add_option("--payments", a.payments,
                  "payment providers (TOML, docs/operations/payments.md); else only the sandbox")
      ->check(file_or_none());
  command
      .add_option("--sandbox", a.sandbox,
                  "test tickets without payment; auto: with --demo, or without --payments")
      ->check(CLI::IsMember({"auto", "off"}))
      ->capture_default_str();
  command.add_option("--io-threads", a.io_threads, "0: one per core but one, and two at least")
      ->check(CLI::Range(0, 64))
      ->capture_default_str();
  command.add_option("--connections", a.connections_max, "at the most")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  command.add_option("--queue", a.queue_max, "commands waiting at the most")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  add_changes(command, a);
  add_daily(command, a);
  add_mail(command, a);
  add_wire12306(command, a);
  add_host_lines(command, a);
  add_grpc(command, a.grpc);
  add_realtime(command, a.realtime);
  add_event_settings(command, a.events);
  add_cluster_settings(command, a.cluster);
  auto* certificate = command.add_option("--tls-certificate", a.tls_certificate, "PEM chain")
                          ->check(file_or_none());
  auto* key = command.add_option("--tls-key", a.tls_key, "PEM key")->check(file_or_none());
  certificate->needs(key);
  key->needs(certificate);
  command.add_option("--log-level", a.log_level)
      ->check(CLI::IsMember({"debug", "info", "warn", "error"}))
      ->capture_default_str();
  add_monitoring(command, a.monitoring);
}

}  // namespace

void add_serve(CLI::App& app, serve_arguments& a, std::function<int()>& run) {
  auto& command = *app.add_subcommand("serve", "sell: HTTP, API and web");
  add_settings(command, a);
  command.callback([&a, &command, &run] {
    run = [&a, &command] {
      a.given = given_options(command);  // by now with those of the settings file
      return serve(a);
    };
  });
  app.add_subcommand("settings", "print every setting of serve, as a file for its --config")
      ->callback([&command, &run] { run = [&command] { return print_settings(command); }; });
  auto& check = *app.add_subcommand(
      "check", "test the payment providers, email, single sign-on and event delivery of serve");
  add_settings(check, a);
  check.callback([&a, &run] { run = [&a] { return check_setup(a); }; });
}

void read_settings(CLI::App& app, std::filesystem::path const& file) {
  apply_config_file(*app.get_subcommands().front(), file);
}

}  // namespace chepiao::app
