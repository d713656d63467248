// `chepiao check`: tests the settings of `serve` against the services that they name.

#include <cstddef>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <initializer_list>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include "identity/oidc/sign_on.h"
#include "notify/outbox/smtp_check.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/http_client/blocking_caller.h"
#include "platform/ip/trusted_proxies.h"
#include "retail/documents/invoice_rules.h"
#include "retail/payment/provider_check.h"
#include "retail/payment/set_up.h"
#include "server/cluster/database_check.h"
#include "server/cluster/leader_requirements.h"
#include "server/settings/commands.h"
#include "server/settings/event_destinations.h"
#include "server/settings/exit_code.h"
#include "server/settings/listen_address.h"
#include "server/settings/mail_setup.h"
#include "server/settings/realtime_options.h"
#include "server/settings/server_config.h"
#include "server/storage/catalogue.h"

namespace chepiao::app {
namespace {

class setup_check {
 public:
  explicit setup_check(serve_arguments const& arguments)
      : arguments_{arguments},
        dialer_{{.rules = {.anywhere = true}, .trusted = arguments.trusted}, resolver_} {}

  int run() {
    if (!arguments_.cluster.database.empty()) {
      step("database", &setup_check::check_database);
    }
    step("settings", &setup_check::check_settings);
    step("listeners", &setup_check::check_listeners);
    step("feeds", &setup_check::check_feeds);
    step("sandbox", &setup_check::check_sandbox);
    step("payments", &setup_check::check_payments);
    step("mail", &setup_check::check_mail);
    step("sign_on", &setup_check::check_sign_on);
    step("events", &setup_check::check_events);
    fmt::print("Settings made in the console are not included. Test them there, under Go live.\n");
    fmt::print("{} failed, {} with a warning\n", failures_, warnings_);
    return failures_ == 0 ? kDone : kFailed;
  }

 private:
  // One part's error does not hide those of the others.
  void step(std::string_view part, void (setup_check::*check)()) {
    part_ = part;
    try {
      (this->*check)();
    } catch (std::exception const& e) {
      fail(e.what());
    }
  }

  void print(std::string_view verdict, std::string_view text) const {
    fmt::print("{:<8}{:<12}{}\n", verdict, part_, text);
    static_cast<void>(std::fflush(stdout));
  }
  void warn(std::string_view text) {
    ++warnings_;
    print("warning", text);
  }
  void fail(std::string_view text) {
    ++failures_;
    print("FAILED", text);
  }
  void fail(service_failure const& f) {
    fail(fmt::format("{}: {}. {}", f.operation, f.message, advice_for(f.reason)));
  }

  void check_database() {
    auto const found = check_cluster_database(arguments_);
    print("ok", "the database is reachable, and the key file matches it");
    for (auto const& each : found.failures) {
      fail(each);
    }
    for (auto const& each : found.warnings) {
      warn(each);
    }
  }

  void check_feeds() {
    auto const has_timetable = !fetcher_options_of(arguments_.realtime).url.empty();
    auto const has_realtime = !poller_options_of(arguments_.realtime).urls.empty();
    if (has_timetable || has_realtime) {
      print("ok", "the addresses and header files are well-formed");
    }
  }

  // A port in use is no failure, because the server itself may be running.
  void check_listeners() {
    auto const& a = arguments_;
    for (auto const& [listen, certificate] :
         std::initializer_list<std::pair<std::string, http::tls_files>>{
             {a.listen, {a.tls_certificate, a.tls_key}},
             {a.wire12306, {a.wire12306_certificate, a.wire12306_key}},
             {a.grpc.listen, {a.grpc.certificate, a.grpc.key}},
             {a.host_lines, {}},
             {a.monitoring.metrics_listen, {}},
             {a.cluster.peer_listen, {}}}) {
      try {
        reserve_port(listen, certificate);
      } catch (std::system_error const& e) {
        if (e.code() != std::errc::address_in_use) {
          fail(e.what());
        } else if (!a.cluster.database.empty()) {
          warn(fmt::format("{} is in use. That is right only if this node is running.", listen));
        }
      }
    }
  }

  void check_settings() {
    auto const catalog = load_catalogue(files_, arguments_.data);
    if (!catalog && !arguments_.agency_only && arguments_.cluster.database.empty()) {
      throw std::runtime_error{
          fmt::format("{} has no timetable. Import one, or set --data.", arguments_.data.string())};
    }
    money_ = catalog ? catalog->schedule->money : money_;
    parse_listen_address(arguments_.listen);
    static_cast<void>(trusted_proxies{arguments_.proxies});
    if (!arguments_.trusted.empty() && ::access(arguments_.trusted.c_str(), R_OK) != 0) {
      throw std::runtime_error{"--trusted-certificates names no readable file."};
    }
    auto without_sign_on = arguments_;  // its file is reported with that part
    without_sign_on.sign_on.reset();
    auto const config = config_of(arguments_.data, without_sign_on);
    print("ok", catalog || arguments_.cluster.database.empty()
                    ? fmt::format("\"{}\" in {}", config.facts.operator_name, money_.text())
                    : "this folder has no timetable yet; the node reads it from the database");
    if (arguments_.agency_only) {
      return;  // it writes no invoices
    }
    for (auto const& problem : seller_problems(invoice_terms_of(config.catalog->content))) {
      warn(fmt::format("invoices.toml: {}. XML invoices fail EN 16931.", problem));
    }
  }

  bool starts_with_sandbox() const {
    return has_sandbox(arguments_) && arguments_.sandbox != "opt-in";
  }

  void check_sandbox() {
    starts_with_sandbox() ? warn(sandbox_warning(arguments_)) : print("ok", "off");
  }

  void check_payments() {
    auto const all = arguments_.payments ? payment::load_providers(*arguments_.payments, files_,
                                                                   caller_, time_, random_)
                                         : payment::providers{};
    auto is_any = false;
    for (auto i = std::size_t{0}; i < all.size(); ++i) {
      if (all[i]) {
        is_any = true;
        check_provider(static_cast<payment::brand>(i), *all[i]);
      }
    }
    if (!is_any && !starts_with_sandbox()) {
      warn("no provider: buyers can pay only at a counter or from a balance. Set --payments.");
    } else if (!is_any) {
      print("off", "no provider is configured");
    }
  }

  void check_provider(payment::brand by, payment::provider& provider) {
    part_ = name_of(by);
    auto const found = payment::check_provider(by, provider, money_, time_, random_);
    for (auto const& each : found) {
      fail(each);
    }
    if (found.empty()) {
      print("ok", "the provider accepts payment requests");
    }
    if (provider.is_in_test_mode()) {
      warn(payment::kTestModeWarning);
    }
  }

  void check_mail() {
    auto const& mail = arguments_.mail;
    if (mail.server.empty()) {
      print("off", "--mail-server is not set");
      return;
    }
    sender_of(mail);
    if (auto const server = smtp_server_of(mail, files_, dialer_, time_)) {
      static_cast<void>(outbound::smtp_carrier{*server, dialer_});  // throws if serve would
      auto const outcome = outbound::check_smtp(*server, dialer_);
      outcome ? print("ok", "the mail server accepts the connection")
              : fail(fmt::format("{}. {}", outcome.error().cause, outcome.error().advice));
    } else {
      warn(fmt::format("email is written to the folder {}, and not sent.", mail.server));
    }
    if (arguments_.site.empty()) {
      warn(fmt::format("links in emails lead to {}. Set --site.", arguments_.listen));
    }
  }

  void check_sign_on() {
    if (!arguments_.sign_on) {
      print("off", "--sign-on is not set");
      return;
    }
    auto causes = service_failures{time_};
    auto provider =
        oidc::sign_on{oidc::settings::load(*arguments_.sign_on), caller_, time_, random_, causes};
    provider.check([this](result<std::vector<std::string>> const& unknown_scopes) {
      if (unknown_scopes && unknown_scopes->empty()) {
        print("ok", "the provider publishes a usable key and does not object to the client");
      } else if (unknown_scopes) {
        warn(
            fmt::format("the provider does not list the scope {}, and may refuse every sign-in. "
                        "Remove it from scope.",
                        fmt::join(*unknown_scopes, ", ")));
      }
    });
    for (auto const& each : causes.entries()) {
      fail(each.latest);
    }
    if (!provider.with().redirect_uri.ends_with("/sign-in/provider")) {
      warn("redirect_uri should end with /sign-in/provider, the page that completes a sign-in.");
    }
  }

  void check_events() {
    auto const all = event_destinations(arguments_.events, dialer_, time_);
    if (all.empty()) {
      print("off", "neither --kafka nor --webhooks names a destination");
    }
    for (auto const& each : all) {
      auto const outcome = each.sink->check();
      outcome ? print("ok", fmt::format("{} accepts requests", each.name))
              : fail(fmt::format("{}: {}", each.name, outcome.error().message));
    }
  }

  serve_arguments const& arguments_;
  system_io files_;
  system_clock time_;
  system_rng random_;
  outbound::system_resolver resolver_;
  outbound::dialer dialer_;
  outbound::blocking_caller caller_{dialer_};
  currency money_{{'C', 'N', 'Y'}};  // without a timetable: one that every provider takes
  std::string_view part_;
  int failures_ = 0;
  int warnings_ = 0;
};

}  // namespace

int check_setup(serve_arguments const& arguments) {
  spdlog::set_level(spdlog::level::off);  // the report has every failure
  return setup_check{arguments}.run();
}

}  // namespace chepiao::app
