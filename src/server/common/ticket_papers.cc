#include "server/common/ticket_papers.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/station_places.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/map_link.h"
#include "platform/i18n/operator_country.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/translator.h"
#include "retail/documents/calendar_file.h"
#include "retail/documents/card_pdf.h"
#include "retail/documents/ticket_pdf.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/command/expected_times.h"
#include "sales/event/discounts_by_kind.h"
#include "sales/journeys/boarding_point.h"
#include "sales/journeys/leg_title.h"
#include "sales/journeys/offer_text.h"
#include "sales/read_model/order_view.h"
#include "server/common/calendar_legs.h"
#include "server/common/earlier_orders.h"
#include "server/common/imported_booking.h"
#include "server/common/leg_facts_text.h"
#include "server/common/order_text.h"
#include "server/common/rail_papers.h"
#include "server/common/voucher_code.h"

namespace chepiao::api {
namespace {

// Lengths of the date, and of the hour and minute, in an RFC 3339 time.
constexpr auto kDate = std::size_t{10};
constexpr auto kTime = std::size_t{5};

std::string place_text(timetable const& schedule, held_ticket const& t, translator const& say) {
  switch (t.place) {
    case ticket_place::seat:
    case ticket_place::vacated:
      return say(has_coach_number(schedule, t) ? "ticket.seat.with_coach" : "ticket.seat.number",
                 {{"coach", t.coach}, {"seat", t.label}});
    case ticket_place::standing:
      return say("ticket.seat.standing");
    case ticket_place::lap:
      return say("ticket.seat.lap");
    case ticket_place::none:
      return say("ticket.seat.none");
  }
  std::unreachable();
}

std::string passenger_kind_text(held_ticket const& t, paper_language language) {
  auto const say = translator{language};
  if (t.place == ticket_place::lap) {
    return say("names.infant");
  }
  return offer_text{language}.passenger(t.type, t.offer->passenger);
}

std::vector<std::string> offer_details(ticket_offer const& offer,
                                       currency money,
                                       offer_text words) {
  auto out = std::vector{words.fare(offer)};
  for (auto const& extra : counted_extras(offer)) {
    out.push_back(
        fmt::format("{} ({})", words.extra(extra), printed_money(extra.price, money, words.in)));
  }
  for (auto const& each : discounts_by_kind(offer)) {
    out.push_back(fmt::format("{} ({})", words.discount(each.kind),
                              printed_money(each.amount, money, words.in)));
  }
  std::erase(out, "");
  return out;
}

std::string offer_summary(held_ticket const& t, offer_text words) {
  auto parts = words.products(*t.offer);
  if (!t.offer->passenger.code.empty() && t.place != ticket_place::lap) {
    parts.insert(parts.begin(), words.name(t.offer->passenger));
  }
  return fmt::format("{}", fmt::join(parts, " · "));
}

// Orders keep no count of their delays, which come and go, so the booking's age stands in for one.
// Refunds and changes are added, as they may follow within a second.
std::int64_t calendar_sequence(std::span<order_view const> orders, instant now) {
  auto const age = std::chrono::floor<seconds>(now - orders.front().created_at);
  auto out = std::max<std::int64_t>(age.count(), 0);
  for (auto const& each : orders) {
    out += was_ticketed(each.status) ? 1 + static_cast<std::int64_t>(each.refunded.count()) : 0;
  }
  return out;
}

service_day printed_day(std::string const& rfc3339) {
  return parse_service_day(rfc3339.substr(0, kDate)).value_or(service_day{});
}

// "11:29", and "+1" when that is the day after.
std::string arrival_text(std::string const& left, std::string const& arrived) {
  auto const nights = printed_day(arrived) - printed_day(left);
  return arrived.substr(kDate + 1, kTime) + (nights > 0 ? fmt::format(" +{}", nights) : "");
}

// 2026-11-23T07:00:00+08:00
std::string local(leg_end const& end, seconds delay = {}) {
  return to_rfc3339(end.at + delay, end.utc_offset);
}

struct printed_station {
  std::string name;        // in the reader's language
  std::string other_name;  // empty if it is the same
};

printed_station printed_names(station_facts const& at, paper_language language) {
  auto const name = translator{language}.place(at.name, at.name_en);
  // The signs at the stop are in the language of the operator's country.
  auto const on_signs =
      translation_of(source_text(at.name, at.name_en), languages_of_operator_country().front())
          .value_or(at.name);
  auto const& other = language == paper_language::zh ? at.name_en : on_signs;
  return {.name = name, .other_name = other == name ? "" : other};
}

// "2026-11-23 07:00 – 11:29"
std::string times_text(leg_facts const& leg,
                       paper_language language,
                       leg_status const& status = {}) {
  auto const leaves = local(leg.from, status.departure_shift());
  auto arrival = leg.to;
  arrival.at = expected_arrival(leg, status);
  return fmt::format("{} {} – {}", numeric_date(printed_day(leaves), language),
                     leaves.substr(kDate + 1, kTime),
                     arrival_text(leaves, local(arrival, seconds{})));
}

// What has changed since the sale, a sentence each.
std::vector<std::string> change_notes(timetable const& schedule,
                                      ticket_route const& route,
                                      translator const& say) {
  auto const& status = route.status;
  auto out = std::vector<std::string>{};
  if (route.changed) {
    out.push_back(say("ticket.change.retimed", {{"service", leg_title(schedule, route.sold)},
                                                {"times", times_text(route.sold, say.in)}}));
  }
  if (status.cancelled) {
    out.emplace_back(say("ticket.change.cancelled"));
  } else if (status.early_by > seconds{0}) {
    out.push_back(
        say("ticket.change.early", {{"times", times_text(route.current(), say.in, status)}}));
  } else if (status.departure_delay > seconds{0} || status.arrival_delay > seconds{0}) {
    out.push_back(
        say("ticket.change.delayed", {{"times", times_text(route.current(), say.in, status)}}));
  }
  if (!status.cancelled && !status.departure_platform.empty()) {
    out.push_back(say("ticket.change.platform", {{"platform", status.departure_platform}}));
  }
  return out;
}

// A ticket that shows its tax can serve as an invoice, and an imported one has had its invoice.
std::vector<printed_tax> printed_taxes(identity const& people,
                                       order_view const& order,
                                       sale_tax const& tax,
                                       paper_language language) {
  if (is_of_imported_booking(people, order)) return {};
  return included_taxes(tax.lines, order.money, language);
}

paper_order heading_of(order_view const& order, std::string const& operator_name) {
  return {.number = to_text(order.order),
          .operator_name = operator_name,
          .tickets = {},
          .reference = to_text(reference_of(order.booking()))};
}

}  // namespace

bool ticket_papers::is_usable(order_view const& order, std::size_t ticket) {
  return ticket < order.tickets.size() && order.status == order_status::ticketed &&
         !order.refunded.has(ticket);
}

ticket_claims ticket_papers::claims_of(order_view const& order, std::size_t ticket) const {
  auto const& t = order.tickets[ticket];
  auto out =
      ticket_claims{.ticket = {.order = order.order, .index = static_cast<std::uint8_t>(ticket)},
                    .departure = t.departure,
                    .service = {},
                    .from = {},
                    .to = {},
                    .place_class = {},
                    .coach = t.coach,
                    .label = t.label,
                    .passenger = std::to_underlying(t.type)};
  auto const of = std::size_t{std::to_underlying(t.place_class)};
  if (of < schedule.place_classes.size()) {
    out.place_class = schedule.place_classes[of].code;
  }
  if (auto const& leg = order.routes.at(ticket).current(); is_known(leg)) {
    out.departs_at = leg.from.at;
    out.service = leg.numbers.front();
    out.from = leg.from.station.code;
    out.to = leg.to.station.code;
  }
  return out;
}

std::string ticket_papers::barcode(order_view const& order,
                                   std::size_t ticket,
                                   barcode_form form) const {
  auto const claims = claims_of(order, ticket);
  if (form == barcode_form::compact) {
    return seal.seal(claims);
  }
  auto const written = rail_ticket_of(schedule, order, ticket);
  auto out = std::string{};
  for (auto const b : written ? rail.seal(*written, claims) : std::vector<std::byte>{}) {
    out += static_cast<char>(b);
  }
  return out;
}

paper_ticket ticket_papers::texts_of(order_view const& order,
                                     std::size_t ticket,
                                     paper_language language) const {
  auto const& t = order.tickets[ticket];
  auto const& route = order.routes.at(ticket);
  auto const& leg = route.current();
  auto const leaves = local(leg.from);
  // A later timetable may have fewer classes.
  auto const index = std::size_t{std::to_underlying(t.place_class)};
  auto const of =
      index < schedule.place_classes.size() ? schedule.place_classes[index] : place_class{};
  auto const who = readable(people, t.passenger, order.booking());
  auto const words = offer_text{language};
  auto const say = translator{language, mode_of(schedule, t.departure.service)};
  auto const origin = printed_names(route.sold.from.station, language);
  auto const destination = printed_names(route.sold.to.station, language);
  auto details = offer_details(*t.offer, order.money, words);
  if (auto const* const carrier = carrier_of(schedule, t.departure.service)) {
    details.insert(details.begin(), say("ticket.carrier", {{"carrier", carrier->name}}));
  }
  if (!route.fee_free) {
    auto const forfeit = printed_money(t.offer->forfeit, order.money, language);
    std::ranges::move(restriction_notes(rules, t, forfeit, language), std::back_inserter(details));
  }
  // Last, since a long text is cut.
  auto const place = boarding_point_in(schedule, leg.from.station.id, language);
  if (!place.empty()) details.push_back(say("ticket.boarding_point", {{"place", place}}));
  auto const* const stop = schedule.find(leg.from.station.id);
  return {.number = to_text(ticket_id{order.order, static_cast<std::uint8_t>(ticket)}),
          .service = leg_title(schedule, leg),
          .from = origin.name,
          .to = destination.name,
          .from_other = origin.other_name,
          .to_other = destination.other_name,
          .date = numeric_date(printed_day(leaves), language),
          .departs = leaves.substr(kDate + 1, kTime),
          .arrives = arrival_text(leaves, local(leg.to)),
          .place_class = say.name(of.name_zh, of.name_en),
          .place = place_text(schedule, t, say),
          .passenger = who ? who->name : "",
          .passenger_kind = passenger_kind_text(t, language),
          .document = who ? who->masked_number : "",
          .price = printed_money(t.price, order.money, language),
          .barcode = {},
          .departs_at = leg.from.at + route.status.departure_shift(),
          .arrives_at = expected_arrival(route),
          .changes = change_notes(schedule, route, say),
          .is_test = order.is_test,
          .details = std::move(details),
          .proof = proof_note(prices, t, language),
          .summary = offer_summary(t, words),
          .boarding_point = place,
          .map_url = stop != nullptr ? map_url(stop->location) : ""};
}

std::string ticket_papers::pass_barcode(order_view const& order) const {
  auto const is_pass = order.card && order.card->terms.kind == product_kind::pass;
  return is_pass && order.status == order_status::ticketed ? seal.seal_pass(order.order) : "";
}

std::optional<paper_card> ticket_papers::pass(order_view const& order,
                                              paper_language language) const {
  auto code = pass_barcode(order);
  if (!order.card || code.empty()) {
    return std::nullopt;
  }
  auto const say = translator{language};
  auto const words = offer_text{language};
  auto const& terms = order.card->terms;
  auto const holder = readable(people, terms.holder, order.booking());
  auto out = paper_card{.title = say("ticket.pass.title"),
                        .name = words.name(terms.name),
                        .rows = words.validity(terms, schedule),
                        .barcode = std::move(code),
                        .note = say("ticket.pass.note"),
                        .is_test = order.is_test};
  out.rows.insert(
      out.rows.begin(),
      {{say("ticket.pass.holder"), holder ? holder->name : ""},
       {say("ticket.pass.document"), holder ? holder->masked_number : ""},
       {say("ticket.pass.type"), words.passenger(terms.holder_type, terms.holder_category)},
       {say("ticket.pass.valid"),
        numeric_date(terms.first_day, language) + " – " + numeric_date(terms.last_day, language)}});
  out.rows.emplace_back(say("ticket.pass.price"),
                        printed_money(terms.price, order.money, language));
  auto const taxed = with_earlier_tax(order, earlier_rates, schedule);
  std::ranges::move(printed_taxes(people, order, taxed.card.value().terms.tax, language),
                    std::back_inserter(out.rows));
  std::erase_if(out.rows, [](auto const& row) { return row.second.empty(); });
  return out;
}

std::optional<paper_card> ticket_papers::voucher(order_view const& order,
                                                 paper_language language) const {
  auto const id = order.vouchers.voucher;
  auto const is_gift = order.card && order.card->terms.kind == product_kind::gift_card;
  if (id == voucher_id{} || (is_gift && order.status != order_status::ticketed)) {
    return std::nullopt;
  }
  auto const say = translator{language};
  auto const value = is_gift ? order.total : order.vouchers.credited;
  auto out = paper_card{
      .title = say("ticket.voucher.title"),
      .name = say("ticket.voucher.credit"),
      .rows = {{say("ticket.voucher.value"), printed_money(value, order.money, language)}},
      .code = voucher_code(people.signature(), id),
      .note = say("ticket.voucher.note"),
      .is_test = is_test_voucher(id)};
  if (order.card && is_gift) {
    out.title = say("ticket.voucher.gift");
    out.name = offer_text{language}.name(order.card->terms.name);
  }
  return out;
}

std::optional<std::string> ticket_papers::card_pdf(order_view const& order,
                                                   std::optional<paper_card> const& card,
                                                   paper_language language) const {
  if (!card) {
    return std::nullopt;
  }
  return chepiao::card_pdf(*card, heading_of(order, translated(operator_name, language)), language);
}

paper_order ticket_papers::printed(order_view const& order,
                                   paper_language language,
                                   barcode_form form) const {
  return printed(std::span{&order, 1}, language, form);
}

paper_order ticket_papers::printed(std::span<order_view const> orders,
                                   paper_language language,
                                   barcode_form form) const {
  auto out = heading_of(orders.front(), translated(operator_name, language));
  for (auto const& order : orders) {
    auto const taxed = with_earlier_tax(order, earlier_rates, schedule);
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (is_usable(order, i) && is_known(order.routes.at(i).current())) {
        auto& added = out.tickets.emplace_back(texts_of(order, i, language));
        added.barcode = barcode(order, i, form);
        added.taxes = printed_taxes(people, order, taxed.tickets[i].offer->tax, language);
      }
    }
  }
  if (orders.size() > 1) {
    std::ranges::stable_sort(out.tickets, {}, &paper_ticket::departs_at);
  }
  return out;
}

std::optional<std::string> ticket_papers::tickets_pdf(std::span<order_view const> orders,
                                                      paper_language language,
                                                      barcode_form form) const {
  auto const all = printed(orders, language, form);
  return all.tickets.empty() ? std::nullopt : std::optional{pdf_of(all, language)};
}

std::optional<std::string> ticket_papers::calendar(std::span<order_view const> orders,
                                                   paper_language language,
                                                   instant now,
                                                   std::optional<order_id> only) const {
  auto entries = std::vector<calendar_event>{};
  auto live = std::vector<std::pair<calendar_leg, std::size_t>>{};  // with the entry's position
  for (auto const& leg : calendar_legs(orders)) {
    auto const& order = *leg.order;
    if (only && order.order != *only) {
      continue;
    }
    auto entry = calendar_event{.id = to_text(leg.id), .tickets = {}};
    for (auto const i : ticket_indices(leg.tickets)) {
      if (is_usable(order, i)) {
        entry.tickets.push_back(texts_of(order, i, language));
      }
    }
    auto const shared = std::ranges::find_if(
        live, [&](auto const& each) { return leg.shares_event_with(each.first); });
    if (shared != live.end()) {
      std::ranges::move(entry.tickets, std::back_inserter(entries[shared->second].tickets));
      continue;
    }
    entry.is_cancelled = entry.tickets.empty();
    if (entry.is_cancelled) {
      entry.tickets.push_back(texts_of(order, leg.first_ticket(), language));
    } else {
      live.emplace_back(leg, entries.size());
    }
    entries.push_back(std::move(entry));
  }
  if (entries.empty()) {
    return std::nullopt;
  }
  return calendar_of({.reference = to_text(reference_of(orders.front().booking())),
                      .sequence = calendar_sequence(orders, now),
                      .written_at = now},
                     entries, language);
}

}  // namespace chepiao::api
