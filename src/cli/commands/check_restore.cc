#include "cli/commands/check_restore.h"

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/commands/serve_command_line.h"
#include "platform/http_client/dialer.h"
#include "platform/journal/open_journal.h"
#include "retail/payment/set_up.h"
#include "server/connections/section_readers.h"
#include "server/connections/section_store.h"
#include "server/control/control.h"
#include "server/control/restore_report.h"
#include "server/settings/exit_code.h"
#include "server/storage/data_folder.h"
#include "server/storage/store_check.h"
#include "server/storage/store_copy.h"

namespace chepiao::app {
namespace {

connections::stored_sections console_settings_in(std::filesystem::path const& folder, rng& random) {
  auto const file = folder / back_office_store().name;
  if (!exists(file)) {
    return {};
  }
  auto db = open_to_read_all(file);
  if (db.query_text("SELECT name FROM sqlite_schema WHERE name = 'connections'").empty()) {
    return {};  // an early release
  }
  auto files = system_io{};
  return connections::read_sections(db, load_keys(files, folder / "identity.key"), random);
}

// The providers that a server on the folder would use, and the client that they call through.
class provider_session {
 public:
  provider_session(std::filesystem::path const& folder, serve_arguments const& given)
      : dialer_{{.rules = given.payments ? outbound::egress_rules{.anywhere = true}
                                         : outbound::administrator_rules(),
                 .trusted = given.trusted},
                resolver_} {
    if (given.payments) {
      auto files = system_io{};
      providers = payment::load_providers(*given.payments, files, dialer_, time_, random_);
    } else {
      load_from_console(folder);
    }
  }
  ~provider_session() { dialer_.stop(); }  // its last callbacks use the providers
  provider_session(provider_session const&) = delete;
  provider_session& operator=(provider_session const&) = delete;

 private:
  void load_from_console(std::filesystem::path const& folder) {
    auto stored = console_settings_in(folder, random_);
    std::erase_if(stored,
                  [](auto const& each) { return !connections::section_of(each.first).brand(); });
    if (stored.empty()) {  // a large catalog takes seconds to load
      return;
    }
    auto const config = config_of(folder, {});
    auto const catalog = live_catalog{config.catalog};
    providers =
        connections::read_payments(stored, dialer_, {config, catalog, time_, random_}, problems)
            .providers;
  }

  system_clock time_;
  system_rng random_;
  outbound::system_resolver resolver_;
  outbound::dialer dialer_;

 public:
  payment::providers providers;
  connections::section_problems problems;
};

int check_restore(std::filesystem::path const& data, provider_arguments const& arguments) {
  if (auto answer = ask_server(data, std::string{kCheckRestoreRequest})) {
    if (!answer->starts_with("ok\t")) {
      throw std::runtime_error{*answer};
    }
    std::ranges::replace(*answer, '\t', '\n');
    fmt::print("{}", answer->substr(answer->find('\n') + 1));
    return kDone;
  }
  auto const folder = data_folder{data};
  require_stores(data);
  if (!exists(folder.journal())) {
    throw std::runtime_error{data.string() + " contains no journal"};
  }
  auto const text = ask_providers(data, arguments, kCheckRestoreTimeout);
  append_to_restore_report(data, text);
  fmt::print("{}", text);
  return kDone;
}

}  // namespace

void add_provider_options(CLI::App& command, provider_arguments& a) {
  command
      .add_option("--config", a.config,
                  "settings file of serve; only its payments and trusted-certificates are used")
      ->check(CLI::ExistingFile);
  command
      .add_option("--payments", a.payments,
                  "payment providers to ask (TOML); default: those set up in the console")
      ->check(CLI::ExistingFile);
}

void add_check_restore(CLI::App& app, std::function<int()>& run) {
  auto const data = std::make_shared<std::filesystem::path>("data");
  auto const arguments = std::make_shared<provider_arguments>();
  auto& command = *app.add_subcommand(
      "check-restore", "list the providers' payments and refunds that restored data lacks");
  command.add_option("--data", *data, "data folder")->capture_default_str();
  add_provider_options(command, *arguments);
  command.callback([=, &run] { run = [=] { return check_restore(*data, *arguments); }; });
}

std::string ask_providers(std::filesystem::path const& data_folder,
                          provider_arguments const& arguments,
                          milliseconds timeout) {
  auto given = arguments.config.empty() ? serve_arguments{} : serve_settings_in(arguments.config);
  if (!arguments.payments.empty()) {
    given.payments = arguments.payments;
  }
  auto session = provider_session{data_folder, given};
  auto const sales = journal::open_journal(data_folder);
  auto out = describe_lost_payments({.data_folder = data_folder,
                                     .sales = *sales,
                                     .providers = session.providers,
                                     .now = system_clock{}.now(),
                                     .timeout = timeout});
  for (auto const& [id, problem] : session.problems) {
    out += fmt::format("  {}: NOT CHECKED: its settings are unusable: {}\n",
                       connections::section_of(id).name, problem);
  }
  return out;
}

}  // namespace chepiao::app
