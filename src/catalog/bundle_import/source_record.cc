#include "catalog/bundle_import/source_record.h"

#include <algorithm>

#include <boost/json.hpp>

namespace chepiao {

std::string_view name_of(feed_format format) {
  return format == feed_format::gtfs ? "gtfs" : format == feed_format::cn ? "cn" : "native";
}

std::optional<feed_format> feed_format_named(std::string_view name) {
  for (auto const format : {feed_format::gtfs, feed_format::cn, feed_format::native}) {
    if (name_of(format) == name) {
      return format;
    }
  }
  return std::nullopt;
}

std::optional<service_day> source_record::add_edition(service_day first,
                                                      service_day last,
                                                      service_day today) {
  // Publishers let editions overlap by a few days.
  constexpr auto kOverlapDaysMax = 7;
  std::erase_if(edition_starts, [&](service_day start) {
    return start <= today || (start >= first && last - start >= kOverlapDaysMax);
  });
  auto const later = edition_starts.upper_bound(first);
  auto const out =
      later != edition_starts.end() ? std::optional{std::max(*later, last + 1)} : std::nullopt;
  if (first > today) edition_starts.insert(first);
  return out;
}

source_record source_record::parse(std::string_view text) {
  if (text.empty()) {
    return {};
  }
  auto const in = boost::json::parse(text);
  auto const member = [](boost::json::value const& of, std::string_view name) {
    return std::string{of.at(name).as_string()};
  };
  auto out = source_record{.format = feed_format_named(member(in, "format")),
                           .encoding = member(in, "encoding"),
                           .fare_map = member(in, "fare_map")};
  for (auto const& row : in.at("agencies").as_array()) {
    out.agencies.push_back({member(row, "id"), member(row, "name")});
  }
  for (auto const& row : in.at("station_map").as_array()) {
    out.station_map[member(row, "id")] = {member(row, "name"), member(row, "station")};
  }
  for (auto const& day : in.at("edition_starts").as_array()) {
    out.edition_starts.insert(parse_service_day(day.as_string()).value());
  }
  return out;
}

std::string source_record::text() const {
  auto rows = boost::json::array{};
  for (auto const& [id, row] : station_map) {
    rows.emplace_back(
        boost::json::object{{"id", id}, {"name", row.name}, {"station", row.station}});
  }
  auto chosen = boost::json::array{};
  for (auto const& [id, name] : agencies) {
    chosen.emplace_back(boost::json::object{{"id", id}, {"name", name}});
  }
  auto starts = boost::json::array{};
  for (auto const day : edition_starts) {
    starts.emplace_back(to_text(day));
  }
  return boost::json::serialize(boost::json::object{{"format", format ? name_of(*format) : ""},
                                                    {"encoding", encoding},
                                                    {"fare_map", fare_map},
                                                    {"station_map", std::move(rows)},
                                                    {"agencies", std::move(chosen)},
                                                    {"edition_starts", std::move(starts)}});
}

}  // namespace chepiao
