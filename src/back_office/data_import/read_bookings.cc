// The table of bookings. A row is one passenger on one leg, and the rows with the same reference
// are one booking.

#include <algorithm>
#include <span>
#include <tuple>
#include <unordered_map>
#include <utility>

#include "back_office/data_import/importers.h"
#include "back_office/data_import/ride_finder.h"
#include "catalog/timetable/position.h"
#include "identity/accounts/traveller_ids.h"
#include "sales/command/import_refusals.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/live_catalog/catalog_snapshot.h"
#include "sales/offer/order_size.h"

namespace chepiao::data_import {
namespace {

struct booking_row {
  std::uint64_t line = 0;
  found_ride ride;
  traveller who;  // in normal form

  auto leg() const {
    auto const& t = ride.ticket;
    return std::tuple{ride.departs, t.departure, t.from, t.to};
  }
  bool has_passenger_of(booking_row const& other) const {
    auto const key = [](traveller const& t) {
      return std::tie(t.name, t.document, t.document_number, t.type, t.category);
    };
    return key(who) == key(other.who);
  }
};

struct booking_rows {
  std::string reference;
  bool is_imported = false;
  bool has_problem = false;
  guest_contact contact{};
  std::vector<booking_row> rows{};
};

// Empty for the default fare.
std::string read_fare(import_table& row, product_book const& products) {
  auto const name = row.text("fare");
  if (name.empty()) return {};
  auto const* const fare = product_called(products, product_kind::fare, name);
  if (fare == nullptr) row.report(refusal_code::unknown_product, "fare");
  return fare == nullptr ? std::string{} : fare->name.code;
}

sample_row::boarding boarding_of(timetable const& schedule, found_ride const& ride) {
  auto const& ticket = ride.ticket;
  auto const& run = *schedule.find(ticket.departure.service);
  auto const from = run.calls[position(ticket.from)].at;
  auto const to = run.calls[position(ticket.to)].at;
  auto const names_coach = !ticket.takes_any_seat && schedule.formation_of(run).coaches.size() > 1;
  return {.service = run.numbers.front(),
          .departs = ride.departs,
          .utc_offset = schedule.utc_offset(from, ride.departs),
          .from = schedule.stations[position(from)].name,
          .to = schedule.stations[position(to)].name,
          .seat = names_coach ? ticket.seat.coach + '/' + ticket.seat.label : ticket.seat.label};
}

void add_row(import_services const& with,
             import_table& row,
             ride_finder& rides,
             booking_rows& booking) {
  auto ride = rides.find(row);
  auto who = row.passenger(with);
  auto const price = row.amount("price", with.catalog.schedule().money);
  auto fare = read_fare(row, with.catalog.products);
  auto contact = row.contact();
  if (booking.rows.size() == kOrderTicketsMax) {
    row.report(refusal_code::too_many_tickets, "reference");
  }
  booking.has_problem = booking.has_problem || row.has_problem();
  if (row.has_problem()) return;

  if (booking.rows.empty() || (booking.contact.email.empty() && !contact.email.empty())) {
    booking.contact.email = std::move(contact.email);
    booking.contact.language = contact.language;
  }
  if (booking.contact.phone.empty()) booking.contact.phone = std::move(contact.phone);
  ride.value().ticket.price = price.value();
  ride->ticket.product = std::move(fare);
  row.add_to_sample({.reference = booking.reference,
                     .name = who.value().name,
                     .value = price,
                     .ride = boarding_of(with.catalog.schedule(), *ride)});
  booking.rows.push_back({row.line(), *std::move(ride), normal_form(std::move(who).value())});
}

// Orders the rows by leg, and those of each leg like the first leg's. Gives the number of
// passengers, or the row that does not fit.
std::expected<std::size_t, row_problem> arrange(booking_rows& booking) {
  auto& rows = booking.rows;
  auto const fail = [&](refusal_id code, std::size_t i) {
    return std::unexpected{row_problem{rows[i].line, code, "reference", booking.reference}};
  };
  std::ranges::stable_sort(rows, {}, &booking_row::leg);
  auto const party =
      static_cast<std::size_t>(std::ranges::count(rows, rows.front().leg(), &booking_row::leg));
  for (auto i = std::size_t{0}; i < party; ++i) {
    auto const has_its_document = [&](booking_row const& other) {
      return !other.who.document_number.empty() && other.who.document == rows[i].who.document &&
             other.who.document_number == rows[i].who.document_number;
    };
    if (std::ranges::any_of(std::span{rows}.first(i), has_its_document)) {
      return fail(refusal_code::duplicate_passenger, i);
    }
  }
  for (auto i = party; i < rows.size(); ++i) {
    auto const leg = rows[i - i % party].leg();
    auto const rest = std::span{rows}.subspan(i);
    auto const same = std::ranges::find_if(rest, [&](booking_row const& each) {
      return each.leg() == leg && each.has_passenger_of(rows[i % party]);
    });
    if (same == rest.end() || same->ride.departs < rows[i - party].ride.arrives ||
        leg == rows[i - party].leg()) {
      return fail(refusal_code::booking_rows_differ, i);
    }
    std::swap(*same, rows[i]);
  }
  if (rows.size() % party != 0) return fail(refusal_code::booking_rows_differ, rows.size() - 1);
  return party;
}

planned_order order_of(booking_rows booking, std::size_t party) {
  auto out = planned_order{.reference = std::move(booking.reference),
                           .contact = std::move(booking.contact)};
  for (auto& row : booking.rows) {
    row.ride.ticket.leg = static_cast<std::uint8_t>(out.tickets.size() / party);
    if (out.party.size() < party) out.party.push_back(std::move(row.who));
    out.tickets.push_back(std::move(row.ride.ticket));
    out.lines.push_back(row.line);
  }
  return out;
}

}  // namespace

std::vector<planned_order> read_bookings(import_services const& with,
                                         import_table& row,
                                         import_result& out) {
  auto rides = ride_finder{with.catalog.schedule()};
  auto bookings = std::vector<booking_rows>{};
  auto by_reference = std::unordered_map<std::string, std::size_t>{};
  while (row.next()) {
    auto const reference = row.reference("reference");
    if (!reference) continue;
    auto const [at, is_new] = by_reference.emplace(normal_reference(*reference), bookings.size());
    if (is_new) {
      bookings.push_back({*reference, is_order_imported(with, import_kind::bookings, *reference)});
    }
    auto& booking = bookings[at->second];
    // "12-345" and "123-45" would be two bookings that no search could tell apart.
    if (!is_called(*reference, {booking.reference})) {
      row.report(refusal_code::row_repeated, "reference");
    } else if (!booking.is_imported) {  // its trip may be over, or have left the timetable
      add_row(with, row, rides, booking);
    }
  }
  auto orders = std::vector<planned_order>{};
  for (auto& booking : bookings) {
    out.existing += booking.is_imported ? 1 : 0;
    if (booking.is_imported || booking.has_problem) continue;
    if (auto const party = arrange(booking)) {
      orders.push_back(order_of(std::move(booking), *party));
    } else {
      out.report(party.error());
    }
  }
  return orders;
}

}  // namespace chepiao::data_import
