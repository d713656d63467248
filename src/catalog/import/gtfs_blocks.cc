#include "catalog/import/gtfs_blocks.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "catalog/timetable/calendar_math.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// A block says only that one vehicle runs the trips. After a longer break it has usually been
// emptied, and the passenger has time for an ordinary change.
constexpr auto kLayoverMaxS = std::int32_t{3'600};
// Bounds time and memory for blocks with thousands of simultaneous trips. A unit is about one
// comparison or one byte.
constexpr auto kBlockWorkMax = std::int64_t{500'000'000};
constexpr auto kBlockStepCost = std::int64_t{10};
constexpr auto kBlockEntryCost = std::int64_t{100};

class block_linker {
 public:
  block_linker(gtfs_trip_index const& index,
               gtfs_linked_trips const& stated,
               gtfs_input const& input)
      : index_{index}, stated_{stated}, report_{input.report()}, file_{input.file_of("trips.txt")} {
    for (auto const& link : stated.links) {
      if (link.from_stop == run(link.from).last_stop()) {
        stated_from_.emplace(link.from, &link);
      }
      if (link.to_stop == stop_index{0}) {
        stated_to_.emplace(link.to, &link);
      }
    }
  }

  std::vector<through_link> link_all() && {
    for (auto& [name, block] : blocks()) {
      std::ranges::stable_sort(
          block, {}, [this](std::uint32_t i) { return std::pair{departs_s(i), arrives_s(i)}; });
      for (auto i = std::size_t{0}; i < block.size(); ++i) {
        link_successors(block[i], std::span{block}.subspan(i + 1));
        if (work_ > kBlockWorkMax) {
          note(block[i], "blocks_too_large",
               fmt::format("too many trips run at once in block {}; it and the blocks after it "
                           "are not followed further",
                           name));
          return std::move(links_);
        }
      }
    }
    return std::move(links_);
  }

 private:
  gtfs_trip_index::run const& run(std::uint32_t i) const { return index_.runs()[i]; }
  std::int32_t departs_s(std::uint32_t i) const { return run(i).departs_s(stop_index{0}); }
  std::int32_t arrives_s(std::uint32_t i) const { return run(i).arrives_s(run(i).last_stop()); }

  void note(std::uint32_t trip, std::string_view reason, std::string detail) {
    report_.note({file_, run(trip).row->line, std::string{reason}, std::move(detail)});
  }

  std::map<std::string_view, std::vector<std::uint32_t>> blocks() {
    auto out = std::map<std::string_view, std::vector<std::uint32_t>>{};
    for (auto i = std::uint32_t{0}; i < index_.runs().size(); ++i) {
      auto const& each = run(i);
      if (each.row->block.empty()) {
        continue;
      }
      if (!each.source->from_frequency) {
        out[each.row->block].push_back(i);
      } else if (index_.run_of(each.source->trip) == i) {
        note(i, "through_frequency_trip",
             fmt::format("trip {} is in frequencies.txt, so block {} does not say which of its "
                         "departures continue",
                         each.row->id, each.row->block));
      }
    }
    return out;
  }

  bool share_a_day(std::uint32_t days, std::uint32_t other) {
    auto const [known, is_new] = shared_days_.try_emplace({days, other});
    if (is_new) {
      auto const& a = index_.calendars()[days];
      auto const& b = index_.calendars()[other];
      known->second = have_common_day(a, b);
      work_ += kBlockEntryCost + std::ssize(a.added) + std::ssize(a.removed) + std::ssize(b.added) +
               std::ssize(b.removed);
    }
    return known->second;
  }

  // On each day, the successor is the first later trip that runs.
  void link_successors(std::uint32_t from, std::span<std::uint32_t const> later) {
    auto const own_days = run(from).trip.days;
    auto taken = std::set<std::uint32_t>{};  // calendars of the trips in between
    for (auto const to : later) {
      work_ += kBlockStepCost;
      if (departs_s(to) > arrives_s(from) + kLayoverMaxS || work_ > kBlockWorkMax) {
        return;
      }
      auto const days = run(to).trip.days;
      if (taken.contains(days) || !share_a_day(own_days, days)) {
        continue;
      }
      link_pair({.from = from, .to = to, .from_stop = run(from).last_stop()}, taken);
      if (days == own_days) {
        return;
      }
      taken.insert(days);
    }
  }

  void link_pair(through_link link, std::set<std::uint32_t> const& taken) {
    auto const& from = run(link.from);
    auto const& to = run(link.to);
    if (stated_.separated.contains({link.from, link.to})) {
      return;
    }
    link.unless.assign(taken.begin(), taken.end());
    auto const is_open = yield_to_stated(link);
    work_ += kBlockEntryCost + 4 * std::ssize(link.unless);
    if (!is_open) {
      return;
    }
    if (departs_s(link.to) < arrives_s(link.from)) {
      note(link.to, "block_overlap",
           fmt::format("trip {} leaves before trip {} of the same block {} arrives", to.row->id,
                       from.row->id, to.row->block));
    } else if (from.calls.back().at != to.calls.front().at) {
      return;  // the vehicle runs empty in between
    } else if (!is_bookable(index_, link)) {
      note(link.to, "through_not_bookable",
           fmt::format("nobody may leave trip {} or board trip {} where block {} joins them",
                       from.row->id, to.row->id, to.row->block));
    } else {
      links_.push_back(std::move(link));
    }
  }

  // Takes out the days on which transfers.txt links either trip. False when that leaves none.
  bool yield_to_stated(through_link& link) const {
    auto is_open = true;
    auto const yield = [&](auto const& stated, std::uint32_t trip, auto partner) {
      auto const [begin, end] = stated.equal_range(trip);
      for (auto each = begin; each != end; ++each) {
        auto const days = run(each->second->*partner).trip.days;
        link.unless.push_back(days);
        is_open = is_open && !each->second->next_day && days != run(link.from).trip.days &&
                  days != run(link.to).trip.days;
      }
    };
    yield(stated_from_, link.from, &through_link::to);
    yield(stated_to_, link.to, &through_link::from);
    return is_open;
  }

  gtfs_trip_index const& index_;
  gtfs_linked_trips const& stated_;
  import_report& report_;
  std::string file_;
  std::multimap<std::uint32_t, through_link const*> stated_from_;  // at a trip's last stop
  std::multimap<std::uint32_t, through_link const*> stated_to_;    // at its first
  std::map<std::pair<std::uint32_t, std::uint32_t>, bool> shared_days_;
  std::vector<through_link> links_;
  std::int64_t work_ = 0;
};

}  // namespace

bool is_bookable(gtfs_trip_index const& index, through_link const& link) {
  return index.runs()[link.from].calls[position(link.from_stop)].alights &&
         index.runs()[link.to].calls[position(link.to_stop)].boards;
}

std::vector<through_link> links_of_blocks(gtfs_trip_index const& index,
                                          gtfs_linked_trips const& stated,
                                          gtfs_input const& input) {
  return block_linker{index, stated, input}.link_all();
}

}  // namespace chepiao
