#include "server/common/boarding_pass.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/lines.h"
#include "catalog/timetable/service_mode.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/operator_translations.h"
#include "platform/i18n/translator.h"
#include "retail/documents/boarding_pass_pdf.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/journeys/offer_text.h"
#include "server/common/earlier_orders.h"
#include "server/common/imported_booking.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api {
namespace {

order_view const& booking_order(booking_view const& booking, ticket_id id) {
  return *std::ranges::find(booking.orders, id.order, &order_view::order);
}

std::vector<ticket_id> printable_tickets(booking_view const& booking, journey_leg const& leg) {
  auto out = leg.tickets;
  std::erase_if(out, [&](ticket_id id) {
    auto const& order = booking_order(booking, id);
    return !ticket_papers::is_usable(order, id.index) ||
           !is_known(order.routes.at(id.index).current());
  });
  return out;
}

void add_once(std::vector<std::string>& list, std::string text) {
  if (!text.empty() && std::ranges::count(list, text) == 0) list.push_back(std::move(text));
}

// Collects one page from its tickets, leg by leg.
class journey_printer {
 public:
  journey_printer(ticket_papers const& papers, booking_view const& booking, paper_language in)
      : papers_{papers}, booking_{booking}, in_{in} {}

  void add_leg(std::vector<ticket_id> const& tickets) {
    for (auto const id : tickets) {
      auto const& order = booking_order(booking_, id);
      auto const text = papers_.texts_of(order, id.index, in_);
      add_passenger(order.tickets[id.index], text);
      add_terms(order, id.index, text);
      if (id == tickets.front()) {
        out_.legs.push_back(text);
      } else if (text.arrives_at > out_.legs.back().arrives_at) {  // after a change of seats
        auto& leg = out_.legs.back();
        leg.to = text.to;
        leg.to_other = text.to_other;
        leg.arrives = text.arrives;
        leg.arrives_at = text.arrives_at;
      }
    }
  }

  paper_journey finish() && {
    auto const money = booking_.orders.front().money;
    out_.notes.push_back(translator{in_}("ticket.boarding_pass.price",
                                         {{"amount", printed_money(price_, money, in_)}}));
    // An imported booking has had its invoice.
    if (!is_of_imported_booking(papers_.people, booking_.orders.front())) {
      for (auto const& [label, amount] : included_taxes(taxes_, money, in_)) {
        out_.notes.push_back(fmt::format("{} {}", label, amount));
      }
    }
    std::ranges::move(conditions_, std::back_inserter(out_.notes));
    return std::move(out_);
  }

 private:
  void add_passenger(held_ticket const& ticket, paper_ticket const& text) {
    auto const at =
        static_cast<std::size_t>(std::ranges::find(people_, ticket.document) - people_.begin());
    if (at == people_.size()) {
      people_.push_back(ticket.document);
      out_.passengers.push_back({text.passenger, text.passenger_kind, text.place});
    } else if (ticket.place != ticket_place::lap) {
      out_.passengers[at].seats += " → " + text.place;
    }
    for (auto const& each : offer_text{in_}.products(*ticket.offer)) {
      auto& kind = out_.passengers[at].kind;
      if (!kind.contains(each)) kind += " · " + each;
    }
  }

  void add_terms(order_view const& order, std::size_t index, paper_ticket const& text) {
    auto const& ticket = order.tickets[index];
    price_ += ticket.price;
    if (taxed_.order != order.order) {
      taxed_ = with_earlier_tax(order, papers_.earlier_rates, papers_.schedule);
    }
    std::ranges::copy(taxed_.tickets[index].offer->tax.lines, std::back_inserter(taxes_));
    if (auto const* const carrier = carrier_of(papers_.schedule, ticket.departure.service)) {
      add_once(conditions_, translator{in_}("ticket.carrier", {{"carrier", carrier->name}}));
    }
    add_once(conditions_, text.proof);
    if (order.routes.at(index).fee_free) return;
    // A party may have several fares, so each note names its own.
    auto const fare = offer_text{in_}.fare(*ticket.offer);
    auto const forfeit = printed_money(ticket.offer->forfeit, order.money, in_);
    for (auto const& note : restriction_notes(papers_.rules, ticket, forfeit, in_)) {
      add_once(conditions_, fare.empty() ? note : fmt::format("{}: {}", fare, note));
    }
  }

  ticket_papers const& papers_;
  booking_view const& booking_;
  paper_language in_;
  paper_journey out_;
  std::vector<document_hash> people_;  // one for each row
  order_view taxed_;
  minor_units price_{};
  std::vector<tax_line> taxes_;
  std::vector<std::string> conditions_;
};

}  // namespace

bool has_boarding_pass(sale_limits const& limits, booking_view const& booking) {
  auto const has_several_tickets = [&](party_journey const& journey) {
    auto tickets = std::size_t{0};
    for (auto const& leg : journey.legs) tickets += printable_tickets(booking, leg).size();
    return tickets > 1;
  };
  return limits.boarding_passes == sale_limits::boarding_pass_rule::on &&
         limits.identity_documents == sale_limits::identity_rule::optional &&
         std::ranges::any_of(booking.journeys, has_several_tickets);
}

std::optional<std::string> boarding_passes_pdf(ticket_papers const& papers,
                                               booking_view const& booking,
                                               paper_language in) {
  auto pages = std::vector<paper_journey>{};
  for (auto const& journey : booking.journeys) {
    auto printer = journey_printer{papers, booking, in};
    for (auto const& leg : journey.legs) printer.add_leg(printable_tickets(booking, leg));
    if (auto page = std::move(printer).finish(); !page.legs.empty()) {
      pages.push_back(std::move(page));
    }
  }
  if (pages.empty()) return std::nullopt;
  auto const id = booking.orders.front().order;
  return boarding_pass_pdf({.number = to_text(id),
                            .operator_name = translated(papers.operator_name, in),
                            .tickets = {},
                            .reference = to_text(reference_of(id))},
                           pages, papers.seal.seal_boarding_pass(id), in);
}

}  // namespace chepiao::api
