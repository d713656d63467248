#include "server/common/ticket_papers.h"

#include <algorithm>
#include <bit>
#include <iterator>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/order_reference.h"
#include "platform/text/amount_text.h"
#include "retail/documents/calendar_file.h"
#include "retail/documents/card_pdf.h"
#include "retail/documents/ticket_pdf.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/command/expected_times.h"
#include "sales/event/discounts_by_kind.h"
#include "sales/journeys/offer_text.h"
#include "sales/read_model/order_view.h"
#include "server/common/calendar_legs.h"
#include "server/common/leg_facts_text.h"
#include "server/common/order_text.h"
#include "server/common/rail_papers.h"
#include "server/common/voucher_code.h"

namespace chepiao::api {
namespace {

// Lengths of the date, and of the hour and minute, in an RFC 3339 time.
constexpr auto kDate = std::size_t{10};
constexpr auto kTime = std::size_t{5};

std::string place_text(held_ticket const& t, paper_language language) {
  auto const zh = language == paper_language::zh;
  switch (t.place) {
    case ticket_place::seat:
      return zh ? fmt::format("{}车 {}号", t.coach, t.label)
                : fmt::format("Coach {}, seat {}", t.coach, t.label);
    case ticket_place::standing:
      return zh ? "无座" : "Standing";
    case ticket_place::lap:
      return zh ? "随成人，不占座" : "On an adult's lap";
    case ticket_place::none:
      return zh ? "座位调整中" : "Seat to be assigned";
  }
  std::unreachable();
}

std::string passenger_kind_text(held_ticket const& t, paper_language language) {
  auto const zh = language == paper_language::zh;
  if (t.place == ticket_place::lap) {
    return zh ? "婴幼儿" : "Infant";
  }
  return offer_text{zh}.passenger(t.type, t.offer->passenger);
}

std::string price_on_paper(minor_units amount, currency money) {
  return fmt::format("{} {}", money.text(), amount_text(amount, money));
}

std::vector<std::string> offer_details(ticket_offer const& offer,
                                       currency money,
                                       offer_text words) {
  auto out = std::vector{words.fare(offer)};
  for (auto const& extra : counted_extras(offer)) {
    out.push_back(fmt::format("{} ({})", words.extra(extra), price_on_paper(extra.price, money)));
  }
  for (auto const& each : discounts_by_kind(offer)) {
    out.push_back(
        fmt::format("{} ({})", words.discount(each.kind), price_on_paper(each.amount, money)));
  }
  std::erase(out, "");
  return out;
}

std::string offer_summary(held_ticket const& t, offer_text words) {
  auto parts = words.products(*t.offer);
  if (!t.offer->passenger.code.empty()) {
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
    out += was_ticketed(each.status) ? 1 + std::popcount(each.refunded) : 0;
  }
  return out;
}

// "11:29", and "+1" when that is the day after.
std::string arrival_text(std::string const& left, std::string const& arrived) {
  auto const nights = parse_service_day(arrived.substr(0, kDate)).value_or(service_day{}) -
                      parse_service_day(left.substr(0, kDate)).value_or(service_day{});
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
  if (at.name_en == at.name) {
    return {.name = at.name, .other_name = {}};
  }
  return language == paper_language::en ? printed_station{at.name_en, at.name}
                                        : printed_station{at.name, at.name_en};
}

// "2026-11-23 07:00 – 11:29"
std::string times_text(leg_facts const& leg, leg_status const& status = {}) {
  auto const leaves = local(leg.from, status.departure_delay);
  auto arrival = leg.to;
  arrival.at = expected_arrival(leg, status);
  return fmt::format("{} {} – {}", leaves.substr(0, kDate), leaves.substr(kDate + 1, kTime),
                     arrival_text(leaves, local(arrival, seconds{})));
}

// What has changed since the sale, a sentence each.
std::vector<std::string> change_notes(ticket_route const& route, paper_language language) {
  auto const zh = language == paper_language::zh;
  auto const& status = route.status;
  auto out = std::vector<std::string>{};
  if (route.changed) {
    out.push_back(fmt::format("{}{} {}",
                              zh ? "时刻已调整。购票时为 " : "Schedule changed. Sold as ",
                              route.sold.numbers.front(), times_text(route.sold)));
  }
  if (status.cancelled) {
    out.emplace_back(zh ? "本次列车已停运" : "This train is cancelled");
  } else if (status.departure_delay > seconds{0} || status.arrival_delay > seconds{0}) {
    out.push_back((zh ? "列车晚点。预计 " : "Delayed. Expected ") +
                  times_text(route.current(), status));
  }
  if (!status.cancelled && !status.departure_platform.empty()) {
    out.push_back((zh ? "站台 " : "Platform ") + status.departure_platform);
  }
  return out;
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
         (order.refunded >> ticket & 1U) == 0;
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
  auto const words = offer_text{language == paper_language::zh};
  auto const origin = printed_names(route.sold.from.station, language);
  auto const destination = printed_names(route.sold.to.station, language);
  auto details = offer_details(*t.offer, order.money, words);
  if (!route.fee_free) {
    auto const forfeit = price_on_paper(t.offer->forfeit, order.money);
    std::ranges::move(restriction_notes(rules, t, forfeit, words.is_chinese),
                      std::back_inserter(details));
  }
  return {.number = to_text(ticket_id{order.order, static_cast<std::uint8_t>(ticket)}),
          .service = leg.numbers.front(),
          .from = origin.name,
          .to = destination.name,
          .from_other = origin.other_name,
          .to_other = destination.other_name,
          .date = leaves.substr(0, kDate),
          .departs = leaves.substr(kDate + 1, kTime),
          .arrives = arrival_text(leaves, local(leg.to)),
          .place_class = language == paper_language::zh ? of.name_zh : of.name_en,
          .place = place_text(t, language),
          .passenger = who ? who->name : "",
          .passenger_kind = passenger_kind_text(t, language),
          .document = who ? who->masked_number : "",
          .price = price_on_paper(t.price, order.money),
          .barcode = {},
          .departs_at = leg.from.at + route.status.departure_delay,
          .arrives_at = expected_arrival(route),
          .changes = change_notes(route, language),
          .is_test = order.is_test,
          .details = std::move(details),
          .proof = proof_note(prices, t, words.is_chinese),
          .summary = offer_summary(t, words)};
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
  auto const zh = language == paper_language::zh;
  auto const words = offer_text{zh};
  auto const& terms = order.card->terms;
  auto const holder = readable(people, terms.holder, order.booking());
  auto out = paper_card{
      .title = zh ? "通票" : "Pass",
      .name = words.name(terms.name),
      .rows = words.validity(terms, schedule),
      .barcode = std::move(code),
      .note = zh ? "限持票人本人使用。每次乘车前请凭通票预订座位，上车时出示此条码。"
                 : "For its holder only. Reserve a seat with it before each ride, and show this "
                   "barcode when you board.",
      .is_test = order.is_test};
  out.rows.insert(
      out.rows.begin(),
      {{zh ? "持票人" : "Holder", holder ? holder->name : ""},
       {zh ? "证件号码" : "Document", holder ? holder->masked_number : ""},
       {zh ? "票种" : "Passenger type", words.passenger(terms.holder_type, terms.holder_category)},
       {zh ? "有效期" : "Valid", to_text(terms.first_day) + " – " + to_text(terms.last_day)}});
  out.rows.emplace_back(zh ? "价格" : "Price", price_on_paper(terms.price, order.money));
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
  auto const zh = language == paper_language::zh;
  auto const value = is_gift ? order.total : order.vouchers.credited;
  auto out = paper_card{
      .title = zh ? "代金券" : "Voucher",
      .name = zh ? "退款代金券" : "Refund credit",
      .rows = {{zh ? "面值" : "Value when issued", price_on_paper(value, order.money)}},
      .code = voucher_code(people.signature(), id),
      .note = zh ? "支付时输入兑换码，余额可下次使用。任何知道兑换码的人都能使用，请妥善保管。"
                 : "Enter this code when you pay. What is left stays on it. Anyone who knows the "
                   "code can spend it, so keep it safe.",
      .is_test = is_test_voucher(id)};
  if (order.card && is_gift) {
    out.title = zh ? "礼品卡" : "Gift card";
    out.name = offer_text{zh}.name(order.card->terms.name);
  }
  return out;
}

std::optional<std::string> ticket_papers::card_pdf(order_view const& order,
                                                   std::optional<paper_card> const& card,
                                                   paper_language language) const {
  if (!card) {
    return std::nullopt;
  }
  return chepiao::card_pdf(*card, heading_of(order, operator_name), language);
}

paper_order ticket_papers::printed(order_view const& order,
                                   paper_language language,
                                   barcode_form form) const {
  return printed(std::span{&order, 1}, language, form);
}

paper_order ticket_papers::printed(std::span<order_view const> orders,
                                   paper_language language,
                                   barcode_form form) const {
  auto out = heading_of(orders.front(), operator_name);
  for (auto const& order : orders) {
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      if (is_usable(order, i) && is_known(order.routes.at(i).current())) {
        auto& added = out.tickets.emplace_back(texts_of(order, i, language));
        added.barcode = barcode(order, i, form);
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
    entry.is_cancelled = entry.tickets.empty();
    if (entry.is_cancelled) {
      entry.tickets.push_back(texts_of(order, leg.first_ticket(), language));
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
