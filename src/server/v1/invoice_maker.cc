#include "server/v1/invoice_maker.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "platform/base/order_reference.h"
#include "retail/documents/invoice_rules.h"
#include "server/v1/invoice_lines.h"

namespace chepiao::api::v1 {
namespace {

using rate_amounts = invoice_maker::amounts_by_rate;

// The rate at which `open` has invoiced such a line. Invoices of earlier releases have their own
// rates, by product.
tax_rate rate_on(paper_invoice const& open, invoice_line const& l) {
  if (open.has_recorded_tax) {
    return {l.country, open.permille_of(l)};
  }
  auto const same = std::ranges::find(open.lines, l.product, &invoice_line::product);
  return {.permille = same == open.lines.end() ? open.tax_permille : open.permille_of(*same)};
}

// What is invoiced beyond these lines.
rate_amounts excess_over(rate_amounts invoiced,
                         paper_invoice const& open,
                         std::vector<invoice_line> const& lines) {
  for (auto const& l : lines) {
    auto& left = invoiced[rate_on(open, l)];
    left = {.gross = left.gross - l.gross, .net = left.net - l.net};
  }
  return invoiced;
}

minor_units sum_of_rates(rate_amounts const& amounts) {
  auto sum = minor_units{};
  for (auto const& [rate, amount] : amounts) {
    sum += amount.gross;
  }
  return sum;
}

// Whether a credit note would need a negative amount, be it only a cent of recorded tax.
bool has_shortfall(rate_amounts const& excess, paper_invoice const& open) {
  return std::ranges::any_of(excess, [&](auto const& each) {
    auto const& [gross, net] = each.second;
    return gross < minor_units{} || (open.has_recorded_tax && (net < minor_units{} || net > gross));
  });
}

// Whether the invoice fails EN 16931 for details of the seller that the operator has since added.
bool is_seller_corrected(paper_invoice const& issued, invoice_party const& seller) {
  auto const is_taxed = issued.is_taxed();
  return issued.seller.name == seller.name && !seller_problems(issued.seller, is_taxed).empty() &&
         seller_problems(seller, is_taxed).empty();
}

}  // namespace

invoice_maker::invoice_maker(invoice_terms const& terms,
                             timetable const& schedule,
                             std::vector<paper_invoice> const& kept,
                             std::string date)
    : terms_{terms}, schedule_{schedule}, date_{std::move(date)} {
  for (auto const& each : kept) {
    auto const is_invoice = each.what == paper_invoice::kind::invoice;
    if (is_invoice) {
      open_ = each;
      left_.clear();
      credited_.clear();
    } else if (!each.lines.empty()) {
      credited_ += each.lines.front().text + ";";
    }
    for (auto const& rate : each.subtotals()) {
      auto& left = left_[{rate.country, rate.permille}];
      left.gross += is_invoice ? rate.gross : minor_units{} - rate.gross;
      left.net += is_invoice ? rate.net : minor_units{} - rate.net;
    }
  }
}

std::vector<paper_invoice> invoice_maker::next(
    order_view const& order, std::optional<invoice_request> const& request) const {
  auto const in = request ? request->in : open_ ? open_->in : language::zh;
  auto const now = lines_of(order, schedule_, in);
  auto new_buyer = request ? std::optional{request->buyer} : std::nullopt;
  auto out = std::vector<paper_invoice>{};
  if (open_) {
    if (new_buyer == open_->buyer && !is_seller_corrected(*open_, terms_.seller)) {
      new_buyer.reset();
    }
    auto const excess = excess_over(left_, *open_, now);
    // A credit note cannot add a fee at a rate at which too little is invoiced.
    if (!new_buyer && sum_of_rates(excess) >= minor_units{} && has_shortfall(excess, *open_)) {
      new_buyer = open_->buyer;
    }
    auto const& credit = new_buyer ? left_ : excess;
    if (sum_of_rates(credit) > minor_units{}) {
      out.push_back(note_on(*open_, credit, credit_text(order, *open_)));
    }
  }
  if (new_buyer && !now.empty()) {
    out.push_back(invoice_for(order, {*new_buyer, in}, now));
  }
  for (auto& each : out) {
    each.order = to_text(order.order);
    each.reference = to_text(reference_of(order.booking()));
    each.money = order.money;
    take_own_labels(each);
  }
  return out;
}

paper_invoice invoice_maker::invoice_for(order_view const& order,
                                         invoice_request const& request,
                                         std::vector<invoice_line> lines) const {
  return {.date = date_,
          .seller = terms_.seller,
          .buyer = request.buyer,
          .tax_permille = fee_rate_of(order).permille,
          .lines = std::move(lines),
          .in = request.in,
          .has_recorded_tax = true,
          .is_test = order.is_test};
}

// Names the invoice's tickets that have gone since its last credit note.
std::string invoice_maker::credit_text(order_view const& order, paper_invoice const& open) const {
  constexpr auto kNamedMax = std::size_t{6};
  auto earlier = credited_;
  auto rides = std::vector<std::string>{};
  for (auto const i : ticket_indices(order.refunded)) {
    auto ride = invoice_ride_text(order, i, schedule_, open.in);
    auto const is_its_line = [&](invoice_line const& l) {
      return (l.text + ",").starts_with(ride + ",");
    };
    if (auto const at = earlier.find(ride + ";"); at != std::string::npos) {
      earlier.erase(at, ride.size());  // tickets without seats have the same text
    } else if (std::ranges::any_of(open.lines, is_its_line)) {
      rides.push_back(std::move(ride));
    }
  }
  if (rides.empty() && !order.compensated.empty()) {
    return invoice_text("invoice.compensation", open.in);
  }
  auto text =
      invoice_text(order.changed.any() ? "invoice.change_or_refund" : "invoice.refund", open.in);
  // After a shortened list, it is unknown which tickets are new.
  if (rides.empty() || credited_.contains("…;")) return text;
  if (rides.size() > kNamedMax) {
    rides.resize(kNamedMax);
    rides.emplace_back("…");
  }
  return fmt::format("{}: {}", text, fmt::join(rides, "; "));
}

// At the rates of its invoice, and in the same series.
paper_invoice invoice_maker::note_on(paper_invoice const& open,
                                     amounts_by_rate const& amounts,
                                     std::string const& text) const {
  auto out = paper_invoice{
      .what = paper_invoice::kind::credit_note,
      .corrects = open.number,
      .date = date_,
      .seller = is_seller_corrected(open, terms_.seller) ? terms_.seller : open.seller,
      .buyer = open.buyer,
      .tax_permille = open.tax_permille,
      .in = open.in,
      .has_recorded_tax = open.has_recorded_tax,
      .is_test = open.is_test};
  for (auto const& [rate, amount] : amounts) {
    if (amount.gross > minor_units{}) {
      out.lines.push_back({.text = text,
                           .gross = amount.gross,
                           .net = amount.net,
                           .own_permille = rate.permille,
                           .country = rate.country});
    }
  }
  if (!open.has_recorded_tax) {
    take_tax_out(out);
  }
  return out;
}

}  // namespace chepiao::api::v1
