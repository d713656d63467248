#include "agency/dispatch/codec.h"
#include "agency/dispatch/wire.h"
#include "platform/base/check.h"

namespace chepiao::agency {
namespace {

template <typename Id>
constexpr auto number(Id id) {
  return std::to_underlying(id);
}

void put_event(wire::Event& out, task_accepted const& e) {
  auto& to = *out.mutable_task_accepted();
  auto const& wish = e.wish;
  to.set_task(number(e.task));
  to.set_user(number(wish.user));
  to.set_request(digest_text(wish.request));
  to.set_fingerprint(digest_text(wish.fingerprint));
  to.set_type(enum_to_wire<wire::TaskType>(wish.type));
  for (auto const& office : wish.target.offices) {
    to.add_offices(std::string{office.text()});
  }
  for (auto const terminal : wish.target.terminals) {
    to.add_terminals(number(terminal));
  }
  to.set_terminal_group(number(wish.target.group));
  to.set_for_each(wish.for_each);
  to.set_choose_by(enum_to_wire<wire::Strategy>(wish.choose_by));
  to.set_priority(wish.priority);
  to.set_share(wish.share);
  if (wish.pnr) {
    to.set_pnr(std::string{wish.pnr->text()});
  }
  to.set_fee(count(wish.fee));
  to.set_fare_most(count(wish.fare_most));
  to.set_deadline_ms(ms_of(wish.deadline));
  to.set_attempts_max(wish.attempts_max);
  to.set_part_of(number(e.part_of.value_or(task_id{})));
  to.set_parts(e.parts);
  to.set_is_charged_always(wish.is_charged_always);
  to.set_needs(static_cast<std::uint32_t>(wish.needs.to_ulong()));
}

void put_event(wire::Event& out, task_assigned const& e) {
  auto& to = *out.mutable_task_assigned();
  to.set_task(number(e.task));
  to.set_terminal(number(e.terminal));
  to.set_mode(enum_to_wire<wire::TaskMode>(e.mode));
  to.set_candidates(e.candidates);
  to.set_score(e.score);
  to.set_staff(number(e.staff));
}

void put_event(wire::Event& out, task_released const& e) {
  auto& to = *out.mutable_task_released();
  to.set_task(number(e.task));
  to.set_why(enum_to_wire<wire::ReleaseReason>(e.why));
  to.set_now(enum_to_wire<wire::TaskState>(e.now));
  to.set_retry_at_ms(ms_of(e.retry_at));
}

void put_event(wire::Event& out, task_taken const& e) {
  auto& to = *out.mutable_task_taken();
  to.set_task(number(e.task));
  to.set_terminal(number(e.terminal));
  to.set_lease(number(e.lease));
  to.set_mode(enum_to_wire<wire::TaskMode>(e.mode));
  to.set_lease_seconds(static_cast<std::uint32_t>(e.lasts.count()));
  to.set_is_simple(e.is_simple);
}

void put_event(wire::Event& out, task_ranked const& e) {
  auto& to = *out.mutable_task_ranked();
  to.set_task(number(e.task));
  to.set_priority(e.priority);
  to.set_staff(number(e.staff));
}

void put_event(wire::Event& out, cancel_asked const& e) {
  out.mutable_cancel_asked()->set_task(number(e.task));
}

void put_event(wire::Event& out, task_ended const& e) {
  auto& to = *out.mutable_task_ended();
  to.set_task(number(e.task));
  to.set_state(enum_to_wire<wire::TaskState>(e.state));
  to.set_terminal(number(e.terminal));
  if (e.pnr) {
    to.set_pnr(std::string{e.pnr->text()});
  }
  to.set_tickets(e.tickets);
  to.set_fee(count(e.fee));
  to.set_fare(count(e.fare));
  to.set_staff(number(e.staff));
  to.set_user(number(e.user));
  to.set_late_lease(number(e.late_lease.value_or(lease_id{})));
}

void put_event(wire::Event& out, late_result const& e) {
  auto& to = *out.mutable_late_result();
  to.set_task(number(e.task));
  to.set_terminal(number(e.terminal));
  to.set_lease(number(e.lease.value_or(lease_id{})));
  to.set_says(enum_to_wire<wire::Outcome>(e.says));
}

void put_event(wire::Event& out, terminal_put const& e) {
  auto& to = *out.mutable_terminal_put();
  to.set_terminal(number(e.terminal));
  to.set_office(std::string{e.terms.office.text()});
  to.set_terminal_group(number(e.terms.group));
  to.set_types(static_cast<std::uint32_t>(e.terms.types.to_ulong()));
  to.set_slots(e.terms.slots);
  to.set_queue_max(e.terms.queue_max);
  to.set_weight(e.terms.weight);
  to.set_mode(enum_to_wire<wire::TerminalMode>(e.terms.mode));
  to.set_is_simple(e.terms.is_simple);
  to.set_assigned_administrator(number(e.terms.assigned.administrator));
  to.set_assigned_user(number(e.terms.assigned.user));
  to.set_features(static_cast<std::uint32_t>(e.terms.features.to_ulong()));
}

void put_event(wire::Event& out, terminal_seen const& e) {
  auto& to = *out.mutable_terminal_seen();
  to.set_terminal(number(e.terminal));
  to.set_is_online(e.is_online);
}

void put_event(wire::Event& out, funds_changed const& e) {
  auto& to = *out.mutable_funds_changed();
  to.set_user(number(e.what.user));
  to.set_why(enum_to_wire<wire::FundsReason>(e.what.why));
  to.set_amount(count(e.what.amount));
  to.set_request(digest_text(e.what.request));
  to.set_staff(number(e.what.staff));
  to.set_task(number(e.what.task.value_or(task_id{})));
}

void put_event(wire::Event& out, credit_set const& e) {
  auto& to = *out.mutable_credit_set();
  to.set_user(number(e.what.user));
  to.set_limit(count(e.what.limit));
  to.set_staff(number(e.what.staff));
}

void put_event(wire::Event& out, tasks_forgotten const& e) {
  out.mutable_tasks_forgotten()->set_before_ms(ms_of(e.before));
}

}  // namespace

std::vector<std::byte> encode(std::span<record const> records) {
  auto batch = wire::Batch{};
  for (auto const& each : records) {
    auto& to = *batch.add_records();
    to.set_at_ms(ms_of(each.at));
    for (auto const& happened : each.events) {
      std::visit([&](auto const& e) { put_event(*to.add_events(), e); }, happened);
    }
  }
  auto out = std::vector<std::byte>(1 + batch.ByteSizeLong());
  out.front() = kFormatVersion;
  CHECK(batch.SerializeToArray(out.data() + 1, static_cast<int>(out.size() - 1)));
  return out;
}

}  // namespace chepiao::agency
