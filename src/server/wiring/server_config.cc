#include "server/wiring/server_config.h"

#include <chrono>
#include <cstddef>
#include <stdexcept>
#include <utility>

#include <spdlog/spdlog.h>

#include "catalog/feed/finding_text.h"
#include "catalog/routing/change_table.h"
#include "catalog/timetable/sale_times.h"
#include "catalog/timetable/toml_names.h"
#include "platform/text/encoding.h"
#include "server/wiring/demo_accounts.h"

namespace chepiao::app {
namespace {

sale_limits limits_of(serve_arguments const& a) {
  auto limits = sale_limits{};
  limits.hold_time = seconds{a.hold_seconds};
  limits.presale_days = a.presale_days;
  limits.passengers_per_order_max = a.passengers_per_order_max;
  limits.unpaid_orders_per_account_max = a.unpaid_orders_per_account_max;
  limits.open_orders_per_account_max = a.open_orders_per_account_max;
  limits.cancellations_per_day_max = a.cancellations_per_day_max;
  limits.unpaid = a.unpaid == "counted" ? sale_limits::unpaid_rule::as_cancelled
                                        : sale_limits::unpaid_rule::forgiven;
  limits.documents = a.documents == "any" ? sale_limits::document_rule::any_journeys
                                          : sale_limits::document_rule::one_journey_at_a_time;
  limits.children =
      a.children == "alone" ? sale_limits::child_rule::alone : sale_limits::child_rule::accompanied;
  limits.standing_percent_max = a.standing_percent_max;
  return limits;
}

void log_findings(import_report const& report) {
  for (auto const& [file, encoding] : report.encodings) {
    if (encoding != kUtf8) {
      spdlog::info("{} is read as {}", file, encoding);
    }
  }
  for (auto const* list : {&report.notes, &report.findings}) {
    for (auto const& finding : *list) {
      spdlog::warn("{}", finding_text(finding));
    }
  }
  for (auto const& finding : report.ignored_rows) {
    spdlog::info("{}", finding_text(finding));
  }
}

change_rules changes_of(timetable const& schedule,
                        serve_arguments const& a,
                        import_report& report) {
  auto rules = change_rules{};
  rules.at_station = std::chrono::minutes{a.change_minutes};
  rules.between_stations = std::chrono::minutes{a.city_change_minutes};
  rules.wait_max = std::chrono::hours{a.change_wait_hours_max};
  if (a.changes_table) {
    auto table = file_source{*a.changes_table};
    rules.rows = read_change_table(
        schedule, {table, a.changes_table->filename().string(), report, a.encoding});
  }
  return rules;
}

std::vector<seconds> sale_times_of(timetable const& schedule,
                                   serve_arguments const& a,
                                   import_report& report) {
  if (!a.sale_times) {
    return {};
  }
  auto table = file_source{*a.sale_times};
  return read_sale_times(schedule, {table, a.sale_times->filename().string(), report, a.encoding});
}

std::shared_ptr<quota_policies const> load_quotas(std::filesystem::path const& folder,
                                                  timetable const& schedule,
                                                  import_report& report) {
  auto const file = folder / "quotas.toml";
  if (!std::filesystem::exists(file)) {
    return nullptr;
  }
  auto book = quota_book::load(file);
  report_unknown_codes(file, schedule, report);
  return std::make_shared<quota_policies const>(std::move(book), schedule);
}

invoice_terms load_invoice_terms(std::filesystem::path const& folder,
                                 std::string const& operator_name) {
  auto const file = folder / "invoices.toml";
  return std::filesystem::exists(file)
             ? invoice_terms::load(file)
             : invoice_terms{.seller = {.name = operator_name}, .taxes = {}};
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

// Where real money is taken, sandbox payments must not buy tickets, except in a demo.
bool has_sandbox(serve_arguments const& a) {
  return a.sandbox != "off" && (!a.payments || a.run == serve_arguments::mode::demo);
}

server_config config_of(std::filesystem::path const& folder,
                        catalogue catalog,
                        serve_arguments const& a) {
  auto config = server_config{.folder = folder, .catalog = std::move(catalog)};
  auto const& schedule = *config.catalog.schedule;
  auto const is_demo = a.run == serve_arguments::mode::demo;
  auto report = import_report{};
  config.changes = changes_of(schedule, a, report);
  config.quotas = load_quotas(folder, schedule, report);
  config.callback_networks = callback_networks(a);
  config.callback_ports.insert(config.callback_ports.end(), a.callback_ports.begin(),
                               a.callback_ports.end());
  config.sales.limits = limits_of(a);
  config.sales.limits.sale_times = sale_times_of(schedule, a, report);
  log_findings(report);
  config.sales.queue_max = static_cast<std::size_t>(a.queue_max);
  config.abuse_rules = a.guarded ? guard_rules{} : no_rules();
  config.limits_addresses = a.guarded;
  config.facts = {
      .operator_name = schedule.name,
      .version = CHEPIAO_VERSION,
      .sample_data = is_demo,
      .demo = is_demo,
      .demo_accounts = is_demo ? demo_accounts::list() : std::vector<api::demo_account>{}};
  config.demo = is_demo ? demo_policy::create : demo_policy::disarm;
  if (a.sign_on) {
    config.sign_on = oidc::settings::load(*a.sign_on);
  }
  config.invoicing = load_invoice_terms(folder, schedule.name);
  config.payment_providers = a.payments;
  config.sandbox = has_sandbox(a);
  config.mail = a.mail;
  config.site = a.site.empty() ? "http://" + a.listen : a.site;
  config.trusted_certificates = a.trusted;
  config.backups = a.backups;
  config.backups_kept = a.backups_kept;
  return config;
}

}  // namespace chepiao::app
