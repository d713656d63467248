// The commands that change a ticketed PNR: OI chooses the tickets, and TRI quotes and reissues.

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "agency/host/change_request.h"
#include "agency/host/commands.h"
#include "agency/host/core.h"
#include "agency/host/once.h"
#include "agency/host/payment.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/pnr_segments.h"
#include "agency/host/reading.h"
#include "agency/host/refunds.h"
#include "agency/host/words.h"

namespace chepiao::host {
namespace {

asked<void> add_choice(turn const& t, std::string_view word, changed_tickets& out) {
  auto const number = word.empty() ? std::nullopt : number_in(word.substr(1));
  if (!number || *number < 1) return no(why_not::format, word);
  if (word.front() == 'P') {
    auto const who = person_called(t.work(), *number);
    if (!who) return std::unexpected{who.error()};
    out.people.insert(*who);
    return {};
  }
  auto const segment = static_cast<std::size_t>(*number);
  if (word.front() != 'S' ||
      std::ranges::count(segments_of(t, t.work()), segment, &pnr_segment::number) == 0) {
    return no(why_not::element, word);
  }
  out.segments.insert(segment);
  return {};
}

page cost_page(turn const& t, quote_view const& cost) {
  auto out = page{.lines = {fmt::format(
                      "TO PAY {}  FEE {}  REFUND {}", money_text(cost.to_pay, cost.money),
                      money_text(cost.fee, cost.money), money_text(cost.to_return, cost.money))},
                  .data = {{"pnr", t.names.pnr_code(t.work().saved->number)},
                           {"to_pay", amount_text(cost.to_pay, cost.money)},
                           {"fee", amount_text(cost.fee, cost.money)},
                           {"refund", amount_text(cost.to_return, cost.money)},
                           {"lost_discount", amount_text(cost.reclaimed, cost.money)},
                           {"currency", cost.money.text()}}};
  add_agency_share(cost, out);
  return out;
}

// The PNR as it is now, below what the change has cost if that is known.
answer reissued_page(turn const& t, pnr saved, page const& cost) {
  auto const booking = read_booking(t, std::move(saved));
  if (!booking) return std::unexpected{booking.error()};
  auto out = booking_page(t, *booking);
  out.lines.insert(out.lines.begin(), cost.lines.begin(), cost.lines.end());
  out.lines.insert(out.lines.begin(), "TICKETS REISSUED");
  out.data.insert(cost.data.begin(), cost.data.end());
  t.area().work = {};
  return out;
}

// An unpaid change would hold seats, and block the old tickets until it expires.
result<void> pay_or_withdraw(turn const& t, pnr const& saved, order_id change) {
  auto const order = TRY(find_order(t.with, change, saved.account));
  if (order.status == order_status::cancelled || order.status == order_status::expired) {
    return refuse(refusal_code::hold_expired);
  }
  if (order.status != order_status::reserved) return {};
  auto const paid = pay_for(t, saved, order, "TRI PAY");
  if (paid) return {};
  // If this is refused too, the change expires by itself.
  std::ignore = submit(t.with, command_key("TRI END " + to_text(change), to_text(change)),
                       cancel_order{.order = change, .account = saved.account});
  return std::unexpected{paid.error()};
}

template <typename Change>
answer quote_change(turn const& t, Change request) {
  auto const cost = cost_of(t.with, std::move(request));
  if (!cost) return refuse_after_sale(cost.error());
  t.work().quoted = quoted_of(t, *cost);
  auto out = cost_page(t, *cost);
  out.lines.emplace_back(">TRI:D");
  return out;
}

template <typename Change>
answer do_change(turn const& t, Change request) {
  auto const saved = *t.work().saved;
  auto const cost = cost_of(t.with, request);
  request.quoted = std::exchange(t.work().quoted, std::nullopt);
  if (cost && !request.quoted) request.quoted = quoted_of(t, *cost);
  // Also if the quote was refused: it may have been this request that did it.
  auto const new_order = request.new_order;
  auto const name = t.name_of("TRI", to_text(new_order));  // the key only refers to it
  auto const key = command_key(name, meaning_of_change(t.work()));
  auto const done = submit(t.with, key, std::move(request));
  if (!done) return refuse_after_sale(done.error());
  if (auto const paid = pay_or_withdraw(t, saved, done->order.order); !paid) {
    return no(paid.error());
  }
  note_done(t, "TRI", saved);
  if (t.with.after_refund) t.with.after_refund();
  auto const is_repeat = done->order.order != new_order;
  return reissued_page(t, saved, cost && !is_repeat ? cost_page(t, *cost) : page{});
}

}  // namespace

asked<void> check_changeable(turn const& t) {
  auto const& work = t.work();
  if (!work.saved) return {};
  if (work.saved->office != t.office->number) return no(why_not::authority);
  if (!work.booked->is_issued() ||
      std::ranges::none_of(work.booked->tickets, &pnr_ticket::is_changeable)) {
    return no(why_not::booked);
  }
  if (!work.leaving.empty() || !work.parting.empty()) return no(why_not::finish_first);
  return {};
}

// "S2/P1/P3"
answer choose_tickets(turn const& t, std::string_view argument) {
  if (!t.work().saved) return no(why_not::no_pnr);
  if (auto open = check_changeable(t); !open) return std::unexpected{open.error()};
  auto chosen = changed_tickets{.dropped_extras = t.work().changing.dropped_extras};
  for (auto const word : pieces(argument, '/')) {
    if (auto added = add_choice(t, word, chosen); !added) return std::unexpected{added.error()};
  }
  t.work().changing = std::move(chosen);
  t.work().quoted.reset();
  return booking_page(t, t.work());
}

answer reissue(turn const& t, std::string_view argument) {
  if (!argument.empty() && argument != "D") return no(why_not::format);
  auto& work = t.work();
  if (!work.saved) {
    auto before = argument.empty() ? std::nullopt : done_before(t, "TRI");
    if (!before || !work.is_empty()) return no(why_not::no_pnr);
    return reissued_page(t, *std::move(before), {});
  }
  if (auto open = check_changeable(t); !open) return std::unexpected{open.error()};
  // It may have been reassigned since it was retrieved.
  if (!is_for_typist(t, *work.saved)) return no(why_not::not_yours);
  if (std::exchange(work.is_rescheduled, false)) return no(why_not::schedule_change);
  auto request = change_request_of(t, work);
  if (!request) return std::unexpected{request.error()};
  return std::visit(
      [&](auto& change) {
        return argument.empty() ? quote_change(t, std::move(change))
                                : do_change(t, std::move(change));
      },
      *request);
}

}  // namespace chepiao::host
