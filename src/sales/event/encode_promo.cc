// Encoders of promo codes and their uses.

#include "sales/event/encode_parts.h"
#include "sales/event/wire.h"

namespace chepiao {
namespace {

void put_bound(wire_writer& out, int field, std::optional<instant> at) {
  if (at) {
    out.message(field, [&] { out.int64(wire::TimeBound::kAtMsFieldNumber, to_ms(*at)); });
  }
}

void put_bound(wire_writer& out, int field, std::optional<service_day> day) {
  if (day) {
    out.message(field, [&] { out.sint32(wire::DayBound::kDayFieldNumber, day->days); });
  }
}

}  // namespace

void put(wire_writer& out, int field, promo_use const& in) {
  out.message(field, [&] {
    out.bytes(wire::PromoUse::kCodeFieldNumber, in.code);
    out.int64(wire::PromoUse::kDiscountFieldNumber, count(in.discount));
  });
}

void put_fields(wire_writer& out, promo_code_defined const& in) {
  using w = wire::PromoCodeDefined;
  auto const& terms = in.terms;
  out.bytes(w::kCodeFieldNumber, in.code);
  out.uint32(w::kEnabledFieldNumber, in.enabled ? 1 : 0);
  out.uint32(w::kPercentOffFieldNumber, terms.percent_off);
  out.int64(w::kAmountOffFieldNumber, count(terms.amount_off));
  put(out, w::kCurrencyFieldNumber, terms.money);
  put_bound(out, w::kValidFromFieldNumber, terms.valid_from);
  put_bound(out, w::kValidUntilFieldNumber, terms.valid_until);
  put_bound(out, w::kFirstTravelDayFieldNumber, terms.first_travel_day);
  put_bound(out, w::kLastTravelDayFieldNumber, terms.last_travel_day);
  out.int64(w::kMinimumTotalFieldNumber, count(terms.minimum_total));
  out.uint32(w::kMaxUsesFieldNumber, terms.max_uses);
  out.uint32(w::kMaxUsesPerAccountFieldNumber, terms.max_uses_per_account);
}

}  // namespace chepiao
