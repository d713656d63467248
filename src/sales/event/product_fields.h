#pragma once

#include "platform/base/enum_table.h"
#include "sales/event/common_fields.h"
#include "sales/event/promo_fields.h"

// Fields of tickets' offers, cards and vouchers.

namespace chepiao::field {

void list_fields(auto const& codec, is<coded_name> auto& v) {
  using w = wire::CodedName;
  codec(text<w::kCodeFieldNumber>(v.code), text<w::kNameZhFieldNumber>(v.name_zh),
        text<w::kNameEnFieldNumber>(v.name_en));
}

// Left out if it has no code.
template <int Number>
auto name(is<coded_name> auto& v) {
  return nested<Number>([&v](auto const& inner) { list_fields(inner, v); }, !v.code.empty());
}

void list_fields(auto const& codec, is<sold_extra> auto& v) {
  using w = wire::SoldExtra;
  codec(name<w::kNameFieldNumber>(v.name),
        enum_or_first<w::kCategoryFieldNumber, extra_category::seat_choice>(v.category),
        varint<w::kPriceFieldNumber>(v.price));
}

void list_fields(auto const& codec, is<bundle_discount> auto& v) {
  using w = wire::BundleDiscount;
  codec(enum_or_first<w::kKindFieldNumber, kEnumValues<discount_kind>.back()>(v.kind),
        varint<w::kAmountFieldNumber>(v.amount), varint<w::kBundleFieldNumber>(v.bundle),
        varint<w::kPartFieldNumber>(v.part), varint<w::kPartsMinFieldNumber>(v.parts_min),
        varint<w::kUnusedFieldNumber>(v.unused));
}

void list_fields(auto const& codec, is<promo_share> auto& v) {
  using w = wire::PromoShare;
  codec(text<w::kCodeFieldNumber>(v.code), varint<w::kPercentOffFieldNumber>(v.percent_off),
        varint<w::kMinimumTotalFieldNumber>(v.minimum_total),
        if_present<w::kFirstTravelDayFieldNumber>(v.first_travel_day),
        if_present<w::kLastTravelDayFieldNumber>(v.last_travel_day),
        varint<w::kAmountFieldNumber>(v.amount), varint<w::kUnusedFieldNumber>(v.unused));
}

void list_fields(auto const& codec, is<pass_use> auto& v) {
  using w = wire::PassUse;
  codec(order<w::kPassFieldNumber>(v.pass), name<w::kNameFieldNumber>(v.name),
        varint<w::kFareFieldNumber>(v.fare), varint<w::kTakesRideFieldNumber>(v.takes_ride),
        varint<w::kTestFieldNumber>(v.is_test));
}

void list_fields(auto const& codec, is<tax_rate> auto& v) {
  using w = wire::TaxRate;
  codec(text<w::kCountryFieldNumber>(v.country), varint<w::kPermilleFieldNumber>(v.permille));
  require(v.permille >= 0 && v.permille <= kTaxPermilleMax, "event: a tax rate out of range");
}

void list_fields(auto const& codec, is<tax_line> auto& v) {
  using w = wire::TaxLine;
  codec(required<w::kRateFieldNumber>(v.rate, "event: tax without its rate"),
        varint<w::kBaseFieldNumber>(v.base), varint<w::kTaxFieldNumber>(v.tax),
        varint<w::kItemFieldNumber>(v.item));
}

void list_fields(auto const& codec, is<sale_tax> auto& v) {
  using w = wire::SaleTax;
  codec(repeated<w::kLinesFieldNumber>(v.lines),
        required<w::kFeesFieldNumber>(v.fees, "event: tax without the rate of fees"));
}

// Left out if it is empty.
template <int Number>
auto tax(is<sale_tax> auto& v) {
  return nested<Number>([&v](auto const& inner) { list_fields(inner, v); }, !v.empty());
}

void list_fields(auto const& codec, is<ticket_offer> auto& v) {
  using w = wire::TicketOffer;
  codec(name<w::kPassengerFieldNumber>(v.passenger),
        varint<w::kCountsTripsFieldNumber>(v.counts_trips), name<w::kProductFieldNumber>(v.product),
        varint<w::kOutsideContingentFieldNumber>(v.is_outside_contingent),
        repeated<w::kExtrasFieldNumber>(v.extras), repeated<w::kDiscountsFieldNumber>(v.discounts),
        if_present<w::kPassFieldNumber>(v.pass), varint<w::kForfeitFieldNumber>(v.forfeit),
        if_present<w::kPromoFieldNumber>(v.promo), tax<w::kTaxFieldNumber>(v.tax));
}

void list_fields(auto const& codec, is<shared_offer> auto& v) {
  if constexpr (std::is_const_v<std::remove_reference_t<decltype(v)>>) {
    list_fields(codec, *v);
  } else {
    list_fields(codec, v.edit());
  }
}

// Left out if it is empty.
template <int Number>
auto offer(is<shared_offer> auto& v) {
  return nested<Number>([&v](auto const& inner) { list_fields(inner, v); }, !v.empty());
}

void list_fields(auto const& codec, is<ride_scope> auto& v) {
  using w = wire::RideScope;
  codec(repeated<w::kKindsFieldNumber>(v.kinds), repeated<w::kNumbersFieldNumber>(v.numbers),
        repeated<w::kClassesFieldNumber>(v.classes), repeated<w::kStationsFieldNumber>(v.stations));
}

void list_fields(auto const& codec, is<card_terms> auto& v) {
  using w = wire::CardTerms;
  codec(required_enum<w::kKindFieldNumber, product_kind::gift_card>(v.kind),
        name<w::kNameFieldNumber>(v.name), varint<w::kPriceFieldNumber>(v.price),
        varint<w::kRefundableUntilMsFieldNumber>(v.refundable_until),
        varint<w::kClosesAtMsFieldNumber>(v.closes_at), fixed64<w::kHolderFieldNumber>(v.holder),
        fixed64<w::kDocumentFieldNumber>(v.document), varint<w::kFirstDayFieldNumber>(v.first_day),
        varint<w::kLastDayFieldNumber>(v.last_day), varint<w::kRidesFieldNumber>(v.rides),
        required<w::kScopeFieldNumber>(v.scope, "event: a card without its scope"),
        varint<w::kRefundFeePercentFieldNumber>(v.refund_fee_percent),
        required_enum<w::kHolderTypeFieldNumber, passenger_type::disabled>(v.holder_type),
        name<w::kHolderCategoryFieldNumber>(v.holder_category), tax<w::kTaxFieldNumber>(v.tax));
}

void list_fields(auto const& codec, is<card_ordered> auto& v) {
  using w = wire::CardOrdered;
  codec(order<w::kOrderFieldNumber>(v.order), fixed64<w::kAccountFieldNumber>(v.account),
        text<w::kCurrencyFieldNumber>(v.money), varint<w::kExpiresAtMsFieldNumber>(v.expires_at),
        enum_or_first<w::kChannelFieldNumber, sales_channel::agency>(v.channel),
        required<w::kCardFieldNumber>(v.card, "event: an order without its card"),
        varint<w::kAcceptedTermsFieldNumber>(v.accepted_terms));
}

void list_fields(auto const& codec, is<card_issued> auto& v) {
  using w = wire::CardIssued;
  codec(order<w::kOrderFieldNumber>(v.order), fixed64<w::kVoucherFieldNumber>(v.voucher));
}

void list_fields(auto const& codec, is<card_refunded> auto& v) {
  using w = wire::CardRefunded;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kAmountFieldNumber>(v.amount),
        varint<w::kFeeFieldNumber>(v.fee),
        enum_or_first<w::kCauseFieldNumber, refund_cause::disruption>(v.cause),
        fixed64<w::kStaffFieldNumber>(v.staff),
        enum_or_first<w::kReasonFieldNumber, waiver_reason::other>(v.reason),
        fixed64<w::kVoucherFieldNumber>(v.voucher),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

void list_fields(auto const& codec, is<card_closed> auto& v) {
  list_fields(codec, v.order);
}

void list_fields(auto const& codec, is<voucher_redeemed> auto& v) {
  using w = wire::VoucherRedeemed;
  codec(order<w::kOrderFieldNumber>(v.order), fixed64<w::kVoucherFieldNumber>(v.voucher),
        payment<w::kPaymentFieldNumber>(v.payment), text<w::kCurrencyFieldNumber>(v.money),
        varint<w::kAmountFieldNumber>(v.amount));
}

void list_fields(auto const& codec, is<voucher_adjusted> auto& v) {
  using w = wire::VoucherAdjusted;
  codec(fixed64<w::kVoucherFieldNumber>(v.voucher), text<w::kCurrencyFieldNumber>(v.money),
        varint<w::kAmountFieldNumber>(v.amount), fixed64<w::kStaffFieldNumber>(v.staff),
        varint<w::kIsFinalFieldNumber>(v.is_final), varint<w::kOpeningFieldNumber>(v.is_opening));
}

void list_fields(auto const& codec, is<discount_returned> auto& v) {
  using w = wire::DiscountReturned;
  codec(order<w::kOrderFieldNumber>(v.order), varint<w::kAmountFieldNumber>(v.amount),
        enum_or_first<w::kCauseFieldNumber, refund_cause::disruption>(v.cause),
        fixed64<w::kVoucherFieldNumber>(v.voucher),
        repeated<w::kRefundedToFieldNumber>(v.refunded_to));
}

}  // namespace chepiao::field
