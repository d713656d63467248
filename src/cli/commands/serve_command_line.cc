#include "cli/commands/serve_command_line.h"

#include <cstddef>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/commands/cluster_command.h"
#include "cli/commands/encoding_option.h"
#include "cli/commands/events_command_line.h"
#include "cli/commands/grpc_options.h"
#include "cli/commands/monitoring_options.h"
#include "cli/commands/serve_config.h"
#include "planning/catalog_versions/selling_setting_table.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

// A missing file is a usage error, after which the service is not restarted. An empty name is how
// a settings file says "none".
CLI::Validator file_or_none() {
  return {[](std::string& name) { return name.empty() ? name : CLI::ExistingFile(name); }, "FILE"};
}

void add_selling_flag(CLI::App& command, selling_settings& given, selling_setting const& row) {
  auto const name = fmt::format("--{}", row.name);
  auto const help = std::string{row.flag.help};
  auto const set = [&given, &row](auto const& value) { given.set(row.name, value); };
  auto const initial = row.field.read(sale_limits{}, change_rules{});
  if (!row.is_choice()) {
    command.add_option_function<int>(name, set, help)
        ->check(CLI::Range(row.min, row.max))
        ->default_str(std::to_string(initial));
    return;
  }
  auto values = std::vector<std::string>{};
  values.reserve(row.choices.size());
  for (auto const& choice : row.choices) {
    values.emplace_back(choice.value);
  }
  command.add_option_function<std::string>(name, set, help)
      ->check(CLI::IsMember(values))
      ->default_str(values.at(static_cast<std::size_t>(initial)));
}

void add_selling_flags(CLI::App& command, selling_settings& given, flag_section section) {
  auto rows = std::multimap<int, selling_setting const*>{};
  for (auto const& row : selling_setting_table()) {
    if (row.flag.section == section) {
      rows.emplace(row.flag.position, &row);
    }
  }
  for (auto const& [position, row] : rows) {
    add_selling_flag(command, given, *row);
  }
}

void add_changes(CLI::App& command, serve_arguments& a) {
  add_selling_flags(command, a.selling, flag_section::connections);
  command
      .add_option("--changes-table", a.changes_table,
                  "CSV of connection times that override the defaults: from, to, minutes (see "
                  "docs/reference/timetable-format.md)")
      ->check(file_or_none());
}

void add_daily(CLI::App& command, serve_arguments& a) {
  command
      .add_option("--sale-times", a.sale_times,
                  "CSV of the time of day at which each station releases tickets for a new date "
                  "(see docs/reference/timetable-format.md)")
      ->check(file_or_none());
  add_encoding(command, a.encoding, "--changes-table and --sale-times");
  command
      .add_option(
          "--sign-on", a.sign_on,
          "OpenID Connect provider for single sign-on (see docs/operations/accounts-and-access.md)")
      ->check(CLI::ExistingFile);
  auto* backups = command.add_option("--backups", a.backups, "folder for nightly backups");
  command.add_option("--backups-kept", a.backups_kept, "days to keep backups for")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str()
      ->needs(backups);
  command.add_option("--backup-weeks", a.backup_weeks, "weeks to keep one backup each for")
      ->check(CLI::Range(0, 520))
      ->capture_default_str()
      ->needs(backups);
  command.add_option("--backup-months", a.backup_months, "months to keep one backup each for")
      ->check(CLI::Range(0, 120))
      ->capture_default_str()
      ->needs(backups);
  command.add_option("--default-backups", a.default_backups,
                     "folder for nightly backups, unless the console or --backups sets another");
  command.add_option("--archive", a.archive,
                     "folder for old journal rows and bases; the nodes of a cluster share it (see "
                     "docs/operations/backup-and-recovery.md)");
  command
      .add_option("--archive-base-days", a.archive_base_days,
                  "days between two bases; 0: one at every run of the job")
      ->check(CLI::Range(0, 366))
      ->capture_default_str();
  command
      .add_option("--clock-gap-days", a.clock_gap_days,
                  "after a longer pause, a single server sells only once the time is confirmed; "
                  "0: never ask")
      ->check(CLI::Range(0, 36600))
      ->capture_default_str();
  command
      .add_option("--retention-years", a.retention_years,
                  "years to keep the audit log, invoices, agency tasks and other records; "
                  "0 keeps them for ever (see docs/operations/backup-and-recovery.md)")
      ->check(CLI::Range(0, 100))
      ->capture_default_str();
}

void add_mail(CLI::App& command, serve_arguments& a) {
  auto* server = command.add_option("--mail-server", a.mail.server,
                                    "smtp://HOST, smtps://HOST, or a folder for .eml files");
  command.add_option("--mail-from", a.mail.from, "sender of emails, as 'NAME <ADDRESS>'")
      ->needs(server);
  auto* user = command.add_option("--mail-user", a.mail.user, "SMTP username")->needs(server);
  command
      .add_option("--mail-password-file", a.mail.password, "file that contains the SMTP password")
      ->check(file_or_none())
      ->needs(user);
  auto* client = command.add_option("--mail-oauth-client-id", a.mail.oauth_client_id,
                                    "OAuth 2 client that sends as --mail-user");
  auto* secret = command
                     .add_option("--mail-oauth-secret-file", a.mail.oauth_secret,
                                 "file that contains the OAuth 2 client secret")
                     ->check(file_or_none());
  auto* tokens = command
                     .add_option("--mail-oauth-token-url", a.mail.oauth_token_url,
                                 "OAuth 2 token endpoint; signs in to SMTP with XOAUTH2")
                     ->needs(user, client, secret);
  client->needs(tokens);
  secret->needs(tokens);
  command.add_option("--mail-oauth-scope", a.mail.oauth_scope, "scope of the client's own token")
      ->capture_default_str()
      ->needs(tokens);
  command
      .add_option("--mail-oauth-refresh-token-file", a.mail.oauth_refresh_token,
                  "file that contains a refresh token, to use in place of the client's own token")
      ->check(file_or_none())
      ->needs(tokens);
  command
      .add_flag("--mail-without-tls", a.mail.without_tls,
                "send email unencrypted; use only with a local relay")
      ->needs(server);
  command.add_option("--site", a.site,
                     "public URL of the web application, for links in messages and as the Web Push "
                     "contact; default: the listen address");
  command.add_option(
      "--trusted-certificates", a.trusted,
      "trusted CA certificates (PEM) for providers and mail servers; default: the system's");
}

void add_wire12306(CLI::App& command, serve_arguments& a) {
  auto* wire = command.add_option("--wire12306", a.wire12306,
                                  "HOST:PORT to serve existing 12306 clients on, over TLS (see "
                                  "docs/clients/12306-compatibility.md)");
  auto* certificate =
      command
          .add_option("--wire12306-certificate", a.wire12306_certificate,
                      "certificate chain (PEM); default: one generated in the data folder")
          ->check(file_or_none())
          ->needs(wire);
  auto* key = command.add_option("--wire12306-key", a.wire12306_key, "private key (PEM)")
                  ->check(file_or_none());
  certificate->needs(key);
  key->needs(certificate);
  command
      .add_option("--wire12306-dialect", a.wire12306_dialect,
                  "success value of submitOrderRequest, 0 or N; auto detects it for each client")
      ->check(CLI::IsMember({"auto", "0", "N"}))
      ->capture_default_str()
      ->needs(wire);
  command
      .add_option("--wire12306-letter", a.wire12306_letter,
                  "letter (A to Z) of the leftTicket query path; requests to other paths are given "
                  "the right one")
      ->check(CLI::Validator{[](std::string const& text) {
                               auto const is_one =
                                   text.size() == 1 && text[0] >= 'A' && text[0] <= 'Z';
                               return is_one || text.empty() ? "" : "one letter, A to Z";
                             },
                             "LETTER"})
      ->needs(wire);
  command
      .add_option("--wire12306-check", a.wire12306_check,
                  "extra verification step at password sign-in, for testing clients")
      ->check(CLI::IsMember({"none", "message", "slider"}))
      ->capture_default_str()
      ->needs(wire);
}

void add_realtime(CLI::App& command, realtime_settings& a) {
  command.add_option("--gtfs-rt-url", a.urls,
                     "GTFS Realtime feed of trip updates or alerts; may be repeated (see "
                     "docs/reference/gtfs-realtime.md)");
  command.add_option("--gtfs-rt-seconds", a.interval_seconds, "polling interval")
      ->check(CLI::Range(1, 600))
      ->capture_default_str();
  command
      .add_option("--gtfs-rt-header-file", a.header_file,
                  "file of 'Name: value' headers to send to every feed, such as an API key")
      ->check(file_or_none());
  command
      .add_option(
          "--gtfs-rt-cancellations", a.cancellations,
          "action for a cancelled trip; cancel also refunds its passengers and cannot be undone")
      ->check(CLI::IsMember({"close-sales", "cancel"}))
      ->capture_default_str();
  command
      .add_option("--gtfs-rt-cancel-seconds", a.cancel_after_seconds,
                  "how long a feed must report a cancellation before it is applied")
      ->check(CLI::Range(0, 86'400))
      ->capture_default_str();
  command.add_option("--timetable-url", a.timetable_url,
                     "zip file with a timetable to fetch and import whenever it changes (see "
                     "docs/operations/changing-the-catalog.md)");
  command
      .add_option("--timetable-seconds", a.timetable_seconds,
                  "time between two fetches of the timetable")
      ->check(CLI::Range(1, 604'800))
      ->capture_default_str();
  command
      .add_option("--timetable-header-file", a.timetable_header_file,
                  "file of 'Name: value' headers to send with the request for the timetable")
      ->check(file_or_none());
}

void add_host_lines(CLI::App& command, serve_arguments& a) {
  command.add_option("--host-lines", a.host_lines,
                     "HOST:PORT for line-based host command sessions, over TLS (see "
                     "docs/agencies/host-commands.md)");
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
  command.add_option("--data", a.data, "data folder")->capture_default_str();
  command
      .add_option("--config", a.settings,
                  "read settings from a TOML file; `chepiao settings` prints a template")
      ->check(CLI::ExistingFile)
      ->configurable(false);
  command.add_option("--listen", a.listen, "HOST:PORT to listen on; port 0 picks a free port")
      ->capture_default_str();
  command.add_flag_callback(
      "--demo", [&a] { a.run = serve_arguments::mode::demo; },
      "create demo accounts and label the data as a sample");
  command.add_flag(
      "--agency-only", a.agency_only,
      "only dispatch agency tasks, without a timetable (see docs/agencies/flights.md)");
  add_selling_flags(command, a.selling, flag_section::limits);
  command.add_flag_callback(
      "--unguarded", [&a] { a.guarded = false; },
      "disable bot mitigation: no challenges, and no limits by account, device or address");
  command.add_option("--proxy", a.proxies,
                     "address or range of a proxy whose X-Forwarded-For is trusted");
  command.add_option("--callback-network", a.callback_networks,
                     "private address or range that agency callbacks may reach");
  command
      .add_option("--callback-port", a.callback_ports,
                  "port that agency callbacks may reach, besides 80, 443 and 8443")
      ->check(CLI::Range(1, 65535));
  command
      .add_option(
          "--payments", a.payments,
          "payment providers (TOML; see docs/operations/payments.md); default: only the sandbox")
      ->check(file_or_none());
  command
      .add_option("--wechat-domain-file", a.wechat_domain_file,
                  "WeChat's MP_verify_*.txt, to publish at the site's root")
      ->check(CLI::ExistingFile);
  command
      .add_option("--sandbox", a.sandbox,
                  "let staff and testers get test tickets without payment; auto: on with --demo or "
                  "without --payments; opt-in: off until it is turned on in the console; staging: "
                  "as auto, but for anyone, and reports count test sales")
      ->check(CLI::IsMember({"auto", "off", "opt-in", "staging"}))
      ->capture_default_str();
  command
      .add_option("--io-threads", a.io_threads,
                  "number of I/O threads; 0 uses the cores or CPU quota less one, at least two")
      ->check(CLI::Range(0, 64))
      ->capture_default_str();
  command.add_option("--connections", a.connections_max, "maximum number of open connections")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  command.add_option("--queue", a.queue_max, "maximum number of queued commands")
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
  auto* certificate =
      command.add_option("--tls-certificate", a.tls_certificate, "certificate chain (PEM)")
          ->check(file_or_none());
  auto* key =
      command.add_option("--tls-key", a.tls_key, "private key (PEM)")->check(file_or_none());
  certificate->needs(key);
  key->needs(certificate);
  command.add_option("--log-level", a.log_level, "lowest severity to log")
      ->check(CLI::IsMember({"debug", "info", "warn", "error"}))
      ->capture_default_str();
  add_monitoring(command, a.monitoring);
}

}  // namespace

void add_serve(CLI::App& app, serve_arguments& a, std::function<int()>& run) {
  auto& command = *app.add_subcommand("serve", "run the server: API and web application");
  add_settings(command, a);
  command.callback([&a, &run] { run = [&a] { return serve(a); }; });
  app.add_subcommand("settings", "print all settings of serve as a file for --config")
      ->callback([&command, &run] { run = [&command] { return print_settings(command); }; });
  auto& check = *app.add_subcommand(
      "check", "test the payment providers, email, single sign-on and event delivery of serve");
  add_settings(check, a);
  check.callback([&a, &run] { run = [&a] { return check_setup(a); }; });
}

serve_arguments serve_settings_in(std::filesystem::path const& file) {
  auto out = serve_arguments{};
  auto command = CLI::App{};
  add_settings(command, out);
  apply_config_file(command, file);
  return out;
}

void read_settings(CLI::App& app, std::filesystem::path const& file) {
  apply_config_file(*app.get_subcommands().front(), file);
}

}  // namespace chepiao::app
