#include "test/agency/dispatch/random_commands.h"

#include <algorithm>

#include <fmt/format.h>

namespace chepiao::test {

using namespace agency;

command random_commands::next(agency_desk const& desk) {
  switch (below(20)) {
    case 0:
      return terminal();
    case 1:
      return of_staff();
    case 2:
      return of_money();
    case 3:
      return cancel_task{some_task()};
    case 4:
    case 5:
    case 6:
    case 7:
    case 8:
      return wish(desk.now);
    case 9:
    case 10:
    case 11:
    case 12:
    case 13:
      return take_tasks{some_terminal(), static_cast<std::uint8_t>(below(4))};
    case 14:
      return pass_time{};
    default:
      return report();
  }
}

void random_commands::hear(reply const& answer, command const& asked) {
  if (auto const* const accepted = std::get_if<accepted_task>(&answer)) {
    tasks_ = std::max(tasks_, std::to_underlying(accepted->task));
  }
  if (auto const* const taken = std::get_if<taken_tasks>(&answer)) {
    for (auto const& each : taken->tasks) {
      leases_.push_back({std::get<take_tasks>(asked).terminal, each});
    }
  }
}

accept_task random_commands::wish(instant now) {
  auto out = accept_task{.user = account_id{1 + below(6)}};
  out.request = request_number(1 + below(20'000));
  out.fingerprint = request_number(below(40) == 0 ? 2 : 1);
  out.type = static_cast<task_type>(below(kTaskTypes));
  for (auto const* const office : {"BJP001", "SHH001", "GZQ002"}) {
    if (one_in(2)) {
      out.target.offices.push_back(office_called(office));
    }
  }
  for (auto left = one_in(4) ? 1 + below(3) : 0; left > 0; --left) {
    out.target.terminals.push_back(some_terminal());
  }
  out.target.group = terminal_group{static_cast<std::uint32_t>(one_in(5) ? below(3) : 0)};
  out.for_each = one_in(10);
  out.choose_by = static_cast<strategy>(below(3));
  out.priority = static_cast<std::uint8_t>(1 + below(5));
  out.share = static_cast<std::uint8_t>(1 + below(4));
  out.fee = fine_units{static_cast<std::int64_t>(below(3) * 1'234)};
  out.is_charged_always = one_in(4);
  out.needs = one_in(8) ? below(4) : 0;
  if (holds_fare(out.type)) {
    out.fare_most = fine_units{5'530'000};
    // Now and then another one wants the tickets of the same booking.
    out.pnr = locator::parse(fmt::format("KQ{:04}", below(200)));
  }
  out.deadline = one_in(3) ? now + seconds{below(300)} : instant{};
  out.attempts_max = static_cast<std::uint8_t>(1 + below(4));
  return out;
}

command random_commands::report() {
  auto said = report_task{.terminal = some_terminal(), .task = some_task()};
  if (!leases_.empty() && !one_in(20)) {
    // Mostly one of the latest.
    auto const back = std::min<std::uint64_t>(leases_.size(), 1 + below(one_in(8) ? 1'000 : 8));
    auto const& held = leases_[leases_.size() - back];
    said.terminal = held.terminal;
    said.task = held.task.task;
    said.lease = held.task.lease;
  }
  said.says = static_cast<report_task::outcome>(one_in(2) ? 0 : below(5));
  said.fare = fine_units{static_cast<std::int64_t>(below(6'000'000))};
  return said;
}

command random_commands::of_staff() {
  constexpr auto kStaff = account_id{99};
  switch (below(3)) {
    case 0:
      return move_task{some_task(), some_terminal(), kStaff};
    case 1:
      return rank_task{some_task(), static_cast<std::uint8_t>(1 + below(5)), kStaff};
    default:
      return settle_task{some_task(), static_cast<settle_task::verdict>(below(3)),
                         fine_units{static_cast<std::int64_t>(below(6'000'000))}, kStaff};
  }
}

command random_commands::of_money() {
  auto const user = account_id{1 + below(6)};
  if (one_in(5)) {
    return set_credit{user, fine_units{static_cast<std::int64_t>(below(10'000))}, account_id{99}};
  }
  return change_funds{
      .user = user,
      .why = static_cast<change_funds::reason>(below(4)),
      .amount = fine_units{static_cast<std::int64_t>(below(30'000'000)) - 5'000'000},
      .request = request_number(below(5'000)),
      .staff = account_id{99}};
}

put_terminal random_commands::terminal() {
  auto out = put_terminal{.terminal = some_terminal()};
  out.terms.office = office_called(one_in(2) ? "BJP001" : one_in(2) ? "SHH001" : "GZQ002");
  out.terms.group = terminal_group{static_cast<std::uint32_t>(below(3))};
  out.terms.types = one_in(3) ? below(512) : 255;
  out.terms.features = one_in(3) ? below(4) : 3;
  out.terms.slots = static_cast<std::uint8_t>(1 + below(3));
  out.terms.queue_max = static_cast<std::uint8_t>(1 + below(4));
  out.terms.weight = static_cast<std::uint8_t>(1 + below(30));
  out.terms.mode = static_cast<terminal_mode>(one_in(4) ? below(3) : 0);
  if (one_in(5)) {
    out.terms.assigned = {.administrator = account_id{below(4)}, .user = account_id{below(4)}};
  }
  return out;
}

task_id random_commands::some_task() {
  return task_id{tasks_ - std::min(tasks_ - 1, below(one_in(10) ? 1'000 : 30))};
}

terminal_id random_commands::some_terminal() {
  return terminal_id{static_cast<std::uint32_t>(1 + below(9))};
}

}  // namespace chepiao::test
