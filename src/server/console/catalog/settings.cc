#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <limits>
#include <string>
#include <utility>

#include <spdlog/spdlog.h>
#include <boost/json/serialize.hpp>

#include "back_office/settings/operator_settings.h"
#include "back_office/settings/settings_history.h"
#include "contract/settings.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/text/scan.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/paging.h"

namespace chepiao::api::console {
namespace {

result<with_headers<contract::OperatorSettings>> get_operator_settings(
    request_context const& c, catalog_snapshot const& live) {
  auto const in_force = c.catalogs.in_force();
  auto const tag = entity_tag(setting_values(in_force.content));
  return with_headers<contract::OperatorSettings>{
      {.version = std::to_underlying(in_force.info.number),
       .etag = tag,
       .settings = describe_settings(in_force.content, live, c.catalogs.overridden())},
      {{"ETag", tag}}};
}

// The next read of the history makes up for a failure.
void update_settings_history_later(request_context const& c) {
  c.catalogs.run([&service = c.catalogs, &db = c.records] {
    try {
      update_settings_history(service, db);
    } catch (std::exception const& error) {
      spdlog::warn("the history of settings was not updated: {}", error.what());
    }
  });
}

api_result<boost::json::object> change_operator_settings(request_context const& c,
                                                         boost::json::object const& body) {
  auto const in = field_reader{body};
  TRY(in.only({"values", "comment", "dry_run"}));
  auto const is_dry_run = TRY(in.flag("dry_run", false));
  auto comment = TRY(in.text("comment", version_origin::kCommentBytesMax));
  auto const in_force = c.catalogs.in_force();
  auto const before = setting_values(in_force.content);
  if (auto const expected = precondition_of(c); expected.if_match) {
    TRY(expected.check(entity_tag(before)));
  }
  auto const values = TRY(in.nested("values"));
  auto content = TRY(with_settings(in_force.content, values.object(), c.time.now()));
  if (setting_values(content) == before) {
    // Nothing to store, so a repeated request makes no second version.
    return catalog_activation_json(
        c, {.version = {}, .problems = {}, .impact = {}, .overridden = c.catalogs.overridden()},
        true);
  }
  auto const request = version_request{
      .content = std::move(content),
      .parent = in_force.info.number,
      .origin = {
          .source = version_source::settings, .author = c.caller, .comment = std::move(comment)}};
  auto const outcome =
      TRY(is_dry_run ? c.catalogs.preview(request.content) : c.catalogs.activate(request));
  if (std::ranges::count(outcome.problems, currency_problem().code, &catalog_problem::code) > 0) {
    return reject_field("currency", currency_problem().message,
                        "存在车票、预付款或余额时不能更改货币");
  }
  if (outcome.version) update_settings_history_later(c);
  return catalog_activation_json(c, outcome, is_dry_run);
}

std::string operator_settings_snapshot(request_context const& c) {
  return boost::json::serialize(setting_values(c.catalogs.in_force().content));
}

draft_result<contract::GetSettingsHistoryResult> get_settings_history(
    request_context const& c, contract::GetSettingsHistoryQuery const& query) {
  auto const before = query.cursor ? parse_integer<std::uint32_t>(*query.cursor).value_or(0)
                                   : std::numeric_limits<std::uint32_t>::max();
  if (before == 0) return refuse(refusal_code::invalid_field, "cursor");
  update_settings_history(c.catalogs, c.records);
  auto const entry_json = [&](settings_history_entry const& entry) {
    return contract::SettingsHistoryEntry{.version = entry.version,
                                          .at = contract::timestamp::utc(entry.at),
                                          .source = contract::unless_empty(entry.source),
                                          .author = catalog_author_name(c, entry.author),
                                          .comment = entry.comment,
                                          .changes = entry.changes};
  };
  auto const entries = read_settings_history(c.records, before, query.limit.as<std::size_t>() + 1);
  auto page = paginate(entries, {query.limit}, entry_json,
                       [](auto const& entry) { return std::to_string(entry.version); });
  return contract::GetSettingsHistoryResult{std::move(page.items), std::move(page.next)};
}

}  // namespace

void add_settings_endpoints(endpoint_table& table) {
  // Not the context's version: a change may have been ahead in the queue.
  table.add<op::getOperatorSettings>([environment = table.environment](request_context const& c) {
    return get_operator_settings(c, *environment->current_version()->catalog);
  });
  table.add<op::changeOperatorSettings>(change_operator_settings, {operator_settings_snapshot});
  table.add<op::getSettingsHistory>(get_settings_history);
}

}  // namespace chepiao::api::console
