#include <algorithm>
#include <utility>

#include "catalog/feed/feed_source.h"
#include "catalog/import/gtfs_currency.h"
#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"
#include "catalog/import/gtfs_runs.h"
#include "catalog/import/gtfs_selection.h"
#include "catalog/import/gtfs_stations.h"
#include "catalog/import/gtfs_transfers.h"
#include "catalog/import/import.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/formations.h"

namespace chepiao {
namespace {

void add_gtfs_routes(gtfs_feed const& feed, timetable_builder& builder) {
  for (auto const& route : feed.routes.all()) {
    auto const& agency = feed.agencies[route.agency];
    builder.add_route({route.id, route.short_name, route.long_name, route.type, agency.id,
                       agency.name, agency.url});
  }
}

// An outdated feed imports without a rejected row, and sells nothing.
void note_expiry(gtfs_feed const& feed, gtfs_input const& input, service_day today) {
  auto last = service_day{};
  for (auto const& trip : feed.trips.all()) {
    auto const& days = feed.services[trip.service];
    last = std::max({last, days.until, days.added.empty() ? last : days.added.back()});
  }
  if (last < today) {
    input.report().note(
        {input.file_of(input.has("calendar.txt") ? "calendar.txt" : "calendar_dates.txt"), 0,
         "feed_expired",
         last == service_day{} ? "no trip runs on any day"
                               : "no trip runs after " + to_text(last)});
  }
}

}  // namespace

imported import_gtfs(std::filesystem::path const& zip_or_folder,
                     timetable const* previous,
                     import_options const& given,
                     import_progress const& progress) {
  auto report = import_report{};
  auto input = gtfs_input{open_feed(zip_or_folder), report, progress, given.encoding};
  auto feed = read_gtfs(input);
  auto options = given;
  auto const chosen = choose_agencies(feed, options.agencies, input);
  auto decisions = settle_station_map(feed, previous, options, report);
  auto const& agency = feed.agencies[chosen.front()];
  // One operator goes by its name, many go by whoever put them together.
  auto const goes_by_agency = chosen.size() == 1 || feed.publisher.empty();

  auto builder =
      timetable_builder{previous, options.formations(options.mapping), merge_rule::days_of_one_run};
  auto const& zone = feed.agencies[0].zone;
  builder.set_name(goes_by_agency ? agency.name : feed.publisher);
  builder.set_url(goes_by_agency ? agency.url : feed.publisher_url);
  if (options.keeps_setup()) {
    builder.keep_setup();
    builder.set_name(previous->name);
    if (!previous->operator_url.empty()) {
      builder.set_url(previous->operator_url);
    }
  }
  add_gtfs_routes(feed, builder);
  builder.set_operator_zone(zone);
  builder.set_money(gtfs_currency(input, zone, previous, options));
  auto stations = add_gtfs_stations(feed, builder, input, options, previous);
  auto runs = gtfs_runs{feed, std::move(stations), builder, input, options, previous};
  runs.add_trips();
  auto schedule = builder.finish(report, options.today, options.presale_days);
  schedule.transfers = import_gtfs_transfers(input, feed, runs.added(), builder, schedule);
  input.count_the_rest();
  note_expiry(feed, input, options.today);
  report.stops = report.rows_read[input.file_of("stops.txt")];
  report.fares_assumed = true;
  auto agencies = std::vector<chosen_agency>{};
  for (auto const index : given.agencies.empty() ? std::span<std::uint32_t const>{} : chosen) {
    agencies.push_back({feed.agencies[index].id, feed.agencies[index].name});
  }
  if (progress) {
    progress(100, "done");
  }
  return {.schedule = std::move(schedule),
          .report = std::move(report),
          .heirs = builder.heirs(),
          .decisions = std::move(decisions),
          .agencies = std::move(agencies)};
}

}  // namespace chepiao
