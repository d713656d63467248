#include "agency/host/refunds.h"

#include <string>
#include <utility>

#include "agency/host/core.h"

namespace chepiao::host {

asked<std::optional<quote_view>> give_back(turn const& t,
                                           pnr const& from,
                                           std::vector<std::uint8_t> tickets,
                                           std::string_view verb) {
  auto meaning = to_text(from.order);
  for (auto const each : tickets) {
    meaning += " " + std::to_string(each);
  }
  auto wanted =
      refund_tickets{.order = from.order, .account = from.account, .tickets = std::move(tickets)};
  auto const cost = cost_of(t.with, wanted);
  if (cost) {
    wanted.quoted = quoted_cost{.to_pay = cost->to_pay,
                                .to_return = cost->to_return,
                                .fee = cost->fee,
                                .valid_until = cost->asked_at + t.with.limits.quote_lifetime};
  }
  // Also when it can be refunded no more: it may have been this that did it.
  auto const done =
      submit(t.with, command_key(t.name_of(verb, meaning), meaning), std::move(wanted));
  if (!done) return no(done.error());
  return cost ? std::optional{*cost} : std::nullopt;
}

}  // namespace chepiao::host
