#include "server/console/catalog/version_routes.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "planning/catalog_versions/succession.h"
#include "planning/catalog_versions/version_store.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/console/catalog/activation_answer.h"
#include "server/console/catalog/version_number.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kVersionNumberMax = std::numeric_limits<std::uint32_t>::max();

struct rollback_body {
  std::optional<catalog_version> parent{};
  version_origin origin{};
  conflict_policy on_conflict{};
  bool is_dry_run = false;
};

result<rollback_body> read_rollback(http::request const& request, identity const& accounts) {
  auto memory = json_memory{};
  auto const body = TRY(parse_optional_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"parent", "comment", "on_conflict", "dry_run"}));
  auto out = rollback_body{};
  out.origin.source = version_source::rollback;
  out.origin.author = TRY(account_of(accounts, request));
  out.origin.restores = TRY(version_in(request));
  if (fields.has("parent")) {
    out.parent = static_cast<catalog_version>(TRY(fields.number("parent", 1, kVersionNumberMax)));
  }
  if (fields.has("comment") && body.at("comment") != "") {
    out.origin.comment = TRY(fields.text("comment", version_origin::kCommentBytesMax));
  }
  if (fields.has("on_conflict")) {
    auto const policy = conflict_policy_named(TRY(fields.text("on_conflict", 16)));
    if (!policy) {
      return refuse(refusal_code::invalid_field, "on_conflict");
    }
    out.on_conflict = *policy;
  }
  if (fields.has("dry_run")) {
    out.is_dry_run = TRY(fields.flag("dry_run"));
  }
  return out;
}

boost::json::object network_json(timetable const& schedule) {
  auto const running = std::ranges::count_if(
      schedule.services, [](service const& each) { return !each.calls.empty(); });
  return {{"name", schedule.name},
          {"currency", schedule.money.text()},
          {"zone", schedule.operator_zone},
          {"stations", std::ranges::count(schedule.stations, false, &station::is_deleted)},
          {"services", running}};
}

http::response json_ok(boost::json::object const& body) {
  return private_json(200, boost::json::serialize(body));
}

// The methods run on the service's thread.
struct version_api {
  catalog_service& service;
  identity const& accounts;
  clock const& time;

  result<http::response> list() const {
    auto const kept = service.list();
    auto const in_force = kept.empty() ? catalog_version{} : kept.front().number;
    auto versions = boost::json::array{};
    for (auto const& each : kept) {
      versions.push_back(version_with_author(each, in_force, accounts));
    }
    return json_ok({{"in_force", std::to_underlying(in_force)},
                    {"overridden", boost::json::value_from(service.overridden())},
                    {"versions", std::move(versions)}});
  }

  result<http::response> get(catalog_version number) const {
    auto const found = TRY(service.load(number));
    auto texts = boost::json::object{};
    for (auto const& each : kBundleTexts) {
      texts[each.part] = found.content.*each.text;
    }
    return json_ok(
        {{"version", version_with_author(found.info, service.in_force().info.number, accounts)},
         {"network", network_json(*found.content.schedule)},
         {"texts", std::move(texts)}});
  }

  result<http::response> difference(catalog_version from, catalog_version to) const {
    auto const after = TRY(service.load(to));
    if (from == catalog_version{}) {
      from = kept_ancestor(after.info, service.list());
    }
    auto const before =
        from == catalog_version{} ? empty_bundle() : TRY(service.load(from)).content;
    return json_ok({{"from", std::to_underlying(from)},
                    {"to", std::to_underlying(to)},
                    {"difference", difference_json(difference_of(before, after.content))}});
  }

  result<http::response> roll_back(rollback_body const& asked) const {
    auto const in_force = service.in_force();
    auto content =
        rolled_back(TRY(service.load(asked.origin.restores)).content, in_force.content, time.now());
    if (asked.parent.value_or(in_force.info.number) != in_force.info.number) {
      return refuse(refusal_code::catalog_outdated);
    }
    auto const outcome = asked.is_dry_run ? service.preview(content)
                                          : service.activate({.content = std::move(content),
                                                              .parent = in_force.info.number,
                                                              .origin = asked.origin,
                                                              .on_conflict = asked.on_conflict});
    return activation_answer(outcome, asked.is_dry_run, accounts);
  }
};

}  // namespace

route_table version_routes(catalog_service& service, identity const& accounts, clock const& time) {
  auto const api = version_api{service, accounts, time};
  auto const list = [api](http::request const&, reply_to reply) {
    respond_from(api.service, std::move(reply), [api] { return api.list(); });
  };
  auto const get = [api](http::request const& request, reply_to reply) {
    respond_from(api.service, std::move(reply),
                 [api, number = version_in(request)]() -> result<http::response> {
                   return number ? api.get(*number) : std::unexpected{number.error()};
                 });
  };
  auto const difference = [api](http::request const& request, reply_to reply) {
    auto const from =
        query_number(request, "from", {.least = 1, .most = kVersionNumberMax, .otherwise = 0});
    respond_from(api.service, std::move(reply),
                 [api, from, to = version_in(request)]() -> result<http::response> {
                   if (!from || !to) {
                     return std::unexpected{from ? to.error() : from.error()};
                   }
                   return api.difference(static_cast<catalog_version>(*from), *to);
                 });
  };
  auto const roll_back = [api](http::request const& request, reply_to reply) {
    respond_from(api.service, std::move(reply),
                 [api, asked = read_rollback(request, api.accounts)]() -> result<http::response> {
                   return asked ? api.roll_back(*asked) : std::unexpected{asked.error()};
                 });
  };
  auto const in_force = [&service](http::request const&) {
    return "version " + std::to_string(std::to_underlying(service.in_force().info.number)) +
           " is in force";
  };
  return {
      {"GET",
       "/api/v1/admin/catalog/versions",
       {.access = needs("listCatalogVersions"), .priority = urgency::money},
       list},
      {"GET",
       "/api/v1/admin/catalog/versions/{n}",
       {.access = needs("getCatalogVersion"), .priority = urgency::money},
       get},
      {"GET",
       "/api/v1/admin/catalog/versions/{n}/difference",
       {.access = needs("compareCatalogVersions"), .priority = urgency::money},
       difference},
      // The response can be long, so the audit log gets the version in force before and after.
      {"POST",
       "/api/v1/admin/catalog/versions/{n}/rollback",
       {.access = needs("rollBackCatalog"),
        .priority = urgency::money,
        .audit = {audit_mode::status_only, in_force}},
       roll_back,
       kBodyBytesMax},
  };
}

}  // namespace chepiao::api::admin
