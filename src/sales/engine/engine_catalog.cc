// The engine's part in changing the catalog.

#include <utility>

#include "platform/base/check.h"
#include "sales/booking/catalog_changes/impact_of.h"
#include "sales/engine/engine.h"
#include "sales/engine/state.h"

namespace chepiao {
namespace {

result<void> check_currency(book const& b, timetable const& in_force, timetable const& next) {
  if (next.money != in_force.money && depends_on_currency(b, in_force.money)) {
    return refuse(refusal_code::invalid_field, "currency");
  }
  return {};
}

// Whether somebody who waits might be served under one and not under the other.
bool may_serve_others(selling_rules const& a, selling_rules const& b) {
  return a.quotas != nullptr || b.quotas != nullptr || a.limits.waitlist != b.limits.waitlist ||
         a.limits.student_trips_per_year != b.limits.student_trips_per_year ||
         a.limits.student_trip_days != b.limits.student_trip_days ||
         a.prices.categories != b.prices.categories;
}

}  // namespace

catalog_version engine::version_in_force() const {
  return state_->book.catalog().version;
}

digest256 const& engine::digest_in_force() const {
  return state_->book.catalog().digest;
}

bool engine::is_following() const {
  return state_->book.catalog().is_following;
}

void engine::use_catalog(shared_catalog catalog) {
  CHECK(catalog != nullptr);
  state_->sell_from(std::move(catalog));
  state_->publish_all();
  look_at_all_who_wait();
}

result<catalog_impact> engine::preview(catalog_snapshot const& next, instant now) const {
  auto const& b = state_->book;
  TRY(check_currency(b, state_->rules().schedule, next.schedule()));
  return impact_of(b, sale_of(next), state_->changed_by(next.schedule()), now);
}

result<engine::activation> engine::decide_activation(activate_catalog const& asked,
                                                     instant now) const {
  CHECK(asked.next != nullptr && !is_following());
  auto const& b = state_->book;
  auto const& next = *asked.next;
  if (asked.parent != version_in_force() || next.version <= asked.parent) {
    return refuse(refusal_code::catalog_outdated);
  }
  TRY(check_currency(b, state_->rules().schedule, next.schedule()));
  auto out = activation{.impact = {},
                        .happened = {},
                        .next = asked.next,
                        .changed = state_->changed_by(next.schedule())};
  out.impact = impact_of(b, sale_of(next), out.changed, now);
  if ((out.impact.conflicts == 0 || asked.on_conflict != conflict_policy::refuse) &&
      out.impact.ticket_shift <= asked.ticket_shift_max) {
    out.happened =
        record{.at = now,
               .identity = {},
               .result = {},
               .events = {catalog_activated{next.version, next.digest, asked.on_conflict}}};
  }
  return out;
}

std::shared_ptr<void const> engine::activate(activation const& decided) {
  CHECK(decided.happened.has_value());
  auto replaced = state_->sell_from(decided.next);
  state_->apply(*decided.happened);
  state_->agenda = state::following{.changed = decided.changed};
  if (may_serve_others(replaced->sale.rules, state_->rules())) {
    look_at_all_who_wait();
  }
  return replaced;
}

}  // namespace chepiao
