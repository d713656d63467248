#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "back_office/departure_board/board.h"
#include "back_office/departure_board/former_ids.h"
#include "back_office/reporting/reporting_store.h"
#include "contract/staff_orders.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/personal_data.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/outbox.h"
#include "platform/base/order_reference.h"
#include "platform/text/scan.h"
#include "sales/read_model/order_store.h"
#include "server/console/departures/board_json.h"
#include "server/console/endpoints.h"
#include "server/console/maintenance/email_kind_name.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

// The list of passengers whom the news of a disruption has not reached.

namespace chepiao::api::console {
namespace {

constexpr auto kCallsListedMax = std::size_t{500};

contract::PassengerCall passenger_call_json(request_context const& c,
                                            outbound::passenger_call const& call) {
  auto const order = c.orders.find(call.booking);
  auto const account = order ? order->account : account_id{};
  auto const buyer = reach_of(c.accounts, c.outbox, account);
  return {.call_id = std::to_string(static_cast<std::uint64_t>(call.id)),
          .order_id = to_text(call.booking),
          .reference = to_text(reference_of(call.booking)),
          .news = email_kind_name(call.news),
          .written_at = c.local(call.written_at),
          .phone = contract::unless_empty(c.accounts.personal().phone_of(account).value_or("")),
          .reason = buyer.is_reached() ? "undelivered" : name_of(buyer.why_not)};
}

result<contract::PassengerCalls> list_passenger_calls(request_context const& c,
                                                      outbound::outbox& box) {
  auto calls = box.calls(kCallsListedMax + 1);
  auto out =
      contract::PassengerCalls{.departures = {}, .truncated = calls.size() > kCallsListedMax};
  calls.resize(std::min(calls.size(), kCallsListedMax));
  if (!c.reporting.catch_up()) return refuse(c.reporting.reason_for_lag());
  auto places = std::map<departure_id, std::size_t>{};
  for (auto const& call : calls) {
    if (!places.contains(call.departure)) {
      auto departure = c.reporting.read([&](sql::connection& db) {
        return find_board_departure(db, c.schedule, call.departure).or_else([&] {
          return find_board_departure(db, c.schedule, present_id_of(db, call.departure));
        });
      });
      if (!departure) continue;
      auto const [place, is_new] = places.try_emplace(departure->id, out.departures.size());
      places[call.departure] = place->second;
      if (is_new) {
        out.departures.push_back(
            {.departure = board_departure_json(c.schedule, {*std::move(departure), stop_index{}},
                                               c.time.now()),
             .calls = {}});
      }
    }
    out.departures[places.at(call.departure)].calls.push_back(passenger_call_json(c, call));
  }
  return out;
}

async_result<void> end_passenger_call(request_context const& c, outbound::outbox& box) {
  auto const id = parse_integer<std::uint64_t>(c.path());
  if (!id) return refuse(refusal_code::not_found);
  return async_result<void>::from(
      [&](auto done) { box.end_call(static_cast<std::int64_t>(*id), std::move(done)); });
}

}  // namespace

void add_passenger_call_endpoints(endpoint_table& table) {
  // A request's context has no outbox while nothing can be sent, when calls matter most.
  auto& box = *table.environment->leader.value().mail;
  table.add<op::listPassengerCalls>(
      [&box](request_context const& c) { return list_passenger_calls(c, box); });
  table.add<op::endPassengerCall>(
      [&box](request_context const& c) { return end_passenger_call(c, box); });
}

}  // namespace chepiao::api::console
