#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/bundle/presets.h"
#include "catalog/bundle_import/import_bundle.h"
#include "cli/commands/activation_report.h"
#include "cli/commands/catalog_target.h"
#include "cli/commands/import_summary.h"
#include "cli/commands/progress_bar.h"
#include "cli/commands/schedule_time.h"
#include "planning/catalog_drafts/merged_import.h"
#include "planning/catalog_versions/import_report_json.h"
#include "planning/catalog_versions/selling_settings.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "server/settings/commands.h"
#include "server/settings/exit_code.h"
#include "server/storage/catalogue.h"

namespace chepiao::app {
namespace {

feed_format feed_format_of(import_arguments::format format) {
  switch (format) {
    case import_arguments::format::gtfs:
      return feed_format::gtfs;
    case import_arguments::format::cn:
      return feed_format::cn;
    case import_arguments::format::native:
      return feed_format::native;
  }
  std::unreachable();
}

import_request request_of(import_arguments const& arguments, catalog_target const& target) {
  return {.format = feed_format_of(arguments.feed),
          .source = arguments.source,
          .now = system_clock{}.now(),
          .mapping = arguments.mapping,
          .stations = arguments.stations,
          .rules = arguments.rules,
          .fare_map = arguments.fare_map,
          .encoding = arguments.encoding,
          .sold = target.sold(),
          .scratch = arguments.data / kScratchFolder,
          .station_map = arguments.station_map,
          .replaces_all = arguments.replaces_all,
          .preset = arguments.preset,
          .agencies = agency_choice(arguments.agencies),
          .discards_edits = arguments.discards_edits};
}

std::uint64_t count_departures(timetable const& schedule, service_day first, int days) {
  auto count = std::uint64_t{0};
  for (auto const& run : schedule.services) {
    for (auto day = first; day < first + days; day = day + 1) {
      count += schedule.runs({run.id, day}) ? 1U : 0U;
    }
  }
  return count;
}

imported_bundle read_feed(import_request const& request, stored_version const& base) {
  auto bar = progress_bar{};
  return merged_import(request, base.info.number == catalog_version{} ? nullptr : &base.content,
                       [&](int percent, std::string const& what) { bar.show(percent, what); });
}

// Empty unless a first import chose other rules than China Railway's by itself.
std::string notice_for(import_request const& request,
                       stored_version const& base,
                       catalog_preset const& preset) {
  auto const is_first = base.info.number == catalog_version{} || is_new_installation(base.content);
  return is_first && request.preset.empty() && is_neutral(preset) ? preset_notice(preset.code) : "";
}

int presale_days_of(catalog_bundle const& content) {
  auto limits = sale_limits{};
  auto changes = change_rules{};
  auto problems = std::vector<catalog_problem>{};  // the activation reports them
  selling_settings::of(read_preset(content.preset)).apply_to(limits, changes);
  selling_settings::parse(content.settings, problems).apply_to(limits, changes);
  return limits.presale_days;
}

}  // namespace

int import_feed(import_arguments const& arguments) {
  auto const& asked = arguments.activation;
  auto const target = open_catalog_target(arguments.data, when_missing::create);
  auto const request = request_of(arguments, *target);
  auto feed = read_feed(request, target->base());
  auto const& schedule = *feed.bundle.schedule;
  auto const& preset = read_preset(feed.bundle.preset);
  auto const notice = notice_for(request, target->base(), preset);
  // The importers do not know the operator's settings.
  auto const days = presale_days_of(feed.bundle);
  feed.report.departures = count_departures(schedule, schedule.today(request.now), days);
  auto const at = asked.at.empty() ? std::nullopt : parse_schedule_time(asked.at, schedule);
  if (!asked.at.empty() && (!at || *at <= request.now)) {
    fmt::print(
        stderr,
        "chepiao: --at takes a time in the future, as '2027-01-05 04:00' in {} or in RFC 3339 "
        "(--at 应为将来的时间)\n",
        schedule.operator_zone);
    return kBadUsage;
  }
  auto const guard = guard_for(risks_named(arguments.accept).value(), arguments.replaces_all);
  auto outcome =
      activate_as_asked(*target, feed.bundle, {.source = version_source::import}, asked, guard);
  if (is_refused(outcome, asked)) {
    // What the source lacks or misnames is often the cause.
    if (arguments.print == import_arguments::output::text) {
      fmt::print("{}", summary_text(feed.report, days));
      std::fflush(stdout);
    }
    return report_refusal(outcome, asked, arguments.print, "Nothing was imported.");
  }
  auto last_line = std::string{asked.is_dry_run ? "Dry run: nothing was imported.\n" : ""};
  if (at && !asked.is_dry_run) {
    auto const draft =
        target->schedule(request, {.at = *at,
                                   .comment = asked.comment,
                                   .on_conflict = conflict_policy_named(asked.on_conflict).value(),
                                   .accepted = guard.accepted});
    auto const when = to_rfc3339(*at, schedule.operator_offset(*at));
    outcome["scheduled"] = {{"draft", draft}, {"at", when}};
    last_line = fmt::format("Scheduled for {} as draft {}.\n", when, draft);
  }
  auto const findings = findings_csv(feed.report);
  system_io{}.write_atomic(arguments.data / "import-report.csv",
                           std::as_bytes(std::span{findings}));
  if (arguments.print == import_arguments::output::json) {
    auto summary = import_report_json(feed.report);
    summary.insert(outcome.begin(), outcome.end());
    summary["preset"] = preset.code;
    if (!notice.empty()) {
      summary["preset_notice"] = notice;
    }
    fmt::print("{}\n", boost::json::serialize(summary));
  } else {
    fmt::print("{}{}{}", summary_text(feed.report, days), outcome_text(outcome), last_line);
    if (!notice.empty()) {  // not on standard output, which scripts parse
      std::fflush(stdout);
      fmt::print(stderr, "{}\n", notice);
    }
  }
  return kDone;
}

}  // namespace chepiao::app
