#include "server/v1/invoice_maker.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "platform/base/order_reference.h"
#include "retail/documents/invoice_rules.h"
#include "sales/read_model/order_view.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api::v1 {
namespace {

bool is_set(std::uint64_t bits, std::size_t index) {
  return (bits >> index & 1U) != 0;
}

// "G1 北京南 - 上海虹桥, 2026-11-23, 05 12F"
std::string invoice_line_text(held_ticket const& t, leg_facts const& sold) {
  if (!is_known(sold)) {
    return "车票 Ticket, " + to_text(t.departure.day + t.boards_after);
  }
  // The date at the boarding station, as on the ticket.
  auto const day = to_rfc3339(sold.from.at, sold.from.utc_offset)
                       .substr(0, std::string_view{"2026-11-23"}.size());
  return fmt::format("{} {} - {}, {}{}{} {}", sold.numbers.front(), sold.from.station.name,
                     sold.to.station.name, day, t.label.empty() ? "" : ", ", t.coach, t.label);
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

// Whether the invoice fails EN 16931 for details of the seller that the operator has since added.
bool is_seller_corrected(paper_invoice const& issued, invoice_party const& seller) {
  auto const is_taxed = issued.tax_permille > 0;
  return issued.seller.name == seller.name && !seller_problems(issued.seller, is_taxed).empty() &&
         seller_problems(seller, is_taxed).empty();
}

}  // namespace

std::vector<invoice_line> lines_of(order_view const& o) {
  auto out = std::vector<invoice_line>{};
  if (!was_ticketed(o.status)) {
    return out;
  }
  auto given_back = minor_units{};  // what those tickets had cost
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    auto const& t = o.tickets[i];
    if (!is_set(o.refunded, i)) {
      out.push_back({.text = invoice_line_text(t, o.routes.at(i).sold), .gross = t.price});
    } else if (!is_set(o.changed, i)) {
      given_back += t.price;
    }
  }
  auto const kept = given_back - (o.returned - returned_at_first(o));
  if (count(kept) > 0) {
    out.push_back({.text = "退票费 Refund fee", .gross = kept});
  }
  if (o.replaces && count(o.replaces->fee) > 0) {
    out.push_back({.text = "改签费 Change fee", .gross = o.replaces->fee});
  }
  return out;
}

invoice_maker::invoice_maker(invoice_terms const& terms,
                             std::vector<paper_invoice> const& kept,
                             std::string date)
    : terms_{terms}, date_{std::move(date)} {
  for (auto const& each : kept) {
    if (each.what == paper_invoice::kind::invoice) {
      open_ = each;
      left_ = each.gross();
    } else {
      left_ = left_ - each.gross();
    }
  }
}

std::vector<paper_invoice> invoice_maker::next(order_view const& order,
                                               std::optional<invoice_party> const& buyer) const {
  auto out = std::vector<paper_invoice>{};
  auto const now = lines_of(order);
  auto worth = minor_units{};
  for (auto const& l : now) {
    worth += l.gross;
  }
  auto const is_issued_anew =
      buyer && (!open_ || open_->buyer != *buyer || is_seller_corrected(*open_, terms_.seller));
  auto const too_much = is_issued_anew ? left_ : left_ - worth;
  if (open_ && count(too_much) > 0) {
    out.push_back(note_on(*open_, too_much));
    if (order.changed != 0) {
      out.back().lines.front().text = "改签或退票 Change or refund";
    }
  }
  if (is_issued_anew && !now.empty()) {
    out.push_back(invoice_for(*buyer));
    out.back().lines = now;
  }
  for (auto& each : out) {
    each.order = to_text(order.order);
    each.reference = to_text(reference_of(order.booking()));
    each.money = order.money;
    take_tax_out(each);
  }
  return out;
}

paper_invoice invoice_maker::invoice_for(invoice_party const& buyer) const {
  return {.number = {},
          .date = date_,
          .order = {},
          .seller = terms_.seller,
          .buyer = buyer,
          .money = {},
          .tax_permille = terms_.permille_on(date_),
          .lines = {}};
}

// At the rate of its invoice.
paper_invoice invoice_maker::note_on(paper_invoice const& open, minor_units amount) const {
  return {.number = {},
          .what = paper_invoice::kind::credit_note,
          .corrects = open.number,
          .date = date_,
          .order = {},
          .seller = is_seller_corrected(open, terms_.seller) ? terms_.seller : open.seller,
          .buyer = open.buyer,
          .money = {},
          .tax_permille = open.tax_permille,
          .lines = {{.text = "退款 Refund", .gross = amount}}};
}

}  // namespace chepiao::api::v1
