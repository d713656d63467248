// Decoders of the waitlist and waiting-room events.

#include "sales/event/decoders.h"

namespace chepiao::field {
namespace {

minor_units decode_amount(std::string_view bytes) {
  using w = wire::Amount;
  auto out = minor_units{};
  read_message(bytes, varint<w::kMinorFieldNumber>(out));
  return out;
}

waiting_passenger decode_waiting_passenger(std::string_view bytes) {
  using w = wire::WaitingPassenger;
  auto out = waiting_passenger{};
  read_message(bytes, fixed64<w::kPassengerFieldNumber>(out.passenger),
               fixed64<w::kDocumentFieldNumber>(out.document),
               required_enum<w::kTypeFieldNumber>(out.type, passenger_type::disabled));
  return out;
}

berth_fare decode_berth_fare(std::string_view bytes) {
  using w = wire::BerthFare;
  auto out = berth_fare{};
  read_message(bytes, enum_or_first<w::kLevelFieldNumber>(out.level, berth_level::upper),
               varint<w::kPublicPriceFieldNumber>(out.public_price),
               repeated<w::kPricesFieldNumber, decode_amount>(out.prices));
  return out;
}

added_trains decode_added_trains(std::string_view bytes) {
  using w = wire::AddedTrains;
  auto out = added_trains{};
  read_message(bytes, varint<w::kKnownFieldNumber>(out.known),
               varint<w::kBeforeSFieldNumber>(out.before),
               varint<w::kMomentMsFieldNumber>(out.moment));
  return out;
}

order_widened decode_order_widened(std::string_view bytes) {
  using w = wire::OrderWidened;
  auto out = order_widened{};
  read_message(bytes, order<w::kOrderFieldNumber>(out.order),
               varint<w::kKnownFieldNumber>(out.known),
               repeated<w::kWishesFieldNumber, decode_waitlist_option>(out.wishes));
  return out;
}

waitlist_served decode_waitlist_served(std::string_view bytes) {
  return {decode_departure_id(bytes)};
}

service_id decode_service_id(std::string_view bytes) {
  using w = wire::ServiceId;
  auto out = service_id{};
  read_message(bytes, varint<w::kNumberFieldNumber>(out));
  return out;
}

hall_opened decode_hall_opened(std::string_view bytes) {
  using w = wire::HallOpened;
  auto out = hall_opened{};
  read_message(bytes, varint<w::kFirstDayFieldNumber>(out.first_day),
               varint<w::kLastDayFieldNumber>(out.last_day),
               repeated<w::kServicesFieldNumber, decode_service_id>(out.services),
               varint<w::kEndsAtMsFieldNumber>(out.ends_at));
  return out;
}

}  // namespace

waiting_wish decode_waitlist_option(std::string_view bytes) {
  using w = wire::WaitingWish;
  auto out = waiting_wish{};
  read_message(
      bytes, departure<w::kDepartureFieldNumber>(out.departure),
      varint<w::kPlaceClassFieldNumber>(out.place_class), varint<w::kFromFieldNumber>(out.from),
      varint<w::kToFieldNumber>(out.to), varint<w::kStandingFieldNumber>(out.standing),
      varint<w::kClosesAtMsFieldNumber>(out.closes_at),
      repeated<w::kPricesFieldNumber, decode_amount>(out.prices),
      varint<w::kBoardsAfterFieldNumber>(out.boards_after), varint<w::kRulesFieldNumber>(out.rules),
      varint<w::kPublicPriceFieldNumber>(out.public_price),
      repeated<w::kBerthsFieldNumber, decode_berth_fare>(out.berths),
      single<w::kLegFieldNumber, decode_leg>(out.leg));
  return out;
}

order_waitlisted decode_order_waitlisted(std::string_view bytes) {
  using w = wire::OrderWaitlisted;
  auto out = order_waitlisted{};
  read_message(
      bytes, order<w::kOrderFieldNumber>(out.order), fixed64<w::kAccountFieldNumber>(out.account),
      text<w::kCurrencyFieldNumber>(out.money), varint<w::kPayByMsFieldNumber>(out.pay_by),
      varint<w::kEndsAtMsFieldNumber>(out.ends_at), varint<w::kDepositFieldNumber>(out.deposit),
      repeated<w::kPassengersFieldNumber, decode_waiting_passenger>(out.passengers),
      repeated<w::kWishesFieldNumber, decode_waitlist_option>(out.wishes),
      single<w::kAddedFieldNumber, decode_added_trains>(out.added),
      single<w::kAdmittedFieldNumber, decode_admission>(out.admitted));
  return out;
}

order_granted decode_order_granted(std::string_view bytes) {
  using w = wire::OrderGranted;
  auto out = order_granted{};
  read_message(bytes, order<w::kOrderFieldNumber>(out.order),
               repeated<w::kTicketsFieldNumber, decode_ticket>(out.tickets),
               varint<w::kReturnedFieldNumber>(out.returned));
  return out;
}

void decode_waitlist_changed(std::string_view bytes, std::vector<event>& out) {
  using w = wire::WaitlistChanged;
  read_one_event(bytes, out, repeated<w::kServedFieldNumber, decode_waitlist_served>(out),
                 repeated<w::kWidenedFieldNumber, decode_order_widened>(out));
}

hall_admission decode_admission(std::string_view bytes) {
  using w = wire::Admission;
  auto out = hall_admission{};
  read_message(bytes, fixed64<w::kSaleFieldNumber>(out.sale),
               varint<w::kNumberFieldNumber>(out.number));
  return out;
}

void decode_hall_changed(std::string_view bytes, std::vector<event>& out) {
  using w = wire::HallChanged;
  auto sale = std::uint64_t{0};
  read_one_event(bytes, out, fixed64<w::kSaleFieldNumber>(sale),
                 repeated<w::kOpenedFieldNumber, decode_hall_opened>(out),
                 repeated<w::kClosedFieldNumber, decode_empty<hall_closed>>(out));
  auto* const opened = std::get_if<hall_opened>(&out.back());
  (opened != nullptr ? opened->sale : std::get<hall_closed>(out.back()).sale) = sale;
}

}  // namespace chepiao::field
