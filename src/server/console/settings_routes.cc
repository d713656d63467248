#include "server/console/settings_routes.h"

#include <algorithm>
#include <cstdint>
#include <exception>
#include <functional>
#include <limits>
#include <string>
#include <utility>

#include <spdlog/spdlog.h>
#include <boost/json.hpp>

#include "back_office/settings/operator_settings.h"
#include "back_office/settings/settings_history.h"
#include "planning/catalog_drafts/field_reader.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/console/catalog/activation_answer.h"
#include "server/console/catalog/draft_requests.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kSettingsPath = "/api/v1/admin/catalog/settings";
constexpr auto kAfterAllVersions = std::size_t{std::numeric_limits<std::uint32_t>::max()};

// The handlers. They run on the catalog's thread, and throw draft_error.
struct settings_api : settings_dependencies {
  catalog_service& versions() const { return drafts.versions(); }

  http::response get(http::request const&) const {
    auto const in_force = versions().in_force();
    auto tag = entity_tag(setting_values(in_force.content));
    auto const body = boost::json::object{
        {"version", std::to_underlying(in_force.info.number)},
        {"etag", tag},
        {"settings",
         describe_settings(in_force.content, *live.current(), versions().overridden())}};
    return tagged_json(200, body, std::move(tag));
  }

  http::response change(http::request const& request) const {
    auto const body = draft_body(request);
    auto const in = field_reader{body};
    in.only({"values", "comment", "dry_run"});
    auto const is_dry_run = in.flag("dry_run", false);
    auto comment = in.text("comment", version_origin::kCommentBytesMax);
    auto const in_force = versions().in_force();
    auto const before = setting_values(in_force.content);
    if (auto const expected = precondition_of(request); expected.if_match) {
      expected.check(entity_tag(before));
    }
    auto content = with_settings(in_force.content, in.nested("values").object(), time.now());
    if (setting_values(content) == before) {
      // Nothing to store, so a repeated request makes no second version.
      return activation_answer(
          activation_outcome{
              .version = {}, .problems = {}, .impact = {}, .overridden = versions().overridden()},
          true, accounts);
    }
    auto const outcome =
        is_dry_run ? versions().preview(content)
                   : versions().activate(
                         {.content = std::move(content),
                          .parent = in_force.info.number,
                          .origin = {.source = version_source::settings,
                                     .author = or_draft_error(account_of(accounts, request)),
                                     .comment = std::move(comment)}});
    if (outcome && std::ranges::count(outcome->problems, currency_problem().code,
                                      &catalog_problem::code) > 0) {
      reject_field("currency", currency_problem().message, "存在车票、预付款或余额时不能更改货币");
    }
    if (outcome && outcome->version) {
      update_history_later();
    }
    return activation_answer(outcome, is_dry_run, accounts);
  }

  // The next read of the history makes up for a failure.
  void update_history_later() const {
    versions().run([&service = versions(), &db = records] {
      try {
        update_settings_history(service, db);
      } catch (std::exception const& error) {
        spdlog::warn("the history of settings was not updated: {}", error.what());
      }
    });
  }

  http::response history(http::request const& request) const {
    auto const limit = or_draft_error(query_number(request, "limit", {1, 200, 50}));
    auto const before =
        or_draft_error(query_number(request, "cursor", {1, kAfterAllVersions, kAfterAllVersions}));
    update_settings_history(versions(), records);
    auto entries = read_settings_history(records, static_cast<std::int64_t>(before), limit + 1);
    auto next_cursor = std::string{};
    if (entries.size() > limit) {
      entries.pop_back();
      next_cursor = std::to_string(entries.back().version);
    }
    auto items = boost::json::array{};
    for (auto& entry : entries) {
      auto const author = entry.author ? accounts.username_of(*entry.author) : std::nullopt;
      items.emplace_back(boost::json::object{{"version", entry.version},
                                             {"at", to_rfc3339_utc(entry.at)},
                                             {"source", text_or_null(entry.source)},
                                             {"author", text_or_null(author.value_or(""))},
                                             {"comment", entry.comment},
                                             {"changes", std::move(entry.changes)}});
    }
    return private_json(
        200, boost::json::serialize(boost::json::object{
                 {"entries", std::move(items)}, {"next_cursor", text_or_null(next_cursor)}}));
  }
};

}  // namespace

route_table settings_routes(settings_dependencies const& with) {
  auto const queued = [&](auto handle) {
    return queued_for_draft(with.drafts, true, std::bind_front(handle, settings_api{with}));
  };
  auto const policy = [](std::string_view permission, audit_snapshot snapshot = {}) {
    return route_policy{.access = needs(permission),
                        .priority = urgency::money,
                        .audit = {audit_mode::status_only, std::move(snapshot)}};
  };
  auto const values_in_force = [&versions = with.drafts.versions()](http::request const&) {
    return boost::json::serialize(setting_values(versions.in_force().content));
  };
  return {
      {"GET", kSettingsPath, policy("getOperatorSettings"), queued(&settings_api::get)},
      {"PATCH", kSettingsPath, policy("changeOperatorSettings", values_in_force),
       queued(&settings_api::change), kBodyBytesMax},
      {"GET", std::string{kSettingsPath} + "/history", policy("getSettingsHistory"),
       queued(&settings_api::history)},
  };
}

}  // namespace chepiao::api::admin
