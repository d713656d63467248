#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "agency/service/cloud.h"
#include "agency/service/exact_json.h"
#include "agency/service/office_choice.h"
#include "agency/service/outcome.h"
#include "agency/service/task_dates.h"
#include "agency/service/task_order.h"
#include "contract/agency_activity.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// Schedules, which submit a task at set times.

namespace chepiao::api::agencies {
namespace {

// In the order of the enum.
constexpr auto kMisfires = std::to_array<std::string_view>({"skip", "run_once", "run_all"});

contract::AgencySchedule schedule_json(request_context const& c, bureau::schedule_row const& row) {
  return {.schedule_id = std::to_string(row.what.id),
          .name = row.what.name,
          .times = row.what.times,
          .zone = row.what.zone,
          .when_late = enum_entry(kMisfires, row.what.when_late),
          .on = row.what.is_on,
          .task = cloud::result_in(row.what.order),
          .next_at = time_json(c, row.next_at),
          .last_at = time_json(c, row.last_at),
          .last_task_id = id_json(row.last_task),
          .last_refusal = row.last_refusal,
          .last_missed = row.was_missed()};
}

result<bureau::schedule_row> schedule_in(request_context const& c,
                                         std::optional<std::uint64_t> id) {
  for (auto& each : c.agencies->tasks.schedules().list(c.caller)) {
    if (each.what.id == id) {
      return std::move(each);
    }
  }
  return refuse(refusal_code::not_found);
}

result<contract::AgencySchedule> save_schedule(request_context const& c,
                                               contract::AgencyScheduleWish const& body,
                                               std::uint64_t id) {
  auto next = bureau::schedule{.id = id, .user = c.caller};
  next.name = body.name;
  next.times = body.times;
  next.zone = body.zone.value_or(next.zone);
  next.when_late =
      TRY(parsed_if(body.when_late, enum_parser<bureau::misfire>(kMisfires), "when_late"))
          .value_or(next.when_late);
  next.is_on = body.on.value_or(true);
  next.order = cloud::member_text(c.request.body, "task");
  // Checked now, so that nobody learns at night that it is wrong.
  auto const order = TRY(cloud::read_order(body.task, next.order));
  auto const choice =
      TRY(cloud::choose_offices(*c.agencies, *c.agencies->back.now(), c.caller, order));
  if (choice.parameters.pnr && choice.offices.empty()) {
    return refuse(refusal_code::not_allowed, "office");
  }
  if (next.is_on) {  // one whose date has passed can still be switched off
    TRY(cloud::check_dates(choice.parameters, c.schedule, c.time.now()));
  }
  auto const saved = TRY(await_result<std::uint64_t>(
      [&](auto done) { c.agencies->tasks.schedules().put(std::move(next), std::move(done)); }));
  return schedule_json(c, TRY(schedule_in(c, saved)));
}

result<contract::AgencySchedules> list_schedules(request_context const& c) {
  return contract::AgencySchedules{
      .schedules = rows_json(c, c.agencies->tasks.schedules().list(c.caller), schedule_json)};
}

result<contract::AgencySchedule> add_schedule(request_context const& c,
                                              contract::AgencyScheduleWish const& body) {
  return save_schedule(c, body, 0);
}

result<contract::AgencySchedule> change_schedule(
    request_context const& c, result<contract::AgencyScheduleWish> const& input) {
  auto const known = TRY(schedule_in(c, number_in(c.path())));
  return save_schedule(c, TRY(input), known.what.id);
}

result<void> drop_schedule(request_context const& c) {
  auto const id = number_in(c.path());
  if (!id) return refuse(refusal_code::not_found);
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.schedules().drop(c.caller, *id, std::move(done)); });
}

}  // namespace

void add_schedule_endpoints(endpoint_table& table) {
  add_scoped<op::listSchedules>(table, list_schedules);
  add_scoped<op::addSchedule>(table, add_schedule);
  add_scoped<op::changeSchedule>(table, change_schedule);
  add_scoped<op::dropSchedule>(table, drop_schedule);
}

}  // namespace chepiao::api::agencies
