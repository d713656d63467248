// Which optional features the operator uses, so that the console can fold the others away.

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "catalog/bundle/service_days.h"
#include "catalog/timetable/service_mode.h"
#include "contract/dashboard.h"
#include "identity/accounts/access_control.h"
#include "identity/accounts/identity.h"
#include "planning/catalog_versions/product_warnings.h"
#include "platform/base/await_result.h"
#include "retail/waiting_room/sale_gate.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

std::size_t vehicles_in_use(timetable const& schedule) {
  auto names = std::set<std::string_view>{};
  for (auto const& run : schedule.services) {
    if (!run.calls.empty()) {
      names.insert(schedule.formation_of(run).name);
    }
  }
  return names.size();
}

result<contract::Features> list_features(request_context const& c, bool is_clustered) {
  auto const promo_codes = TRY(await_result<std::vector<promo_code_view>>(
      [&](auto done) { c.sales.find_promo_codes(std::nullopt, std::move(done)); }));
  auto const access = c.accounts.access().book();
  auto const has_gate_staff =
      std::ranges::any_of(access->grants(), [](auto const& each) { return each.role == "gate"; });
  auto const has_rail = std::ranges::count(modes_of(c.schedule), transport_mode::rail) > 0;

  auto out = contract::Features{};
  auto const add = [&](std::string_view name, bool is_used) {
    if (is_used) out.used.emplace_back(name);
  };
  add("calendars", std::ranges::any_of(c.schedule.calendars,
                                       [](calendar const& each) { return is_shared(each); }));
  add("cluster", is_clustered);
  add("diagram", has_rail);
  add("gate", has_rail || has_gate_staff);
  add("products", !c.catalog.products.is_plain());
  add("promo_codes", !promo_codes.empty());
  add("quotas", c.catalog.quotas != nullptr);
  add("vehicles", vehicles_in_use(c.schedule) > 1);
  add("vouchers", takes_vouchers(c.catalog));
  add("waiting_rooms", !c.waiting_rooms.sales().empty());
  return out;
}

}  // namespace

void add_feature_endpoints(endpoint_table& table,
                           std::function<std::string()> const& cluster_status) {
  table.add<op::listFeatures>([&cluster_status](request_context const& c) {
    return list_features(c, static_cast<bool>(cluster_status));
  });
}

}  // namespace chepiao::api::console
