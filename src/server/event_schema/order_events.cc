#include <functional>
#include <map>
#include <numeric>
#include <utility>

#include "identity/accounts/customer.h"
#include "platform/base/enum_table.h"
#include "platform/base/order_reference.h"
#include "sales/event/tender_names.h"
#include "server/common/payment_names.h"
#include "server/common/wire_names.h"
#include "server/event_schema/event_fields.h"
#include "server/event_schema/event_writer.h"
#include "server/event_schema/product_fields.h"

namespace chepiao::event_stream {
namespace {

constexpr auto kChannelNames = std::to_array<std::string_view>({"web", "counter", "agency"});
constexpr auto kCauseNames = std::to_array<std::string_view>({"requested", "waived", "disruption"});
constexpr auto kChangeNames =
    std::to_array<std::string_view>({"schedule_changed", "delayed", "platform_changed",
                                     "connection_missed", "not_running", "running_again"});

std::int64_t total_price(std::vector<held_ticket> const& tickets) {
  return count(std::transform_reduce(tickets.begin(), tickets.end(), minor_units{}, std::plus{},
                                     std::mem_fn(&held_ticket::price)));
}

boost::json::array tickets_json(std::vector<held_ticket> const& tickets,
                                timetable const& schedule) {
  auto number = 0;
  return array_of(tickets, [&](held_ticket const& t) {
    auto ticket = boost::json::object{{"number", ++number},
                                      {"leg", t.leg + 1},
                                      {"passenger_type", api::text_of(t.type)},
                                      {"departure_id", to_text(t.departure)},
                                      {"from_stop", std::to_underlying(t.from)},
                                      {"to_stop", std::to_underlying(t.to)},
                                      {"class", class_code(schedule, t.place_class)},
                                      {"place", api::text_of(t.place)},
                                      {"coach", t.coach},
                                      {"seat", t.label},
                                      {"price", count(t.price)}};
    add_offer(ticket, *t.offer);
    return ticket;
  });
}

boost::json::array ticket_set_json(ticket_set const& tickets) {
  return array_of(tickets, [](order_tickets const& part) {
    return boost::json::object{{"order_id", to_text(part.order)},
                               {"tickets", ticket_numbers(ticket_indices(part.tickets))}};
  });
}

boost::json::object wish_json(waiting_wish const& wish, timetable const& schedule) {
  return {{"departure_id", to_text(wish.departure)},
          {"from_stop", std::to_underlying(wish.from)},
          {"to_stop", std::to_underlying(wish.to)},
          {"class", class_code(schedule, wish.place_class)},
          {"standing", wish.standing},
          {"price", count(std::reduce(wish.prices.begin(), wish.prices.end()))},
          {"ends_at", to_rfc3339_utc(wish.closes_at)},
          {"train", wish.leg ? boost::json::value(leg_json(*wish.leg)) : boost::json::value()}};
}

boost::json::array wishes_json(std::vector<waiting_wish> const& wishes, timetable const& schedule) {
  return array_of(wishes, [&](waiting_wish const& wish) { return wish_json(wish, schedule); });
}

template <typename Update>
boost::json::object new_place_json(Update const& update) {
  return {{"number", update.ticket + 1},
          {"place", api::text_of(update.place)},
          {"coach", update.coach},
          {"seat", update.label}};
}

// Adds one event for each order that `updates` name, with that order's items in `field`.
template <typename Update, typename Convert>
void add_by_order(event_list& out,
                  std::string_view type,
                  std::string_view field,
                  std::vector<Update> const& updates,
                  Convert const& convert) {
  auto by_order = std::map<order_id, boost::json::array>{};
  for (auto const& each : updates) {
    by_order[each.order].emplace_back(convert(each));
  }
  for (auto& [order, items] : by_order) {
    auto data = boost::json::object{};
    data[field] = std::move(items);
    out.add(order, type, std::move(data));
  }
}

// `e` is an order_reserved or a card_ordered.
boost::json::object new_order_json(auto const& e, std::int64_t total) {
  return {{"reference", to_text(reference_of(e.order))},
          {"account_id", customer_id_text(e.account)},
          {"channel", enum_entry(kChannelNames, e.channel)},
          {"currency", e.money.text()},
          {"total", total},
          {"expires_at", to_rfc3339_utc(e.expires_at)},
          {"tickets", boost::json::array{}},
          {"replaces", nullptr}};
}

// `e` is a tickets_refunded, a card_refunded or a discount_returned.
void add_refund_fields(boost::json::object& data, auto const& e) {
  data["refunded"] = count(e.amount);
  if constexpr (requires { e.fee; }) {
    data["fee"] = count(e.fee);
  }
  data["cause"] = enum_entry(kCauseNames, e.cause);
  if (e.voucher != voucher_id{}) {
    data["credited_to"] = voucher_reference(e.voucher);
  }
}

}  // namespace

// A change names the old tickets only here. They are repeated under each old order's key, so that
// its state follows from its own events.
void event_writer::operator()(order_reserved const& e) const {
  auto data = new_order_json(e, total_price(e.tickets));
  data["tickets"] = tickets_json(e.tickets, schedule);
  if (e.replaces) {
    auto replaces =
        boost::json::object{{"order_id", to_text(e.replaces->order)},
                            {"tickets", ticket_numbers(e.replaces->tickets)},
                            {"fee", count(e.replaces->fee + e.replaces->difference_fee)},
                            {"others", ticket_set_json(e.replaces->others)},
                            {"rebooks", ticket_set_json(e.replaces->rebooks)}};
    if (e.replaces->keeps_places) {
      replaces["extras_only"] = true;
    }
    data["replaces"] = std::move(replaces);
  }
  out.add(e.order, "reserved", std::move(data));
  if (e.replaces) {
    auto const add_start = [&](order_id old, std::vector<std::uint8_t> const& tickets) {
      out.add(old, "change_started",
              {{"new_order_id", to_text(e.order)}, {"tickets", ticket_numbers(tickets)}});
    };
    add_start(e.replaces->order, e.replaces->tickets);
    for (auto const& other : e.replaces->others) {
      add_start(other.order, ticket_indices(other.tickets));
    }
  }
  if (e.promo) {
    out.add(e.order, "discounted",
            {{"promo_code", e.promo->code},
             {"currency", e.money.text()},
             {"discount", count(e.promo->discount)}});
  }
}

void event_writer::operator()(order_cancelled const& e) const {
  out.add(e.order, "cancelled", {{"cause", enum_entry(kCauseNames, e.cause)}});
}

void event_writer::operator()(order_expired const& e) const {
  out.add(e.order, "expired", {});
}

void event_writer::operator()(payment_captured const& e) const {
  auto data =
      boost::json::object{{"method", api::name_of(e.shown_method())}, {"amount", count(e.amount)}};
  if (e.is_opening) data["imported"] = true;
  out.add(e.order, "paid", std::move(data));
}

void event_writer::operator()(order_ticketed const& e) const {
  out.add(e.order, "ticketed", {});
}

void event_writer::operator()(tickets_refunded const& e) const {
  auto data = boost::json::object{};
  data["tickets"] = ticket_numbers(e.tickets);
  add_refund_fields(data, e);
  if (e.reclaimed != minor_units{}) {
    data["discounts_reclaimed"] = count(e.reclaimed);
  }
  out.add(e.order, "tickets_refunded", std::move(data));
}

void event_writer::operator()(tickets_changed const& e) const {
  auto const data = boost::json::object{{"new_order_id", to_text(e.order)},
                                        {"cause", enum_entry(kCauseNames, e.cause)}};
  out.add(e.old_order, "tickets_changed", data);
  for (auto const& other : e.others) {
    out.add(other.order, "tickets_changed", data);
  }
  out.add(e.order, "credited",
          {{"old_order_id", to_text(e.old_order)},
           {"credit", count(e.credit)},
           {"refunded", count(e.returned)}});
}

void event_writer::operator()(order_waitlisted const& e) const {
  auto data = boost::json::object{{"reference", to_text(reference_of(e.order))},
                                  {"account_id", customer_id_text(e.account)},
                                  {"currency", e.money.text()},
                                  {"total", count(e.deposit)},
                                  {"expires_at", to_rfc3339_utc(e.pay_by)},
                                  {"passengers", e.passengers.size()},
                                  {"choices", wishes_json(e.wishes, schedule)}};
  if (e.promo) {
    data["promo_code"] = e.promo->code;
  }
  out.add(e.order, "waitlisted", std::move(data));
}

void event_writer::operator()(order_widened const& e) const {
  if (!e.wishes.empty()) {
    out.add(e.order, "choices_added", {{"choices", wishes_json(e.wishes, schedule)}});
  }
}

void event_writer::operator()(order_granted const& e) const {
  auto data = boost::json::object{{"total", total_price(e.tickets)},
                                  {"refunded", count(e.returned)},
                                  {"tickets", tickets_json(e.tickets, schedule)}};
  if (e.discount != minor_units{}) {
    data["discount"] = count(e.discount);
  }
  out.add(e.order, "granted", std::move(data));
}

// A card's order begins and is ticketed as any other, so that a consumer that knows no cards still
// gets its whole life.
void event_writer::operator()(card_ordered const& e) const {
  auto data = new_order_json(e, count(e.card.price));
  data["card"] = card_json(e.card);
  out.add(e.order, "reserved", std::move(data));
}

void event_writer::operator()(card_issued const& e) const {
  out.add(e.order, "ticketed", {});
  auto data = boost::json::object{};
  data["voucher"] = e.voucher != voucher_id{} ? boost::json::value(voucher_reference(e.voucher))
                                              : boost::json::value();
  out.add(e.order, "card_issued", std::move(data));
}

void event_writer::operator()(card_refunded const& e) const {
  auto data = boost::json::object{};
  add_refund_fields(data, e);
  out.add(e.order, "card_refunded", std::move(data));
}

void event_writer::operator()(discount_returned const& e) const {
  auto data = boost::json::object{};
  add_refund_fields(data, e);
  out.add(e.order, "discount_returned", std::move(data));
}

void event_writer::operator()(tender_corrected const& e) const {
  out.add(
      e.order, "tender_corrected",
      {{"from", public_code({e.from})}, {"to", public_code(e.to)}, {"amount", count(e.amount)}});
}

void event_writer::operator()(sale_voided const& e) const {
  out.add(e.order, "voided", {});
}

void event_writer::operator()(tickets_compensated const& e) const {
  auto data =
      boost::json::object{{"refunded", count(e.amount())},
                          {"tickets", ticket_numbers(ticket_indices(listed_tickets(e.tickets)))},
                          {"delay_seconds", e.delay.count()}};
  if (e.voucher != voucher_id{}) {
    data["credited_to"] = voucher_reference(e.voucher);
  }
  out.add(e.order, "compensated", std::move(data));
}

void event_writer::operator()(fee_returned const& e) const {
  out.add(e.order, "fee_returned", {{"refunded", count(e.amount)}});
}

void event_writer::operator()(card_closed const& e) const {
  out.add(e.order, "card_closed", {});
}

void event_writer::operator()(voucher_redeemed const& e) const {
  out.add(e.order, "voucher_redeemed",
          {{"voucher", voucher_reference(e.voucher)}, {"amount", count(e.amount)}});
}

void event_writer::operator()(ticket_checked_in const& e) const {
  out.add(e.order, "checked_in",
          {{"ticket", e.ticket + 1},
           {"departure_id", to_text(e.departure)},
           {"seen_at", to_rfc3339_utc(e.seen_at)}});
}

void event_writer::operator()(check_in_undone const& e) const {
  out.add(e.order, "check_in_undone",
          {{"ticket", e.ticket + 1}, {"departure_id", to_text(e.departure)}});
}

void event_writer::operator()(order_affected const& e) const {
  auto data = boost::json::object{
      {"change", enum_entry(kChangeNames, e.change)},
      {"tickets", ticket_numbers(e.tickets)},
      {"fee_free_tickets", ticket_numbers(e.fee_free)},
      {"delay_seconds", e.delay.count()},
      {"alternative",
       e.alternative ? boost::json::value(leg_json(*e.alternative)) : boost::json::value()}};
  if (e.pay_by != instant{}) data["expires_at"] = to_rfc3339_utc(e.pay_by);
  out.add(e.order, "affected", std::move(data));
}

void event_writer::add_order_updates(departure_restocked const& e) const {
  add_by_order(out, "tickets_updated", "tickets", e.places,
               new_place_json<departure_restocked::new_place>);
}

void event_writer::add_order_updates(departure_revised const& e) const {
  add_by_order(out, "tickets_updated", "tickets", e.tickets,
               [&](departure_revised::ticket_update const& update) {
                 auto ticket = new_place_json(update);
                 if (update.place != ticket_place::none) {
                   ticket["departure_id"] = to_text(e.successor);
                   ticket["from_stop"] = std::to_underlying(update.from);
                   ticket["to_stop"] = std::to_underlying(update.to);
                 }
                 return ticket;
               });
  add_by_order(out, "choices_updated", "choices", e.wishes,
               [&](departure_revised::wish_update const& update) {
                 return boost::json::object{{"number", update.wish + 1},
                                            {"choice", wish_json(update.becomes, schedule)}};
               });
}

}  // namespace chepiao::event_stream
