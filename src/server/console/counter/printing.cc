#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/counter_services.h"
#include "back_office/counter/refusals.h"
#include "back_office/counter/tenders.h"
#include "contract/counter.h"
#include "platform/i18n/local_format.h"
#include "retail/documents/counter_pdf.h"
#include "retail/documents/shift_report_pdf.h"
#include "server/console/counter/receipt.h"
#include "server/console/counter/shift_view.h"
#include "server/console/counter/staff_order.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/order_access.h"

// The counter's PDFs: tickets with their receipt, and shift reports.

namespace chepiao::api::console {
namespace {

constexpr auto kPrintedMovementsMax = std::size_t{2'000};

struct print_options {
  paper_language language{};
  paper_size paper{};
};

print_options print_options_of(auto const& query) {
  return {.language = passenger_language(query.lang),
          .paper = query.paper == "a4" ? paper_size::a4 : paper_size::roll};
}

std::string printed_amount(minor_units amount, currency const& money) {
  return printed_money(amount, money, language::en);
}

// "2026-11-23 07:00"
std::string printed_time(request_context const& c, instant at) {
  return numeric_time(at, c.schedule.operator_offset(at), language::en);
}

http::response pdf_response(std::string pdf, std::string_view name) {
  auto out = private_json(200, std::move(pdf));
  out.content_type = "application/pdf";
  out.headers.emplace_back("Content-Disposition", fmt::format("inline; filename=\"{}.pdf\"", name));
  return out;
}

std::string_view kind_title(cash_kind kind, paper_language language) {
  auto const zh = language == paper_language::zh;
  switch (kind) {
    case cash_kind::payment:
      return zh ? "收款" : "Payment";
    case cash_kind::payout:
      return zh ? "退款" : "Refund";
    case cash_kind::manual_refund:
      return zh ? "人工退款" : "Manual refund";
    case cash_kind::balance:
      return zh ? "余额调整" : "Balance change";
    case cash_kind::voided:
      return zh ? "作废" : "Void";
    case cash_kind::correction:
      return zh ? "收款方式更正" : "Tender correction";
    case cash_kind::agency_fare:
      return zh ? "代理预付票款" : "Agency fare";
  }
  std::unreachable();
}

shift_report shift_report_of(request_context const& c, shift_view const& view, bool is_chinese) {
  auto const& s = view.shift;
  auto const name = [&](account_id id) { return c.accounts.username_of(id).value_or("–"); };
  auto out = shift_report{.operator_name = c.version.facts.operator_name,
                          .number = s.id,
                          .clerk = name(s.clerk),
                          .opened_at = printed_time(c, s.opened_at),
                          .opening_float = printed_amount(s.opening_float, s.money),
                          .taken = printed_amount(view.totals.taken, s.money),
                          .paid_out = printed_amount(view.totals.paid_out, s.money),
                          .expected = printed_amount(view.expected(), s.money),
                          .movement_count = view.totals.movements,
                          .voids = view.voids};
  auto const amount = [&](std::optional<minor_units> value) {
    return value ? printed_amount(*value, s.money) : "–";
  };
  for (auto const& each : s.transfers) {
    auto const is_in = each.amount > minor_units{};
    auto const* const zh = is_in ? "存入现金" : "取出现金";
    auto const* const en = is_in ? "Cash put in" : "Cash taken out";
    out.transfers.push_back({is_chinese ? zh : en, amount(each.amount)});
  }
  for (auto const& each : view.tenders) {
    out.movement_count += each.totals.movements;
    out.tenders.push_back({.name = std::string{tender_title(each.tender, is_chinese)},
                           .taken = amount(each.totals.taken),
                           .paid_out = amount(each.totals.paid_out),
                           .expected = amount(each.totals.net()),
                           .counted = amount(each.counted),
                           .difference = amount(each.difference())});
  }
  if (s.closed) {
    out.closed_at = printed_time(c, s.closed->at);
    out.closed_by = name(s.closed->by);
    out.counted = printed_amount(s.closed->counted, s.money);
    out.difference = printed_amount(s.closed->counted - view.expected(), s.money);
    out.note = s.closed->note;
  }
  return out;
}

// The orders of a booking share one voucher, and any of them may have added to it.
std::optional<paper_card> card_to_print(request_context const& c,
                                        std::span<order_view const> orders,
                                        paper_language language) {
  auto const papers = ticket_documents(c);
  auto const handled = std::ranges::find_if(orders, [&](order_view const& each) {
    return each.vouchers.voucher != voucher_id{} && may_see_voucher(c, each.order);
  });
  if (handled == orders.end()) return papers.pass(orders.front(), language);
  auto whole = *handled;
  for (auto const& each : orders) {
    if (each.order != whole.order && each.vouchers.voucher == whole.vouchers.voucher) {
      whole.vouchers.credited += each.vouchers.credited;
    }
  }
  return papers.voucher(whole, language);
}

result<http::response> print_tickets(request_context const& c,
                                     result<contract::PrintTicketsQuery> const& input) {
  auto const orders = TRY(orders_in_scope(c, input ? std::string_view{input->scope} : "order"));
  auto const query = TRY(input);
  auto const options = print_options_of(query);
  auto const form = barcode_form_named(query.format);
  auto tickets = ticket_documents(c).printed(orders, options.language, form);
  tickets.card = card_to_print(c, orders, options.language);
  auto const receipt = TRY(receipt_of(c, orders, query.tendered, options.language));
  if (tickets.tickets.empty() && !tickets.card && receipt.lines.empty()) {
    return refuse(receipt.is_unavailable ? refusal_code::cash_not_up_to_date
                                         : refusal_code::unknown_ticket);
  }
  return pdf_response(counter_pdf(tickets, receipt, options.language, options.paper),
                      tickets.reference);
}

result<http::response> print_shift_report(request_context const& c,
                                          result<contract::PrintShiftReportQuery> const& input) {
  auto const view = with_totals(c, TRY(visible_shift_in(c)));
  auto options = print_options_of(TRY(input));
  options.language = language_from_code<language>(input->lang);
  if (!view.is_current) return refuse(refusal_code::cash_not_up_to_date);
  auto const is_chinese = options.language == paper_language::zh;
  auto report = shift_report_of(c, view, is_chinese);
  auto const& shift = view.shift;
  auto const shows_amounts = may_see_totals(c, shift);
  if (!shows_amounts) {
    report.taken = report.paid_out = report.expected = "–";
    report.tenders.clear();
  }
  if (shows_amounts && options.paper == paper_size::a4) {
    auto const movements = c.sums.read([&](sql::connection& db) {
      return cash_movements_of(db, shift.clerk, shift.money, shift.range(), kPrintedMovementsMax);
    });
    for (auto const& each : movements | std::views::reverse) {
      report.movements.push_back(
          {.description = fmt::format("{}   {}   {}   {}", printed_time(c, each.at),
                                      kind_title(each.kind, options.language),
                                      each.order ? booking_reference_of(c, *each.order) : "",
                                      tender_title(each.tender, is_chinese)),
           .amount = printed_amount(each.amount, each.money)});
    }
  }
  return pdf_response(shift_report_pdf(report, options.language, options.paper),
                      fmt::format("shift-{}", shift.id));
}

}  // namespace

void add_counter_printing_endpoints(endpoint_table& table) {
  table.add<op::printTickets>(print_tickets);
  table.add<op::printShiftReport>(print_shift_report);
}

}  // namespace chepiao::api::console
