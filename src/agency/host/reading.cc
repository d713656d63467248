#include "agency/host/reading.h"

#include <algorithm>
#include <utility>

#include "agency/host/core.h"
#include "agency/host/corrected_names.h"

namespace chepiao::host {
namespace {

bool may_read(turn const& t, pnr const& p) {
  auto const reader = t.office->number;
  return reader == p.office ||
         std::ranges::find(p.text.authorised, reader) != p.text.authorised.end() ||
         t.with.offices.may_see(reader, p.office);
}

// Follows the replacements of a cancelled order, and records the last one in the PNR.
result<pnr_booking> current_booking(turn const& t, pnr& saved) {
  auto booking = TRY(find_booking(t, saved));
  while (booking.status == order_status::cancelled) {
    auto const next = find_order(t.with, successor_of(saved.order), saved.account);
    if (!next) {
      if (next.error().code == refusal_code::unknown_order) break;
      return std::unexpected{next.error()};
    }
    saved.order = next->order;
    t.records.tie(saved.number, saved.order);
    booking = TRY(find_booking(t, saved));
  }
  return booking;
}

}  // namespace

pnr_origin origin_of(pnr const& p, numbers const& names) {
  return {.code = agency::locator::parse(names.pnr_code(p.number)).value(),
          .booked_as = agency::locator::parse(names.pnr_code(p.series)).value(),
          .office = p.office,
          .made_by = p.made_by,
          .authorised = p.text.authorised};
}

bool is_for_typist(turn const& t, pnr const& p) {
  return !t.with.may_use || t.with.may_use(t.at.user, t.office->number, origin_of(p, t.names));
}

asked<draft> read_booking(turn const& t, pnr found) {
  auto booking = current_booking(t, found);
  if (!booking) {
    auto const is_unknown = booking.error().code == refusal_code::unknown_order;
    return is_unknown ? no(why_not::no_pnr) : no(booking.error());
  }
  if (!may_read(t, found)) return no(why_not::needs_authority);
  if (!is_for_typist(t, found)) return no(why_not::not_yours);
  apply_corrected_names(t, found);
  auto text = found.text;
  return draft{.legs = {},
               .text = std::move(text),
               .saved = std::move(found),
               .booked = *std::move(booking)};
}

asked<draft> read_booking(turn const& t, std::string_view code) {
  auto const number = t.names.pnr_in(code);
  auto found = number ? t.records.find(*number) : std::nullopt;
  if (!found) return no(why_not::no_pnr);
  return read_booking(t, *std::move(found));
}

asked<found_ticket> find_ticket(turn const& t, std::string_view number) {
  auto const wanted = t.names.ticket_in(number);
  if (!wanted) return no(why_not::no_ticket);
  for (auto& each : t.records.of_series(wanted->series)) {
    auto booking = read_booking(t, std::move(each));
    if (!booking) return std::unexpected{std::move(booking).error()};
    auto const& tickets = booking->booked->tickets;
    auto const found = std::ranges::find(tickets, wanted->index, &pnr_ticket::serial);
    if (booking->booked->is_issued() && found != tickets.end()) {
      return found_ticket{.booking = *booking, .ticket = *found};
    }
  }
  return no(why_not::no_ticket);
}

asked<draft> booking_meant(turn const& t, std::string_view code) {
  if (!code.empty()) return read_booking(t, code);
  if (!t.work().saved) return no(why_not::no_pnr);
  return read_booking(t, t.names.pnr_code(t.work().saved->number));
}

}  // namespace chepiao::host
