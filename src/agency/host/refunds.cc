#include "agency/host/refunds.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/host/core.h"
#include "agency/host/journey_line.h"
#include "platform/text/amount_text.h"
#include "sales/command/expected_times.h"
#include "sales/event/agency_payment.h"

namespace chepiao::host {

std::vector<pnr_ticket> unused_tickets_of(turn const& t,
                                          pnr_booking const& booking,
                                          std::size_t person) {
  auto out = booking.live_tickets_of(person);
  auto const is_used = [&](pnr_ticket const& each) {
    return !each.route.fee_free &&
           (each.state == ticket_state::checked_in || expected_departure(each.route) <= t.now);
  };
  if (!std::ranges::all_of(out, is_used)) std::erase_if(out, is_used);
  return out;
}

void add_agency_share(quote_view const& cost, page& out) {
  auto share = cost.to_return;
  for (auto const& part : cost.refunded_to) {
    if (part.method != payment_method::balance && !is_agency_payment(part)) {
      share = share - part.amount;
    }
  }
  if (share == cost.to_return) return;
  out.lines.insert(out.lines.begin() + 1,
                   fmt::format("TO AGENCY {}  TO OTHER PAYERS {}", money_text(share, cost.money),
                               money_text(cost.to_return - share, cost.money)));
  out.data["refund_to_agency"] = amount_text(share, cost.money);
}

refund_tickets refund_of(pnr const& from, std::span<pnr_ticket const> tickets) {
  auto out =
      refund_tickets{.order = tickets.front().id.order, .account = from.account, .tickets = {}};
  std::ranges::transform(tickets, std::back_inserter(out.booking_tickets), &pnr_ticket::id);
  return out;
}

asked<std::optional<quote_view>> give_back(turn const& t,
                                           pnr const& from,
                                           std::vector<pnr_ticket> tickets,
                                           std::string_view verb) {
  if (tickets.empty()) return no(why_not::no_ticket);
  std::ranges::sort(tickets, {}, &pnr_ticket::serial);
  auto meaning = to_text(from.order);
  for (auto const& each : tickets) {
    meaning += " " + std::to_string(each.serial);
  }
  auto wanted = refund_of(from, tickets);
  auto const cost = cost_of(t.with, wanted);
  if (cost) wanted.quoted = quoted_of(t, *cost);
  // Also when it can be refunded no more: it may have been this that did it.
  auto const done =
      submit(t.with, command_key(t.name_of(verb, meaning), meaning), std::move(wanted));
  if (done && t.with.after_refund) t.with.after_refund();
  if (!done) return refuse_after_sale(done.error());
  return cost ? std::optional{*cost} : std::nullopt;
}

}  // namespace chepiao::host
