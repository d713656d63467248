#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/formations.h"
#include "catalog/timetable/service_heirs.h"
#include "catalog/timetable/service_matching.h"
#include "catalog/timetable/station_matching.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"

namespace chepiao {

// What two drafts with equal calls are.
enum class merge_rule : std::uint8_t {
  none,
  numbers_of_one_run,  // equal calls on equal days: one train under several numbers
  days_of_one_run,     // equal calls, one `group`, no common day: one train whose days were listed
                       // apart
};

// One train number (a trip of a GTFS feed) as an importer read it.
struct run_draft {
  std::string key;                        // unique in the feed
  std::string number;                     // "G1"
  std::vector<std::string> more_numbers;  // of the same run, where the feed says so
  std::string kind;                       // "G"; the route's name in other feeds
  std::string rule_kind;  // what formation rules see as the kind ("bus"); empty: kind
  std::string group;  // for days_of_one_run: only drafts of one group are merged (number or route)
  std::string
      formation;  // a name of the catalog; empty: its rules choose, and it counts as assumed
  std::uint32_t zone = 0;  // from timetable_builder::zone
  calendar days;
  std::vector<call> calls;
  bool number_assumed = false;
  bool distance_usable = true;
  std::string route{};                    // as service::route; merged drafts take that of the first
  std::vector<std::string> other_keys{};  // as service::other_keys
  bool formation_assumed = false;         // although it is named
  bool number_from_id = false;            // as in unmatched_service
  bool kind_assumed = false;              // it is the route's name, because the source has no kinds
  bool distances_assumed = false;         // they were estimated from positions
  std::map<std::string, std::vector<std::uint32_t>> stop_numbers{};  // these as in service
  std::optional<bool> direction{};
  std::string headsign{};
  bool is_extra = false;
  std::optional<transport_mode> mode{};
};

// Whose code a recognised station has.
enum class station_codes : std::uint8_t {
  of_source,   // the operator wrote the source, and means its codes
  of_catalog,  // a feed's ids may change with each edition, so they are only stop_ids
};

// Makes a timetable for all importers. Keeps the ids of the previous one: a class with the same
// code, and the stations and services that are recognised, get their old id; what is gone keeps an
// entry; no id is used again.
class timetable_builder {
 public:
  static constexpr std::int32_t kLatestTimeS = 14 * 86'400;
  static constexpr std::size_t kCallsMax = 1'000;

  // `previous` may be null; it must outlive the builder.
  timetable_builder(timetable const* previous, formation_catalog, merge_rule);

  // Where the source is silent or assumes something, what the previous timetable says stays: the
  // operator's country, the details of stations, and the formations, kinds and distances of
  // services. Call it first.
  void keep_setup();

  void set_name(std::string);
  void set_url(std::string);
  void set_country(std::string);
  void set_money(currency);
  void set_operator_zone(std::string const&);  // throws unusable_feed "unknown_zone"
  // The index of a time zone. Throws unusable_feed "unknown_zone".
  std::uint32_t zone(std::string const& iana_name);
  static bool zone_known(std::string const& iana_name);

  // Adds or, when the code was added before, replaces. Fields left empty are filled in: pinyin with
  // the lower-case name, initials with the first letters of its words.
  station_id add_station(station);
  // Adds all stations of a source, and returns their ids. Throws what match_stations throws.
  std::vector<station_id> add_stations(std::vector<unmatched_station>,
                                       station_codes,
                                       station_map const&,
                                       import_report&);
  void add_route(route_info);
  std::optional<station_id> find_station(std::string_view code) const;  // added in this import
  // Gives a class its names; classes of the catalog need no adding. Throws unusable_feed
  // "too_many_classes".
  place_class_id add_class(place_class);

  // Defines a named calendar. It comes before those of the runs that share its name.
  void add_calendar(calendar);

  // Why the draft cannot be used, as a stable reason code, or nothing when it was taken:
  // "duplicate_key", "too_few_calls", "too_many_calls", "time_missing" (a call with neither time),
  // "time_range", "time_goes_back", "unknown_formation".
  [[nodiscard]] std::optional<std::string_view> add_run(run_draft);

  // Merges, numbers and indexes. Sets services, runs, stops (= stations added; an importer that
  // counts rows sets it afterwards), stop_times, departures and formations_assumed of the report.
  // Throws unusable_feed "nothing_usable" when no draft was taken. Call once.
  timetable finish(import_report&, service_day today, int presale_days);
  // The service that the draft with this key became part of; nothing when no such draft was taken.
  // Requires that finish() was called.
  std::optional<service_id> service_of(std::string_view draft_key) const;
  // The departures that another service runs now. Likewise.
  service_heirs const& heirs() const { return heirs_; }

 private:
  struct merged_run {
    std::vector<std::uint32_t> drafts;  // by key
    calendar days;
    service const* old = nullptr;  // the running service that it was recognised as
    std::string formation{};
    bool formation_assumed = false;
  };

  std::string unused_code(std::string const& wanted) const;
  void set_code(station_id, std::string code);
  void release_ids(std::span<unmatched_station const>,
                   std::span<station_match const>,
                   station_codes);

  std::vector<merged_run> merge() const;
  bool can_join(merged_run const&, run_draft const&) const;
  unmatched_service service_from(merged_run const&, service_day today);
  void assign_ids(std::span<merged_run>,
                  std::span<unmatched_service>,
                  import_report&,
                  service_day today);
  void hand_over_days(std::span<merged_run>, std::span<unmatched_service>, service_day today);
  void assign_lines(std::span<merged_run const>, std::span<unmatched_service>);
  void choose_formations(std::span<merged_run>) const;
  void add_classes_of(std::span<std::string const> formations);
  void add_formations(std::span<merged_run const>, std::span<unmatched_service>);
  void keep_kinds(std::span<merged_run const>, std::span<unmatched_service>) const;
  void keep_distances(std::span<merged_run const>, std::span<unmatched_service>) const;
  void rename_withdrawn_keys();
  std::uint32_t formation_index(std::string const& name, bool assumed);
  std::uint32_t calendar_index(calendar const&);

  timetable const* previous_;
  formation_catalog catalog_;
  merge_rule rule_;
  bool keeps_setup_ = false;
  service_heirs heirs_;
  std::set<service_id> confirmed_numbers_;  // previous services whose number the source still has
  timetable made_;
  std::vector<run_draft> drafts_;
  std::map<std::string, station_id, std::less<>>
      station_ids_;  // with those of the previous timetable
  std::vector<bool> station_added_;
  std::map<std::string, place_class_id, std::less<>> class_ids_;
  std::set<std::string> classes_added_;
  std::map<std::string, std::uint32_t, std::less<>> draft_keys_;
  std::vector<service_id> draft_services_;  // by draft, once finished
  std::map<std::string, std::uint32_t> formation_indices_;
  std::map<std::string, std::uint32_t> calendar_indices_;
  std::map<std::string, std::uint32_t> zone_indices_;
};

// Kilometres are known at every call and never fall.
bool distances_usable(std::vector<call> const&);

}  // namespace chepiao
