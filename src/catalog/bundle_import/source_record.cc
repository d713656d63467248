#include "catalog/bundle_import/source_record.h"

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
  return boost::json::serialize(boost::json::object{{"format", format ? name_of(*format) : ""},
                                                    {"encoding", encoding},
                                                    {"fare_map", fare_map},
                                                    {"station_map", std::move(rows)},
                                                    {"agencies", std::move(chosen)}});
}

}  // namespace chepiao
