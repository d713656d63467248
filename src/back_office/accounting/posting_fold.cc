#include "back_office/accounting/posting_fold.h"

#include <chrono>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "back_office/accounting/daily_books.h"
#include "back_office/accounting/pass_earnings.h"
#include "catalog/timetable/zone_time.h"
#include "platform/db/values.h"
#include "sales/event/agency_payment.h"

namespace chepiao::accounting {
namespace {

service_day day_in_books(std::string const& name, timetable const& schedule, instant at) {
  auto const* const zone = name.empty() ? nullptr : find_zone(name);
  return zone == nullptr ? schedule.today(at) : calendar_day_of(*zone, at);
}

// A sale without tax has lines without a rate.
std::vector<tax_line> posted_lines(held_ticket const& ticket) {
  if (!ticket.offer->tax.empty()) return ticket.offer->tax.lines;
  auto const extras = ticket.offer->extras_price();
  auto out = std::vector<tax_line>{{.base = ticket.price - extras}};
  if (extras != minor_units{}) out.push_back({.base = extras, .item = 1});
  return out;
}

}  // namespace

std::string posting_fold::schema(books_basis const& basis, timetable const& schedule) {
  return fmt::format("-- The books in {}, with earlier rates until {}; layout 2\n{}{}{}{}",
                     basis.zone.empty() ? schedule.operator_zone : basis.zone,
                     basis.earlier.until.time_since_epoch().count(), kEntryLogSchema,
                     kDailyBooksSchema, kPaymentAccountSchema,
                     live_order_table<posted_order>::schema());
}

posting_fold::posting_fold(sql::connection& db,
                           books_basis basis,
                           live_catalog const& catalog,
                           reported_facts reported)
    : db_{db},
      basis_{std::move(basis)},
      zone_{zone_of_entries(db)},
      catalog_{catalog},
      reported_{std::move(reported)},
      orders_{db},
      payments_{db},
      books_{db, basis_.earlier.until} {}

void posting_fold::begin(record const& decided) {
  // A day begins on a whole second, and looking it up is slow.
  auto const is_same_second =
      std::chrono::floor<seconds>(decided.at) == std::chrono::floor<seconds>(books_.now());
  books_.begin_record(decided.at, is_same_second
                                      ? books_.today()
                                      : day_in_books(zone_.empty() ? basis_.zone : zone_,
                                                     catalog_.current()->schedule(), decided.at));
  record_ = &decided;
}

void posting_fold::apply(event const& happened) {
  std::visit([this](auto const& e) { on(e); }, happened);
}

void posting_fold::end() {
  books_.finish_entry();
  // A later change of the catalog's zone must not leave days of two zones in one store.
  if (zone_.empty() && books_.has_entries()) {
    zone_ = basis_.zone.empty() ? catalog_.current()->schedule().operator_zone : basis_.zone;
    run_once(db_, "INSERT INTO book_zone VALUES (?)", zone_);
  }
}

void posting_fold::flush() {
  orders_.flush();
  books_.flush();
}

posted_order& posting_fold::add_order(order_id id, currency money) {
  return orders_.add(id) = {.money = money, .booking = id, .ordered_at = books_.now()};
}

posted_order& posting_fold::find_or_add(order_id id) {
  auto* const known = orders_.find(id);
  return known != nullptr ? *known : add_order(id, catalog_.current()->schedule().money);
}

posted_order& posting_fold::order_for(order_id id, entry_kind kind) {
  auto& order = find_or_add(id);
  books_.about(order.booking, order.money, kind);
  return order;
}

void posting_fold::set_tickets(posted_order& order, std::vector<held_ticket> const& sold) const {
  auto earlier = std::vector<held_ticket>{};
  if (order.ordered_at < basis_.earlier.until) {
    earlier = sold;
    basis_.earlier.fill_in(earlier, order.ordered_at, books_.today());
  }
  for (auto const& t : earlier.empty() ? sold : earlier) {
    auto const& pass = t.offer->pass;
    order.tickets.push_back({.travels_on = t.departure.day + t.boards_after,
                             .lines = posted_lines(t),
                             .pass = pass ? pass->pass : order_id{},
                             .takes_ride = pass && pass->takes_ride});
    order.fee_rate = t.offer->tax.fees;
  }
}

void posting_fold::set_card(posted_order& order, card_terms card) const {
  if (card.kind == product_kind::gift_card) {
    order.gift_card = card.price;
    return;
  }
  basis_.earlier.fill_in(card, order.ordered_at, books_.today());
  order.fee_rate = card.tax.fees;
  order.pass = {.first_day = card.first_day,
                .last_day = card.last_day,
                .rides = card.rides,
                .lines = card.tax.lines.empty() ? std::vector<tax_line>{{.base = card.price}}
                                                : card.tax.lines};
}

void posting_fold::on(order_reserved const& e) {
  auto& order = add_order(e.order, e.money);
  set_tickets(order, e.tickets);
  if (!e.replaces) return;
  order.change_fee = e.replaces->fee + e.replaces->difference_fee;
  order.replaces = e.replaces->parts();
  if (auto const* const old = orders_.find(e.replaces->order)) order.booking = old->booking;
}

void posting_fold::on(order_waitlisted const& e) {
  add_order(e.order, e.money);
}

void posting_fold::on(card_ordered const& e) {
  set_card(add_order(e.order, e.money), e.card);
}

void posting_fold::on(order_recalled const& e) {
  auto const& order = find_or_add(e.order);
  for (auto const& each : e.stand_ins) {
    auto const role = agency_kind_of(each.payment) == agency_payment_kind::stand_in
                          ? account_role::receivables
                      : each.tender.empty() ? account_role::cash
                                            : account_role::card_terminal;
    payments_.put(each.payment, {role, e.money, order.booking});
  }
}

minor_units posting_fold::post_ticket(posted_order const& order,
                                      posted_order::ticket const& ticket,
                                      int sign) {
  auto price = minor_units{};
  for (auto const& line : ticket.lines) {
    books_.sell(order, line.item == 0 ? account_role::fares : account_role::extras, line,
                ticket.travels_on, sign);
    price += line.gross();
  }
  if (auto* const pass = ticket.takes_ride ? orders_.find(ticket.pass) : nullptr) {
    count_ride(books_, *pass, ticket.travels_on, sign);
  }
  return price;
}

void posting_fold::sell_tickets(order_id id, posted_order& order) {
  order.method = reported_.method_of(id);
  for (auto const& ticket : order.tickets) {
    books_.prepay(order, minor_units{} - post_ticket(order, ticket, 1));
  }
}

// The order's fees are rounded once, as on its invoice. Those of a pass have all of its rates.
void posting_fold::keep_fee(posted_order& order, minor_units fee) {
  if (fee == minor_units{}) return;
  if (order.pass) {
    auto const post_fees = [&](int sign) {
      for (auto const& line : share_of_lines(order.pass->lines, order.fees)) {
        books_.sell(order, account_role::fees, line, std::nullopt, sign);
      }
    };
    post_fees(-1);
    order.fees += fee;
    return post_fees(1);
  }
  auto const before = tax_line_of(order.fee_rate, order.fees);
  order.fees += fee;
  auto const after = tax_line_of(order.fee_rate, order.fees);
  books_.sell(order, account_role::fees,
              {order.fee_rate, after.base - before.base, after.tax - before.tax}, std::nullopt, 1);
}

void posting_fold::on(order_ticketed const& e) {
  sell_tickets(e.order, order_for(e.order, entry_kind::sale));
}

void posting_fold::on(order_granted const& e) {
  auto& order = order_for(e.order, entry_kind::sale);
  set_tickets(order, e.tickets);
  sell_tickets(e.order, order);
  books_.prepay(order, minor_units{} - e.returned);
  pay_back(order, e.returned, e.refunded_to);
}

void posting_fold::on(card_issued const& e) {
  auto& order = order_for(e.order, entry_kind::sale);
  order.method = reported_.method_of(e.order);
  if (order.pass) {
    for (auto const& line : order.pass->lines) books_.prepay(order, minor_units{} - line.gross());
    sell_pass(books_, order);
  } else {
    books_.prepay(order, minor_units{} - order.gift_card);
    books_.post(account_of(e.voucher), minor_units{} - order.gift_card);
  }
}

// order_ticketed follows, and sells the new tickets.
void posting_fold::on(tickets_changed const& e) {
  auto& order = order_for(e.order, entry_kind::change);
  order.method = reported_.method_of(e.order);
  for (auto const& part : std::exchange(order.replaces, {})) {
    auto* const old = orders_.find(part.order);
    if (old == nullptr) continue;  // then the entry is not balanced, and says so
    auto credit = minor_units{};
    for (auto const index : ticket_indices(part.tickets)) {
      credit += post_ticket(*old, old->tickets.at(index), -1);
    }
    if (credit > minor_units{}) set_test(order, old->is_test);
    for (auto const& each : old->take_funding(credit)) order.funded_by.push_back(each);
  }
  books_.prepay(order, e.credit - order.change_fee - e.returned);
  keep_fee(order, order.change_fee);
  pay_back(order, e.returned, e.refunded_to);
}

void posting_fold::on(tickets_refunded const& e) {
  auto& order = order_for(e.order, entry_kind::refund);
  for (auto const index : e.tickets) {
    if (index < order.tickets.size()) post_ticket(order, order.tickets[index], -1);
  }
  keep_fee(order, e.fee);
  pay_back(order, e.amount, e.refunded_to, e.voucher);
}

// What was used of a pass stays revenue, and its fee keeps the pass's tax.
void posting_fold::on(card_refunded const& e) {
  auto& order = order_for(e.order, entry_kind::refund);
  pay_back(order, e.amount, e.refunded_to, e.voucher);
  if (!order.pass) {
    return books_.post(order.is_test ? account_role::test_money : account_role::vouchers, e.amount);
  }
  end_pass(books_, order);
  for (auto const& line : share_of_lines(order.pass->lines, e.amount)) {
    books_.sell(order, account_role::passes, line, std::nullopt, -1);
  }
  for (auto const& fee : share_of_lines(order.pass->lines, e.fee)) {
    books_.earn(order, account_role::passes, fee.rate, minor_units{} - fee.base, std::nullopt);
    books_.earn(order, account_role::fees, fee.rate, fee.base, std::nullopt);
  }
  order.fees += e.fee;
}

// What goes beyond a ticket's price is for its pass, and has that one's rate.
void posting_fold::on(tickets_compensated const& e) {
  auto& order = order_for(e.order, entry_kind::compensation);
  for (auto const& [index, amount] : e.tickets) {
    if (index >= order.tickets.size()) continue;
    auto& ticket = order.tickets[index];
    auto const* const pass = ticket.pass == order_id{} ? nullptr : orders_.find(ticket.pass);
    auto const& beyond = pass != nullptr ? *pass : order;
    auto const post_total = [&](int sign) {
      for (auto const& line : share_of_lines(ticket.lines, ticket.compensated)) {
        auto const is_beyond = line.rate.country.empty();
        books_.sell(is_beyond ? beyond : order, account_role::compensation,
                    is_beyond ? tax_line_of(beyond.fee_rate, line.gross()) : line, std::nullopt,
                    sign);
      }
    };
    post_total(1);
    ticket.compensated += amount;
    post_total(-1);
  }
  pay_back(order, e.amount(), e.refunded_to, e.voucher);
}

void posting_fold::on(discount_returned const& e) {
  auto& order = order_for(e.order, entry_kind::refund);
  keep_fee(order, minor_units{} - e.amount);
  pay_back(order, e.amount, e.refunded_to, e.voucher);
}

void posting_fold::on(fee_returned const& e) {
  on(discount_returned{.order = e.order, .amount = e.amount, .refunded_to = e.refunded_to});
}

void posting_fold::give_up(order_id id, refund_route const& route) {
  auto& order = order_for(id, entry_kind::payment);
  auto const paid = order.prepaid;
  books_.prepay(order, minor_units{} - paid);
  pay_back(order, paid, route);
  orders_.erase(id);
}

}  // namespace chepiao::accounting
