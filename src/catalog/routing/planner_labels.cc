#include "catalog/routing/planner_labels.h"

#include <algorithm>

namespace chepiao {

planner_arrivals::planner_arrivals(planner_network const& network,
                                   std::vector<planner_label> const& labels,
                                   std::vector<std::uint8_t> const& wanted,
                                   std::vector<std::int32_t> const& departures,
                                   service_day date,
                                   known_delays const* delays)
    : network_{network},
      labels_{labels},
      date_{date},
      delays_{delays},
      begins_(network.onward.groups() + 1, 0),
      soonest_s_(network.onward.groups(), planner_network::kNever) {
  for (auto i = std::size_t{0}; i < labels.size(); ++i) {
    begins_[labels[i].station + 1] += wanted[i];
  }
  for (auto s = std::size_t{1}; s < begins_.size(); ++s) {
    begins_[s] += begins_[s - 1];
  }
  all_.resize(begins_.back());
  auto next = begins_;
  auto lasts_s = soonest_s_;  // the journey until it is at the station
  for (auto i = std::size_t{0}; i < labels.size(); ++i) {
    if (wanted[i] != 0) {
      auto const& l = labels[i];
      all_[next[l.station]++] = {l.arrives_s, l.rank, l.rank, static_cast<std::uint32_t>(i)};
      lasts_s[l.station] = std::min(lasts_s[l.station], l.arrives_s - departures[l.rank]);
      earliest_s_ = std::min(earliest_s_, l.arrives_s);
      latest_s_ = std::max(latest_s_, l.arrives_s);
      has_late_arrivals_ = has_late_arrivals_ || l.delay_s > 0;
    }
  }
  for (auto s = std::uint32_t{0}; s < lasts_s.size(); ++s) {
    auto const here = std::span{all_.data() + begins_[s], all_.data() + begins_[s + 1]};
    std::ranges::stable_sort(here, {}, &entry::arrives_s);
    for (auto i = std::size_t{1}; i < here.size(); ++i) {
      here[i].highest = std::max(here[i].rank, here[i - 1].highest);
    }
    if (!here.empty()) {
      for (auto const& way : network.onward.of(s)) {
        soonest_s_[way.station] = std::min(soonest_s_[way.station], lasts_s[s] + way.least_s);
      }
    }
  }
}

bool planner_arrivals::connects(planner_network::way const& way,
                                entry const& arrival,
                                train_stop departure,
                                std::int32_t departs_s,
                                bool leaves_early) const {
  auto const& label = labels_[arrival.label];
  auto const arrives =
      train_stop{.departure = {network_.runs[label.run].service, date_ + label.day},
                 .stop = stop_index{label.to}};
  auto const least = seconds{network_.least_s(way, arrives, departure)};
  auto const scheduled = seconds{departs_s - arrival.arrives_s};
  if (scheduled < least) {
    return false;
  }
  if ((label.delay_s == 0 && !leaves_early) || arrives.departure == departure.departure ||
      (way.has_links && stays_on_board(network_.schedule, arrives, departure))) {
    return true;
  }
  auto const expected = scheduled - seconds{label.delay_s} + delays_->departure_delay(departure);
  return expected >= least && !delays_->is_missed(scheduled, expected);
}

std::optional<planner_arrivals::found> planner_arrivals::best_for(train_stop departure,
                                                                  std::uint32_t station,
                                                                  std::int32_t departs_s,
                                                                  std::int32_t wait_max_s) const {
  auto best = std::optional<found>{};
  auto known_early = std::optional<bool>{};
  auto const leaves_early = [&] {
    if (!known_early) {
      known_early = delays_ != nullptr && delays_->early_departure(departure) < seconds{0};
    }
    return *known_early;
  };
  for (auto const& way : network_.inward.of(station)) {
    auto const here = at(way.station);
    auto const end = std::ranges::upper_bound(here, departs_s - way.least_s, {}, &entry::arrives_s);
    auto const always_connects = !way.depends_on_trains() && !has_late_arrivals_;
    for (auto i = end; i != here.begin();) {
      --i;
      if (i->arrives_s < departs_s - wait_max_s || (best && i->highest <= best->rank)) {
        break;
      }
      if ((!best || i->rank > best->rank) &&
          ((always_connects && !leaves_early()) ||
           connects(way, *i, departure, departs_s, leaves_early()))) {
        best = {.rank = i->rank, .label = i->label, .wait_s = departs_s - i->arrives_s};
      }
    }
  }
  return best;
}

}  // namespace chepiao
