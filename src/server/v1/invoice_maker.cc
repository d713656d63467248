#include "server/v1/invoice_maker.h"

#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/products.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "retail/documents/invoice_rules.h"
#include "retail/order_notices/ticket_conditions.h"
#include "sales/journeys/leg_title.h"
#include "sales/journeys/offer_text.h"
#include "sales/read_model/order_view.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api::v1 {
namespace {

bool is_set(std::uint64_t bits, std::size_t index) {
  return (bits >> index & 1U) != 0;
}

// "G1 北京南 - 上海虹桥, 2026-11-23, 05 12F"
std::string invoice_line_text(held_ticket const& t,
                              leg_facts const& sold,
                              timetable const& schedule,
                              language in) {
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

std::string invoice_name(coded_name const& of, language in) {
  auto const name = offer_text{in}.name(of);
  auto const english = offer_text{language::en}.name(of);
  return in != language::zh || name == english ? name : name + " " + english;
}

// The fare, which is net of discounts, and a line for each extra.
void add_ticket_lines(std::vector<invoice_line>& out,
                      held_ticket const& t,
                      leg_facts const& sold,
                      timetable const& schedule,
                      language in) {
  auto const& offer = *t.offer;
  auto const ride = invoice_line_text(t, sold, schedule, in);
  // Who rides further than a pass is valid pays a fare for the rest.
  auto const is_on_pass = offer.pass && t.price == offer.extras_price();
  auto const& fare = is_on_pass ? offer.pass->name : offer.product;
  auto text = ride;
  for (auto const* const name : {&offer.passenger, &fare}) {
    text += name->code.empty() ? "" : ", " + invoice_name(*name, in);
  }
  out.push_back({.text = std::move(text),
                 .gross = t.price - offer.extras_price(),
                 .product = fare.code.empty() ? std::string{kStandardFare} : fare.code});
  for (auto const& extra : counted_extras(offer)) {
    out.push_back(
        {.text = fmt::format("{} × {}, {}", invoice_name(extra.name, in), extra.units, ride),
         .gross = extra.price,
         .product = extra.name.code});
  }
}

// From a ticket's fare first, then from its extras.
void deduct_compensation(std::span<invoice_line> lines, minor_units amount) {
  for (auto& line : lines) {
    auto const part = std::min(line.gross, amount);
    line.gross = line.gross - part;
    amount = amount - part;
  }
}

std::vector<invoice_line> card_lines(order_view const& o, card_terms const& card, language in) {
  auto const kept = o.total - o.returned;
  if (card.kind != product_kind::pass || kept == minor_units{}) {
    return {};
  }
  auto const is_refunded = o.status == order_status::refunded;
  return {{.text = fmt::format("{}, {} - {}{}", invoice_name(card.name, in),
                               numeric_date(card.first_day, in), numeric_date(card.last_day, in),
                               is_refunded ? ", " + invoice_text("invoice.used_part", in) : ""),
           .gross = kept,
           .product = card.name.code}};
}

using rate_amounts = std::map<std::int32_t, minor_units>;

// What is invoiced beyond these lines, which have the rates that their products had on `open`.
rate_amounts excess_over(rate_amounts invoiced,
                         paper_invoice const& open,
                         std::vector<invoice_line> const& lines) {
  for (auto const& l : lines) {
    auto const same = std::ranges::find(open.lines, l.product, &invoice_line::product);
    auto& left = invoiced[same == open.lines.end() ? open.tax_permille : open.permille_of(*same)];
    left = left - l.gross;
  }
  return invoiced;
}

minor_units sum_of_rates(rate_amounts const& amounts) {
  auto sum = minor_units{};
  for (auto const& [permille, amount] : amounts) {
    sum += amount;
  }
  return sum;
}

bool has_shortfall(rate_amounts const& amounts) {
  return std::ranges::any_of(amounts, [](auto const& each) { return each.second < minor_units{}; });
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
  auto const is_taxed = issued.is_taxed();
  return issued.seller.name == seller.name && !seller_problems(issued.seller, is_taxed).empty() &&
         seller_problems(seller, is_taxed).empty();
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
  auto given_back = minor_units{};  // what those tickets had cost
  for (auto i = std::size_t{0}; i < o.tickets.size(); ++i) {
    auto const& t = o.tickets[i];
    if (!is_set(o.refunded, i)) {
      auto const first = out.size();
      add_ticket_lines(out, t, o.routes.at(i).sold, schedule, in);
      deduct_compensation(std::span{out}.subspan(first), amount_for(o.compensated, i));
    } else if (!is_set(o.changed, i)) {
      given_back += t.price;
    }
  }
  auto const kept = given_back - (o.returned - returned_at_first(o) - total_amount(o.compensated));
  if (count(kept) > 0) {
    out.push_back({.text = invoice_text("ticket.fee.refund", in), .gross = kept});
  }
  // A discount that the change had reclaimed may have been returned since.
  auto const fee = o.replaces ? o.replaces->fee + std::min(kept, minor_units{}) : minor_units{};
  if (count(fee) > 0) {
    auto const text = o.replaces->keeps_places ? invoice_text("ticket.fee.extras", in)
                                               : invoice_text("ticket.fee.change", in);
    out.push_back({.text = text, .gross = fee});
  }
  return out;
}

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
      left_[rate.permille] += is_invoice ? rate.gross : minor_units{} - rate.gross;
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
    if (!new_buyer && sum_of_rates(excess) >= minor_units{} && has_shortfall(excess)) {
      new_buyer = open_->buyer;
    }
    auto const& credit = new_buyer ? left_ : excess;
    if (sum_of_rates(credit) > minor_units{}) {
      out.push_back(note_on(*open_, credit, credit_text(order, *open_)));
    }
  }
  if (new_buyer && !now.empty()) {
    out.push_back(invoice_for({*new_buyer, in}, now));
  }
  for (auto& each : out) {
    each.order = to_text(order.order);
    each.reference = to_text(reference_of(order.booking()));
    each.money = order.money;
    take_tax_out(each);
  }
  return out;
}

paper_invoice invoice_maker::invoice_for(invoice_request const& request,
                                         std::vector<invoice_line> lines) const {
  auto const general = terms_.permille_on(date_);
  for (auto& l : lines) {
    if (auto const own = terms_.permille_on(date_, l.product); own != general) {
      l.own_permille = own;
    }
  }
  return {.number = {},
          .date = date_,
          .order = {},
          .seller = terms_.seller,
          .buyer = request.buyer,
          .money = {},
          .tax_permille = general,
          .lines = std::move(lines),
          .in = request.in};
}

// Names the invoice's tickets that have gone since its last credit note.
std::string invoice_maker::credit_text(order_view const& order, paper_invoice const& open) const {
  constexpr auto kNamedMax = std::size_t{6};
  auto earlier = credited_;
  auto rides = std::vector<std::string>{};
  for (auto const i : ticket_indices(order.refunded)) {
    auto ride = invoice_line_text(order.tickets.at(i), order.routes.at(i).sold, schedule_, open.in);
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
      invoice_text(order.changed != 0 ? "invoice.change_or_refund" : "invoice.refund", open.in);
  // After a shortened list, it is unknown which tickets are new.
  if (rides.empty() || credited_.contains("…;")) return text;
  if (rides.size() > kNamedMax) {
    rides.resize(kNamedMax);
    rides.emplace_back("…");
  }
  return fmt::format("{}: {}", text, fmt::join(rides, "; "));
}

// At the rates of its invoice.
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
      .in = open.in};
  for (auto const& [permille, amount] : amounts) {
    if (amount > minor_units{}) {
      auto const own = permille == open.tax_permille ? std::nullopt : std::optional{permille};
      out.lines.push_back({.text = text, .gross = amount, .own_permille = own});
    }
  }
  return out;
}

}  // namespace chepiao::api::v1
