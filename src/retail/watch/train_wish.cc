#include "retail/watch/train_wish.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace chepiao {
namespace {

std::size_t rank_in(std::vector<std::string> const& liked, std::vector<std::string> const& names) {
  for (auto i = std::size_t{0}; i < liked.size(); ++i) {
    if (std::ranges::find(names, liked[i]) != names.end()) {
      return i;
    }
  }
  return liked.size();
}

bool is_named_in(std::vector<std::string> const& list, service const& run) {
  return rank_in(list, run.numbers) < list.size();
}

}  // namespace

bool train_wish::may_be(service const& run) const {
  return (wish.services.empty() || is_named_in(wish.services, run)) &&
         !is_named_in(wish.not_services, run);
}

bool train_wish::leaves_in_time(service const& run, departure_id id, stop_index from) const {
  auto const departs = schedule.departs_at(run, id.day, from);
  auto const local = departs + schedule.utc_offset(run.calls[std::to_underlying(from)].at, departs);
  auto const minute =
      std::chrono::floor<std::chrono::minutes>(local - std::chrono::floor<std::chrono::days>(local))
          .count();
  return minute >= wish.leaves_from_minute && minute <= wish.leaves_until_minute;
}

std::size_t train_wish::rank_of(service const& run) const {
  return rank_in(wish.services, run.numbers);
}

std::vector<train_wish::liked_class> train_wish::classes_of(service const& run) const {
  auto out = std::vector<liked_class>{};
  for (auto const& seats : schedule.formation_of(run).classes) {
    auto const& code = schedule.place_classes[std::to_underlying(seats.place_class)].code;
    auto const rank =
        static_cast<std::size_t>(std::ranges::find(wish.classes, code) - wish.classes.begin());
    if (rank < wish.classes.size()) {
      out.push_back({.rank = rank, .place_class = seats.place_class});
    }
  }
  return out;
}

}  // namespace chepiao
