#include "server/catalog/draft_routes.h"

#include <array>
#include <functional>
#include <limits>
#include <memory>
#include <string>
#include <system_error>
#include <utility>

#include <spdlog/spdlog.h>
#include <boost/json.hpp>

#include "platform/text/encoding.h"
#include "platform/text/scan.h"
#include "retail/catalog_drafts/draft_file.h"
#include "retail/catalog_drafts/field_reader.h"
#include "retail/catalog_drafts/refusals.h"
#include "retail/catalog_versions/catalog_json.h"
#include "server/catalog/activation_answer.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/common/query.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kDraftsPath = std::string_view{"/api/v1/admin/catalog/drafts"};
constexpr auto kEntityBytesMax = std::size_t{1} << 20U;
constexpr auto kFeedBytesMax = std::size_t{64} << 20U;

template <typename Value>
Value or_draft_error(result<Value> outcome) {
  if (!outcome) {
    throw draft_error{outcome.error()};
  }
  return *std::move(outcome);
}

boost::json::object draft_body(http::request const& request) {
  auto memory = json_memory{};
  return {or_draft_error(parse_body(request, memory)), boost::json::storage_ptr{}};
}

precondition precondition_of(http::request const& request) {
  auto const if_match = request.header("if-match");
  return {.if_match = if_match ? std::optional{std::string{*if_match}} : std::nullopt,
          .must_be_new = request.header("if-none-match") == "*"};
}

entity_page page_of(http::request const& request) {
  return {.search = std::string{request.query_value("q").value_or("")},
          .offset = or_draft_error(query_number(request, "offset", {0, 1'000'000'000, 0})),
          .limit = or_draft_error(query_number(request, "limit", {1, 200, 50}))};
}

http::response tagged_json(int status, boost::json::object const& body, std::string tag) {
  auto out = private_json(status, boost::json::serialize(body));
  out.headers.emplace_back("ETag", std::move(tag));
  return out;
}

http::response entity_answer(int status, boost::json::object const& shown) {
  return tagged_json(status, shown, text_in(shown, "etag"));
}

http::response draft_problem(draft_error const& error) {
  auto answer = refused(error.why);
  auto body = boost::json::parse(answer.body).as_object();
  for (auto const& [name, value] : error.json()) {
    body[name] = value;
  }
  answer.body = boost::json::serialize(body);
  return answer;
}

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
      out["feed"].emplace_object()["format"] = name_of(d.feed->format);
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
    return draft_answer(202, *drafts.upload(request.captures[0], precondition_of(request),
                                            request.body, format, *encoding));
  }

  http::response remove_feed(http::request const& request) const {
    drafts.remove_feed(request.captures[0], precondition_of(request));
    return no_content();
  }

  http::response changes(http::request const& request) const {
    auto const found = drafts.get(request.captures[0]);
    return tagged_json(200, drafts.view_of(*found).changes(page_of(request)), draft_tag(*found));
  }

  http::response discard(http::request const& request) const {
    drafts.discard(request.captures[0],
                   collection_named(or_draft_error(query_text(request, "collection"))),
                   request.query_value("key").value_or(""), precondition_of(request));
    return no_content();
  }

  // A document has no key, and the entities of any other collection have one.
  static collection const& addressed_in(http::request const& request) {
    auto const& of = collection_named(request.captures[1]);
    if (of.is_document() != (request.captures.size() == 2)) {
      throw draft_error{of.is_document() ? refusal_code::not_found
                                         : refusal_code::method_not_allowed};
    }
    return of;
  }

  static std::string_view key_in(http::request const& request) {
    return request.captures.size() > 2 ? request.captures[2] : std::string_view{};
  }

  http::response get_entity(http::request const& request) const {
    auto const found = drafts.get(request.captures[0]);
    auto const& of = addressed_in(request);
    auto const view = drafts.view_of(*found);
    return entity_answer(200, view.show(of, view.key_of(of, key_in(request))));
  }

  http::response get_collection(http::request const& request) const {
    auto const found = drafts.get(request.captures[0]);
    auto const& of = collection_named(request.captures[1]);
    if (of.is_document()) {
      return get_entity(request);
    }
    auto const page = drafts.view_of(*found).list(of, page_of(request));
    return private_json(200, boost::json::serialize(page));
  }

  http::response put_entity(http::request const& request) const {
    auto const& of = addressed_in(request);
    auto body = draft_body(request);
    auto const written =
        drafts.edit(request.captures[0], of, key_in(request), precondition_of(request),
                    [&](auto const&) { return std::move(body); });
    return entity_answer(written.is_new ? 201 : 200, written.shown);
  }

  http::response remove_entity(http::request const& request) const {
    drafts.edit(request.captures[0], addressed_in(request), key_in(request),
                precondition_of(request), [](auto const&) { return entity_value{}; });
    return no_content();
  }

  // Stops are part of their service, and have its ETag.
  static http::response stops_answer(boost::json::object const& service) {
    return entity_answer(200, {{"stops", service.at("stops")}, {"etag", service.at("etag")}});
  }

  http::response change_stops(http::request const& request,
                              std::function<void(boost::json::value&)> const& change) const {
    auto const with_stops = [&](entity_value service) {
      if (!service) {
        throw draft_error{refusal_code::unknown_entity};
      }
      change(service->at("stops"));
      return service;
    };
    return stops_answer(drafts
                            .edit(request.captures[0], collection_named("services"),
                                  request.captures[1], precondition_of(request), with_stops)
                            .shown);
  }

  static boost::json::value* stop_in(http::request const& request, boost::json::value& stops) {
    auto const index = parse_non_negative(request.captures[2]);
    if (!index || std::cmp_greater_equal(*index, stops.as_array().size())) {
      throw draft_error{refusal_code::unknown_entity};
    }
    return stops.as_array().begin() + *index;
  }

  http::response get_stops(http::request const& request) const {
    auto const found = drafts.get(request.captures[0]);
    auto const view = drafts.view_of(*found);
    auto const& services = collection_named("services");
    return stops_answer(view.show(services, view.key_of(services, request.captures[1])));
  }

  http::response put_stops(http::request const& request) const {
    return change_stops(request, [&](boost::json::value& stops) {
      auto body = draft_body(request);
      field_reader{body}.only({"stops", "etag"});
      stops = std::move(body["stops"]);
    });
  }

  http::response add_stop(http::request const& request) const {
    return change_stops(request, [&](boost::json::value& stops) {
      auto& list = stops.as_array();
      auto const index =
          or_draft_error(query_number(request, "index", {0, list.size(), list.size()}));
      list.emplace(list.begin() + index, draft_body(request));
    });
  }

  http::response put_stop(http::request const& request) const {
    return change_stops(request, [&](boost::json::value& stops) {
      *stop_in(request, stops) = draft_body(request);
    });
  }

  http::response remove_stop(http::request const& request) const {
    return change_stops(request, [&](boost::json::value& stops) {
      stops.as_array().erase(stop_in(request, stops));
    });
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
    auto body = outcome_json(or_draft_error(drafts.versions().preview(built.content)));
    body.erase("version");
    return review_answer(built, std::move(body));
  }

  http::response activate(http::request const& request) const {
    auto const body = draft_body(request);
    auto const in = field_reader{body};
    in.only({"revision", "parent", "at", "comment", "on_conflict"});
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

using draft_method = http::response (draft_api::*)(http::request const&) const;

http::response answer_with(draft_api const& api,
                           draft_method method,
                           http::request const& request) {
  try {
    if (!request.captures.empty()) {
      api.drafts.get(request.captures[0]);  // an unknown draft is reported before a bad body
    }
    return (api.*method)(request);
  } catch (draft_error const& error) {
    return draft_problem(error);
  } catch (std::exception const& error) {
    spdlog::error("a request about a draft failed: {}", error.what());
    auto const* const of_system = dynamic_cast<std::system_error const*>(&error);
    auto const is_full = of_system != nullptr && of_system->code() == std::errc::no_space_on_device;
    return refused(is_full ? refusal_code::storage_full : refusal_code::overloaded);
  }
}

struct draft_route {
  char const* method;
  std::string_view path;  // below kDraftsPath
  std::string_view permission;
  draft_method handle;
  std::size_t body_max = 0;
  bool builds_catalog = false;  // so it runs on the catalog's thread, and edits do not wait for it
};

constexpr auto kDraftRoutes = std::to_array<draft_route>({
    {"GET", "", "listDrafts", &draft_api::list},
    {"POST", "", "createDraft", &draft_api::create, kBodyBytesMax},
    {"GET", "/{draft}", "getDraft", &draft_api::get},
    {"PATCH", "/{draft}", "renameDraft", &draft_api::describe, kBodyBytesMax},
    {"DELETE", "/{draft}", "deleteDraft", &draft_api::remove},
    {"PUT", "/{draft}/feed", "uploadDraftFeed", &draft_api::upload, kFeedBytesMax},
    {"DELETE", "/{draft}/feed", "deleteDraftFeed", &draft_api::remove_feed},
    {"GET", "/{draft}/changes", "listDraftChanges", &draft_api::changes},
    {"DELETE", "/{draft}/changes", "discardDraftChange", &draft_api::discard},
    {"GET", "/{draft}/{collection}", "getDraftCollection", &draft_api::get_collection},
    {"PUT", "/{draft}/{collection}", "putDraftDocument", &draft_api::put_entity, kEntityBytesMax},
    {"GET", "/{draft}/{collection}/{key}", "getDraftEntity", &draft_api::get_entity},
    {"PUT", "/{draft}/{collection}/{key}", "putDraftEntity", &draft_api::put_entity,
     kEntityBytesMax},
    {"DELETE", "/{draft}/{collection}/{key}", "deleteDraftEntity", &draft_api::remove_entity},
    {"GET", "/{draft}/services/{key}/stops", "getDraftStops", &draft_api::get_stops},
    {"PUT", "/{draft}/services/{key}/stops", "putDraftStops", &draft_api::put_stops,
     kEntityBytesMax},
    {"POST", "/{draft}/services/{key}/stops", "addDraftStop", &draft_api::add_stop, kBodyBytesMax},
    {"PUT", "/{draft}/services/{key}/stops/{index}", "putDraftStop", &draft_api::put_stop,
     kBodyBytesMax},
    {"DELETE", "/{draft}/services/{key}/stops/{index}", "deleteDraftStop", &draft_api::remove_stop},
    {"GET", "/{draft}/difference", "getDraftDifference", &draft_api::difference, 0, true},
    {"GET", "/{draft}/impact", "getDraftImpact", &draft_api::impact, 0, true},
    {"POST", "/{draft}/activation", "activateDraft", &draft_api::activate, kBodyBytesMax, true},
    {"DELETE", "/{draft}/activation", "cancelDraftActivation", &draft_api::cancel},
});

http::handler queued(draft_api const& api, draft_route const& route) {
  return [api, &route](http::request request, reply_to reply) {
    auto const shared = std::shared_ptr{std::move(reply)};
    auto work = [api, &route, shared, request = std::move(request)] {
      shared->respond(answer_with(api, route.handle, request));
    };
    if (!(route.builds_catalog ? api.drafts.versions().run(std::move(work))
                               : api.drafts.run(std::move(work)))) {
      shared->respond(refused(refusal_code::overloaded));
    }
  };
}

}  // namespace

route_table draft_routes(draft_service& drafts, identity const& accounts) {
  auto table = route_table{};
  for (auto const& route : kDraftRoutes) {
    auto const audit =
        std::string_view{route.method} == "GET" ? audit_mode::none : audit_mode::with_response;
    table.push_back(
        {route.method,
         std::string{kDraftsPath}.append(route.path),
         {.access = needs(route.permission), .priority = urgency::money, .audit = {audit}},
         queued({drafts, accounts}, route),
         route.body_max});
  }
  return table;
}

}  // namespace chepiao::api::admin
