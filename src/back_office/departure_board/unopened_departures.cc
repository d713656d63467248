#include "back_office/departure_board/unopened_departures.h"

#include <algorithm>
#include <map>
#include <utility>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {

unopened_departures::unopened_departures(sql::connection& reporting,
                                         timetable const& schedule,
                                         std::vector<service_id> const* only)
    : schedule_{schedule},
      opened_{reporting.prepare("SELECT service FROM departures WHERE day = ?")} {
  auto starts = std::map<std::int64_t, service_day>{};
  for (auto row = reporting.prepare("SELECT service, since FROM service_starts"); row.step();) {
    starts[row.integer(0)] = schedule.today(value_at<instant>(row, 1));
  }
  if (starts.empty()) return;
  for (auto const& each : schedule.services) {
    if (each.calls.empty() || (only != nullptr && !std::ranges::binary_search(*only, each.id)))
      continue;
    auto seats = std::int64_t{0};
    for (auto const& of_class : schedule.formation_of(each).classes) {
      seats += std::ssize(of_class.seats);
    }
    auto const own = starts.find(std::to_underlying(each.id));
    auto const since = own != starts.end() ? own->second : starts.at(-1);
    if (seats > 0) services_.push_back({each.id, seats * each.segments(), since});
  }
}

std::vector<unopened_departures::capacity> unopened_departures::on(service_day day) {
  auto is_opened = std::vector<bool>(schedule_.services.size());
  auto const reset = reset_after{opened_};
  for (fill(opened_, day.days); opened_.step();) {
    auto const index = value_at<std::size_t>(opened_, 0);
    if (index < is_opened.size()) is_opened[index] = true;
  }
  auto out = services_;
  std::erase_if(out, [&](capacity const& each) {
    return day < each.since || is_opened[std::to_underlying(each.service)] ||
           !schedule_.runs({each.service, day});
  });
  return out;
}

}  // namespace chepiao
