// The builder's part in giving the stations of a source their ids and codes.

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/builder.h"
#include "catalog/timetable/display_name.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

// Fills in what a source does not say about a station that the catalog has.
class station_completer {
 public:
  // In the operator's own tables an empty cell is meant, unless its whole column is empty.
  station_completer(std::span<unmatched_station const> all, station_codes codes) {
    for (auto const& each : codes == station_codes::of_source ? all : all.first(0)) {
      auto const& s = each.place;
      has_.name_en |= !s.name_en.empty();
      has_.pinyin |= !s.pinyin.empty();
      has_.city |= !s.city.empty();
      has_.other_names |= !s.other_names.empty();
      has_.location |= s.location.has_value();
      has_.stop_ids |= !s.stop_ids.empty();
      has_.address |= !s.address.empty();
      has_.directions |= !s.directions.empty();
    }
    has_.stop_ids |= codes == station_codes::of_catalog;
  }

  void operator()(station& s, station const& old) const {
    auto const keep = [&](bool is_stated, auto field) {
      if ((!is_stated || s.code_assumed) && s.*field == station{}.*field) {
        s.*field = old.*field;
      }
    };
    keep(has_.city, &station::city);
    keep(has_.address, &station::address);
    keep(has_.directions, &station::directions);
    keep(has_.location, &station::location);
    keep(has_.stop_ids, &station::stop_ids);
    keep(has_.stop_ids, &station::platform_codes);
    if (display_name(s.name) == old.name) {
      keep(has_.name_en, &station::name_en);
      keep(has_.other_names, &station::other_names);
      keep(has_.pinyin || !s.pinyin.empty(), &station::initials);
      keep(has_.pinyin, &station::pinyin);
    }
  }

 private:
  struct {
    bool name_en = false;
    bool pinyin = false;
    bool city = false;
    bool other_names = false;
    bool location = false;
    bool stop_ids = false;
    bool address = false;
    bool directions = false;
  } has_;
};

void add_stop_id(station& s, std::string const& id) {
  auto const at = std::ranges::lower_bound(s.stop_ids, id);
  if (id != s.code && (at == s.stop_ids.end() || *at != id)) {
    s.stop_ids.insert(at, id);
  }
}

void keep_former_codes(station& s, station const& old) {
  constexpr auto kFormerCodesMax = std::size_t{8};
  s.former_codes = old.former_codes;
  s.former_codes.insert(s.former_codes.begin(), old.code);
  std::erase(s.former_codes, s.code);
  s.former_codes.resize(std::min(s.former_codes.size(), kFormerCodesMax));
}

void note_matches(std::span<unmatched_station const> stations,
                  std::span<station_match const> matches,
                  timetable const& previous,
                  import_report& report) {
  auto recognised = std::size_t{0};
  for (auto i = std::size_t{0}; i < stations.size(); ++i) {
    auto const& place = stations[i].place;
    if (auto const same = matches[i].same) {
      recognised += previous.find(*same)->code != place.code ? 1U : 0U;
    } else if (auto const doubtful = matches[i].doubtful) {
      report.note({"", 0, "station_doubtful",
                   fmt::format("{} ({}) is taken as a new station, although it may be {} ({})",
                               place.name, place.code, previous.find(*doubtful)->name,
                               previous.find(*doubtful)->code)});
    }
  }
  if (recognised > 0) {
    report.note({"", 0, "stations_recognised",
                 fmt::format("{} stations have another id and keep their tickets", recognised)});
  }
}

}  // namespace

std::string timetable_builder::unused_code(std::string const& wanted) const {
  return unused_id(wanted, [this](std::string const& code) { return station_ids_.contains(code); });
}

void timetable_builder::set_code(station_id id, std::string code) {
  auto& s = made_.stations[position(id)];
  station_ids_.erase(s.code);
  station_ids_[code] = id;
  s.code = std::move(code);
}

// An id means what the newest source says, so stations of earlier ones give it up.
void timetable_builder::release_ids(std::span<unmatched_station const> stations,
                                    std::span<station_match const> matches,
                                    station_codes codes) {
  auto ids = std::set<std::string_view>{};
  for (auto i = std::size_t{0}; i < stations.size(); ++i) {
    auto const& place = stations[i].place;
    ids.insert(place.code);
    ids.insert(place.stop_ids.begin(), place.stop_ids.end());
    auto const holder = station_ids_.find(place.code);
    if (codes == station_codes::of_source && holder != station_ids_.end() &&
        holder->second != matches[i].same && !(place.code_assumed && matches[i].same)) {
      set_code(holder->second, unused_code(place.code));
    }
  }
  for (auto& s : made_.stations) {
    std::erase_if(s.stop_ids, [&](std::string const& id) { return ids.contains(id); });
  }
}

std::vector<station_id> timetable_builder::add_stations(std::vector<unmatched_station> stations,
                                                        station_codes codes,
                                                        station_map const& decisions,
                                                        import_report& report) {
  for (auto const& [id, code] : decisions) {
    auto const has_id = [&wanted = id](auto const& each) { return each.place.code == wanted; };
    // A GTFS feed has the ids of platforms too, and is checked by its importer.
    if (codes == station_codes::of_source && std::ranges::none_of(stations, has_id)) {
      note_unused_station_row(id, report);
    }
  }
  auto matches = std::vector<station_match>(stations.size());
  if (previous_ != nullptr) {
    matches = match_stations(stations, *previous_, decisions);
    note_matches(stations, matches, *previous_, report);
    release_ids(stations, matches, codes);
  }
  auto claims = std::map<station_id, std::size_t>{};
  for (auto const& match : matches) {
    if (match.same) {
      ++claims[*match.same];
    }
  }
  auto const complete = station_completer{stations, codes};
  auto out = std::vector<station_id>{};
  for (auto i = std::size_t{0}; i < stations.size(); ++i) {
    auto s = std::move(stations[i].place);
    auto const source_id = s.code;
    auto const same = matches[i].same;
    if (same && claims[*same] > 1) {
      // None of several stops speaks for their station.
      auto whole = made_.stations[position(*same)];
      if (!station_added_[position(*same)]) {
        whole.stop_ids.clear();
        whole.platform_codes.clear();
      }
      whole.is_deleted = false;
      std::ranges::for_each(s.stop_ids, [&](auto const& id) { add_stop_id(whole, id); });
      s.platform_codes.merge(whole.platform_codes);
      whole.platform_codes = std::move(s.platform_codes);
      s = std::move(whole);
    } else if (same) {
      if (keeps_setup_) {
        complete(s, *previous_->find(*same));
      }
      if (codes == station_codes::of_source && !s.code_assumed) {
        set_code(*same, s.code);
      } else {
        s.code = made_.stations[position(*same)].code;
        s.code_assumed = made_.stations[position(*same)].code_assumed;
      }
      keep_former_codes(s, *previous_->find(*same));
    } else {
      s.code = unused_code(s.code);
    }
    if (codes == station_codes::of_catalog) {
      add_stop_id(s, source_id);
    }
    out.push_back(add_station(std::move(s)));
  }
  return out;
}

}  // namespace chepiao
