#include "retail/order_notices/ticket_conditions.h"

#include <algorithm>

#include "catalog/fare/passenger_types.h"
#include "catalog/timetable/service_mode.h"
#include "platform/i18n/translator.h"

namespace chepiao {

bool has_coach_number(timetable const& schedule, held_ticket const& ticket) {
  auto const is_first = ticket.coach.empty() || ticket.coach == "1" || ticket.coach == "01";
  return !is_first || mode_of(schedule, ticket.departure.service) == transport_mode::rail;
}

std::string proof_note(tariff const& prices, held_ticket const& ticket, language in) {
  auto const& code = ticket.offer->passenger.code;
  auto const* const type =
      find_category(prices, code.empty() ? built_in_name(ticket.type).code : code);
  if (type == nullptr) {
    return {};
  }
  auto const proof = translator{in}.name(type->proof_zh, type->proof_en);
  return proof.empty() ? "" : translator{in}("ticket.condition.proof", {{"proof", proof}});
}

std::vector<std::string> restriction_notes(rulebook const& all,
                                           held_ticket const& ticket,
                                           std::string_view forfeit,
                                           language in) {
  auto const* const rules = all.find(ticket.rules);
  if (rules == nullptr) {
    return {};
  }
  // No fee keeps a ride from going back to its pass.
  auto const gives_back = [&](refund_tier const& tier) {
    return tier.percent < 100 || ticket.offer->pass.has_value();
  };
  auto const say = translator{in};
  auto out = std::vector<std::string>{};
  if (std::ranges::none_of(rules->refund.tiers, gives_back)) {
    out.push_back(say("ticket.condition.no_refund"));
  } else if (ticket.offer->forfeit > minor_units{}) {
    out.push_back(say("ticket.condition.forfeit", {{"amount", std::string{forfeit}}}));
  }
  if (rules->change.times == ticket_change_rules::count::never || rules->change.tiers.empty()) {
    out.push_back(say("ticket.condition.no_change"));
  }
  return out;
}

}  // namespace chepiao
