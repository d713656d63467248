#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/feed/cell_text.h"
#include "contract/draft_editors.h"
#include "contract/drafts.h"
#include "planning/catalog_drafts/draft_file.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_versions/catalog_json.h"
#include "platform/text/encoding.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

using tagged_draft = with_headers<contract::Draft>;

std::string_view draft_state(draft const& d, draft_activity const& activity) {
  if (d.is_activated()) return "activated";
  if (activity.is_activating) return "activating";
  if (d.schedule) return "scheduled";
  return d.upload ? "importing" : "open";
}

contract::Draft draft_json(request_context const& c, draft const& d) {
  auto const activity = c.drafts.activity(d.id);
  auto out = contract::Draft{.id = d.id,
                             .name = d.name,
                             .comment = d.comment,
                             .state = draft_state(d, activity),
                             .revision = d.revision,
                             .author = catalog_author_name(c, d.author),
                             .created_at = contract::timestamp::utc(d.created_at),
                             .updated_at = contract::timestamp::utc(d.updated_at),
                             .changes = d.edits.size()};
  if (d.feed) out.feed = {.format = name_of(d.feed->format), .replaces_all = d.feed->replaces_all};
  if (d.upload) out.progress = {.percent = activity.percent, .stage = activity.stage};
  if (d.schedule) {
    out.schedule = {.at = contract::timestamp::utc(d.schedule->at),
                    .comment = d.schedule->comment,
                    .on_conflict = name_of(d.schedule->on_conflict)};
  }
  if (d.is_activated()) out.version = std::to_underlying(d.activated_as);
  if (!d.failure.empty()) out.failure = d.failure;
  return out;
}

tagged_draft draft_response(request_context const& c, shared_draft const& d) {
  return {draft_json(c, *d), {{"ETag", draft_tag(*d)}}};
}

result<contract::ListDraftsResult> list_drafts(request_context const& c) {
  return contract::ListDraftsResult{
      contract::list_of(c.drafts.list(), [&](auto const& each) { return draft_json(c, *each); })};
}

draft_result<tagged_draft> create_draft(request_context const& c, boost::json::object const& body) {
  auto const in = field_reader{body};
  TRY(in.only({"name", "comment"}));
  auto const name = TRY(in.required_text("name"));
  auto const comment = TRY(in.text("comment", version_origin::kCommentBytesMax));
  auto out = draft_response(c, TRY(c.drafts.create(name, comment, c.caller)));
  out.headers.emplace_back("Location", std::string{c.operation.pattern} + '/' + out.body.id);
  return out;
}

draft_result<tagged_draft> get_draft(request_context const& c) {
  auto const found = TRY(c.drafts.get(c.path()));
  auto out = draft_response(c, found);
  if (found->feed && !found->feed->report.empty()) out.body.feed->report = found->feed->report;
  return out;
}

draft_result<tagged_draft> rename_draft(request_context const& c) {
  auto const body = TRY(draft_body(c));
  auto const in = field_reader{body};
  TRY(in.only({"name", "comment"}));
  auto name = std::optional<std::string>{};
  auto comment = std::optional<std::string>{};
  if (body.contains("name")) name = TRY(in.required_text("name"));
  if (body.contains("comment")) comment = TRY(in.text("comment", version_origin::kCommentBytesMax));
  return draft_response(c, TRY(c.drafts.describe(c.path(), precondition_of(c), name, comment)));
}

draft_result<void> delete_draft(request_context const& c) {
  return c.drafts.remove(c.path(), precondition_of(c));
}

draft_result<tagged_draft> upload_draft_feed(request_context const& c,
                                             contract::UploadDraftFeedQuery const& query) {
  TRY(c.drafts.readable(c.path()));
  auto const format = feed_format_named(query.format.value_or(""));
  if (query.format && !format) {
    return reject_field("format", "format must be gtfs, native or cn",
                        "format 应为 gtfs、native 或 cn");
  }
  auto const encoding = query.encoding ? encoding_named(*query.encoding) : std::string{};
  if (!encoding) {
    return reject_field("encoding", "encoding must be a name such as UTF-8 or GB18030",
                        "encoding 应为编码名称，如 UTF-8 或 GB18030");
  }
  if (query.replace && *query.replace != "all" && *query.replace != "edits") {
    return reject_field("replace", "replace must be all or edits, or be left out",
                        "replace 应为 all 或 edits，或不填写");
  }
  auto const replace = std::string{query.replace.value_or("")};
  auto const options =
      draft_feed{.folder = {},
                 .encoding = *encoding,
                 .replaces_all = replace == "all",
                 .agencies = agency_choice(list_items(query.agencies.value_or(""))),
                 .discards_edits = replace == "edits"};
  return draft_response(
      c, TRY(c.drafts.upload(c.path(), precondition_of(c), c.request.body, format, options)));
}

draft_result<boost::json::object> get_draft_feed_report(request_context const& c) {
  return c.drafts.feed_report(c.path());
}

draft_result<void> delete_draft_feed(request_context const& c) {
  return c.drafts.remove_feed(c.path(), precondition_of(c));
}

draft_result<with_headers<boost::json::object>> list_draft_changes(
    request_context const& c, result<contract::DraftListQuery> const& query) {
  auto const found = TRY(c.drafts.get(c.path()));
  auto const view = TRY(c.drafts.view_of(*found));
  auto const page = TRY(entity_page_of(query));
  return with_headers<boost::json::object>{list_edits(view, page), {{"ETag", draft_tag(*found)}}};
}

draft_result<void> discard_draft_change(request_context const& c,
                                        result<contract::DiscardDraftChangeQuery> const& input) {
  TRY(c.drafts.readable(c.path()));
  auto const query = TRY(input);
  auto const& of = *TRY(find_collection(query.collection));
  return c.drafts.discard(c.path(), of, query.key.value_or(""), precondition_of(c));
}

draft_result<contract::GetDraftDifferenceResult> get_draft_difference(request_context const& c) {
  auto const built = TRY(c.drafts.build(c.path()));
  return contract::GetDraftDifferenceResult{
      .difference = difference_json(difference_of(built.parent.content, built.content)),
      .revision = built.source->revision,
      .parent = std::to_underlying(built.parent.info.number)};
}

draft_result<boost::json::object> get_draft_impact(request_context const& c) {
  auto const built = TRY(c.drafts.build(c.path()));
  auto const outcome = TRY(c.catalogs.preview(built.content, built.source->guard({})));
  auto out = outcome_json(outcome);
  out.erase("version");
  auto& warnings = out["warnings"].emplace_array();
  for (auto const& each : outcome.warnings) {
    warnings.emplace_back(
        boost::json::object{{"code", each.code}, {"detail", each.en}, {"detail_zh", each.zh}});
  }
  out["revision"] = built.source->revision;
  out["parent"] = std::to_underlying(built.parent.info.number);
  return out;
}

api_result<http::response> activate_draft(request_context const& c) {
  auto const body = TRY(draft_body(c));
  auto const in = field_reader{body};
  TRY(in.only({"revision", "parent", "at", "comment", "on_conflict", "accept"}));
  auto seen = reviewed_draft{.id = c.path()};
  seen.revision = TRY(in.number("revision", 1, std::numeric_limits<std::int32_t>::max()));
  if (in.has("parent")) {
    seen.parent = static_cast<catalog_version>(
        TRY(in.number("parent", 0, std::numeric_limits<std::uint32_t>::max())));
  }
  auto const policy = in.has("on_conflict") ? conflict_policy_named(TRY(in.text("on_conflict")))
                                            : conflict_policy::refuse;
  if (!policy) {
    return in.fail("on_conflict", "must be refuse, move or refund", "应为 refuse、move 或 refund");
  }
  auto how = draft_schedule{.comment = TRY(in.text("comment", version_origin::kCommentBytesMax)),
                            .on_conflict = *policy,
                            .author = c.caller};
  auto accepted = risks_named(TRY(in.texts("accept", 0, kRiskNames.size() + 1)));
  if (!accepted) {
    return in.fail("accept", "may list fares, days, capacity, stations, tickets or all",
                   "只能包含 fares、days、capacity、stations、tickets 或 all");
  }
  how.accepted = *std::move(accepted);
  if (!in.has("at")) {
    auto const submitted = TRY(c.drafts.activate(seen, how));
    auto const outcome = TRY(submitted);
    return json_response(TRY(catalog_activation_json(c, outcome)));
  }
  auto const at = parse_rfc3339(TRY(in.text("at")));
  if (!at) {
    return in.fail("at", "must be a time with its offset, such as 2027-01-10T03:00:00+08:00",
                   "应为带时区的时间，如 2027-01-10T03:00:00+08:00");
  }
  how.at = *at;
  auto const scheduled = draft_response(c, TRY(c.drafts.schedule(seen, how)));
  auto out = json_response(scheduled.body, 202);
  replace_headers(out, scheduled.headers);
  return out;
}

draft_result<void> cancel_draft_activation(request_context const& c) {
  return c.drafts.cancel_schedule(c.path());
}

}  // namespace

void add_draft_endpoints(endpoint_table& table) {
  table.add<op::listDrafts>(list_drafts);
  table.add<op::createDraft>(create_draft);
  table.add<op::getDraft>(get_draft);
  table.add<op::renameDraft>(rename_draft);
  table.add<op::deleteDraft>(delete_draft);
  table.add<op::getDraftFeedReport>(get_draft_feed_report);
  table.add<op::uploadDraftFeed>(upload_draft_feed);
  table.add<op::deleteDraftFeed>(delete_draft_feed);
  table.add<op::listDraftChanges>(list_draft_changes);
  table.add<op::discardDraftChange>(discard_draft_change);
  table.add<op::getDraftDifference>(get_draft_difference);
  table.add<op::getDraftImpact>(get_draft_impact);
  table.add<op::activateDraft>(activate_draft);
  table.add<op::cancelDraftActivation>(cancel_draft_activation);
}

}  // namespace chepiao::api::console
