#include "catalog/fare/gtfs_fare_map.h"

#include <algorithm>

#include "catalog/fare/fare_names.h"
#include "catalog/fare/whole_text.h"
#include "catalog/feed/catalog_toml.h"
#include "catalog/timetable/name_pattern.h"

namespace chepiao {
namespace {

// Reserved, free and business seats of Taiwan's high-speed line, which only their ids tell apart:
// there is no stock of free seats. Riders as most feeds call them.
constexpr auto kBuiltin = R"toml(
[[fare]]
id = "hsr-std-rsv-*"
class = "standard"
[[fare]]
id = "hsr-std-non-*"
use = "left_out"
[[fare]]
id = "hsr-bus-*"
class = "business"

[[rider]]
id = "*adult*"
type = "adult"
[[rider]]
id = "*child*"
type = "child"
[[rider]]
id = "*student*"
type = "student"
[[rider]]
id = "*disab*"
type = "disabled"
)toml";

gtfs_fare_map::entry read_entry(toml_reader const& e, std::span<std::string const> own_types) {
  e.allow_keys({"id", "use", "class", "type"});
  using use = gtfs_fare_map::entry::use;
  auto made = gtfs_fare_map::entry{
      .id = e.required_text("id"),
      .used = e.one_of<use>("use", {{"sold", use::sold}, {"left_out", use::left_out}}),
      .place_class = e.text("class"),
      .passenger = {}};
  if (e.has("type")) {
    made.passenger = passenger_by_name(e.text("type"));
    made.category = made.passenger ? "" : e.text("type");
    if (!made.passenger && std::ranges::count(own_types, made.category) == 0) {
      e.fail("type is adult, child, student or disabled, or one that passengers.csv defines");
    }
  }
  return made;
}

gtfs_fare_map read(std::string_view text,
                   std::string name,
                   std::span<std::string const> own_types) {
  auto const file = catalog_toml(std::move(name), "bad_fare_map");
  auto const table = file.parse(text);
  auto const whole = toml_reader{file, table, "file"};
  whole.allow_keys({"mirror", "fare", "rider"});
  using direction = gtfs_fare_map::direction;
  auto made = gtfs_fare_map{};
  made.mirror = whole.one_of<direction>(
      "mirror", {{"missing", direction::both_ways}, {"no", direction::as_written}});
  for (auto const& e : whole.subtables("fare")) {
    made.fares.push_back(read_entry(e, own_types));
  }
  for (auto const& e : whole.subtables("rider")) {
    made.riders.push_back(read_entry(e, own_types));
  }
  return made;
}

gtfs_fare_map::entry const* first_that_fits(std::vector<gtfs_fare_map::entry> const& entries,
                                            std::string_view id) {
  auto const found = std::ranges::find_if(
      entries, [&](gtfs_fare_map::entry const& e) { return fits_pattern(e.id, id); });
  if (found == entries.end()) {
    return nullptr;
  }
  found->is_used = true;
  return &*found;
}

}  // namespace

gtfs_fare_map::entry const* gtfs_fare_map::fare(std::string_view id) const {
  return first_that_fits(fares, id);
}

gtfs_fare_map::entry const* gtfs_fare_map::rider(std::string_view id) const {
  return first_that_fits(riders, id);
}

gtfs_fare_map gtfs_fare_map::built_in(std::span<std::string const> own_types) {
  auto made = read(kBuiltin, "the built-in fare map", {});
  for (auto const& code : own_types) {
    made.riders.insert(made.riders.begin(),
                       {.id = code, .place_class = {}, .passenger = {}, .category = code});
  }
  return made;
}

gtfs_fare_map gtfs_fare_map::parse(std::string_view text,
                                   std::string name,
                                   std::span<std::string const> own_types) {
  return read(text, std::move(name), own_types);
}

gtfs_fare_map gtfs_fare_map::load(std::filesystem::path const& file) {
  return read(whole_text(file, "bad_fare_map"), file.filename().string(), {});
}

}  // namespace chepiao
