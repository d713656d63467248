#include "catalog/import/gtfs_reimport.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

namespace chepiao {
namespace {

std::string ascii_part(std::string key) {
  std::erase_if(key, [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
  return key;
}

bool same_stops_and_times(std::vector<call> const& a, std::vector<call> const& b) {
  return std::ranges::equal(a, b, [](call const& x, call const& y) {
    return x.at == y.at && x.arrives_s == y.arrives_s && x.departs_s == y.departs_s;
  });
}

// Equal for all drafts that an earlier import may have merged.
auto merge_candidates_key(gtfs_draft const& draft) {
  auto const& first = draft.run.calls.front();
  return std::tuple{std::string_view{draft.family}, first.at, first.departs_s};
}

}  // namespace

void restore_garbled_keys(std::span<gtfs_draft> drafts, timetable const& previous) {
  auto garbled = std::multimap<std::string, std::string_view>{};
  auto intact = std::set<std::string_view>{};
  for (auto const& each : previous.services) {
    if (each.key.contains("\uFFFD")) {
      garbled.emplace(ascii_part(each.key), each.key);
    } else {
      intact.insert(each.key);
    }
  }
  if (garbled.empty()) {
    return;
  }
  auto claims = std::map<std::string, std::vector<gtfs_draft*>>{};
  for (auto& draft : drafts) {
    if (!intact.contains(draft.run.key)) {
      claims[ascii_part(draft.run.key)].push_back(&draft);
    }
  }
  for (auto const& [part, claimants] : claims) {
    if (claimants.size() == 1 && garbled.count(part) == 1) {
      claimants.front()->run.key = garbled.find(part)->second;
    }
  }
}

void keep_sold_departures(std::span<gtfs_draft> drafts,
                          timetable const& previous,
                          sold_departures const& sold) {
  if (sold.departures.empty()) {
    return;
  }
  auto by_key = std::map<std::string_view, gtfs_draft*>{};
  auto alike = std::map<decltype(merge_candidates_key(drafts.front())), std::vector<gtfs_draft*>>{};
  for (auto& draft : drafts) {
    by_key.emplace(draft.run.key, &draft);
    alike[merge_candidates_key(draft)].push_back(&draft);
  }
  for (auto const departure : sold.departures) {
    auto const* const before = previous.find(departure.service);
    auto const found = before == nullptr ? by_key.end() : by_key.find(before->key);
    if (found == by_key.end()) {
      continue;
    }
    auto& owner = *found->second;
    owner.sold_unchanged = same_stops_and_times(owner.run.calls, before->calls);
    if (owner.run.days.runs_on(departure.day)) {
      continue;
    }
    auto const& others = alike.at(merge_candidates_key(owner));
    auto const stands_in = [&](gtfs_draft const* other) {
      return other->run.days.runs_on(departure.day) &&
             same_stops_and_times(other->run.calls, owner.run.calls);
    };
    // One that merges with the owner anyway goes first.
    auto partner = std::ranges::find_if(others, [&](gtfs_draft const* other) {
      return other->run.group == owner.run.group && stands_in(other);
    });
    if (partner == others.end()) {
      partner = std::ranges::find_if(others, stands_in);
    }
    if (partner != others.end()) {
      auto& draft = **partner;
      draft.sold_unchanged = owner.sold_unchanged;
      draft.kept_merged = draft.kept_merged || draft.run.group != owner.run.group;
      draft.run.group = owner.run.group;
    }
  }
}

}  // namespace chepiao
