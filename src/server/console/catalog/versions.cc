#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "contract/catalog_versions.h"
#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "planning/catalog_versions/succession.h"
#include "planning/catalog_versions/version_store.h"
#include "sales/command/refusals.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

result<contract::ListCatalogVersionsResult> list_catalog_versions(request_context const& c) {
  auto const kept = c.catalogs.list();
  auto const in_force = kept.empty() ? catalog_version{} : kept.front().number;
  return contract::ListCatalogVersionsResult{
      .in_force = std::to_underlying(in_force),
      .overridden = contract::list_of(c.catalogs.overridden()),
      .versions = contract::list_of(
          kept, [&](auto const& each) { return version_with_author(c, each, in_force); })};
}

result<contract::GetCatalogVersionResult> get_catalog_version(request_context const& c) {
  auto const number = TRY(version_in_path(c));
  auto const found = TRY(c.catalogs.load(number));
  auto const& schedule = *found.content.schedule;
  auto const is_running = [](service const& each) { return !each.calls.empty(); };
  auto texts = boost::json::object{};
  for (auto const& each : kBundleTexts) {
    if (each.is_shown) texts[each.part] = found.content.*each.text;
  }
  return contract::GetCatalogVersionResult{
      .version = version_with_author(c, found.info, c.catalogs.in_force().info.number),
      .network = {.name = schedule.name,
                  .currency = schedule.money.text(),
                  .zone = schedule.operator_zone,
                  .stations = std::ranges::count(schedule.stations, false, &station::is_deleted),
                  .services = std::ranges::count_if(schedule.services, is_running)},
      .texts = std::move(texts)};
}

result<contract::CompareCatalogVersionsResult> compare_catalog_versions(
    request_context const& c, contract::CompareCatalogVersionsQuery const& query) {
  auto const to = TRY(version_in_path(c));
  auto const after = TRY(c.catalogs.load(to));
  auto const from =
      query.from ? query.from->as<catalog_version>() : kept_ancestor(after.info, c.catalogs.list());
  auto const before =
      from == catalog_version{} ? empty_bundle() : TRY(c.catalogs.load(from)).content;
  return contract::CompareCatalogVersionsResult{
      .from = std::to_underlying(from),
      .to = std::to_underlying(to),
      .difference = difference_json(difference_of(before, after.content))};
}

api_result<boost::json::object> roll_back_catalog(request_context const& c,
                                                  contract::CatalogRollback const& body) {
  auto const restores = TRY(version_in_path(c));
  auto const in_force = c.catalogs.in_force();
  auto const request = version_request{
      .content =
          rolled_back(TRY(c.catalogs.load(restores)).content, in_force.content, c.time.now()),
      .parent = in_force.info.number,
      .origin = {.source = version_source::rollback,
                 .author = c.caller,
                 .comment = body.comment.value_or(""),
                 .restores = restores},
      .on_conflict = conflict_policy_named(body.on_conflict.value_or("refuse")).value()};
  if (body.parent && body.parent->as<catalog_version>() != request.parent) {
    return refuse(refusal_code::catalog_outdated);
  }
  auto const is_dry_run = body.dry_run.value_or(false);
  auto const outcome =
      TRY(is_dry_run ? c.catalogs.preview(request.content) : c.catalogs.activate(request));
  return catalog_activation_json(c, outcome, is_dry_run);
}

// The response can be long, so the audit log gets the version in force before and after.
std::string catalog_version_snapshot(request_context const& c) {
  return fmt::format("version {} is in force",
                     std::to_underlying(c.catalogs.in_force().info.number));
}

}  // namespace

void add_catalog_version_endpoints(endpoint_table& table) {
  table.add<op::listCatalogVersions>(list_catalog_versions);
  table.add<op::getCatalogVersion>(get_catalog_version);
  table.add<op::compareCatalogVersions>(compare_catalog_versions);
  table.add<op::rollBackCatalog>(roll_back_catalog, {catalog_version_snapshot});
}

}  // namespace chepiao::api::console
