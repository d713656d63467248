#include "server/wiring/sale_settings.h"

#include <chrono>
#include <cstddef>
#include <stdexcept>

#include "catalog/routing/change_table.h"
#include "catalog/timetable/sale_times.h"

namespace chepiao::app {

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

change_rules changes_of(timetable const& schedule, serve_arguments const& a) {
  auto rules = change_rules{};
  rules.at_station = std::chrono::minutes{a.change_minutes};
  rules.between_stations = std::chrono::minutes{a.city_change_minutes};
  rules.wait_max = std::chrono::hours{a.change_wait_hours_max};
  if (a.changes_table) {
    auto table = file_source{*a.changes_table};
    rules.rows = read_change_table(schedule, table, a.changes_table->filename().string());
  }
  return rules;
}

std::vector<seconds> sale_times_of(timetable const& schedule, serve_arguments const& a) {
  if (!a.sale_times) {
    return {};
  }
  auto table = file_source{*a.sale_times};
  return read_sale_times(schedule, table, a.sale_times->filename().string());
}

std::shared_ptr<quota_policies const> load_quotas(std::filesystem::path const& folder,
                                                  timetable const& schedule) {
  auto const file = folder / "quotas.toml";
  if (!std::filesystem::exists(file)) {
    return nullptr;
  }
  return std::make_shared<quota_policies const>(quota_book::load(file), schedule);
}

invoice_terms load_invoice_terms(std::filesystem::path const& folder,
                                 std::string const& operator_name) {
  auto const file = folder / "invoices.toml";
  return std::filesystem::exists(file)
             ? invoice_terms::load(file)
             : invoice_terms{.seller = {.name = operator_name}, .taxes = {}};
}

std::vector<outbound::ip_network> callback_networks(serve_arguments const& a) {
  auto out = std::vector<outbound::ip_network>{};
  for (auto const& each : a.callback_networks) {
    auto const network = outbound::ip_network_in(each);
    if (!network) {
      throw std::invalid_argument{
          "a callback network is an address or a range like 10.0.0.0/8, not \"" + each + "\""};
    }
    out.push_back(*network);
  }
  return out;
}

}  // namespace chepiao::app
