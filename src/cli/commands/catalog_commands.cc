#include "cli/commands/catalog_commands.h"

#include <array>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/export/gtfs_export.h"
#include "catalog/export/native_export.h"
#include "cli/commands/activation_report.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "planning/catalog_versions/refusals.h"
#include "planning/catalog_versions/succession.h"
#include "planning/catalog_versions/version_store.h"
#include "platform/base/clock.h"
#include "platform/base/enum_table.h"
#include "platform/text/amount_text.h"
#include "server/control/catalog_control.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

version_store store_in(io& files, std::filesystem::path const& folder) {
  if (!is_directory(folder)) {
    throw std::runtime_error{"there is no folder " + folder.string()};
  }
  return {files, folder};
}

// 0 is the newest.
stored_version read_version(std::filesystem::path const& folder, std::uint32_t number) {
  auto files = system_io{};
  auto const store = store_in(files, folder);
  auto found = store.load(number == 0 ? store.current() : catalog_version{number});
  if (!found) {
    throw catalog_refused{refusal_code::unknown_version};
  }
  return *std::move(found);
}

std::string source_text(version_origin const& origin) {
  return origin.source == version_source::rollback
             ? fmt::format("rollback to {}", std::to_underlying(origin.restores))
             : std::string{name_of(origin.source)};
}

std::string item_details(changed_item const& item,
                         bool is_product,
                         currency before,
                         currency after) {
  if (is_product || (!item.amount_before && !item.amount_after)) {
    return fmt::format("{}", fmt::join(item.fields, ", "));
  }
  return fmt::format("{}{}{}", item.amount_before ? amount_text(*item.amount_before, before) : "",
                     item.amount_before && item.amount_after ? " -> " : "",
                     item.amount_after ? amount_text(*item.amount_after, after) : "");
}

void print_difference(catalog_difference const& d, currency before, currency after) {
  constexpr auto kSigns = std::array{'+', '-', '~'};
  if (d.empty()) {
    fmt::print("No difference.\n");
  }
  if (!d.network.empty()) {
    fmt::print("Network: {}\n", fmt::join(d.network, ", "));
  }
  for (auto const& [title, items] :
       {std::pair{"Stations", &d.stations}, std::pair{"Services", &d.services},
        std::pair{"Formations", &d.formations}, std::pair{"Fares", &d.fares},
        std::pair{"Rules", &d.rules}, std::pair{"Products", &d.products},
        std::pair{"Discounts", &d.discounts}, std::pair{"Passenger types", &d.passenger_types}}) {
    if (!items->empty()) {
      fmt::print("{}: {} added, {} removed, {} changed\n", title, items->added, items->removed,
                 items->changed);
    }
    for (auto const& each : items->listed) {
      // Stations keep the names that the operator's files have.
      auto const is_product = items != &d.stations && items != &d.fares && !each.name_en.empty();
      auto const details = item_details(each, is_product, before, after);
      fmt::print("  {} {}{}{}\n", enum_entry(kSigns, each.change),
                 is_product ? each.name_en : each.name, details.empty() ? "" : ": ", details);
    }
  }
  if (!d.texts.empty()) {
    fmt::print("Texts: {}\n", fmt::join(d.texts, ", "));
  }
}

}  // namespace

int list_catalog_versions(catalog_arguments const& a) {
  auto files = system_io{};
  auto const kept = store_in(files, a.data).list();
  if (a.print == import_arguments::output::json) {
    auto versions = boost::json::array{};
    for (auto const& each : kept) {
      versions.push_back(version_json(each, kept.front().number));
    }
    fmt::print("{}\n",
               boost::json::serialize(boost::json::object{{"versions", std::move(versions)}}));
    return kDone;
  }
  if (kept.empty()) {
    fmt::print("There is no catalog version yet.\n");
  }
  for (auto const& each : kept) {
    auto const line =
        fmt::format("{}{:>5}  {}  {:<16}{}", each.number == kept.front().number ? '*' : ' ',
                    std::to_underlying(each.number), to_rfc3339(each.created_at, seconds{0}),
                    source_text(each.origin), each.origin.comment);
    fmt::print("{}\n", line.substr(0, line.find_last_not_of(' ') + 1));
  }
  return kDone;
}

int print_catalog_difference(catalog_arguments const& a) {
  auto const to = read_version(a.data, a.version);
  auto files = system_io{};
  auto const from =
      a.from != 0 ? a.from
                  : std::to_underlying(kept_ancestor(to.info, store_in(files, a.data).list()));
  auto const before = from == 0 ? empty_bundle() : read_version(a.data, from).content;
  auto const difference = difference_of(before, to.content);
  if (a.print == import_arguments::output::json) {
    fmt::print("{}\n", boost::json::serialize(
                           boost::json::object{{"from", from},
                                               {"to", std::to_underlying(to.info.number)},
                                               {"difference", difference_json(difference)}}));
  } else {
    fmt::print("From version {} to version {}\n", from, std::to_underlying(to.info.number));
    print_difference(difference, before.schedule->money, to.content.schedule->money);
  }
  return kDone;
}

int roll_back_catalog(catalog_arguments const& a) {
  auto const target = open_catalog_target(a.data, when_missing::fail);
  auto earlier = read_version(a.data, a.version);
  auto const outcome = activate_as_asked(
      *target,
      rolled_back(std::move(earlier.content), target->base().content, system_clock{}.now()),
      {.source = version_source::rollback, .restores = earlier.info.number}, a.activation);
  if (is_refused(outcome, a.activation)) {
    return report_refusal(outcome, a.activation, a.print, "Nothing was changed.");
  }
  if (a.print == import_arguments::output::json) {
    fmt::print("{}\n", boost::json::serialize(outcome));
  } else {
    fmt::print("{}{}", outcome_text(outcome),
               a.activation.is_dry_run ? "Dry run: nothing was changed.\n" : "");
  }
  return kDone;
}

int export_catalog(catalog_arguments const& a) {
  auto const [info, content] = read_version(a.data, a.version);
  auto const number = std::to_string(std::to_underlying(info.number));
  write_export(a.format == "gtfs"
                   ? export_gtfs(content, {.site_url = a.site,
                                           .version = number,
                                           .today = content.schedule->today(system_clock{}.now())})
                   : export_native(content),
               a.target);
  fmt::print("exported catalog version {} to {}\n", number, a.target.string());
  return kDone;
}

}  // namespace chepiao::app
