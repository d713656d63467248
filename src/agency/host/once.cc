#include "agency/host/once.h"

#include "sales/orders/idempotency.h"

namespace chepiao::host {

digest128 id_of(turn const& t, std::string_view name) {
  return sales::identify(sales::order_source::host, t.office->account, {.name = name}).id.value;
}

void note_done(turn const& t, std::string_view verb, pnr const& about) {
  if (!t.session.key.empty()) {
    t.records.note({.id = id_of(t, t.name_of(verb, {})), .meaning = {}}, about.number);
  }
}

std::optional<pnr> done_before(turn const& t, std::string_view verb) {
  return t.session.key.empty() ? std::nullopt : t.records.find_done(id_of(t, t.name_of(verb, {})));
}

}  // namespace chepiao::host
