#include "server/v1/booking_json.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "agency/service/billing_accounts.h"
#include "agency/service/open_sales.h"
#include "identity/accounts/imported_records.h"
#include "platform/base/order_reference.h"
#include "retail/payment/payment_counter.h"
#include "sales/event/billing_account.h"
#include "sales/event/tender_names.h"
#include "server/common/boarding_pass.h"
#include "server/common/order_legs_text.h"
#include "server/common/payment_names.h"
#include "server/common/place_class_text.h"
#include "server/common/product_json.h"
#include "server/common/voucher_code.h"
#include "server/contract/money.h"
#include "server/endpoint/station_json.h"
#include "server/endpoint/tender_json.h"
#include "server/v1/passenger_changes.h"
#include "server/v1/ticket_actions_json.h"

namespace chepiao::api::v1 {
namespace {

std::string_view leg_state_name(leg_state state) {
  switch (state) {
    case leg_state::valid:
      return "valid";
    case leg_state::not_running:
      return "not_running";
    case leg_state::lost:
      return "lost";
    case leg_state::missed:
      return "missed";
    case leg_state::unreachable:
      return "unreachable";
  }
  std::unreachable();
}

std::string_view progress_name(journey_progress progress) {
  switch (progress) {
    case journey_progress::not_begun:
      return "not_begun";
    case journey_progress::aboard:
      return "aboard";
    case journey_progress::set_down:
      return "set_down";
    case journey_progress::arrived:
      return "arrived";
  }
  std::unreachable();
}

std::string_view money_move_name(money_move what) {
  switch (what) {
    case money_move::paid:
      return "paid";
    case money_move::returned:
      return "returned";
    case money_move::fee:
      return "fee";
  }
  std::unreachable();
}

// A journey from the store has no remedies, but its tickets still show their rights.
std::string_view journey_status_name(party_journey const& journey) {
  if (journey.is_lost()) return "cancelled";
  if (journey.first_broken_leg()) return "broken";
  auto const is_free = [](journey_leg const& leg) { return leg.route.fee_free; };
  return journey.remedies || std::ranges::any_of(journey.legs, is_free) ? "disrupted" : "confirmed";
}

// A compensated ticket can be neither refunded nor changed, so it is not shown as free.
std::vector<journey_leg> legs_as_shown(found_booking const& booking, party_journey const& journey) {
  auto const is_compensated = [&](ticket_id id) {
    return listed_tickets(booking.find(id.order)->compensated).has(id.index);
  };
  auto out = journey.legs;
  for (auto& leg : out) {
    if (std::ranges::all_of(leg.tickets, is_compensated)) leg.route.fee_free = false;
  }
  return out;
}

// Namesakes without documents share a passenger id, so people are told apart by the document key.
contract::rendered_json journey_passenger_json(order_text const& renderer,
                                               found_booking const& booking,
                                               party_journey const& journey,
                                               passenger_ref const& who) {
  auto tickets = std::vector<ticket_id>{};
  for (auto const& leg : journey.legs) {
    for (auto const id : leg.tickets) {
      auto const& ticket = booking.find(id.order)->tickets.at(id.index);
      if (ticket.passenger == who.passenger && ticket.document == who.document) {
        tickets.push_back(id);
      }
    }
  }
  auto out = contract::rendered_json{"{"};
  renderer.append_passenger_fields(out.json, who.passenger, booking.orders.front().order,
                                   passenger_type_code(who.type, {who.category}));
  auto fields = contract::writer{out.json};
  fields.required("on_lap", who.on_lap);
  fields.required("ticket_ids", ticket_ids_json(tickets));
  out.json += '}';
  return out;
}

contract::JourneyRemedies remedies_json(party_journey const& journey, currency const& unit) {
  auto const& remedies = *journey.remedies;
  auto const offset = journey.legs.at(remedies.first_open_leg).route.current().from.utc_offset;
  auto const offer_json = [&](refund_offer const& offer) {
    return contract::RefundOffer{.ticket_ids = ticket_ids_json(offer.tickets),
                                 .amount = contract::money(offer.amount, unit),
                                 .until = {offer.until, offset}};
  };
  return {.first_open_leg = remedies.first_open_leg + 1,
          .refund = remedies.refund.transform(offer_json),
          .refund_with_return = remedies.refund_with_return.transform(offer_json),
          .if_unused = contract::only_if(remedies.is_for_unused, true)};
}

contract::BookingJourney booking_journey_json(public_context const& c,
                                              order_text const& renderer,
                                              found_booking const& booking,
                                              party_journey const& journey) {
  auto const passenger_json = [&](passenger_ref const& who) {
    return journey_passenger_json(renderer, booking, journey, who);
  };
  auto out = contract::BookingJourney{
      .journey_id = to_text(journey.legs.front().tickets.front()),
      .from = station_ref_json(journey.legs.front().route.current().from.station),
      .to = station_ref_json(journey.legs.back().route.current().to.station),
      .status = journey_status_name(journey),
      .passengers = contract::list_of(journey.passengers, passenger_json),
      .legs = journey_legs_json(c, legs_as_shown(booking, journey))};
  if (journey.remedies) out.remedies = remedies_json(journey, booking.orders.front().money);
  auto const [progress, leg] = journey.position_at(c.time.now());
  auto const is_paid = booking.orders.front().status != order_status::reserved;
  out.progress = progress_name(is_paid ? progress : journey_progress::not_begun);
  out.current_leg = is_paid ? leg + 1 : 1;
  return out;
}

bool may_be_on_account(request_context const& c, found_booking const& booking) {
  return c.agencies != nullptr && std::ranges::any_of(booking.money, [](money_line const& line) {
           return line.what == money_move::paid && line.method == payment_method::counter;
         });
}

std::optional<agency::booking_seller> seller_of_booking(request_context const& c,
                                                        found_booking const& booking) {
  if (!may_be_on_account(c, booking)) return std::nullopt;
  return agency::reseller_of(*c.agencies, booking.owner());
}

std::optional<std::vector<contract::BilledOrder>> billed_orders_json(request_context const& c,
                                                                     found_booking const& booking) {
  if (!may_be_on_account(c, booking)) return std::nullopt;
  auto const billed = agency::billed_orders_of(*c.agencies, booking.orders.front());
  if (billed.empty()) return std::nullopt;
  return contract::list_of(billed, [](agency::billed_order const& each) {
    return contract::BilledOrder{to_text(each.order),
                                 std::to_string(billing_number_of(each.account)), each.name};
  });
}

contract::BookingSeller booking_seller_json(agency::booking_seller const& seller) {
  auto out = contract::BookingSeller();
  out.name = seller.name;
  for (auto const each : seller.orders) out.order_ids.emplace_back(to_text(each));
  return out;
}

// A reseller's share is due until it is handed over, whether or not its funds have got it yet.
minor_units due_in_person(booking_refunds const& refunds, agency::booking_seller const& seller) {
  auto to_reseller = minor_units{};
  auto to_counter = minor_units{};
  for (auto const& each : refunds.shares) {
    if (each.source.is_tender(kAgencyFundsCode)) {
      to_reseller += each.amount;
    } else if (each.source.method == payment_method::counter &&
               !each.source.is_tender(kOnAccountCode)) {
      to_counter += each.amount;
    }
  }
  return std::max(to_reseller - seller.handed_over, minor_units{}) +
         std::min(refunds.due_at_counter, to_counter);
}

contract::BookingMoney booking_money_json(request_context const& c, found_booking const& booking) {
  auto const& first = booking.orders.front();
  auto sums = std::map<money_move, minor_units>{};
  for (auto const& line : booking.money) {
    sums[line.what] += line.amount;
  }
  auto const money = [&](minor_units amount) { return contract::money(amount, first.money); };
  auto const line_json = [&](money_line const& line) { return money_line_json(c, line); };
  auto out =
      contract::BookingMoney{.paid = money(sums[money_move::paid]),
                             .refunded = money(sums[money_move::returned]),
                             .fees = money(sums[money_move::fee]),
                             .discount = money(first.promo ? first.promo->discount : minor_units{}),
                             .history = contract::list_of(booking.money, line_json)};
  auto const seller = seller_of_booking(c, booking);
  if (booking.refunds && !booking.refunds->shares.empty()) {
    out.refunded_to =
        refund_shares_json(c, booking.refunds->shares, first.money, booking.blocked_vouchers);
    out.due_at_counter =
        money(seller ? due_in_person(*booking.refunds, *seller) : booking.refunds->due_at_counter);
  }
  auto const unpaid = c.payments.unpaid_refunds_of(booking.orders);
  if (unpaid.delayed > minor_units{}) out.refund_delayed = money(unpaid.delayed);
  if (unpaid.held > minor_units{}) out.refund_held = money(unpaid.held);
  out.on_account = billed_orders_json(c, booking);
  if (seller) out.reseller = booking_seller_json(*seller);
  if (booking.reversed > minor_units{}) out.reversed = money(booking.reversed);
  if (booking.no_credit) out.no_credit = true;
  return out;
}

}  // namespace

contract::Booking booking_json(request_context const& c,
                               found_booking const& booking,
                               passenger_names names) {
  auto renderer = order_renderer(c);
  renderer.names_are_masked = names == passenger_names::masked;
  auto const order_json = [&](order_view const& order) {
    return contract::rendered_json{renderer(order)};
  };
  auto const journey_json = [&](party_journey const& journey) {
    return booking_journey_json(c, renderer, booking, journey);
  };
  return {
      .booking_id = to_text(booking.id()),
      .reference = to_text(reference_of(booking.id())),
      .former_reference = former_reference_json(c, booking.id()),
      .orders = contract::list_of(booking.orders, order_json),
      .journeys = contract::list_of(booking.journeys, journey_json),
      .money = booking_money_json(c, booking),
      .actions = booking.actions ? std::optional{ticket_actions_json(c, booking)} : std::nullopt,
      .boarding_pass = contract::only_if(has_boarding_pass(c.catalog.limits, booking), true),
      .name_deadlines = booking.actions ? name_deadlines_json(c, booking) : std::nullopt};
}

std::optional<contract::text> former_reference_json(request_context const& c, order_id booking) {
  auto reference = c.accounts.imports().reference_of(booking);
  if (reference.empty()) return std::nullopt;
  return contract::text{std::move(reference)};
}

std::vector<contract::rendered_json> journey_legs_json(public_context const& c,
                                                       std::span<journey_leg const> legs) {
  auto out = std::vector<contract::rendered_json>(legs.size(), {"{"});
  for (auto i = std::size_t{0}; i < legs.size(); ++i) {
    auto& text = out[i].json;
    append_order_leg_fields(text, c.version.names, i, legs[i].departure, legs[i].route);
    append_class(text, c.schedule, legs[i].place_class);
    auto fields = contract::writer{text};
    fields.required("state", contract::text{leg_state_name(legs[i].state)});
    fields.required("ticket_ids", ticket_ids_json(legs[i].tickets));
    text += '}';
  }
  return out;
}

std::vector<contract::text> ticket_ids_json(std::span<ticket_id const> tickets) {
  return contract::list_of(tickets, [](ticket_id id) { return to_text(id); });
}

std::vector<contract::RefundShare> refund_shares_json(request_context const& c,
                                                      std::span<funding_share const> shares,
                                                      currency unit,
                                                      std::span<voucher_id const> unusable) {
  return contract::list_of(shares, [&](funding_share const& each) {
    auto const& source = each.source;
    auto out = contract::RefundShare{.method = name_of(source.method),
                                     .amount = contract::money(each.amount, unit)};
    if (source.method == payment_method::counter) out.tender = tender_json(source.tender);
    if (source.method == payment_method::voucher) {
      out.voucher = voucher_name(voucher_code(c.accounts.signature(), source.voucher));
      if (std::ranges::count(unusable, source.voucher) > 0) out.unusable = true;
    }
    return out;
  });
}

contract::StatementLine money_line_json(public_context const& c, money_line const& line) {
  auto out = contract::StatementLine{.at = c.local(line.at),
                                     .order_id = to_text(line.order),
                                     .what = money_move_name(line.what),
                                     .total = contract::money(line.amount, line.money)};
  if (line.what == money_move::paid) out.method = name_of(line.method);
  return out;
}

}  // namespace chepiao::api::v1
