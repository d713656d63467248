#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/timetable/day_set.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "platform/base/transport_mode.h"

// The timetable: stations, services and what runs on which day with which coaches.
// Immutable once built; shared between threads as std::shared_ptr<timetable const>.

namespace chepiao {

// A position in WGS 84 degrees.
struct geo_point {
  double latitude = 0;
  double longitude = 0;
  friend bool operator==(geo_point const&, geo_point const&) = default;
};

inline constexpr auto kStationTextBytesMax = std::size_t{600};  // of an address or directions

struct station {
  std::string code;           // telecode or feed id, unique: "BJP"
  std::string name;           // "北京"
  std::string pinyin;         // "beijing"; for feeds without pinyin the lower-case name
  std::string initials;       // "bj"
  std::string city;           // "北京"; empty when unknown
  std::string zone;           // IANA name for display; empty: the operator's
  bool code_assumed = false;  // the code was made by the importer

  std::string name_en{};                   // "Beijing South"; empty when the feed has none
  std::vector<std::string> other_names{};  // translations and aliases, for searching only
  std::optional<geo_point> location{};
  // What a GTFS feed calls it and its platforms. These go before the codes of other stations.
  std::vector<std::string> stop_ids{};
  bool is_deleted = false;  // by a draft; the entry stays because ids are never reused
  std::map<std::string, std::string> platform_codes{};  // by stop id: what the signs say
  std::string address{};
  std::string directions{};                 // how to find it
  std::vector<std::string> former_codes{};  // which sold passes may still name
};

// A seat or berth within a coach type. Its place in the list is its seat_index within the class.
enum class seat_position : std::uint8_t {
  window,
  middle,
  aisle,
  lower_berth,
  middle_berth,
  upper_berth,
  other
};

struct seat {
  std::uint8_t coach = 0;   // index into formation::coaches
  std::uint8_t row = 0;     // from 1; a compartment or bay for berths
  std::uint8_t column = 0;  // from 0 across the coach, the aisle counted as nothing
  seat_position position{};
  std::string label;  // "12F"
};

struct coach {
  std::string number;     // as printed: "05"
  std::string type_name;  // "ZE"
};

struct class_seats {
  place_class_id place_class{};
  std::vector<seat> seats;  // in order of coach, row, column
};

// The coaches of a departure. Services share formations.
struct formation {
  std::string name;  // "CR400AF"
  std::vector<coach> coaches;
  std::vector<class_seats> classes;  // in order of place_class
  bool assumed = false;              // the feed named no coaches: chosen by the mapping file

  class_seats const* find(place_class_id) const;  // null: no such class
  std::size_t seat_count() const;
};

struct place_class {
  std::string code;  // "second": what the API calls it
  std::string name_zh;
  std::string name_en;
  std::uint8_t standing_percent = 0;  // of its seats, so many may stand; 0: nobody
};

constexpr std::int32_t kNoTime = -1;
constexpr std::int32_t kNoDistance = -1;

// One stop of a service.
struct call {
  station_id at{};
  std::int32_t arrives_s =
      kNoTime;  // seconds after the service day's start in the service's zone; may exceed 86400
  std::int32_t departs_s = kNoTime;
  std::int32_t distance_m = kNoDistance;  // from the first stop
  bool boards = true;                     // passengers may get on
  bool alights = true;                    // passengers may get off
  bool is_unplanned = false;              // a realtime feed added it, and may take it back
};

// The days on which a service runs: a weekly pattern in a range, plus and minus single days.
struct calendar {
  std::uint8_t weekdays = 0;  // bit 0 = Monday
  service_day from;
  service_day until;                 // inclusive
  std::vector<service_day> added;    // sorted
  std::vector<service_day> removed;  // sorted
  std::string name{};                // given in a draft, so that services can share it
  bool runs_on(service_day) const;
};

// Days on which a service runs another train than its usual one (lasting_keys.h).
struct borrowed_days {
  std::string lasting_key;
  day_set days;
};

struct service {
  service_id id{};
  std::string key;                   // unique; an import may give the same train a new one
  std::vector<std::string> numbers;  // of one physical run: {"D48", "D49"}; never empty
  std::string kind;                  // "G", "D", "K" ...; the feed's route name otherwise
  std::uint32_t formation = 0;       // index
  std::uint32_t days = 0;            // index of the calendar
  std::uint32_t zone = 0;            // index of the time zone the times are in
  std::vector<call> calls;
  bool number_assumed = false;  // the feed has no train numbers
  bool distance_usable = true;  // kilometres rise along the run
  // The route_id of a GTFS feed, which its fares refer to; empty in other formats and older data.
  std::string route{};
  std::vector<std::string> other_keys{};  // of the trips merged into it, for realtime feeds
  // By trip key: the feed's stop_sequence of each call, unless it counts from 1.
  std::map<std::string, std::vector<std::uint32_t>> stop_numbers{};
  std::optional<bool> direction{};  // the direction_id of a GTFS feed
  std::string headsign{};
  bool is_extra = false;  // a single departure that no timetable file has; imports keep it
  std::optional<transport_mode> mode{};  // only if it was stated; read it with mode_of()
  // The lasting ids of its line and carrier, which build_index() takes from its route. A service id
  // never passes to another line or carrier, so that past sales keep theirs.
  std::string line{};
  std::string carrier{};
  std::string
      line_name{};  // only if its edition has another name for the line than the last import
  std::string lasting_key{};  // read these two with lasting_key_of()
  std::vector<borrowed_days> borrowed{};
  bool is_own = false;            // the operator made it in a draft; imports keep it
  bool is_disputed = false;       // it stays for its tickets while an import waits, and is not sold
  bool keeps_clock_time = false;  // see timetable::service_start()

  std::uint16_t segments() const { return static_cast<std::uint16_t>(calls.size() - 1); }
};

// A line, under the route id that its source has for it now.
struct route_info {
  std::string id;
  std::string short_name{};
  std::string long_name{};
  std::int32_t type = 2;  // route_type
  std::string agency_id{};
  std::string agency_name{};
  std::string agency_url{};
  // These three last through renaming and new ids. build_index() fills in those that are empty.
  std::string line{};
  std::string carrier{};
  std::string kind{};  // of its GTFS services: the name that it had first

  std::string const& name() const {
    return !short_name.empty() ? short_name : !long_name.empty() ? long_name : id;
  }
};

// A company that runs lines.
struct carrier_info {
  std::string name;
  std::string url{};
  std::string source_name{};  // what the source calls it
};

// A service as its source has it, kept because the operator has changed or deleted it.
struct source_service {
  service run;  // its formation, days and zone are the next three, and not indices
  std::string formation;
  calendar days;
  std::string zone;
  std::optional<service_day> conflict_on{};  // when the source changed what the operator had
};

struct transfer_table;  // transfer_table.h

// Everything by value and index. Ids index the vectors; a service whose `calls` is empty was
// withdrawn by a later import and keeps only what withdrawn_service() leaves.
struct timetable {
  std::string name;  // shown to users: "Demo railway (sample data)"
  currency money;
  std::string operator_zone = "Asia/Shanghai";
  std::vector<std::string> zones;
  std::vector<place_class> place_classes;
  std::vector<formation> formations;
  std::vector<calendar> calendars;
  std::vector<station> stations;
  std::vector<service> services;
  std::shared_ptr<transfer_table const> transfers{};        // null when the feed has none
  std::string operator_url{};                               // the operator's website; may be empty
  std::map<std::string, route_info, std::less<>> routes{};  // by id; a service's may be missing
  std::map<std::string, carrier_info, std::less<>> carriers{};  // by lasting id
  std::map<service_id, source_service> edited_services{};
  std::string operator_country{};  // ISO 3166-1; empty unless the operator has chosen one

  service const* find(service_id) const;  // null when there is none or it was withdrawn
  station const* find(station_id) const;
  route_info const* route_of(service const&) const;  // null when nothing is known of its route
  std::optional<station_id> station_by_code(std::string_view) const;
  std::optional<place_class_id> class_by_code(std::string_view) const;
  formation const& formation_of(service const& s) const { return formations[s.formation]; }
  class_seats const* seats_of(service const&, place_class_id) const;  // null: no such class on it
  // The index of the formation with this name.
  std::optional<std::uint32_t> formation_called(std::string_view) const;

  // Does it run that day?
  bool runs(departure_id) const;
  // What the times of its calls are counted from: noon minus 12 h in the service's zone, as GTFS
  // defines. With `keeps_clock_time`, the moment that makes it leave at the written time of day.
  instant service_start(service const&, service_day) const;
  // When the departure leaves or reaches a stop. Requires that the call has that time (else the
  // other of the two is used).
  instant departs_at(service const&, service_day, stop_index) const;
  instant arrives_at(service const&, service_day, stop_index) const;
  // Offset from UTC to show a time at this station with.
  seconds utc_offset(station_id, instant) const;
  // When the departure goes on sale for who gets on at the stop: so many days before the day of
  // getting on, that day counted, at this time of the day in the operator's zone.
  instant goes_on_sale(
      service const&, service_day, stop_index from, int presale_days, seconds time_of_day) const;
  // Offset from UTC to show a time of the operator's with.
  seconds operator_offset(instant) const;
  // Today in the operator's zone.
  service_day today(instant now) const;
  // When the day begins there.
  instant day_start(service_day) const;
  // The calendar date at this station, which is what the date of a search means.
  service_day local_date(station_id, instant) const;
  // The calendar date at the stop when the departure leaves it.
  service_day local_date(service const&, service_day, stop_index from) const;

  // Fingerprint of what a sold seat depends on: the stations called at, in order, and the seats of
  // the formation. Other minutes, distances or days leave it as it is.
  std::uint64_t layout_hash(service const& s) const { return layout_hash(s, s.formation); }
  std::uint64_t layout_hash(service const&, std::uint32_t coaches) const;  // of another formation

  // Call once after filling the vectors: builds the look-up tables. CHECKs that indices are in
  // range.
  void build_index();

  struct index;  // look-up tables: station by code, services by station ...
  std::shared_ptr<index const> lookup;
};

}  // namespace chepiao
