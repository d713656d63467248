#include "catalog/fare/gtfs_fares.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <span>
#include <string_view>
#include <tuple>

#include <fmt/format.h>

#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/fare/gtfs_fare_upgrade.h"
#include "catalog/feed/feed_source.h"
#include "catalog/feed/finding_text.h"

namespace chepiao {
namespace {

// import_gtfs has counted the rows of the fare files.
bool has_rows(gtfs_input const& input, std::string_view table) {
  auto const& counted = input.report().rows_read;
  auto const found = counted.find(input.file_of(table));
  return found != counted.end() && found->second > 0;
}

// Rows in another currency are no fault of the table: gtfs_currency has kept the older one.
std::uint64_t faulty_rows(import_report const& report) {
  auto const foreign = report.reasons.find("foreign_currency");
  return report.rejected - (foreign == report.reasons.end() ? 0 : foreign->second);
}

void require_prices(gtfs_input const& input, std::string_view rules, std::string_view prices) {
  if (has_rows(input, rules) && !has_rows(input, prices)) {
    throw unusable_feed{
        "unreadable_fares",
        fmt::format("{} has no prices: {}", input.file_of(rules),
                    input.has(prices) ? input.file_of(prices) + " has no rows that can be read"
                                      : input.missing_file(prices).what())};
  }
}

[[noreturn]] void refuse_fares(std::span<import_report::finding const> findings) {
  constexpr auto kShownMax = std::size_t{10};
  auto message = std::string{"the feed has fares, and none can be used"};
  auto shown = std::set<std::string_view>{};
  for (auto const& finding : findings) {
    if (shown.size() < kShownMax && shown.insert(finding.reason).second) {
      message += "\n  " + finding_text(finding) + remedy_lines(finding.reason, "    ");
    }
  }
  throw unusable_feed{"unreadable_fares", message};
}

// The specification's fares have a direction, so a mirrored one yields to every written one.
void mirror_gtfs_fares(tariff& made, gtfs_input const& input) {
  auto const written = made.areas.fares.size();
  mirror_prices(made);
  auto const mirrored = std::span{made.areas.fares}.subspan(written);
  for (auto& fare : mirrored) {
    fare.priority = -1;
  }
  if (!mirrored.empty()) {
    input.report().note(
        {input.file_of("fare_rules.txt"), 0, "fares_mirrored",
         fmt::format("{} rules have no reverse and also price the way back, where no other does",
                     mirrored.size())});
  }
}

void note_routes_without_fare(area_tables const& made, gtfs_fare_job const& job) {
  auto networks = std::set<std::int32_t>{};
  for (auto const& fare : made.fares) {
    networks.insert(fare.network);
  }
  if (networks.contains(kAnyArea)) {
    return;
  }
  auto listed = std::set<std::string_view>{};
  auto priced = std::set<std::string_view>{};
  for (auto i = std::size_t{0}; i < made.networks.size(); ++i) {
    listed.insert(made.networks[i].begin(), made.networks[i].end());
    if (networks.contains(static_cast<std::int32_t>(i))) {
      priced.insert(made.networks[i].begin(), made.networks[i].end());
    }
  }
  auto served = std::set<std::string_view>{};
  for (auto const& each : job.schedule.services) {
    served.insert(each.route);
  }
  for (auto const& route : job.known.feed.routes.all()) {
    auto const has_fare = priced.contains(route.id) ||
                          (networks.contains(kUnlistedArea) && !listed.contains(route.id));
    if (served.contains(route.id) && !has_fare) {
      job.input.report().note(
          {job.input.file_of("routes.txt"), route.line, "route_without_fare",
           fmt::format("no fare applies to route {}, so it cannot be booked", route.id)});
    }
  }
}

// Such fares are mostly for different passengers or classes, which only their ids tell.
void note_competing_fares(gtfs_fare_job const& job, std::string_view table) {
  auto const& fares = job.made.fares;
  auto const ride = [&](std::size_t i) {
    auto const& f = fares[i];
    return std::tie(f.from, f.to, f.network, f.departs, f.arrives, f.place_class, f.passenger,
                    f.category, f.priority, f.through);
  };
  auto order = std::vector<std::size_t>(job.fare_ids.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {},
                    [&](std::size_t i) { return std::tuple{ride(i), fares[i].amount, i}; });
  auto named = std::set<std::pair<std::string_view, std::string_view>>{};
  for (auto cheapest = order.begin(), each = cheapest; each != order.end(); ++each) {
    cheapest = ride(*each) == ride(*cheapest) ? cheapest : each;
    auto const& wins = job.fare_ids[*cheapest];
    auto const& loses = job.fare_ids[*each];
    if (fares[*each].amount != fares[*cheapest].amount && named.emplace(wins, loses).second) {
      job.input.report().note(
          {job.input.file_of(table), 0, "competing_fares",
           fmt::format(
               "fares {} and {} are for the same ride and passengers; the lower, {}, is charged",
               loses, wins, wins)});
    }
  }
}

}  // namespace

std::optional<tariff> gtfs_fares(std::filesystem::path const& zip_or_folder,
                                 timetable const& schedule,
                                 gtfs_fare_map const& map,
                                 import_report& report,
                                 std::string const& encoding) {
  auto input = gtfs_input{open_feed(zip_or_folder), report, {}, encoding};
  auto const has_v2 = input.has("fare_leg_rules.txt") && input.has("fare_products.txt");
  auto const has_v1 = input.has("fare_attributes.txt");
  auto const faulty_before = faulty_rows(report);
  auto const listed_before = report.findings.size();
  auto made = tariff{};
  made.version = kGtfsTariffVersion;
  if (has_v1 || has_v2) {
    auto silent = import_report{};
    auto timetable_files = gtfs_input{open_feed(zip_or_folder), silent, {}, encoding};
    auto const known = read_fare_references(timetable_files, schedule);
    auto fare_ids = std::vector<std::string>{};
    auto const job = gtfs_fare_job{input, schedule, map, known, made.areas, fare_ids};
    if (has_v2) {
      read_fares_v2(job);
      note_competing_fares(job, "fare_leg_rules.txt");
    }
    if (made.areas.fares.empty() && has_v1) {
      made.areas = {};
      read_fares_v1(job);
      note_competing_fares(job, "fare_rules.txt");
      if (map.mirror == gtfs_fare_map::direction::both_ways) {
        mirror_gtfs_fares(made, input);
      }
    }
    if (!made.areas.fares.empty()) {
      note_routes_without_fare(made.areas, job);
      made.build_index();
      return made;
    }
  }
  require_prices(input, "fare_rules.txt", "fare_attributes.txt");
  require_prices(input, "fare_leg_rules.txt", "fare_products.txt");
  if (faulty_rows(report) > faulty_before) {
    refuse_fares(std::span{report.findings}.subspan(listed_before));
  }
  if (has_rows(input, "fare_products.txt") && !has_rows(input, "fare_leg_rules.txt")) {
    report.note({input.file_of("fare_products.txt"), 0, "file_not_used",
                 "its products apply to no journey without rows in fare_leg_rules.txt"});
  }
  return std::nullopt;
}

}  // namespace chepiao
