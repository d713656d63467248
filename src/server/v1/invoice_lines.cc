#include "server/v1/invoice_lines.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/products.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "retail/documents/included_taxes.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/journeys/leg_title.h"
#include "sales/journeys/offer_text.h"
#include "sales/read_model/order_view.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api::v1 {
namespace {

std::string invoice_name(coded_name const& of, language in) {
  auto const name = offer_text{in}.name(of);
  auto const english = offer_text{language::en}.name(of);
  return in != language::zh || name == english ? name : name + " " + english;
}

invoice_line taxed_line(std::string text, std::string product, tax_line const& part) {
  return {.text = std::move(text),
          .gross = part.gross(),
          .net = part.base,
          .own_permille = part.rate.permille,
          .product = std::move(product),
          .country = part.rate.country};
}

// What is left of a sale's lines when this much has gone back.
std::vector<tax_line> lines_left(std::vector<tax_line> lines, minor_units returned) {
  auto const reversed = share_of_lines(lines, returned);
  for (auto i = std::size_t{0}; i < std::min(lines.size(), reversed.size()); ++i) {
    lines[i].base = lines[i].base - reversed[i].base;
    lines[i].tax = lines[i].tax - reversed[i].tax;
  }
  return lines;
}

// A sale without tax has recorded no lines, so its items get one each.
std::vector<tax_line> ticket_tax_lines(held_ticket const& t) {
  auto const& offer = *t.offer;
  if (!offer.tax.empty()) {
    return offer.tax.lines;
  }
  auto out = std::vector<tax_line>{{.base = t.price - offer.extras_price()}};
  for (auto const& extra : offer.extras) {
    out.push_back({.base = extra.price, .item = static_cast<std::uint16_t>(out.size())});
  }
  return out;
}

// What is free has no recorded line. It takes a rate that the invoice has anyway, if there is one.
tax_rate rate_of_free_items(order_view const& o) {
  auto const priced = std::ranges::find_if(
      o.tickets, [](held_ticket const& t) { return !t.offer->tax.lines.empty(); });
  return priced != o.tickets.end() ? priced->offer->tax.lines.front().rate : fee_rate_of(o);
}

// The fare, which is net of discounts, and each kind of extra.
void add_ticket_lines(std::vector<invoice_line>& out,
                      order_view const& o,
                      std::size_t ticket,
                      timetable const& schedule,
                      language in) {
  auto const& t = o.tickets[ticket];
  auto const& offer = *t.offer;
  auto const left = lines_left(ticket_tax_lines(t), amount_for(o.compensated, ticket));
  auto const add = [&](std::string const& text, std::string const& code, auto const& is_counted) {
    auto parts = left;
    std::erase_if(parts, [&](tax_line const& each) { return !is_counted(std::size_t{each.item}); });
    if (parts.empty()) parts.push_back({rate_of_free_items(o)});
    for (auto const& part : sums_by_rate(parts)) {
      out.push_back(taxed_line(text, code, part));
    }
  };
  auto const ride = invoice_ride_text(o, ticket, schedule, in);
  // Who rides further than a pass is valid pays a fare for the rest.
  auto const is_on_pass = offer.pass && t.price == offer.extras_price();
  auto const& fare = is_on_pass ? offer.pass->name : offer.product;
  auto text = ride;
  for (auto const* const name : {&offer.passenger, &fare}) {
    text += name->code.empty() ? "" : ", " + invoice_name(*name, in);
  }
  add(text, fare.code.empty() ? std::string{kStandardFare} : fare.code,
      [](std::size_t item) { return item == 0; });
  for (auto const& extra : counted_extras(offer)) {
    add(fmt::format("{} × {}, {}", invoice_name(extra.name, in), extra.units, ride),
        extra.name.code,
        [&](std::size_t item) { return item > 0 && offer.extras.at(item - 1).name == extra.name; });
  }
}

std::vector<invoice_line> card_lines(order_view const& o, card_terms const& card, language in) {
  auto out = std::vector<invoice_line>{};
  if (card.kind != product_kind::pass || o.total == o.returned) {
    return out;
  }
  auto const is_refunded = o.status == order_status::refunded;
  auto const text = fmt::format("{}, {} - {}{}", invoice_name(card.name, in),
                                numeric_date(card.first_day, in), numeric_date(card.last_day, in),
                                is_refunded ? ", " + invoice_text("invoice.used_part", in) : "");
  auto const sold = card.tax.empty() ? std::vector<tax_line>{{.base = o.total}} : card.tax.lines;
  for (auto const& part : lines_left(sold, o.returned)) {
    out.push_back(taxed_line(text, card.name.code, part));
  }
  return out;
}

// What came back when the order was made: too much was paid for a wish, or for the tickets before.
minor_units returned_at_first(order_view const& o) {
  if (o.waits_for) {
    return o.waits_for->deposit - o.total;
  }
  auto const left =
      o.replaces ? count(o.replaces->credit) - count(o.replaces->fee) - count(o.total) : 0;
  return minor_units{std::max(left, std::int64_t{0})};
}

// `given_back`: what the refunded tickets had cost. The tax is that of the sum of all fees.
void add_fee_lines(std::vector<invoice_line>& out,
                   order_view const& o,
                   minor_units given_back,
                   language in) {
  auto const rate = fee_rate_of(o);
  auto sum = tax_line{};
  auto const add = [&](std::string text, minor_units fee) {
    if (fee <= minor_units{}) return;
    auto const before = std::exchange(sum, tax_line_of(rate, sum.gross() + fee));
    out.push_back(
        taxed_line(std::move(text), "",
                   {.rate = rate, .base = sum.base - before.base, .tax = sum.tax - before.tax}));
  };
  auto const kept = given_back - (o.returned - returned_at_first(o) - total_amount(o.compensated));
  add(invoice_text("ticket.fee.refund", in), kept);
  if (o.replaces) {
    // A discount that the change had reclaimed may have been returned since.
    add(o.replaces->keeps_places ? invoice_text("ticket.fee.extras", in)
                                 : invoice_text("ticket.fee.change", in),
        o.replaces->fee + std::min(kept, minor_units{}));
  }
}

}  // namespace

std::vector<invoice_line> lines_of(order_view const& o, timetable const& schedule, language in) {
  auto out = std::vector<invoice_line>{};
  if (!was_ticketed(o.status)) {
    return out;
  }
  if (o.card) {
    return card_lines(o, o.card->terms, in);
  }
  auto given_back = minor_units{};
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    if (!o.refunded.has(i)) {
      add_ticket_lines(out, o, i, schedule, in);
    } else if (!o.changed.has(i)) {
      given_back += o.tickets[i].price;
    }
  }
  add_fee_lines(out, o, given_back, in);
  return out;
}

tax_rate fee_rate_of(order_view const& o) {
  if (o.card) return o.card->terms.tax.fees;
  return o.tickets.empty() ? tax_rate{} : o.tickets.front().offer->tax.fees;
}

std::string invoice_ride_text(order_view const& o,
                              std::size_t ticket,
                              timetable const& schedule,
                              language in) {
  auto const& t = o.tickets.at(ticket);
  auto const& sold = o.routes.at(ticket).sold;
  if (!is_known(sold)) {
    return invoice_text("invoice.ticket", in) + ", " +
           numeric_date(t.departure.day + t.boards_after, in);
  }
  // The date at the boarding station, as on the ticket.
  auto const leaves = numeric_time(sold.from.at, sold.from.utc_offset, in);
  auto const station = [&](leg_end const& end) {
    return translator{in}.place(end.station.name, end.station.name_en);
  };
  return fmt::format("{} {} - {}, {}{}{}{}", leg_title(schedule, sold), station(sold.from),
                     station(sold.to), leaves.substr(0, leaves.find(' ')),
                     t.label.empty() ? "" : ", ",
                     has_coach_number(schedule, t) ? t.coach + " " : "", t.label);
}

}  // namespace chepiao::api::v1
