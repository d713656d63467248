#include "retail/documents/rail_ticket.h"

#include <chrono>

#include "retail/documents/uper_writer.h"

// The fields stand in the order of uicRailTicketData_v3.0.5.asn; what is counted as absent is named
// beside the count.

namespace chepiao {
namespace {

using shape = uper_sequence::shape;

constexpr auto kCodeTableOfIssuer = 4;
constexpr auto kTravelClasses = 12;
constexpr auto kTravellerKinds = 8;

void ia5(uper_sequence& to, std::string const& text) {
  to.optional(!text.empty(), [&](uper_writer& out) { out.ia5(text); });
}

void utf8(uper_sequence& to, std::string const& text) {
  to.optional(!text.empty(), [&](uper_writer& out) { out.utf8(text); });
}

// An enumeration that may grow.
void growing(uper_writer& out, std::int64_t value, std::int64_t count) {
  out.flag(false);
  out.number(value, 0, count - 1);
}

void write_issuing(uper_writer& out, rail_ticket const& t) {
  auto const day = std::chrono::floor<std::chrono::days>(t.issued_at);
  auto const year = std::chrono::year_month_day{day}.year();
  auto const first = std::chrono::sys_days{year / 1 / 1};
  auto s = uper_sequence{shape::extensible};
  s.absent(2);  // securityProvider
  s.optional(true, [&](uper_writer& f) { f.number(t.issuer, 1, 32'000); });
  s.absent(1);  // issuerIA5
  s.fields().number(int{year}, 2016, 2269);
  s.fields().number((day - first).count() + 1, 1, 366);
  s.fields().number(std::chrono::floor<std::chrono::minutes>(t.issued_at - day).count(), 0, 1439);
  s.absent(1);  // issuerName
  s.fields().flag(t.specimen);
  s.fields().flag(false);  // securePaperTicket
  s.fields().flag(true);   // activated
  s.optional(t.currency != "EUR", [&](uper_writer& f) { f.ia5_fixed(t.currency); });
  s.optional(t.currency_digits != 2, [&](uper_writer& f) { f.number(t.currency_digits, 1, 3); });
  ia5(s, t.reference);
  s.absent(5);  // extension, issuedOnTrainNum, -IA5, issuedOnLine, pointOfSale
  s.write_to(out);
}

void write_travellers(uper_writer& out, rail_ticket::traveller const& who) {
  auto one = uper_sequence{shape::extensible};
  utf8(one, who.first_name);
  one.absent(1);  // secondName
  utf8(one, who.last_name);
  one.absent(9);            // idCard, passportId, title, gender, customerId (2), birth (3)
  one.fields().flag(true);  // ticketHolder
  one.optional(who.kind.has_value(), [&](uper_writer& f) {
    growing(f, static_cast<std::int64_t>(*who.kind), kTravellerKinds);
  });
  one.absent(5);  // reduced mobility, countries (3), status

  auto all = uper_sequence{shape::extensible};
  all.optional(true, [&](uper_writer& f) {
    f.length(1);
    one.write_to(f);
  });
  all.absent(2);  // preferredLanguage, groupName
  all.write_to(out);
}

void write_place(uper_writer& out, rail_ticket const& t) {
  auto s = uper_sequence{shape::final};
  ia5(s, t.coach);
  ia5(s, t.place);
  utf8(s, t.place_note);
  s.absent(2);  // placeIA5, placeNum
  s.write_to(out);
}

void write_stations(uper_sequence& s, rail_ticket const& t) {
  for (auto const* at : {&t.from, &t.to}) {
    s.optional(at->uic_number != 0,
               [&](uper_writer& f) { f.number(at->uic_number, 1, 9'999'999); });
    ia5(s, at->code);
  }
  utf8(s, t.from.name);
  utf8(s, t.to.name);
}

void write_times(uper_sequence& s, rail_ticket const& t) {
  s.fields().number(t.departs_minute, 0, 1439);
  s.optional(t.quarters_to_utc.has_value(),
             [&](uper_writer& f) { f.number(*t.quarters_to_utc, -60, 60); });
  s.optional(t.arrives_after_days != 0,
             [&](uper_writer& f) { f.number(t.arrives_after_days, -1, 20); });
  s.optional(t.arrives_minute.has_value(),
             [&](uper_writer& f) { f.number(*t.arrives_minute, 0, 1439); });
  s.absent(1);  // arrivalUTCOffset
}

void write_reservation(uper_writer& out, rail_ticket const& t) {
  auto const by_code = !t.from.code.empty() || !t.to.code.empty();
  auto const is_seated = !t.coach.empty() || !t.place.empty() || !t.place_note.empty();
  auto s = uper_sequence{shape::extensible};
  s.absent(1);  // trainNum
  ia5(s, t.train);
  s.optional(t.departs_after_days != 0,
             [&](uper_writer& f) { f.number(t.departs_after_days, -1, 500); });
  s.absent(10);  // reference (2), productOwner (2), productId (2), serviceBrand (3), service
  s.optional(by_code, [](uper_writer& f) { f.number(kCodeTableOfIssuer, 0, 4); });
  write_stations(s, t);
  write_times(s, t);
  s.absent(2);  // carrierNum, carrierIA5
  s.optional(t.in != rail_ticket::travel_class::second,
             [&](uper_writer& f) { growing(f, static_cast<std::int64_t>(t.in), kTravelClasses); });
  s.absent(1);  // serviceLevel
  s.optional(is_seated, [&](uper_writer& f) { write_place(f, t); });
  // additionalPlaces, bicyclePlaces, compartmentDetails, numberOfOverbooked, berth, tariff,
  // priceType
  s.absent(7);
  s.optional(t.price.has_value(), [&](uper_writer& f) { f.integer(*t.price); });
  s.absent(6);  // vatDetail, typeOfSupplement, numberOfSupplements, luggage, infoText, extension
  s.write_to(out);
}

void write_document(uper_writer& out, rail_ticket const& t) {
  auto s = uper_sequence{shape::extensible};
  s.absent(1);                 // token
  growing(s.fields(), 0, 12);  // a choice: of twelve kinds of documents, the reservation
  write_reservation(s.fields(), t);
  s.write_to(out);
}

void write_control(uper_writer& out, rail_ticket::control const& c) {
  auto s = uper_sequence{shape::extensible};
  s.absent(1);  // identificationByCardReference
  s.fields().flag(c.identity_card);
  s.fields().flag(false);  // identificationByPassportId
  s.absent(1);             // identificationItem
  s.fields().flag(false);  // passportValidationRequired
  s.fields().flag(c.online);
  s.absent(1);             // randomDetailedValidationRequired
  s.fields().flag(false);  // ageCheckRequired
  s.fields().flag(c.reduction);
  s.absent(3);  // infoText, includedTickets, extension
  s.write_to(out);
}

}  // namespace

std::vector<std::byte> to_fcb3(rail_ticket const& t) {
  auto s = uper_sequence{shape::extensible};
  write_issuing(s.fields(), t);
  s.optional(t.who.has_value(), [&](uper_writer& f) { write_travellers(f, *t.who); });
  s.optional(true, [&](uper_writer& f) {
    f.length(1);
    write_document(f, t);
  });
  s.optional(t.checks.has_value(), [&](uper_writer& f) { write_control(f, *t.checks); });
  s.absent(1);  // extension
  auto out = uper_writer{};
  s.write_to(out);
  return out.bytes();
}

}  // namespace chepiao
