#include "agency/host/pnr_retention.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace chepiao::host {
namespace {

constexpr auto kKeptDays = 30;
constexpr auto kBatch = std::size_t{500};

service_day last_day_of(pnr const& saved, order_store& orders, timetable const& schedule) {
  auto last = saved.last_day;
  auto const booking = orders.find_booking(saved.order).value_or(stored_booking{});
  for (auto const& order : booking.orders) {
    for (auto const& route : order.routes) {
      last = std::max(last, schedule.today(route.current().to.at));
    }
  }
  return last;
}

}  // namespace

void delete_travelled_pnrs(pnr_records& records,
                           order_store& orders,
                           timetable const& schedule,
                           instant now) {
  auto const before = schedule.today(now) + -kKeptDays;
  for (auto batch = records.travelled(before, 0, kBatch); !batch.empty();
       batch = records.travelled(before, batch.back().number, kBatch)) {
    auto ended = std::vector<std::int64_t>{};
    auto postponed = std::vector<std::pair<std::int64_t, service_day>>{};
    for (auto const& each : batch) {
      if (auto const last = last_day_of(each, orders, schedule); last < before) {
        ended.push_back(each.number);
      } else {
        postponed.emplace_back(each.number, last);
      }
    }
    records.expire(ended, postponed);
  }
}

}  // namespace chepiao::host
