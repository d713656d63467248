#include "server/console/catalog/draft_routes.h"

#include <array>
#include <limits>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "planning/catalog_drafts/draft_file.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"
#include "planning/catalog_versions/catalog_json.h"
#include "platform/text/encoding.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/console/catalog/activation_answer.h"
#include "server/console/catalog/draft_entity_routes.h"
#include "server/console/catalog/draft_requests.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kFeedBytesMax = std::size_t{64} << 20U;

// The handlers. They block, and throw draft_error.
struct draft_api {
  draft_service& drafts;
  identity const& accounts;

  boost::json::object draft_json(draft const& d) const {
    auto const activity = drafts.activity(d.id);
    auto const author = d.author ? accounts.username_of(*d.author) : std::nullopt;
    auto out = boost::json::object{{"id", d.id},
                                   {"name", d.name},
                                   {"comment", d.comment},
                                   {"state", d.is_activated()         ? "activated"
                                             : activity.is_activating ? "activating"
                                             : d.schedule             ? "scheduled"
                                             : d.upload               ? "importing"
                                                                      : "open"},
                                   {"revision", d.revision},
                                   {"author", text_or_null(author.value_or(""))},
                                   {"created_at", to_rfc3339_utc(d.created_at)},
                                   {"updated_at", to_rfc3339_utc(d.updated_at)},
                                   {"changes", d.edits.size()}};
    for (auto const* const name : {"feed", "progress", "schedule", "version", "failure"}) {
      out[name] = nullptr;
    }
    if (d.feed) {
      out["feed"] = boost::json::object{{"format", name_of(d.feed->format)},
                                        {"replaces_all", d.feed->replaces_all}};
    }
    if (d.upload) {
      out["progress"] =
          boost::json::object{{"percent", activity.percent}, {"stage", activity.stage}};
    }
    if (d.schedule) {
      out["schedule"] = boost::json::object{{"at", to_rfc3339_utc(d.schedule->at)},
                                            {"comment", d.schedule->comment},
                                            {"on_conflict", name_of(d.schedule->on_conflict)}};
    }
    if (d.is_activated()) {
      out["version"] = std::to_underlying(d.activated_as);
    }
    if (!d.failure.empty()) {
      out["failure"] = d.failure;
    }
    return out;
  }

  http::response draft_answer(int status, draft const& d) const {
    return tagged_json(status, draft_json(d), draft_tag(d));
  }

  http::response list(http::request const&) const {
    auto items = boost::json::array{};
    for (auto const& each : drafts.list()) {
      items.emplace_back(draft_json(*each));
    }
    return private_json(200, boost::json::serialize(boost::json::object{{"drafts", items}}));
  }

  http::response create(http::request const& request) const {
    auto const body = draft_body(request);
    auto const in = field_reader{body};
    in.only({"name", "comment"});
    auto name = in.required_text("name");
    auto const made =
        drafts.create(std::move(name), in.text("comment", version_origin::kCommentBytesMax),
                      or_draft_error(account_of(accounts, request)));
    auto answer = draft_answer(201, *made);
    answer.headers.emplace_back("Location", std::string{kDraftsPath} + '/' + made->id);
    return answer;
  }

  http::response get(http::request const& request) const {
    auto const found = drafts.get(request.captures[0]);
    auto body = draft_json(*found);
    if (found->feed && !found->feed->report.empty()) {
      body["feed"].as_object()["report"] = found->feed->report;
    }
    return tagged_json(200, body, draft_tag(*found));
  }

  http::response describe(http::request const& request) const {
    auto const body = draft_body(request);
    auto const in = field_reader{body};
    in.only({"name", "comment"});
    auto const name =
        body.contains("name") ? std::optional{in.required_text("name")} : std::nullopt;
    auto const comment = body.contains("comment")
                             ? std::optional{in.text("comment", version_origin::kCommentBytesMax)}
                             : std::nullopt;
    return draft_answer(
        200, *drafts.describe(request.captures[0], precondition_of(request), name, comment));
  }

  http::response remove(http::request const& request) const {
    drafts.remove(request.captures[0], precondition_of(request));
    return no_content();
  }

  http::response upload(http::request const& request) const {
    auto const format_name = request.query_value("format");
    auto const format = feed_format_named(format_name.value_or(""));
    if (format_name && !format) {
      reject_field("format", "format must be gtfs, native or cn", "format 应为 gtfs、native 或 cn");
    }
    auto const encoding_name = request.query_value("encoding");
    auto const encoding = encoding_name ? encoding_named(*encoding_name) : std::string{};
    if (!encoding) {
      reject_field("encoding", "encoding must be a name such as UTF-8 or GB18030",
                   "encoding 应为编码名称，如 UTF-8 或 GB18030");
    }
    auto const replaces = request.query_value("replace");
    if (replaces && *replaces != "all") {
      reject_field("replace", "replace must be all, or be left out", "replace 应为 all，或不填写");
    }
    return draft_answer(202, *drafts.upload(request.captures[0], precondition_of(request),
                                            request.body, format, *encoding, replaces.has_value()));
  }

  http::response feed_report(http::request const& request) const {
    return private_json(200, boost::json::serialize(drafts.feed_report(request.captures[0])));
  }

  http::response remove_feed(http::request const& request) const {
    drafts.remove_feed(request.captures[0], precondition_of(request));
    return no_content();
  }

  http::response changes(http::request const& request) const {
    auto const found = drafts.get(request.captures[0]);
    return tagged_json(200, list_edits(drafts.view_of(*found), entity_page_of(request)),
                       draft_tag(*found));
  }

  http::response discard(http::request const& request) const {
    drafts.discard(request.captures[0],
                   collection_named(or_draft_error(query_text(request, "collection"))),
                   request.query_value("key").value_or(""), precondition_of(request));
    return no_content();
  }

  static http::response review_answer(draft_service::built_draft const& built,
                                      boost::json::object body) {
    body["revision"] = built.source->revision;
    body["parent"] = std::to_underlying(built.parent.info.number);
    return private_json(200, boost::json::serialize(body));
  }

  http::response difference(http::request const& request) const {
    auto const built = drafts.build(request.captures[0]);
    return review_answer(
        built,
        {{"difference", difference_json(difference_of(built.parent.content, built.content))}});
  }

  http::response impact(http::request const& request) const {
    auto const built = drafts.build(request.captures[0]);
    auto body = outcome_json(
        or_draft_error(drafts.versions().preview(built.content, built.source->guard({}))));
    body.erase("version");
    return review_answer(built, std::move(body));
  }

  http::response activate(http::request const& request) const {
    auto const body = draft_body(request);
    auto const in = field_reader{body};
    in.only({"revision", "parent", "at", "comment", "on_conflict", "accept"});
    auto seen = reviewed_draft{
        .id = request.captures[0],
        .revision = in.number("revision", 1, std::numeric_limits<std::int32_t>::max())};
    if (in.has("parent")) {
      seen.parent = static_cast<catalog_version>(
          in.number("parent", 0, std::numeric_limits<std::uint32_t>::max()));
    }
    auto const policy = in.has("on_conflict") ? conflict_policy_named(in.text("on_conflict"))
                                              : conflict_policy::refuse;
    if (!policy) {
      in.fail("on_conflict", "must be refuse, move or refund", "应为 refuse、move 或 refund");
    }
    auto how = draft_schedule{.comment = in.text("comment", version_origin::kCommentBytesMax),
                              .on_conflict = *policy,
                              .author = or_draft_error(account_of(accounts, request))};
    auto accepted = risks_named(in.texts("accept", 0, kRiskNames.size() + 1));
    if (!accepted) {
      in.fail("accept", "may list fares, days, capacity, stations, tickets or all",
              "只能包含 fares、days、capacity、stations、tickets 或 all");
    }
    how.accepted = *std::move(accepted);
    if (!in.has("at")) {
      return activation_answer(drafts.activate(seen, how), false, accounts);
    }
    auto const at = parse_rfc3339(in.text("at"));
    if (!at) {
      in.fail("at", "must be a time with its offset, such as 2027-01-10T03:00:00+08:00",
              "应为带时区的时间，如 2027-01-10T03:00:00+08:00");
    }
    how.at = *at;
    return draft_answer(202, *drafts.schedule(seen, how));
  }

  http::response cancel(http::request const& request) const {
    drafts.cancel_schedule(request.captures[0]);
    return no_content();
  }
};

constexpr auto kDraftRoutes = std::to_array<draft_route<draft_api>>({
    {"GET", "", "listDrafts", &draft_api::list},
    {"POST", "", "createDraft", &draft_api::create, kBodyBytesMax},
    {"GET", "/{draft}", "getDraft", &draft_api::get},
    {"PATCH", "/{draft}", "renameDraft", &draft_api::describe, kBodyBytesMax},
    {"DELETE", "/{draft}", "deleteDraft", &draft_api::remove},
    {"GET", "/{draft}/feed", "getDraftFeedReport", &draft_api::feed_report, 0, true,
     audit_mode::status_only},
    {"PUT", "/{draft}/feed", "uploadDraftFeed", &draft_api::upload, kFeedBytesMax},
    {"DELETE", "/{draft}/feed", "deleteDraftFeed", &draft_api::remove_feed},
    {"GET", "/{draft}/changes", "listDraftChanges", &draft_api::changes},
    {"DELETE", "/{draft}/changes", "discardDraftChange", &draft_api::discard},
    {"GET", "/{draft}/difference", "getDraftDifference", &draft_api::difference, 0, true},
    {"GET", "/{draft}/impact", "getDraftImpact", &draft_api::impact, 0, true},
    {"POST", "/{draft}/activation", "activateDraft", &draft_api::activate, kBodyBytesMax, true},
    {"DELETE", "/{draft}/activation", "cancelDraftActivation", &draft_api::cancel},
});

}  // namespace

route_table draft_routes(draft_service& drafts, identity const& accounts) {
  auto table = draft_entity_routes(drafts);
  add_draft_rows(table, draft_api{drafts, accounts}, kDraftRoutes);
  return table;
}

}  // namespace chepiao::api::admin
