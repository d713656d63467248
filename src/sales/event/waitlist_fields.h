#pragma once

#include "sales/event/common_fields.h"
#include "sales/event/product_fields.h"

// Fields of the waitlist and waiting-room events.

namespace chepiao::field {

void list_fields(auto const& codec, is<minor_units> auto& v) {
  codec(varint<wire::Amount::kMinorFieldNumber>(v));
}

void list_fields(auto const& codec, is<waiting_passenger> auto& v) {
  using w = wire::WaitingPassenger;
  codec(fixed64<w::kPassengerFieldNumber>(v.passenger),
        fixed64<w::kDocumentFieldNumber>(v.document),
        required_enum<w::kTypeFieldNumber, passenger_type::disabled>(v.type),
        offer<w::kOfferFieldNumber>(v.offer), varint<w::kOnLapFieldNumber>(v.on_lap));
}

void list_fields(auto const& codec, is<waiting_ticket> auto& v) {
  using w = wire::WaitingTicket;
  codec(varint<w::kRulesFieldNumber>(v.rules), offer<w::kOfferFieldNumber>(v.offer));
}

void list_fields(auto const& codec, is<berth_fare> auto& v) {
  using w = wire::BerthFare;
  codec(enum_or_first<w::kLevelFieldNumber, berth_level::upper>(v.level),
        varint<w::kPublicPriceFieldNumber>(v.public_price),
        repeated<w::kPricesFieldNumber>(v.prices), repeated<w::kTicketsFieldNumber>(v.tickets));
}

void list_fields(auto const& codec, is<added_trains> auto& v) {
  using w = wire::AddedTrains;
  codec(varint<w::kKnownFieldNumber>(v.known), varint<w::kBeforeSFieldNumber>(v.before),
        varint<w::kMomentMsFieldNumber>(v.moment));
}

void list_fields(auto const& codec, is<order_widened> auto& v) {
  using w = wire::OrderWidened;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kKnownFieldNumber>(v.known),
        repeated<w::kWishesFieldNumber>(v.wishes));
}

void list_fields(auto const& codec, is<waitlist_served> auto& v) {
  list_fields(codec, v.departure);
}

void list_fields(auto const& codec, is<service_id> auto& v) {
  codec(varint<wire::ServiceId::kNumberFieldNumber>(v));
}

void list_fields(auto const& codec, is<hall_opened> auto& v) {
  using w = wire::HallOpened;
  codec(varint<w::kFirstDayFieldNumber>(v.first_day), varint<w::kLastDayFieldNumber>(v.last_day),
        repeated<w::kServicesFieldNumber>(v.services), varint<w::kEndsAtMsFieldNumber>(v.ends_at));
}

void list_fields(auto const& codec, is<waiting_wish> auto& v) {
  using w = wire::WaitingWish;
  codec(departure<w::kDepartureFieldNumber>(v.departure),
        varint<w::kPlaceClassFieldNumber>(v.place_class), varint<w::kFromFieldNumber>(v.from),
        varint<w::kToFieldNumber>(v.to), varint<w::kStandingFieldNumber>(v.standing),
        varint<w::kClosesAtMsFieldNumber>(v.closes_at), repeated<w::kPricesFieldNumber>(v.prices),
        varint<w::kBoardsAfterFieldNumber>(v.boards_after), varint<w::kRulesFieldNumber>(v.rules),
        varint<w::kPublicPriceFieldNumber>(v.public_price),
        repeated<w::kBerthsFieldNumber>(v.berths), if_present<w::kLegFieldNumber>(v.leg),
        varint<w::kDiscountFieldNumber>(v.discount), repeated<w::kTicketsFieldNumber>(v.tickets));
}

void list_fields(auto const& codec, is<order_waitlisted> auto& v) {
  using w = wire::OrderWaitlisted;
  codec(order<w::kOrderFieldNumber>(v.order), fixed64<w::kAccountFieldNumber>(v.account),
        text<w::kCurrencyFieldNumber>(v.money), varint<w::kPayByMsFieldNumber>(v.pay_by),
        varint<w::kEndsAtMsFieldNumber>(v.ends_at), varint<w::kDepositFieldNumber>(v.deposit),
        repeated<w::kPassengersFieldNumber>(v.passengers),
        repeated<w::kWishesFieldNumber>(v.wishes), if_present<w::kAddedFieldNumber>(v.added),
        if_present<w::kAdmittedFieldNumber>(v.admitted), if_present<w::kPromoFieldNumber>(v.promo),
        varint<w::kAcceptedTermsFieldNumber>(v.accepted_terms));
}

void list_fields(auto const& codec, is<order_granted> auto& v) {
  using w = wire::OrderGranted;
  codec(order<w::kOrderFieldNumber>(v.order), repeated<w::kTicketsFieldNumber>(v.tickets),
        varint<w::kReturnedFieldNumber>(v.returned), varint<w::kDiscountFieldNumber>(v.discount),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

void list_fields(auto const& codec, is<hall_admission> auto& v) {
  using w = wire::Admission;
  codec(fixed64<w::kSaleFieldNumber>(v.sale), varint<w::kNumberFieldNumber>(v.number));
}

void list_fields(auto const& codec, is<hall_closed> auto& /*v*/) {
  codec();
}

}  // namespace chepiao::field
