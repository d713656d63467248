#include "server/console/driver/shown_pass.h"

#include <cstddef>
#include <utility>

#include "back_office/order_index/order_lookup.h"
#include "identity/accounts/imported_records.h"
#include "platform/text/typed_text.h"
#include "retail/documents/ticket_seal.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "server/console/counter/staff_order.h"
#include "server/console/orders/order_json.h"

namespace chepiao::api::console {

result<card_view> load_shown_pass(request_context const& c, order_id id) {
  auto found = load_staff_order(c, id);
  if (!found && found.error().code == refusal_code::unknown_order) {
    return refuse(refusal_code::unknown_pass);
  }
  auto const card = TRY(std::move(found)).order.card;
  if (!card || card->terms.kind != product_kind::pass) return refuse(refusal_code::unknown_pass);
  return *card;
}

result<order_id> find_shown_pass(request_context const& c, std::string_view text) {
  constexpr auto kSameReferenceMax = std::size_t{8};
  if (auto const sealed = open_pass_seal(c.ticket_signer.public_key(), text)) return *sealed;
  if (auto const old = c.accounts.imports().find_order(import_kind::passes, text)) return *old;
  auto const reference = parse_order_reference(compact_number(text));
  if (!reference) return refuse(refusal_code::unknown_pass);
  TRY(catch_up_read_models(c));
  auto const found = c.reporting.read([&](sql::connection& db) {
    return find_orders(db, {.reference = reference}, kSameReferenceMax);
  });
  for (auto const& each : found) {
    if (auto const order = c.orders.find(each.order); order && order->card) return each.order;
  }
  return refuse(refusal_code::unknown_pass);
}

result<void> ride_as_pass_holder(request_context const& c, passenger_ref& who) {
  if (!who.pass) return {};
  auto const terms = TRY(load_shown_pass(c, *who.pass)).terms;
  who.document = terms.document;
  who.type = terms.holder_type;
  who.category = terms.holder_category.code;
  return {};
}

result<contract::ShownPass> shown_pass_json(request_context const& c, order_id id) {
  auto const card = TRY(load_shown_pass(c, id));
  auto const holder = c.accounts.find(card.terms.holder, id);
  auto out = contract::ShownPass{.holder = holder ? holder->name : ""};
  if (card.terms.rides > 0) out.rides_left = card.terms.rides - card.rides_used;
  return out;
}

}  // namespace chepiao::api::console
