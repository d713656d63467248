// Decoders of promo codes and their uses.

#include "sales/event/decoders.h"

namespace chepiao::field {
namespace {

instant decode_time_bound(std::string_view bytes) {
  auto out = instant{};
  read_message(bytes, varint<wire::TimeBound::kAtMsFieldNumber>(out));
  return out;
}

service_day decode_day_bound(std::string_view bytes) {
  auto out = service_day{};
  read_message(bytes, varint<wire::DayBound::kDayFieldNumber>(out));
  return out;
}

}  // namespace

promo_use decode_promo_use(std::string_view bytes) {
  using w = wire::PromoUse;
  auto out = promo_use{};
  read_message(bytes, text<w::kCodeFieldNumber>(out.code),
               varint<w::kDiscountFieldNumber>(out.discount));
  return out;
}

promo_code_defined decode_promo_code_defined(std::string_view bytes) {
  using w = wire::PromoCodeDefined;
  auto out = promo_code_defined{};
  auto& terms = out.terms;
  read_message(bytes, text<w::kCodeFieldNumber>(out.code),
               varint<w::kEnabledFieldNumber>(out.enabled),
               varint<w::kPercentOffFieldNumber>(terms.percent_off),
               varint<w::kAmountOffFieldNumber>(terms.amount_off),
               text<w::kCurrencyFieldNumber>(terms.money),
               single<w::kValidFromFieldNumber, decode_time_bound>(terms.valid_from),
               single<w::kValidUntilFieldNumber, decode_time_bound>(terms.valid_until),
               single<w::kFirstTravelDayFieldNumber, decode_day_bound>(terms.first_travel_day),
               single<w::kLastTravelDayFieldNumber, decode_day_bound>(terms.last_travel_day),
               varint<w::kMinimumTotalFieldNumber>(terms.minimum_total),
               varint<w::kMaxUsesFieldNumber>(terms.max_uses),
               varint<w::kMaxUsesPerAccountFieldNumber>(terms.max_uses_per_account));
  return out;
}

}  // namespace chepiao::field
