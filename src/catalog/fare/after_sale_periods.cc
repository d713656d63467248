#include "catalog/fare/after_sale_periods.h"

#include <algorithm>
#include <chrono>
#include <set>

#include "catalog/fare/after_sale_tiers.h"

namespace chepiao {
namespace {

// Visits the last millisecond of each stretch of time in which no rule changes its answer, in any
// order. Some of these moments turn out to change nothing.
template <typename Visit>
void visit_deadlines(after_sale_rules const& rules, ticket_terms const& ticket, Visit visit) {
  constexpr auto kTick = milliseconds{1};
  visit(ticket.departs - kTick);
  visit(ticket.travel_day_ends - kTick);
  auto const add_lead_time = [&](lead_time const& lead) {
    auto const days = std::chrono::days{lead.days};
    visit(ticket.departs - days - lead.time);
    visit(ticket.departs - lead.time);
    visit(ticket.travel_day_ends - days - kTick);
  };
  for (auto const& tier : rules.refund.tiers) {
    add_lead_time(tier.at_least);
  }
  for (auto const& tier : rules.change.tiers) {
    add_lead_time(tier.at_least);
  }
  add_lead_time(rules.change.destination_at_least);
  for (auto const* const last : {&rules.refund.until, &rules.change.until}) {
    visit(ticket.departs - last->before);
    for (auto const& exception : last->exceptions) {
      visit(ticket.departs - exception.before);
    }
  }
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

after_sale_cost cost_of_rate(std::optional<change_fee_rate> const& rate) {
  if (!rate) return after_sale_cost::impossible;
  return rate->percent == 0 ? after_sale_cost::free : after_sale_cost::fee;
}

}  // namespace

after_sale_periods periods_of(after_sale_rules const& rules,
                              ticket_terms const& ticket,
                              instant now) {
  auto next_day = ticket;
  next_day.travel_day = ticket.travel_day + 1;
  auto elsewhere = ticket;
  elsewhere.to = ticket.from;

  auto deadlines = std::set<instant>{};
  visit_deadlines(rules, ticket, [&](instant at) { deadlines.insert(at); });

  auto out = after_sale_periods{};
  for (auto const at : deadlines) {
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

after_sale_summary summary_of(after_sale_rules const& rules,
                              ticket_terms const& ticket,
                              instant now) {
  auto const percent = refund_percent_at(rules, ticket, now).value_or(100);
  auto out = after_sale_summary{.refund = percent == 0    ? after_sale_cost::free
                                          : percent < 100 ? after_sale_cost::fee
                                                          : after_sale_cost::impossible,
                                .change = cost_of_rate(change_rate_at(rules, ticket, ticket, now))};
  if (out.change != after_sale_cost::free) {
    auto next_day = ticket;
    next_day.travel_day = ticket.travel_day + 1;
    out.change = std::min(out.change, cost_of_rate(change_rate_at(rules, ticket, next_day, now)));
  }
  visit_deadlines(rules, ticket, [&](instant at) {
    if (at < now) {
      out.later_max = std::min(out.later_max, now - at - milliseconds{1});
    } else {
      out.until = std::min(out.until, at);
    }
  });
  return out;
}

}  // namespace chepiao
