#pragma once

#include "sales/event/common_fields.h"

// Fields of promo codes and their uses.

namespace chepiao::field {

void list_fields(auto const& codec, is<instant> auto& v) {
  codec(varint<wire::TimeBound::kAtMsFieldNumber>(v));
}

void list_fields(auto const& codec, is<service_day> auto& v) {
  codec(varint<wire::DayBound::kDayFieldNumber>(v));
}

void list_fields(auto const& codec, is<promo_use> auto& v) {
  using w = wire::PromoUse;
  codec(text<w::kCodeFieldNumber>(v.code), varint<w::kDiscountFieldNumber>(v.discount));
}

void list_fields(auto const& codec, is<promo_code_defined> auto& v) {
  using w = wire::PromoCodeDefined;
  auto& terms = v.terms;
  codec(text<w::kCodeFieldNumber>(v.code), varint<w::kEnabledFieldNumber>(v.enabled),
        varint<w::kPercentOffFieldNumber>(terms.percent_off),
        varint<w::kAmountOffFieldNumber>(terms.amount_off),
        text<w::kCurrencyFieldNumber>(terms.money),
        if_present<w::kValidFromFieldNumber>(terms.valid_from),
        if_present<w::kValidUntilFieldNumber>(terms.valid_until),
        if_present<w::kFirstTravelDayFieldNumber>(terms.first_travel_day),
        if_present<w::kLastTravelDayFieldNumber>(terms.last_travel_day),
        varint<w::kMinimumTotalFieldNumber>(terms.minimum_total),
        varint<w::kMaxUsesFieldNumber>(terms.max_uses),
        varint<w::kMaxUsesPerAccountFieldNumber>(terms.max_uses_per_account));
}

}  // namespace chepiao::field
