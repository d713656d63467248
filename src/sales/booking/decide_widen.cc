#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "catalog/timetable/search.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/check_wish.h"
#include "sales/booking/decide.h"

namespace chepiao {
namespace {

std::vector<passenger_ref> people_of(waiting_row const& row) {
  auto out = std::vector<passenger_ref>{};
  for (auto const& who : row.passengers) {
    out.push_back({who.passenger, who.document, who.type});
  }
  return out;
}

// What of a wish an added train must have, too.
struct wanted_journey {
  station_id from{};
  station_id to{};
  service_day boards_on;
  place_class_id place_class{};
  bool standing = false;
  friend auto operator<=>(wanted_journey const&, wanted_journey const&) = default;
};

// In the order of the wishes, each once; none of a train that is not in the timetable any more.
std::vector<wanted_journey> journeys_of(timetable const& schedule, waiting_row const& row) {
  auto out = std::vector<wanted_journey>{};
  auto seen = std::set<wanted_journey>{};
  for (auto const& wish : row.wishes) {
    auto const* const train = schedule.find(wish.departure.service);
    if (train == nullptr || std::to_underlying(wish.to) >= train->calls.size()) {
      continue;
    }
    auto const one =
        wanted_journey{.from = train->calls[std::to_underlying(wish.from)].at,
                       .to = train->calls[std::to_underlying(wish.to)].at,
                       .boards_on = schedule.local_date(*train, wish.departure.day, wish.from),
                       .place_class = wish.place_class,
                       .standing = wish.standing};
    if (seen.insert(one).second) {
      out.push_back(one);
    }
  }
  return out;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, widen_waitlist const&, instant now) {
  auto const& schedule = s.rules.schedule;
  auto const slot = b.waitlist().to_widen(schedule.services.size());
  if (!slot) {
    return outcome{};
  }
  auto const& row = *b.waitlist().find(*slot);
  auto out = order_widened{.order = b.order(*slot).id,
                           .known = static_cast<std::uint32_t>(schedule.services.size()),
                           .wishes = {}};
  auto const people = people_of(row);
  auto const until = waiting_limit{.before = row.added->before, .moment = row.added->moment};
  auto const wishes_max = static_cast<std::size_t>(s.rules.limits.waitlist.wishes_per_request_max);
  for (auto const& wanted : journeys_of(schedule, row)) {
    for (auto const& way :
         direct_journeys(schedule, {wanted.from}, {wanted.to}, wanted.boards_on)) {
      if (std::to_underlying(way.departure.service) < row.added->known ||
          row.wishes.size() + out.wishes.size() >= wishes_max) {
        continue;
      }
      auto checked = check_wish(b, s,
                                {.departure = way.departure,
                                 .from = way.from,
                                 .to = way.to,
                                 .place_class = wanted.place_class,
                                 .standing = wanted.standing},
                                people, until, now, {});
      if (checked && price_of_party(checked->wish) <= row.deposit) {
        out.wishes.push_back(std::move(checked->wish));
      }
    }
  }
  return outcome{.events = {std::move(out)}, .answer = {}};
}

}  // namespace chepiao
