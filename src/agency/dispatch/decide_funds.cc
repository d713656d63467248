#include "agency/dispatch/decide.h"
#include "agency/dispatch/limits.h"
#include "sales/command/refusals.h"

namespace chepiao::agency {
namespace {

bool is_sensible(change_funds const& asked) {
  using enum change_funds::reason;
  auto const amount = count(asked.amount);
  return amount != 0 && amount <= count(kAmountMax) && amount >= -count(kAmountMax) &&
         (asked.why != deduction || amount < 0) && (asked.why != refund || amount > 0) &&
         (asked.why != fare_refund || amount > 0);
}

}  // namespace

result<decision> decide(book const& b, change_funds const& asked, instant) {
  if (auto const known = b.paid_requests.find(asked.request)) {
    return *known == payment_of(asked) ? result<decision>{decision{}}
                                       : refuse(refusal_code::idempotency_key_reused);
  }
  auto const own = b.money.of(asked.user);
  auto const next = own.cash + asked.amount;
  if (!is_sensible(asked) || next + own.held > kBalanceMax) {
    return refuse(refusal_code::invalid_field, "amount");
  }
  if (count(asked.amount) < 0 && count(next) < -count(own.credit) && !asked.is_reversal()) {
    return refuse(refusal_code::insufficient_balance);
  }
  return decision{.happened = {funds_changed{asked}}, .answer = {}};
}

result<decision> decide(book const& b, pass_on_funds const& asked, instant now) {
  auto const& change = asked.change;
  if (change.staff == change.user) {
    return refuse(refusal_code::invalid_field, "user");
  }
  auto out = TRY(decide(b, change, now));
  if (out.happened.empty()) {
    return out;
  }
  auto const opposite = opposite_of(change);
  auto const own = b.money.of(opposite.user);
  auto const next = own.cash + opposite.amount;
  if (count(next) < -count(own.credit)) {
    return refuse(refusal_code::insufficient_balance, "own");
  }
  if (next + own.held > kBalanceMax) {
    return refuse(refusal_code::invalid_field, "amount");
  }
  out.happened.emplace_back(funds_changed{opposite});
  return out;
}

result<decision> decide(book const& b, post_sale const& asked, instant now) {
  auto const& change = asked.change;
  if (b.paid_requests.find(change.request)) return decide(b, change, now);
  auto net = change;
  net.amount = change.amount + asked.commission;
  if (!is_sensible(change)) return refuse(refusal_code::invalid_field, "amount");
  // A commission may equal its fare: at a rate of 100%, or by rounding.
  if (net.amount != fine_units{}) TRY(decide(b, net, now));

  auto out = decision{.happened = {funds_changed{change}}, .answer = {}};
  if (asked.commission != fine_units{}) {
    auto const commission = change_funds{.user = change.user,
                                         .why = change_funds::reason::commission,
                                         .amount = asked.commission,
                                         .request = opposite_of(change).request};
    // The credit comes first, so that no entry takes the balance beyond its limit.
    out.happened.emplace(count(commission.amount) > 0 ? out.happened.begin() : out.happened.end(),
                         funds_changed{commission});
  }
  return out;
}

result<decision> decide(book const& b, set_credit const& asked, instant) {
  if (asked.limit < fine_units{} || asked.limit > kAmountMax) {
    return refuse(refusal_code::invalid_field, "limit");
  }
  auto const own = b.money.of(asked.user);
  if (asked.limit < own.credit && count(own.cash) < -count(asked.limit)) {
    return refuse(refusal_code::insufficient_balance);
  }
  return own.credit == asked.limit ? decision{}
                                   : decision{.happened = {credit_set{asked}}, .answer = {}};
}

}  // namespace chepiao::agency
