#include "server/settings/server_config.h"

#include <cstddef>
#include <stdexcept>
#include <utility>

#include <spdlog/spdlog.h>

#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/base/currency_digits.h"
#include "server/settings/demo_accounts.h"
#include "server/settings/serve_overrides.h"
#include "server/storage/catalogue.h"
#include "server/storage/restore_record.h"

namespace chepiao::app {
namespace {

void warn_about_currency(currency money) {
  if (!is_iso_currency(money)) {
    spdlog::warn(
        "the timetable's currency {} is not a current ISO 4217 code: amounts have two decimals, "
        "and payment providers and EN 16931 validators may reject it",
        money.text());
  }
}

std::vector<ip_network> callback_networks(serve_arguments const& a) {
  auto out = std::vector<ip_network>{};
  for (auto const& each : a.callback_networks) {
    auto const network = ip_network_in(each);
    if (!network) {
      throw std::invalid_argument{
          "a callback network is an address or a range like 10.0.0.0/8, not \"" + each + "\""};
    }
    out.push_back(*network);
  }
  return out;
}

}  // namespace

// Where real money is taken, sandbox payments must not buy tickets, except in a demo. A server
// for agencies only has no shop to try out.
bool has_sandbox(serve_arguments const& a) {
  return a.sandbox != "off" &&
         ((!a.payments && !a.agency_only) || a.run == serve_arguments::mode::demo);
}

bool is_staging(serve_arguments const& a) {
  return a.sandbox == "staging" || a.run == serve_arguments::mode::demo;
}

server_config config_of(std::filesystem::path const& folder, serve_arguments const& a) {
  auto files = system_io{};
  auto current = current_version(version_store{files, folder});
  auto const& schedule = *current.content.schedule;
  auto const is_demo = a.run == serve_arguments::mode::demo;
  warn_about_currency(schedule.money);
  auto overrides = overrides_of(folder, schedule, a);
  auto config = server_config{
      .folder = folder,
      .catalog =
          build_snapshot(current.content, current.info.number, current.info.digest, overrides),
      .stored = std::make_shared<stored_catalog const>(current, std::move(overrides))};
  config.arguments = a;
  config.accounts.retention_years = a.retention_years;
  config.callback_networks = callback_networks(a);
  config.callback_ports.insert(config.callback_ports.end(), a.callback_ports.begin(),
                               a.callback_ports.end());
  config.sales.queue_max = static_cast<std::size_t>(a.queue_max);
  config.abuse_rules = a.guarded ? guard_rules{} : no_rules();
  config.facts = {
      .operator_name = schedule.name,
      .version = CHEPIAO_VERSION,
      .sample_data = is_demo,
      .demo = is_demo,
      .demo_accounts = is_demo ? demo_accounts::list() : std::vector<api::demo_account>{}};
  config.facts.agency_only = a.agency_only;
  config.facts.is_behind_proxy = !a.proxies.empty();
  if (auto const restored = read_restore_record(folder)) {
    config.accounts.restored_at = restored->restored_at;
    config.is_rehearsal = config.facts.rehearsal = restored->is_rehearsal;
  }
  config.demo = is_demo ? demo_policy::create : demo_policy::disarm;
  if (a.sign_on) {
    config.sign_on = oidc::settings::load(*a.sign_on);
  }
  config.sandbox = has_sandbox(a);
  config.site = a.site.empty() ? "http://" + a.listen : a.site;
  return config;
}

}  // namespace chepiao::app
