#include "agency/service/disruption_audience.h"

#include <algorithm>
#include <cstddef>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/json.hpp>

#include "agency/host/ticket_numbering.h"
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
  auto const order = service.with.orders.find(booking);
  auto const party = order ? passengers_of(*order) : std::vector<passenger_id>{};
  auto const pnrs = service.host_sessions.pnrs_of(booking);
  for (auto const& [origin, passengers] : pnrs) {
    out.push_back({.sale = {booking, origin.code, origin.office, party, origin.booked_as},
                   .users = users_in_charge(service, origin),
                   .passengers = pnrs.size() > 1 ? passengers : std::vector<passenger_id>{}});
  }
  if (!pnrs.empty() || !order) return out;
  if (auto const seller = seller_of_customer(service, order->account)) {
    out.push_back({.sale = {.booking = booking, .passengers = party}, .users = {*seller}});
  }
  return out;
}

void add_ticket_numbers(api::agency_cloud& service,
                        sale_name const& sale,
                        stored_booking const& booking,
                        disruption_report& report) {
  if (!sale.booked_as || report.tickets.empty()) return;
  auto const names = host::installation_numbers(service.with.people);
  auto const series = names.pnr_in(sale.booked_as->text()).value();
  for (auto const ticket : report.tickets) {
    if (auto const serial = host::issued_serial(booking.orders, booking.money, ticket)) {
      report.ticket_numbers.push_back(names.ticket_number({.series = series, .index = *serial}));
    }
  }
}

bureau::disruption_row with_passenger_names(api::agency_cloud& service,
                                            bureau::disruption_row row) {
  auto const details = boost::json::parse(row.details).as_object();
  if (!details.contains("passengers")) return row;
  auto const booking = parse_order_id(details.at("bookingId").as_string()).value();
  auto const audiences = audiences_of(service, booking);
  auto const own = std::ranges::find_if(audiences, [&](disruption_audience const& each) {
    return (!each.sale.pnr || each.sale.pnr->text() == row.reference) &&
           std::ranges::count(each.users, row.user) > 0;
  });
  if (own == audiences.end()) return row;
  auto names = std::vector<std::string>{};
  for (auto const& number : details.at("passengers").as_array()) {
    auto const index = number.to_number<std::size_t>() - 1;
    if (index >= own->sale.passengers.size()) continue;
    if (auto const who = service.with.people.find(own->sale.passengers[index], booking)) {
      names.push_back(who->name);
    }
  }
  if (names.empty()) return row;
  row.text_zh = fmt::format("旅客：{}\n{}", fmt::join(names, "、"), row.text_zh);
  row.text_en = fmt::format("For: {}\n{}", fmt::join(names, ", "), row.text_en);
  return row;
}

}  // namespace chepiao::agency
