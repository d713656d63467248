#include "retail/order_notices/ticket_conditions.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/fare/passenger_types.h"

namespace chepiao {

std::string proof_note(tariff const& prices, held_ticket const& ticket, bool is_chinese) {
  auto const& code = ticket.offer->passenger.code;
  auto const* const type =
      find_category(prices, code.empty() ? built_in_name(ticket.type).code : code);
  if (type == nullptr) {
    return {};
  }
  auto const in_chinese = type->proof_en.empty() || (is_chinese && !type->proof_zh.empty());
  auto const& proof = in_chinese ? type->proof_zh : type->proof_en;
  return proof.empty() ? "" : (is_chinese ? "请携带：" : "Please carry: ") + proof;
}

std::vector<std::string> restriction_notes(rulebook const& all,
                                           held_ticket const& ticket,
                                           std::string_view forfeit,
                                           bool is_chinese) {
  auto const* const rules = all.find(ticket.rules);
  if (rules == nullptr) {
    return {};
  }
  // No fee keeps a ride from going back to its pass.
  auto const gives_back = [&](refund_tier const& tier) {
    return tier.percent < 100 || ticket.offer->pass.has_value();
  };
  auto out = std::vector<std::string>{};
  if (std::ranges::none_of(rules->refund.tiers, gives_back)) {
    out.emplace_back(is_chinese ? "不可退票" : "Not refundable");
  } else if (ticket.offer->forfeit > minor_units{}) {
    out.push_back(is_chinese ? fmt::format("票款中 {} 不可退", forfeit)
                             : fmt::format("{} of the price is not refundable", forfeit));
  }
  if (rules->change.times == ticket_change_rules::count::never || rules->change.tiers.empty()) {
    out.emplace_back(is_chinese ? "不可改签" : "Not changeable");
  }
  return out;
}

}  // namespace chepiao
