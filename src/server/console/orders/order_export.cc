#include <algorithm>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "back_office/order_notes/refusals.h"
#include "back_office/reports/report_service.h"
#include "catalog/timetable/position.h"
#include "contract/staff_orders.h"
#include "identity/accounts/account_desk.h"
#include "platform/base/currency_digits.h"
#include "platform/base/enum_table.h"
#include "platform/base/failure.h"
#include "platform/render/write_table.h"
#include "platform/text/amount_text.h"
#include "server/common/product_json.h"
#include "server/console/endpoints.h"
#include "server/console/orders/order_filters.h"
#include "server/console/orders/order_payment_facts.h"
#include "server/console/staff_access.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

// The order list as a spreadsheet, with a row for each order or each ticket.

namespace chepiao::api::console {
namespace {

constexpr auto kExportedOrdersMax = std::size_t{100'000};

class order_sheet {
 public:
  order_sheet(request_context const& c, contract::ExportOrdersQuery const& query)
      : c_{c},
        is_english_{language_from_code<language>(query.lang) != language::zh},
        has_tickets_{query.rows == "tickets"},
        has_names_{caller_may(c, "getPassengers")},
        has_emails_{caller_may(c, "getCustomer")} {}

  sheets::table empty_table() const {
    auto out = sheets::table{.title = has_tickets_ ? say("车票", "Tickets") : say("订单", "Orders"),
                             .period = say("均为当地时间，当前时区", "Local times, currently"),
                             .utc_offset = c_.schedule.operator_offset(c_.time.now()),
                             .speaks = is_english_ ? sheets::language::en : sheets::language::zh};
    auto const add = [&](char const* zh, char const* en, sheets::kind is = sheets::kind::text) {
      auto const decimals = is == sheets::kind::money ? minor_digits(c_.schedule.money) : 0;
      out.columns.push_back(
          {.name = say(zh, en), .is = is, .decimals = static_cast<std::uint8_t>(decimals)});
    };
    add("预订号", "Booking");
    add("订单编号", "Order ID");
    add("下单时间", "Created");
    add("渠道", "Channel");
    add("客户编号", "Customer ID");
    add("邮箱", "Email");
    add("测试订单", "Test");
    add("币种", "Currency");
    add("状态", "Status");
    if (has_tickets_) {
      add("票号", "Ticket");
      add("乘客", "Passenger");
      add("乘客类型", "Passenger type");
      add("班次", "Service");
      add("出发站", "From");
      add("到达站", "To");
      add("出发时间", "Departs");
      add("席别", "Class");
      add("车厢", "Coach");
      add("座位", "Seat");
      add("已检票", "Checked in");
      add("票价", "Price", sheets::kind::money);
    } else {
      add("乘客", "Passengers");
      add("行程或产品", "Journey or product");
      add("出发时间", "Departs");
      add("票数", "Tickets", sheets::kind::count);
      add("总额", "Total", sheets::kind::money);
      add("已退金额", "Refunded", sheets::kind::money);
      add("实付金额", "Paid", sheets::kind::money);
      add("手续费", "Fees", sheets::kind::money);
      add("支付方式", "Paid by");
      add("售票员", "Sold by");
      add("已作废", "Voided");
      add("挂账金额", "Charged to account", sheets::kind::money);
    }
    return out;
  }

  std::deque<sheets::row> rows_of(indexed_order const& indexed) const {
    auto const order = c_.orders.find(indexed.order);
    if (!order) return {};  // sold while this request was being answered
    auto const shared =
        sheets::row{to_text(reference_of(order->booking)),
                    to_text(order->order),
                    wall_time(order->created_at, c_.schedule.operator_offset(order->created_at)),
                    std::string{enum_entry(kOrderChannels, indexed.channel)},
                    customer_id_text(order->account),
                    email_of(order->account),
                    yes_or_no(order->is_test),
                    std::string{order->money.text()}};
    auto out = std::deque<sheets::row>(has_tickets_ ? order->tickets.size() : 1, shared);
    for (auto i = std::size_t{0}; i < out.size(); ++i) {
      auto const cells =
          has_tickets_ ? ticket_cells(*order, i, indexed.checked_in) : order_cells(*order, indexed);
      out[i].insert(out[i].end(), cells.begin(), cells.end());
    }
    return out;
  }

 private:
  sheets::row order_cells(stored_order const& order, indexed_order const& indexed) const {
    auto names = std::vector<std::string>{};
    auto legs = std::vector<std::string>{};
    for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
      auto const passenger = order.tickets[i].passenger;
      if (&*std::ranges::find(order.tickets, passenger, &held_ticket::passenger) ==
          &order.tickets[i]) {
        names.push_back(passenger_name(order, passenger));
      }
      auto const& leg = order.routes.at(i).current();
      auto text = fmt::format("{} {} → {}", train_title(leg.numbers), name_in(leg.from.station),
                              name_in(leg.to.station));
      if (std::ranges::count(legs, text) == 0) legs.push_back(std::move(text));
    }
    if (order.card) {
      names.push_back(passenger_name(order, order.card->terms.holder));
      auto const& product = order.card->terms.name;
      legs.push_back(is_english_ ? product.name_en : product.name_zh);
    }
    std::erase(names, "");
    auto const money = payment_facts_of(c_, indexed, !is_english_);
    return {std::string{status_name(order.status)},
            fmt::to_string(fmt::join(names, "; ")),
            fmt::to_string(fmt::join(legs, "; ")),
            order.routes.empty() ? sheets::cell{} : departure_time(order.routes.front().current()),
            std::int64_t{std::ssize(order.tickets)},
            amount(order, order.total),
            amount(order, money.refunded),
            amount(order, money.paid),
            amount(order, money.fees),
            fmt::to_string(fmt::join(money.methods, "; ")),
            money.seller,
            yes_or_no(money.is_void),
            amount(order, money.charged)};
  }

  sheets::row ticket_cells(stored_order const& order, std::size_t i, ticket_mask checked_in) const {
    auto const& ticket = order.tickets[i];
    auto const& leg = order.routes.at(i).current();
    auto const is_in = [&](ticket_mask tickets) { return tickets.has(i); };
    auto const gone = is_in(order.changed) ? order_status::changed : order_status::refunded;
    auto const& classes = c_.schedule.place_classes;
    auto const place_class = position(ticket.place_class);
    return {std::string{status_name(is_in(order.refunded) ? gone : order.status)},
            to_text(ticket_id{.order = order.order, .index = static_cast<std::uint8_t>(i)}),
            passenger_name(order, ticket.passenger),
            std::string{passenger_type_code(ticket.type, ticket.offer->passenger)},
            train_title(leg.numbers),
            name_in(leg.from.station),
            name_in(leg.to.station),
            departure_time(leg),
            place_class < classes.size() ? classes[place_class].code : "",
            ticket.coach,
            ticket.label,
            yes_or_no(is_in(checked_in)),
            amount(order, ticket.price)};
  }

  std::string say(char const* zh, char const* en) const { return is_english_ ? en : zh; }
  std::string yes_or_no(bool is) const { return is ? say("是", "yes") : say("否", "no"); }
  std::string name_in(station_facts const& named) const {
    return is_english_ && !named.name_en.empty() ? named.name_en : named.name;
  }

  // As text: a column of times has one offset, but these differ by station and by season.
  static std::string wall_time(instant at, seconds offset) {
    return to_rfc3339(at, offset).substr(0, 19).replace(10, 1, " ");
  }
  static sheets::cell departure_time(leg_facts const& leg) {
    return leg.numbers.empty() ? sheets::cell{} : wall_time(leg.from.at, leg.from.utc_offset);
  }

  // An earlier currency may have other decimals than the column.
  sheets::cell amount(stored_order const& order, minor_units value) const {
    if (minor_digits(order.money) == minor_digits(c_.schedule.money)) return count(value);
    return amount_text(value, order.money);
  }

  std::string passenger_name(stored_order const& order, passenger_id id) const {
    auto const who = readable(c_.accounts, id, order.booking);
    if (!who) return {};
    return has_names_ ? who->name : masked_name(who->name);
  }

  std::string email_of(account_id account) const {
    try {
      auto const who = has_emails_ ? c_.accounts.accounts().profile_of(account) : std::nullopt;
      return who ? who->email : "";
    } catch (corrupt_bytes const& e) {
      report_failure("reading an email address for an export", e);
      return {};
    }
  }

  request_context const& c_;
  bool is_english_;
  bool has_tickets_;
  bool has_names_;
  bool has_emails_;
};

result<http::response> export_orders(request_context const& c,
                                     contract::ExportOrdersQuery const& given) {
  auto query = TRY(order_filters(c.schedule, given));
  query.limit = kExportedOrdersMax;
  TRY(catch_up_read_models(c));
  if (!c.sums.catch_up()) return refuse(c.sums.reason_for_lag());  // for the tenders
  auto const page = c.reporting.read([&](sql::connection& db) { return list_orders(db, query); });
  if (page.next) return refuse(refusal_code::export_too_large);

  auto const sheet = order_sheet{c, given};
  auto table = sheet.empty_table();
  auto order = page.orders.begin();
  auto rows = std::deque<sheets::row>{};
  table.next = [&](sheets::row& row) {
    while (rows.empty()) {
      if (order == page.orders.end()) return false;
      rows = sheet.rows_of(*order++);
    }
    row = std::move(rows.front());
    rows.pop_front();
    return true;
  };
  auto const format = sheets::format_named(given.format).value();
  std::filesystem::create_directories(c.reports.scratch);
  auto bytes = sheets::table_bytes(table, format, c.reports.scratch);
  if (!bytes) return refuse(refusal_code::export_too_large);

  auto summary = contract::dictionary<contract::text>{
      {"rows", given.rows}, {"count", std::to_string(page.orders.size())}};
  for (auto const* const name : {"status", "channel", "departure", "customer", "from", "until"}) {
    if (auto const value = c.request.query_value(name)) summary.emplace_back(name, *value);
  }
  c.audit_summary = contract::to_json(summary);
  return file_response(*std::move(bytes), sheets::content_type_of(format),
                       given.rows + '.' + given.format);
}

}  // namespace

void add_order_export_endpoints(endpoint_table& table) {
  table.add<op::exportOrders>(export_orders);
}

}  // namespace chepiao::api::console
