#include "back_office/departure_board/unopened_departures.h"

#include <algorithm>
#include <map>
#include <utility>

#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {

unopened_departures::unopened_departures(sql::connection& reporting,
                                         timetable const& schedule,
                                         std::vector<service_id> const* only,
                                         std::optional<service_day> after)
    : schedule_{schedule},
      opened_{reporting.prepare("SELECT service FROM departures WHERE day = ?")} {
  auto starts = std::map<std::int64_t, service_day>{};
  if (after) {
    starts[-1] = *after + 1;
  } else {
    for (auto row = reporting.prepare("SELECT service, since FROM service_starts"); row.step();) {
      starts[row.integer(0)] = schedule.today(value_at<instant>(row, 1));
    }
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
    if (seats > 0) services_.push_back({{each.id, seats * each.segments()}, since});
  }
}

std::optional<service_day> unopened_departures::first_day() const {
  if (services_.empty()) return std::nullopt;
  return std::ranges::min(services_, {}, &counted_service::since).since;
}

std::vector<departure_capacity> unopened_departures::on(service_day day) {
  auto running = std::vector<departure_capacity>{};
  for (auto const& [capacity, since] : services_) {
    if (since <= day && schedule_.runs({capacity.service, day})) running.push_back(capacity);
  }
  return among(day, std::move(running));
}

std::vector<departure_capacity> unopened_departures::among(
    service_day day, std::vector<departure_capacity> departures) {
  if (departures.empty()) return departures;
  auto is_opened =
      std::vector<bool>(std::size_t{std::to_underlying(departures.back().service)} + 1);
  auto const reset = reset_after{opened_};
  for (fill(opened_, day.days); opened_.step();) {
    auto const index = value_at<std::size_t>(opened_, 0);
    if (index < is_opened.size()) is_opened[index] = true;
  }
  std::erase_if(departures, [&](departure_capacity const& each) -> bool {
    return is_opened[std::to_underlying(each.service)];
  });
  return departures;
}

}  // namespace chepiao
