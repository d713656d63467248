#include "agency/dispatch/money.h"

namespace chepiao::agency {
namespace {

using transfers = std::vector<transfer>;

void add_transfer(transfers& out, transfer const& moved) {
  if (count(moved.amount) > 0) {
    out.push_back(moved);
  }
}

transfers of_acceptance(accept_task const& wish) {
  auto out = transfers{};
  add_transfer(out, {fund::cash, fund::held, wish.user, wish.fee + wish.fare_most});
  return out;
}

transfers of_end(task_ended const& e, fine_units held) {
  auto out = transfers{};
  out.reserve(3);
  add_transfer(out, {fund::held, fund::revenue, e.user, e.fee});
  add_transfer(out, {fund::cash, fund::held, e.user, e.fee + e.fare - held});
  add_transfer(out, {fund::held, fund::fares, e.user, e.fare});
  add_transfer(out, {fund::held, fund::cash, e.user, held - e.fee - e.fare});
  return out;
}

transfers of_change(change_funds const& what) {
  auto const other = source_of(what.why);
  auto out = transfers{};
  add_transfer(out, {other, fund::cash, what.user, what.amount});
  add_transfer(out, {fund::cash, other, what.user, fine_units{} - what.amount});
  return out;
}

}  // namespace

fund source_of(change_funds::reason why) {
  switch (why) {
    case change_funds::reason::recharge:
      return fund::paid_in;
    case change_funds::reason::refund:
      return fund::revenue;
    case change_funds::reason::fare_refund:
    case change_funds::reason::sale:
      return fund::fares;
    case change_funds::reason::commission:
      return fund::commission;
    case change_funds::reason::deduction:
    case change_funds::reason::correction:
      return fund::adjusted;
  }
  return fund::adjusted;
}

std::vector<transfer> transfers_of(event const& e, fine_units held) {
  if (auto const* accepted = std::get_if<task_accepted>(&e)) {
    return of_acceptance(accepted->wish);
  }
  if (auto const* ended = std::get_if<task_ended>(&e)) {
    return of_end(*ended, held);
  }
  if (auto const* changed = std::get_if<funds_changed>(&e)) {
    return of_change(changed->what);
  }
  return {};
}

}  // namespace chepiao::agency
