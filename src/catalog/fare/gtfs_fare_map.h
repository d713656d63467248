#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/passenger_type.h"

namespace chepiao {

// What GTFS does not say of a fare: its class, who it is for, whether it holds the way back. The
// format of docs/reference/gtfs.md, fare map.
struct gtfs_fare_map {
  struct entry {
    std::string id;  // pattern of timetable/name_pattern.h
    enum class use : std::uint8_t { sold, left_out } used{};
    std::string place_class;                  // code; empty: any
    std::optional<passenger_type> passenger;  // none: anybody
    std::string category{};                   // an own passenger type, instead of `passenger`
    mutable bool is_used = false;             // a look-up has found it
  };
  enum class direction : std::uint8_t { as_written, both_ways };
  direction mirror = direction::both_ways;
  std::vector<entry> fares;   // by fare_id or fare_product_id; the first that fits
  std::vector<entry> riders;  // by rider_category_id

  entry const* fare(std::string_view id) const;  // null: none fits
  entry const* rider(std::string_view id) const;

  // `own_types` are the codes of the operator's passenger types. A rider of such a name is that
  // type.
  static gtfs_fare_map built_in(std::span<std::string const> own_types = {});
  // Both throw unusable_feed "bad_fare_map" that says line and reason.
  static gtfs_fare_map parse(std::string_view text,
                             std::string name,
                             std::span<std::string const> own_types);
  static gtfs_fare_map load(std::filesystem::path const&);
};

}  // namespace chepiao
