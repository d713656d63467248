#include "sales/availability/place_counts.h"

#include <algorithm>
#include <utility>

#include "sales/inventory/relay.h"
#include "sales/offer/free_seats.h"

namespace chepiao {
namespace {

constexpr auto kPartsMax = std::size_t{3};

int standing_percent(timetable const& schedule, place_class_id id) {
  auto const n = std::size_t{std::to_underlying(id)};
  return n < schedule.place_classes.size() ? schedule.place_classes[n].standing_percent : 0;
}

}  // namespace

std::uint16_t place_counts::available(service const& run,
                                      class_seats const& of,
                                      stop_index from,
                                      stop_index to) const {
  auto const free = free_seats(counts, of, from, to);
  if (policy == nullptr || free == 0 ||
      (counts != nullptr && counts->segments() != run.segments())) {
    return free;
  }
  auto request = sale;
  request.stops = {from, to};
  auto const admitted =
      counts != nullptr
          ? policy->admitted(counts_view{*counts, of.place_class}, of.place_class, request)
          : policy->admitted(
                untouched_view{run.segments(), static_cast<std::uint16_t>(of.seats.size())},
                of.place_class, request);
  return std::min(free, admitted);
}

std::uint16_t place_counts::standing(class_seats const& of, stop_index from, stop_index to) const {
  return counts != nullptr
             ? counts->standing(of.place_class, from, to).value_or(0)
             : standing_cap(limits, of.seats.size(), standing_percent(schedule, of.place_class));
}

bool place_counts::lets_stand(class_seats const& of) const {
  return standing_percent(schedule, of.place_class) > 0;
}

std::size_t place_counts::relay_parts(service const& run,
                                      class_seats const& of,
                                      stop_index from,
                                      stop_index to) const {
  auto const is_cut = counts != nullptr && free_seats(counts, of, from, to) == 0 &&
                      std::to_underlying(to) < run.calls.size() &&
                      run.segments() == counts->segments();
  if (!is_cut) {
    return 0;
  }
  return relay_split(counts_view{*counts, of.place_class}, {from, to},
                     {.people = 1, .parts_max = kPartsMax})
      .size();
}

}  // namespace chepiao
