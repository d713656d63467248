#pragma once

#include <algorithm>
#include <vector>

#include "catalog/timetable/search.h"
#include "catalog/timetable/timetable.h"
#include "sales/command/sale_limits.h"
#include "sales/inventory/availability.h"
#include "sales/offer/point_of_sale.h"
#include "sales/offer/sale_start.h"
#include "sales/quota/quota_policies.h"
#include "server/common/search_answers.h"

namespace chepiao::api {

// What an answer about departures is made from, and with that how long it stays true.
struct dated_answer {
  timetable const& schedule;
  sale_limits const& limits;
  availability const& seats;
  quota_policies const* quotas = nullptr;  // null: whoever comes first has what is free
  instant now{};

  // The answer without its body. Calls say(way, run, counts, opens) for each journey whose web
  // sales have not ended, counting its delay; `counts` are null where nobody ever held from the
  // departure, `opens` is when it goes on sale, nothing where it is.
  template <typename Say>
  search_answer over(std::vector<direct_journey> const& ways, Say say) const {
    auto const today = schedule.today(now);
    auto const start = sale_start{schedule, limits, now};
    auto answer = search_answer{.body = nullptr,
                                .from = schedule.day_start(today),
                                .until = schedule.day_start(today + 1),
                                .counts = {}};
    answer.counts.reserve(ways.size());
    for (auto const& way : ways) {
      auto const& run = *schedule.find(way.departure.service);
      auto const* const counts = seats.find(way.departure);
      auto const version = counts != nullptr ? counts->version() : 0;
      auto const ends = way.departs - sales_cut_off(limits, sales_channel::web);
      auto leaves = ends;
      if (auto const delay = announced_delay(seats, way); ends <= now || delay < seconds{0}) {
        answer.overdue.push_back({way, delay});
        leaves += delay;
        if (leaves <= now) {
          answer.from = std::max(answer.from, leaves);
          continue;
        }
        if (ends <= now) answer.from = std::max(answer.from, ends);
      }
      auto const opens = start(run, way.departure, way.from);
      answer.until = std::min(answer.until, std::min(leaves, opens.value_or(leaves)));
      if (quotas != nullptr && quotas->policy_for(way.departure) != nullptr) {
        answer.until = std::min(answer.until, now + kReleasesSeenAfter);
      }
      answer.counts.emplace_back(way.departure, version);
      say(way, run, counts, opens);
    }
    return answer;
  }

 private:
  static constexpr auto kReleasesSeenAfter = seconds{10};  // seats that a quota keeps are let go
                                                           // by the clock
};

}  // namespace chepiao::api
