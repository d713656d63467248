#include "catalog/fare/after_sale_periods.h"

#include <chrono>
#include <set>

#include "catalog/fare/after_sale_tiers.h"

namespace chepiao {
namespace {

// The last millisecond of each stretch of time in which no rule changes its answer. Moments that
// turn out to change nothing are merged away by the caller.
std::set<instant> possible_deadlines(after_sale_rules const& rules, ticket_terms const& ticket) {
  constexpr auto kTick = milliseconds{1};
  auto out = std::set<instant>{ticket.departs - kTick, ticket.travel_day_ends - kTick};
  auto const add_lead_time = [&](lead_time const& lead) {
    auto const days = std::chrono::days{lead.days};
    out.insert({ticket.departs - days - lead.time, ticket.departs - lead.time,
                ticket.travel_day_ends - days - kTick});
  };
  for (auto const& tier : rules.refund.tiers) {
    add_lead_time(tier.at_least);
  }
  for (auto const& tier : rules.change.tiers) {
    add_lead_time(tier.at_least);
  }
  add_lead_time(rules.change.destination_at_least);
  for (auto const* const last : {&rules.refund.until, &rules.change.until}) {
    out.insert(ticket.departs - last->before);
    for (auto const& exception : last->exceptions) {
      out.insert(ticket.departs - exception.before);
    }
  }
  return out;
}

std::optional<std::int32_t> refund_percent_at(after_sale_rules const& rules,
                                              ticket_terms const& ticket,
                                              instant at) {
  auto const* const tier = refund_tier_at(rules.refund, ticket, at);
  if (tier == nullptr || !refund_fee(rules, ticket, at)) return std::nullopt;
  return tier->percent;
}

std::optional<change_fee_rate> change_rate_at(after_sale_rules const& rules,
                                              ticket_terms const& old,
                                              ticket_terms const& fresh,
                                              instant at) {
  auto const* const tier = change_tier_at(rules, old, fresh, at);
  if (tier == nullptr || !cost_of_change(rules, old, fresh, at)) return std::nullopt;
  return tier->percent == 0 ? change_fee_rate{} : change_fee_rate{tier->percent, tier->base};
}

}  // namespace

after_sale_periods periods_of(after_sale_rules const& rules,
                              ticket_terms const& ticket,
                              instant now) {
  auto next_day = ticket;
  next_day.travel_day = ticket.travel_day + 1;
  auto elsewhere = ticket;
  elsewhere.to = ticket.from;

  auto out = after_sale_periods{};
  for (auto const at : possible_deadlines(rules, ticket)) {
    if (at < now) continue;
    if (auto const percent = refund_percent_at(rules, ticket, at)) {
      if (!out.refunds.empty() && out.refunds.back().percent == *percent) {
        out.refunds.pop_back();
      }
      out.refunds.push_back({at, *percent});
    }

    auto const change = change_period{at, change_rate_at(rules, ticket, ticket, at),
                                      change_rate_at(rules, ticket, next_day, at)};
    if (!out.changes.empty() && out.changes.back().not_later == change.not_later &&
        out.changes.back().later == change.later) {
      out.changes.pop_back();
    }
    out.changes.push_back(change);

    if (cost_of_change(rules, ticket, elsewhere, at)) {
      out.destination_until = at;
    }
  }
  if (!out.changes.empty() && !out.changes.back().not_later && !out.changes.back().later) {
    out.changes.pop_back();
  }
  return out;
}

}  // namespace chepiao
