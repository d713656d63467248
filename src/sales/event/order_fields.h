#pragma once

#include "sales/event/common_fields.h"
#include "sales/event/product_fields.h"

// Fields of the events of orders and tickets.

namespace chepiao::field {

// Terms that are all at their defaults are not written.
inline bool has_terms(held_ticket const& v) {
  return v.place != ticket_place::seat || v.boards_after != 0 || v.public_price != minor_units{} ||
         v.rules != rule_set_id{} || v.marks != 0;
}

void list_terms(auto const& codec, is<held_ticket> auto& v) {
  using w = wire::TicketTerms;
  codec(enum_or_first<w::kPlaceFieldNumber, ticket_place::vacated>(v.place),
        varint<w::kBoardsAfterFieldNumber>(v.boards_after),
        varint<w::kPublicPriceFieldNumber>(v.public_price), varint<w::kRulesFieldNumber>(v.rules),
        varint<w::kMarksFieldNumber>(v.marks));
}

void list_fields(auto const& codec, is<order_tickets> auto& v) {
  using w = wire::OrderTickets;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kTicketsFieldNumber>(v.tickets.words[0]),
        more_tickets<w::kMoreTicketsFieldNumber>(v.tickets));
}

void list_fields(auto const& codec, is<exchange> auto& v) {
  using w = wire::Exchange;
  codec(order<w::kOrderFieldNumber>(v.order), text<w::kTicketsFieldNumber>(v.tickets),
        varint<w::kFeeFieldNumber>(v.fee), varint<w::kDifferenceFeeFieldNumber>(v.difference_fee),
        repeated<w::kOthersFieldNumber>(v.others), repeated<w::kRebooksFieldNumber>(v.rebooks),
        varint<w::kKeepsPlacesFieldNumber>(v.keeps_places),
        varint<w::kReclaimedFieldNumber>(v.reclaimed),
        varint<w::kUncollectedFieldNumber>(v.uncollected),
        varint<w::kSplitFieldNumber>(v.is_split));
}

void list_fields(auto const& codec, is<held_ticket> auto& v) {
  using w = wire::HeldTicket;
  codec(
      fixed64<w::kPassengerFieldNumber>(v.passenger), fixed64<w::kDocumentFieldNumber>(v.document),
      required_enum<w::kTypeFieldNumber, passenger_type::disabled>(v.type),
      varint<w::kLegFieldNumber>(v.leg), departure<w::kDepartureFieldNumber>(v.departure),
      varint<w::kPlaceClassFieldNumber>(v.place_class), varint<w::kFromFieldNumber>(v.from),
      varint<w::kToFieldNumber>(v.to), varint<w::kSeatFieldNumber>(v.seat),
      varint<w::kPriceFieldNumber>(v.price), text<w::kCoachFieldNumber>(v.coach),
      text<w::kLabelFieldNumber>(v.label),
      nested<w::kTermsFieldNumber>([&v](auto const& inner) { list_terms(inner, v); }, has_terms(v)),
      offer<w::kOfferFieldNumber>(v.offer));
}

void list_fields(auto const& codec, is<order_reserved> auto& v) {
  using w = wire::OrderReserved;
  codec(order<w::kOrderFieldNumber>(v.order), fixed64<w::kAccountFieldNumber>(v.account),
        text<w::kCurrencyFieldNumber>(v.money), varint<w::kExpiresAtMsFieldNumber>(v.expires_at),
        repeated<w::kTicketsFieldNumber>(v.tickets),
        if_present<w::kReplacesFieldNumber>(v.replaces),
        enum_or_first<w::kChannelFieldNumber, sales_channel::agency>(v.channel),
        if_present<w::kAdmittedFieldNumber>(v.admitted), if_present<w::kPromoFieldNumber>(v.promo),
        varint<w::kAcceptedTermsFieldNumber>(v.accepted_terms));
}

void list_fields(auto const& codec, is<order_cancelled> auto& v) {
  using w = wire::OrderCancelled;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kCountedOnFieldNumber>(v.counted_on),
        varint<w::kFifthsFieldNumber>(v.fifths),
        enum_or_first<w::kCauseFieldNumber, refund_cause::disruption>(v.cause),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

void list_fields(auto const& codec, is<order_expired> auto& v) {
  using w = wire::OrderExpired;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kCountedOnFieldNumber>(v.counted_on),
        varint<w::kFifthsFieldNumber>(v.fifths),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

void list_fields(auto const& codec, is<payment_captured> auto& v) {
  using w = wire::PaymentCaptured;
  codec(order<w::kOrderFieldNumber>(v.order),
        required_enum<w::kMethodFieldNumber, payment_method::voucher>(v.method),
        varint<w::kAmountFieldNumber>(v.amount), varint<w::kTestFieldNumber>(v.is_test),
        varint<w::kOpeningFieldNumber>(v.is_opening),
        varint<w::kAnnouncesOpeningFieldNumber>(v.announces_opening));
}

void list_fields(auto const& codec, is<order_ticketed> auto& v) {
  codec(order<wire::OrderTicketed::kOrderFieldNumber>(v.order));
}

void list_fields(auto const& codec, is<tickets_refunded> auto& v) {
  using w = wire::TicketsRefunded;
  codec(order<w::kOrderFieldNumber>(v.order), text<w::kTicketsFieldNumber>(v.tickets),
        varint<w::kAmountFieldNumber>(v.amount), varint<w::kFeeFieldNumber>(v.fee),
        enum_or_first<w::kCauseFieldNumber, refund_cause::disruption>(v.cause),
        fixed64<w::kStaffFieldNumber>(v.staff),
        enum_or_first<w::kReasonFieldNumber, waiver_reason::other>(v.reason),
        fixed64<w::kVoucherFieldNumber>(v.voucher), varint<w::kReclaimedFieldNumber>(v.reclaimed),
        varint<w::kUncollectedFieldNumber>(v.uncollected),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to),
        varint<w::kPartialFieldNumber>(v.is_partial),
        text<w::kReturnedCodeFieldNumber>(v.returned_code));
}

void list_fields(auto const& codec, is<tickets_changed> auto& v) {
  using w = wire::TicketsChanged;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kCreditFieldNumber>(v.credit),
        varint<w::kReturnedFieldNumber>(v.returned),
        enum_or_first<w::kCauseFieldNumber, refund_cause::disruption>(v.cause),
        order<w::kOldOrderFieldNumber>(v.old_order), repeated<w::kOthersFieldNumber>(v.others),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to),
        text<w::kRetakenCodeFieldNumber>(v.retaken_code));
}

void list_fields(auto const& codec, is<order_recalled> auto& v) {
  using w = wire::OrderRecalled;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kNumberFieldNumber>(v.number),
        fixed64<w::kRequestFieldNumber>(v.request), fixed64<w::kDigestFieldNumber>(v.digest),
        fixed64<w::kAccountFieldNumber>(v.account), text<w::kCurrencyFieldNumber>(v.money),
        enum_or_first<w::kChannelFieldNumber, sales_channel::agency>(v.channel),
        required_enum<w::kMethodFieldNumber, payment_method::voucher>(v.method),
        varint<w::kSoldAtMsFieldNumber>(v.sold_at), repeated<w::kTicketsFieldNumber>(v.tickets),
        if_present<w::kPassFieldNumber>(v.pass), varint<w::kGoneFieldNumber>(v.gone.words[0]),
        varint<w::kFaresFieldNumber>(v.fares), varint<w::kFeesFieldNumber>(v.fees),
        repeated<w::kStandInsFieldNumber>(v.stand_ins),
        more_tickets<w::kMoreGoneFieldNumber>(v.gone));
}

void list_fields(auto const& codec, is<orders_settled> auto& v) {
  codec(repeated<wire::OrdersSettled::kOrdersFieldNumber>(v.orders));
}

}  // namespace chepiao::field
