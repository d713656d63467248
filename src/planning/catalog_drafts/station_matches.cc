#include "planning/catalog_drafts/station_matches.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kMatchedNamesMax = std::size_t{200};
constexpr auto kMatchesPerNameMax = std::size_t{10};

// Printed timetables pad short Chinese names with spaces, and people add 站.
std::string comparable_station_name(std::string_view name) {
  auto out = folded(half_width(name));
  std::erase(out, ' ');
  constexpr auto kSuffix = std::string_view{"站"};
  if (out.size() > kSuffix.size() && out.ends_with(kSuffix)) {
    out.resize(out.size() - kSuffix.size());
  }
  return out;
}

struct station_candidates {
  std::string_view name;
  int rank = 0;  // of `stations`; a higher one is better
  boost::json::array stations{};

  void offer(int offered, std::string const& code, boost::json::object const& station) {
    if (offered > rank) {
      rank = offered;
      stations.clear();
    }
    auto const is_listed = !stations.empty() && stations.back().at("code").as_string() == code;
    if (offered == rank && !is_listed && stations.size() < kMatchesPerNameMax) {
      stations.emplace_back(boost::json::object{
          {"code", code}, {"name", station.at("name")}, {"city", station.at("city")}});
    }
  }
};

}  // namespace

draft_result<boost::json::array> station_matches(draft_view const& view, std::string_view names) {
  auto all = std::vector<station_candidates>{};
  auto by_name = std::multimap<std::string, std::size_t>{};
  while (!names.empty()) {
    if (all.size() == kMatchedNamesMax) {
      return reject_field("names", "names must have at most 200 lines", "names 不能超过 200 行");
    }
    auto const line = names.substr(0, names.find('\n'));
    by_name.emplace(comparable_station_name(line), all.size());
    all.push_back({.name = line});
    names.remove_prefix(std::min(line.size() + 1, names.size()));
  }
  auto const& stations = collection_named("stations");
  for (auto const& key : view.keys(stations, {})) {
    auto const station = view.find(stations, key).value();
    auto const offer = [&](std::string const& text, int rank, int exact_rank) {
      auto [at, end] = by_name.equal_range(comparable_station_name(text));
      for (; at != end && !text.empty(); ++at) {
        auto& wanted = all[at->second];
        wanted.offer(wanted.name == text ? exact_rank : rank, key[0], station);
      }
    };
    offer(key[0], 3, 6);
    offer(text_in(station, "name"), 4, 5);
    offer(text_in(station, "name_en"), 2, 2);
    for (auto const& other : texts_in(station, "other_names")) {
      offer(other, 2, 2);
    }
    offer(text_in(station, "pinyin"), 1, 1);
  }
  auto out = boost::json::array{};
  for (auto& each : all) {
    out.emplace_back(boost::json::object{{"name", repaired_utf8(each.name)},
                                         {"stations", std::move(each.stations)}});
  }
  return out;
}

}  // namespace chepiao
