#include "server/console/counter/cash_json.h"

#include <fmt/format.h>

#include "identity/accounts/customer.h"
#include "platform/base/order_reference.h"
#include "platform/text/json_text.h"

namespace chepiao::api::counter {

std::string money_json(minor_units amount, currency const& money) {
  auto out = std::string{};
  append_money(out, amount, money);
  return out;
}

std::string time_json(dependencies const& deps, instant at) {
  auto out = std::string{};
  append_time(out, at, deps.schedule.operator_offset(at));
  return out;
}

std::string staff_json(dependencies const& deps, account_id staff) {
  auto out = fmt::format(R"({{"account_id":"{}","username":)", customer_id_text(staff));
  if (auto const name = deps.accounts.username_of(staff)) {
    append_quoted(out, *name);
  } else {
    out += "null";
  }
  return out + '}';
}

std::string movements_json(dependencies const& deps,
                           std::span<cash_movement const> movements,
                           bool shows_amounts) {
  auto out = std::string{"["};
  for (auto const& m : movements) {
    out += fmt::format(R"({}{{"movement_id":"{}","at":{},"kind":"{}","amount":{},)",
                       out.size() > 1 ? "," : "", m.position, time_json(deps, m.at),
                       name_of(m.kind), shows_amounts ? money_json(m.amount, m.money) : "null");
    out += m.order ? fmt::format(R"("order_id":"{}","reference":"{}"}})", to_text(*m.order),
                                 to_text(reference_of(*m.order)))
                   : R"("order_id":null,"reference":null})";
  }
  return out + ']';
}

}  // namespace chepiao::api::counter
