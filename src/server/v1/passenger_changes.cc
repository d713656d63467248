#include "server/v1/passenger_changes.h"

#include <algorithm>
#include <utility>

#include "agency/service/disruption_audience.h"
#include "identity/accounts/customer_refusals.h"
#include "identity/accounts/form.h"
#include "identity/accounts/name_corrections.h"
#include "platform/base/await_result.h"
#include "sales/command/expected_times.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/passenger_refusals.h"
#include "server/common/ticket_papers.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"
#include "server/v1/endpoints.h"
#include "server/v1/new_order.h"

namespace chepiao::api::v1 {
namespace {

// A PNR is the agency's own record of the passengers, which it alone changes. Resellers have none.
bool is_sold_by_agency(request_context const& c, order_id booking) {
  auto const has_pnr = [](agency::disruption_audience const& each) {
    return each.sale.pnr.has_value();
  };
  return c.agencies != nullptr &&
         std::ranges::any_of(agency::audiences_of(*c.agencies, booking), has_pnr);
}

struct changeable_name {
  passenger_id passenger{};
  ticket_id ticket;  // the first that is valid
  instant until{};
  seconds utc_offset{};
  bool is_closed = false;
};

// A name stays once its passenger has set out, or the way back could be sold to somebody else. A
// ride on a pass is for its holder.
std::vector<changeable_name> changeable_names(request_context const& c,
                                              found_booking const& booking) {
  auto const& limits = c.catalog.limits;
  auto out = std::vector<changeable_name>{};
  if (limits.name_changes != sale_limits::name_change_rule::buyer) return out;
  for (auto const& order : booking.orders) {
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (!ticket_papers::is_usable(order, i)) continue;
      auto const& ticket = order.tickets[i];
      auto const& from = order.routes.at(i).current().from;
      auto const until = instant{from.at - limits.name_change_cut_off};
      auto known = std::ranges::find(out, ticket.passenger, &changeable_name::passenger);
      if (known == out.end()) {
        auto const id = ticket_id{order.order, static_cast<std::uint8_t>(i)};
        known = out.insert(out.end(), {ticket.passenger, id, until, from.utc_offset});
      }
      known->until = std::min(known->until, until);
      known->is_closed = known->is_closed || order.checked_in.has(i) || ticket.offer->pass;
    }
  }
  std::erase_if(out, [now = c.time.now()](changeable_name const& each) {
    return each.is_closed || now >= each.until;
  });
  return out;
}

// All are checked first, so that a refusal changes no name.
result<void> change_names(request_context const& c, contract::NameChanges const& body) {
  constexpr auto kChangesPerTicketMax = std::size_t{10};
  auto const booking = TRY(booking_in_path(c, c.caller));
  if (is_sold_by_agency(c, booking.id())) return refuse(refusal_code::ask_seller);
  auto open = changeable_names(c, booking);
  auto tickets = std::vector<ticket_id>{};
  for (auto const& each : body.passengers) {
    auto const path = path_in("passengers", tickets.size());
    auto const id = parse_ticket_id(each.ticket_id);
    auto const* const order = id ? booking.find(id->order) : nullptr;
    if (!id || order == nullptr || id->index >= order->tickets.size()) {
      return refuse(refusal_code::unknown_ticket, path + ".ticket_id");
    }
    auto const passenger = order->tickets[id->index].passenger;
    // A passenger is named once in a request.
    auto const is_named = [passenger](changeable_name const& one) {
      return one.passenger == passenger;
    };
    if (std::erase_if(open, is_named) == 0 || corrections_by_buyer(c.records, order->order) >=
                                                  kChangesPerTicketMax * order->tickets.size()) {
      return refuse(refusal_code::name_change_closed, path + ".name");
    }
    TRY(normal_name(each.name, path + ".name"));
    tickets.push_back(*id);
  }
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    TRY(correct_name(c, *booking.find(tickets[i].order), tickets[i].index, body.passengers[i].name,
                     account_id{}));
  }
  return {};
}

async_result<order_response> add_infant(request_context const& c, contract::NewInfant const& body) {
  auto const key = TRY(idempotency_key(c.request));
  auto const id = TRY(order_id_in_path(c));
  auto const order = TRY(find_stored_order(c, id, c.caller));
  auto const request = TRY(infant_request(c, order, body));
  return submit_extras_change(c, request.command, key, request.meaning);
}

}  // namespace

result<after_sale_request<change_extras>> infant_request(request_context const& c,
                                                         order_view const& order,
                                                         contract::NewInfant const& body) {
  if (is_sold_by_agency(c, order.booking())) return refuse(refusal_code::ask_seller);
  auto out = after_sale_request<change_extras>{
      .command = {.order = order.order,
                  .account = order.account,
                  .new_order = c.random.next_order_id(c.time.now()),
                  .tickets = {}},
      .subject = {},
      .meaning = {}};
  auto memory = json_memory{};
  auto const posted = TRY(parse_body(c.request, memory));
  auto infant = TRY(read_travellers(c, {}, {posted.at("passenger")}));
  if (infant.choices[0].pass || !infant.choices[0].extras.empty()) {
    return refuse(refusal_code::invalid_field, "passenger");
  }
  infant.choices[0].on_lap = true;
  for (auto const index : TRY(ticket_positions(body.ticket_ids, order.order))) {
    if (index >= order.tickets.size()) return refuse(refusal_code::unknown_ticket, "ticket_ids");
    auto const& ticket = order.tickets[index];
    TRY(check_ages(c.catalog, infant, ticket.departure.day + ticket.boards_after));
    out.command.tickets.push_back({index, {}});
    out.meaning += std::to_string(index) + ' ';
  }
  auto const known = TRY(await_result<std::vector<known_traveller>>(
      [&](auto done) { c.accounts.remember(order.account, infant.travellers, std::move(done)); }));
  auto const party = std::vector{passenger_of(known[0], infant.travellers[0], infant.choices[0])};
  out.command.infant = party[0];
  out.meaning += meaning_of(party);
  return out;
}

result<order_correction> correct_name(request_context const& c,
                                      order_view const& order,
                                      std::size_t ticket,
                                      std::string_view name,
                                      account_id staff) {
  auto const& named = order.tickets.at(ticket);
  auto made = order_correction{.staff = staff, .at = c.time.now()};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    if (order.tickets[i].passenger != named.passenger) continue;
    // Earlier releases gave namesakes without documents one passenger id.
    if (order.tickets[i].document != named.document) {
      return refuse(refusal_code::name_not_correctable);
    }
    made.tickets.add(i);
  }
  auto const is_changed =
      TRY(c.accounts.corrections().correct(order.account, named.passenger, order.booking(), name));
  if (is_changed) record_correction(c.records, order.order, made);
  return made;
}

std::optional<std::vector<contract::NameDeadline>> name_deadlines_json(
    request_context const& c, found_booking const& booking) {
  auto const open = changeable_names(c, booking);
  if (open.empty() || is_sold_by_agency(c, booking.id())) return std::nullopt;
  return contract::list_of(open, [](changeable_name const& each) {
    return contract::NameDeadline{.ticket_id = to_text(each.ticket),
                                  .until = {each.until, each.utc_offset}};
  });
}

void add_passenger_change_endpoints(endpoint_table& table) {
  table.add<op::changeNames>(change_names);
  table.add<op::addInfant>(add_infant);
}

}  // namespace chepiao::api::v1
