#include "retail/order_notices/confirmation_email.h"

#include <utility>

#include "platform/base/order_reference.h"
#include "retail/order_notices/change_facts.h"
#include "retail/order_notices/order_words.h"

namespace chepiao {

outbound::letter confirmation_email(stored_order const& order,
                                    recipient const& to,
                                    std::string pdf) {
  auto const reference = to_text(reference_of(order.order));
  auto out = outbound::letter{.to = to.address,
                              .in = to.speaks,
                              .kind = outbound::letter_kind::order_ticketed,
                              .facts = {{"order", to_text(order.order)},
                                        {"journey", journey_of(order, ~order.refunded, to.speaks)},
                                        {"total", words_of(order.total, order.money)},
                                        {"reference", reference},
                                        {outbound::kAttachmentTypeFact, "application/pdf"},
                                        {outbound::kAttachmentNameFact, reference + ".pdf"}}};
  out.facts.merge(delay_facts(order));
  out.facts[outbound::kAttachmentFact] = std::move(pdf);
  if (order.is_test) {
    out.facts[outbound::kTestFact] = "true";
  }
  return out;
}

}  // namespace chepiao
