#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/core.h"
#include "agency/host/once.h"
#include "agency/host/party.h"
#include "agency/host/payment.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/reading.h"
#include "agency/host/refunds.h"
#include "agency/host/words.h"
#include "catalog/fare/fare_names.h"
#include "catalog/fare/refusals.h"
#include "platform/text/ascii.h"
#include "sales/read_model/order_view.h"

namespace chepiao::host {
namespace {

asked<draft> own_booking(turn const& t, std::string_view code) {
  auto found = booking_meant(t, code);
  if (found && found->saved->office != t.office->number) return no(why_not::authority);
  return found;
}

// The operator's own types go by their codes.
std::string type_letters(held_ticket const& ticket) {
  auto const& own = ticket.offer->passenger.code;
  if (!own.empty() && !passenger_by_name(own)) return upper_case(own);
  switch (ticket.type) {
    case passenger_type::adult:
      return "ADT";
    case passenger_type::child:
      return "CHD";
    case passenger_type::student:
      return "STU";
    case passenger_type::disabled:
      return "DIS";
  }
  std::unreachable();
}

// What its people pay, ticket by ticket.
result<std::vector<held_ticket>> priced_tickets(turn const& t, draft const& work) {
  if (!work.booked) {
    return TRY(cost_of(t.with, order_request_of(work, t.with.chance.next_order_id(t.now),
                                                t.office->account, passengers_of(t, work))))
        .tickets;
  }
  auto out = std::vector<held_ticket>{};
  for (auto const& each : work.booked->tickets) {
    if (each.is_live()) out.push_back(each.sold);
  }
  return out;
}

page fare_page(turn const& t, std::vector<held_ticket> const& tickets, minor_units total) {
  struct share {
    passenger_type type{};
    std::string letters;
    minor_units price{};
  };
  auto people = std::map<passenger_id, share>{};
  for (auto const& each : tickets) {
    people[each.passenger].type = each.type;
    people[each.passenger].letters = type_letters(each);
    people[each.passenger].price += each.price;
  }
  auto alike = std::map<std::tuple<passenger_type, std::string, std::int64_t>, int>{};
  for (auto const& [who, pays] : people) {
    ++alike[{pays.type, pays.letters, count(pays.price)}];
  }
  auto const& money = t.with.schedule.money;
  auto out = page{};
  auto fares = boost::json::array{};
  for (auto const& [fare, number] : alike) {
    auto const price = amount_text(minor_units{std::get<2>(fare)}, money);
    auto const none = money_text(minor_units{}, money);
    out.lines.push_back(fmt::format("{:02} {} FARE:{}{} TAX:{} YQ:{}  TOTAL:{}  {} {}",
                                    out.lines.size() + 1, t.letters.of(tickets.front().place_class),
                                    money.text(), price, none, none, price, number,
                                    std::get<1>(fare)));
    fares.push_back(boost::json::object{
        {"type", std::get<1>(fare)}, {"people", number}, {"price", price}});
  }
  out.lines.push_back(fmt::format(">SFC:01  ALL: {}", money_text(total, money)));
  out.data = {{"fares", std::move(fares)},
              {"total", amount_text(total, money)},
              {"currency", money.text()}};
  return out;
}

// A clerk may have taken a voucher for a part of a held PNR. The agency then pays only the rest.
void add_voucher_line(order_view const& order, page& out) {
  auto const redeemed = order.vouchers.redeemed;
  if (redeemed == minor_units{}) return;
  out.lines.push_back(fmt::format("PAID BY VOUCHER {}  REST {}", money_text(redeemed, order.money),
                                  money_text(order.total - redeemed, order.money)));
  out.data["paid_by_voucher"] = amount_text(redeemed, order.money);
}

page issued_page(turn const& t, draft const& booking) {
  auto const code = t.names.pnr_code(booking.saved->number);
  auto const& order = booking.booked->first;
  auto const paid = order.due > minor_units{} && order.tickets.empty()
                        ? order.due
                        : order.total - order.vouchers.redeemed;
  auto out = page{.lines = {fmt::format("{}      {}", money_text(paid, order.money), code)}};
  auto numbers = boost::json::array{};
  for (auto const& each : booking.booked->tickets) {
    auto const number = ticket_number_of(t, booking, each);
    if (numbers.size() % 2 == 0) {
      out.lines.push_back(number);
    } else {
      out.lines.back() += "         " + number;
    }
    numbers.push_back(boost::json::value(number));
  }
  if (numbers.empty()) {
    out.lines.emplace_back("DEPOSIT PAID - THE SEATS ARE WAITED FOR");
  }
  out.data = {{"pnr", code},
              {"status", status_name(booking.booked->status)},
              {"total", amount_text(paid, order.money)},
              {"currency", order.money.text()},
              {"tickets", std::move(numbers)}};
  add_voucher_line(order, out);
  return out;
}

page cancelled_page(turn const& t, draft const& booking) {
  auto const code = t.names.pnr_code(booking.saved->number);
  return {.lines = {fmt::format("PNR CANCELLED {}", code)},
          .data = {{"pnr", code}, {"status", status_name(booking.booked->status)}}};
}

bool is_given_up(order_status status) {
  return status == order_status::cancelled || status == order_status::expired;
}

// Tickets that are to go back, all of one booking.
struct returned_tickets {
  draft booking;
  std::vector<pnr_ticket> tickets;
  bool is_meant = false;  // not only asked about
};

asked<void> add_returned(turn const& t, std::string_view word, returned_tickets& out) {
  if (!t.names.ticket_in(word)) {
    return {};
  }
  auto found = find_ticket(t, word);
  if (!found) return std::unexpected{std::move(found).error()};
  if (found->booking.saved->office != t.office->number) return no(why_not::authority);
  if (!out.tickets.empty() && found->booking.saved->order != out.booking.saved->order) {
    return no(why_not::format);
  }
  out.tickets.push_back(std::move(found->ticket));
  out.booking = std::move(found->booking);
  return {};
}

// "TN/861-.../861-.../D", or "CN/KQ7F3M/D" for all that a booking has left.
asked<returned_tickets> returned_in(turn const& t, std::string_view argument) {
  auto words = pieces(argument, '/');
  auto out = returned_tickets{};
  out.is_meant = words.back() == "D";
  if (words.size() > 1 && words.front() == "CN") {
    auto booking = own_booking(t, words[1]);
    if (!booking) return std::unexpected{std::move(booking).error()};
    for (auto who = std::size_t{0}; who < booking->text.people.size(); ++who) {
      std::ranges::move(unused_tickets_of(t, *booking->booked, who),
                        std::back_inserter(out.tickets));
    }
    out.booking = *std::move(booking);
  }
  for (auto const word : words) {
    if (auto done = add_returned(t, word, out); !done) return std::unexpected{done.error()};
  }
  if (out.tickets.empty()) return no(why_not::no_ticket);
  std::ranges::sort(out.tickets, {}, &pnr_ticket::serial);
  auto const doubles = std::ranges::unique(out.tickets, {}, &pnr_ticket::serial);
  out.tickets.erase(doubles.begin(), doubles.end());
  return out;
}

page cost_page(turn const& t, quote_view const& cost, std::string_view ending) {
  auto const total = cost.fee + cost.to_return;
  auto out =
      page{.lines = {fmt::format("TOTAL {}  FEE {}  REFUND {}", money_text(total, cost.money),
                                 money_text(cost.fee, cost.money),
                                 money_text(cost.to_return, cost.money)),
                     std::string{ending}},
           .data = {{"total", amount_text(total, cost.money)},
                    {"fee", amount_text(cost.fee, cost.money)},
                    {"refund", amount_text(cost.to_return, cost.money)},
                    {"lost_discount", amount_text(cost.reclaimed, cost.money)},
                    {"currency", cost.money.text()},
                    {"office", t.office->number.text()}}};
  add_agency_share(cost, out);
  return out;
}

// Nothing is left of the booking that is named: it may be this very request that took it.
bool was_refunded(turn const& t, std::string_view argument) {
  auto const words = pieces(argument, '/');
  auto const before = done_before(t, "TRFD");
  return before && is_for_typist(t, *before) && words.size() > 2 && words.front() == "CN" &&
         words.back() == "D" && words[1] == t.names.pnr_code(before->number);
}

answer refunded_page(turn const& t, returned_tickets const& what) {
  note_done(t, "TRFD", *what.booking.saved);
  auto const done = give_back(t, *what.booking.saved, what.tickets, "TRFD");
  if (!done) return std::unexpected{done.error()};
  return *done ? cost_page(t, **done, "REFUNDED") : page{.lines = {"REFUNDED"}};
}

}  // namespace

answer price(turn const& t, std::string_view argument) {
  if (argument.find_first_not_of("A*CHIN:") != std::string_view::npos) return no(why_not::format);
  auto const& work = t.work();
  if (!work.booked && work.legs.empty()) return no(why_not::no_segment);
  if (!work.booked && work.text.people.empty()) return no(why_not::seats_names);
  auto const tickets = priced_tickets(t, work);
  if (!tickets) return no(tickets.error());
  if (tickets->empty()) return no(refusal{refusal_code::no_fare});
  auto total = minor_units{};
  for (auto const& each : *tickets) {
    total += each.price;
  }
  t.area().priced = total;
  t.area().priced_at = t.now;
  auto out = fare_page(t, *tickets, total);
  if (work.booked) add_voucher_line(work.booked->first, out);
  return out;
}

// The fare of a new booking is then what it is booked at, or it is not booked.
answer choose_fare(turn const& t, std::string_view argument) {
  auto& area = t.area();
  if (!area.priced) return no(why_not::no_fare);
  auto const chosen = number_in(pieces(argument, ' ').front());  // "01 SFN:01"
  if (!chosen || *chosen < 1) return no(why_not::element);
  if (!area.work.saved) {
    area.work.quoted = quoted_cost{.to_pay = *area.priced,
                                   .valid_until = area.priced_at + t.with.limits.quote_lifetime};
  }
  area.work.text.fare = "F" + money_text(*area.priced, t.with.schedule.money);
  return booking_page(t, area.work);
}

answer issue_tickets(turn const& t, std::string_view argument) {
  if (!argument.empty() && !number_in(pieces(argument, ',').front())) return no(why_not::format);
  if (t.work().is_changed()) return no(why_not::finish_first);
  auto booking = own_booking(t, {});
  if (!booking) {
    auto const before = done_before(t, "ETDZ");
    if (!before) return std::unexpected{std::move(booking).error()};
    booking = own_booking(t, t.names.pnr_code(before->number));
    if (!booking) return std::unexpected{std::move(booking).error()};
  }
  note_done(t, "ETDZ", *booking->saved);
  auto paid = pay_for(t, *booking->saved, booking->booked->first, "ETDZ");
  if (!paid) {
    auto const is_ticketed = booking->booked->status == order_status::ticketed;
    return is_ticketed ? answer{no(why_not::ticketed_already)} : answer{no(paid.error())};
  }
  booking->booked = booking_of_order(std::move(paid->order), *booking->saved);
  t.area().work = {};
  return issued_page(t, *booking);
}

answer cancel_booking(turn const& t, std::string_view argument) {
  argument.remove_prefix(std::min(argument.find_first_not_of("@/ "), argument.size()));
  auto booking = own_booking(t, argument);
  if (!booking) return std::unexpected{std::move(booking).error()};
  auto const& saved = *booking->saved;
  auto const status = booking->booked->status;
  if (status == order_status::ticketed) return no(why_not::ticketed);
  if (!is_given_up(status)) {
    auto done =
        submit(t.with, command_key(t.name_of("XEPNR", to_text(saved.order)), to_text(saved.order)),
               cancel_order{.order = saved.order, .account = saved.account});
    // Its time may have run out at this moment.
    auto now = done ? result<order_view>{std::move(done->order)}
                    : find_order(t.with, saved.order, saved.account);
    if (!now || !is_given_up(now->status))
      return no(done ? refusal{refusal_code::not_cancellable} : done.error());
    booking->booked = booking_of_order(*std::move(now), saved);
  }
  if (t.work().saved && t.work().saved->number == saved.number) {
    t.area().work = {};
  }
  return cancelled_page(t, *booking);
}

// First what it brings; with /D at the end it is done.
answer refund(turn const& t, std::string_view argument) {
  auto const what = returned_in(t, argument);
  if (!what) {
    return was_refunded(t, argument) ? answer{page{.lines = {"REFUNDED"}}}
                                     : answer{std::unexpected{what.error()}};
  }
  if (what->is_meant) return refunded_page(t, *what);
  auto const cost = cost_of(t.with, refund_of(*what->booking.saved, what->tickets));
  if (!cost) return refuse_after_sale(cost.error());
  return cost_page(t, *cost, fmt::format(">TRFD:{}/D", argument));
}

// "1/861-.../KQ7F3M": the rules of refunds hold for it, too.
answer void_tickets(turn const& t, std::string_view argument) {
  auto const what = returned_in(t, argument);
  return what ? refunded_page(t, *what) : answer{std::unexpected{what.error()}};
}

}  // namespace chepiao::host
