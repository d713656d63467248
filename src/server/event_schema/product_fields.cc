#include "server/event_schema/product_fields.h"

#include <span>

#include "catalog/fare/products.h"
#include "platform/base/bytes.h"
#include "platform/base/enum_table.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "sales/event/discounts_by_kind.h"
#include "server/event_schema/event_fields.h"

namespace chepiao::event_stream {
namespace {

boost::json::object sold_extra_json(sold_extra const& unit) {
  return {{"product", unit.name.code},
          {"category", category_name(unit.category)},
          {"price", count(unit.price)}};
}

boost::json::object bundle_discount_json(bundle_discount const& discount) {
  return {{"kind", enum_entry(kDiscountCodes, discount.kind)}, {"amount", count(discount.amount)}};
}

}  // namespace

void add_offer(boost::json::object& ticket, ticket_offer const& offer) {
  if (!offer.passenger.code.empty()) {
    ticket["passenger_type_code"] = offer.passenger.code;
  }
  if (!offer.product.code.empty()) {
    ticket["product"] = offer.product.code;
  }
  if (!offer.extras.empty()) {
    ticket["extras"] = array_of(offer.extras, sold_extra_json);
  }
  if (auto const discounts = discounts_by_kind(offer); !discounts.empty()) {
    ticket["discounts"] = array_of(discounts, bundle_discount_json);
  }
  if (offer.pass) {
    ticket["pass"] = boost::json::object{{"order_id", to_text(offer.pass->pass)},
                                         {"product", offer.pass->name.code},
                                         {"takes_ride", offer.pass->takes_ride}};
  }
}

boost::json::object card_json(card_terms const& card) {
  auto out = boost::json::object{{"kind", kind_name(card.kind)}, {"product", card.name.code}};
  if (card.kind == product_kind::pass) {
    out["first_day"] = to_text(card.first_day);
    out["last_day"] = to_text(card.last_day);
    out["rides"] = card.rides > 0 ? boost::json::value(card.rides) : boost::json::value();
  }
  return out;
}

std::string voucher_reference(voucher_id id) {
  auto text = byte_writer{};
  text.put_text("voucher reference");
  text.put(id);
  auto const digest = sha256_of(text.bytes());
  return to_hex(std::span{digest}.first<6>());
}

}  // namespace chepiao::event_stream
