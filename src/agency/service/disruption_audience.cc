#include "agency/service/disruption_audience.h"

#include "agency/service/account_sales.h"
#include "agency/service/cloud.h"
#include "agency/service/pnr_ownership.h"

namespace chepiao::agency {
namespace {

// An owner who no longer works for the office could not open the PNR.
std::vector<account_id> users_in_charge(api::agency_cloud& service, host::pnr_origin const& pnr) {
  auto const owner = pnr_ownership{service, pnr}.owner_at(pnr.office).user;
  if (service.back.now()->may_work_for(owner, pnr.office, service.with.time.now())) return {owner};
  return service.caretakers.of(pnr.office, terminal_id{}, account_id{});
}

}  // namespace

std::vector<disruption_audience> audiences_of(api::agency_cloud& service, order_id booking) {
  auto out = std::vector<disruption_audience>{};
  auto const pnrs = service.host_sessions.pnrs_of(booking);
  for (auto const& [origin, passengers] : pnrs) {
    out.push_back({.sale = {.booking = booking, .pnr = origin.code, .office = origin.office},
                   .users = users_in_charge(service, origin),
                   .passengers = pnrs.size() > 1 ? passengers : std::vector<passenger_id>{}});
  }
  auto const order = pnrs.empty() ? service.with.orders.find(booking) : std::nullopt;
  if (auto const seller = order ? seller_of_customer(service, order->account) : std::nullopt) {
    out.push_back({.sale = {.booking = booking}, .users = {*seller}});
  }
  return out;
}

}  // namespace chepiao::agency
