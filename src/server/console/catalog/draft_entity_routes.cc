#include "server/console/catalog/draft_entity_routes.h"

#include <algorithm>
#include <array>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/line_diagram.h"
#include "planning/catalog_drafts/refusals.h"
#include "planning/catalog_drafts/station_matches.h"
#include "platform/text/scan.h"
#include "server/common/json_body.h"
#include "server/common/query.h"
#include "server/console/catalog/draft_requests.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kEntityBytesMax = std::size_t{1} << 20U;
constexpr auto kBatchBytesMax = std::size_t{4} << 20U;
constexpr auto kBatchEditsMax = std::size_t{2000};

http::response entity_answer(int status, boost::json::object const& shown) {
  return tagged_json(status, shown, text_in(shown, "etag"));
}

draft_service::entity_write entity_write_in(field_reader const& in) {
  in.only({"collection", "key", "value", "etag"});
  auto const name = in.required_text("collection");
  auto const& all = all_collections();
  auto const of = std::ranges::find(all, name, [](auto const& each) { return each->is.name; });
  if (of == all.end()) {
    in.fail("collection", "is not a collection of the catalog", "不是时刻表和票价中的集合");
  }
  auto out = draft_service::entity_write{
      .of = of->get(), .key = in.text("key", 4096), .expected = {}, .value = {}};
  if (out.of->is_document() != out.key.empty()) {
    in.fail("key", "is required for an entity, and not allowed for a document",
            "对列表中的项必填，对单个设置不能填");
  }
  if (in.has("etag")) {
    out.expected.if_match = in.text("etag");
  }
  // A forgotten value must not delete the entity.
  auto const* const value = in.object().if_contains("value");
  if (value == nullptr || !(value->is_object() || value->is_null())) {
    in.fail("value", "must be an object, or null to delete", "应为对象；删除时为 null");
  }
  if (value->is_object()) {
    out.value = value->get_object();
  }
  return out;
}

struct draft_entity_api {
  draft_service& drafts;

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
    auto const found = drafts.readable(request.captures[0]);
    auto const& of = addressed_in(request);
    auto const view = drafts.view_of(*found);
    return entity_answer(200, view.show(of, view.key_of(of, key_in(request))));
  }

  http::response get_collection(http::request const& request) const {
    auto const found = drafts.readable(request.captures[0]);
    auto const& of = collection_named(request.captures[1]);
    if (of.is_document()) {
      return get_entity(request);
    }
    auto const page = list_entities(drafts.view_of(*found), of, entity_page_of(request));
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
    auto const found = drafts.readable(request.captures[0]);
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

  http::response edit_all(http::request const& request) const {
    auto const body = draft_body(request);
    auto const in = field_reader{body};
    in.only({"edits"});
    auto writes = std::vector<draft_service::entity_write>{};
    for (auto const& each : in.objects("edits", 1, kBatchEditsMax)) {
      writes.push_back(entity_write_in(each));
    }
    auto written = drafts.edit_all(request.captures[0], std::move(writes));
    return private_json(
        200, boost::json::serialize(boost::json::object{{"revision", written.revision},
                                                        {"items", std::move(written.shown)}}));
  }

  http::response match_stations(http::request const& request) const {
    auto const found = drafts.readable(request.captures[0]);
    auto const names = or_draft_error(query_text(request, "names"));
    return private_json(200, boost::json::serialize(boost::json::object{
                                 {"matches", station_matches(drafts.view_of(*found), names)}}));
  }

  http::response diagram(http::request const& request) const {
    auto const text = [&](std::string_view name) {
      return std::string{request.query_value(name).value_or("")};
    };
    auto const line =
        diagram_line{.service = text("service"), .from = text("from"), .to = text("to")};
    auto const built = drafts.build(request.captures[0]);
    auto const day = request.query_value("date") ? or_draft_error(query_day(request, "date"))
                                                 : drafts.view_of(*built.source).today();
    return private_json(200,
                        boost::json::serialize(line_diagram(*built.content.schedule, line, day)));
  }
};

constexpr auto kDraftEntityRoutes = std::to_array<draft_route<draft_entity_api>>({
    {"GET", "/{draft}/{collection}", "getDraftCollection", &draft_entity_api::get_collection},
    {"PUT", "/{draft}/{collection}", "putDraftDocument", &draft_entity_api::put_entity,
     kEntityBytesMax},
    {"GET", "/{draft}/{collection}/{key}", "getDraftEntity", &draft_entity_api::get_entity},
    {"PUT", "/{draft}/{collection}/{key}", "putDraftEntity", &draft_entity_api::put_entity,
     kEntityBytesMax},
    {"DELETE", "/{draft}/{collection}/{key}", "deleteDraftEntity",
     &draft_entity_api::remove_entity},
    {"GET", "/{draft}/services/{key}/stops", "getDraftStops", &draft_entity_api::get_stops},
    {"PUT", "/{draft}/services/{key}/stops", "putDraftStops", &draft_entity_api::put_stops,
     kEntityBytesMax},
    {"POST", "/{draft}/services/{key}/stops", "addDraftStop", &draft_entity_api::add_stop,
     kBodyBytesMax},
    {"PUT", "/{draft}/services/{key}/stops/{index}", "putDraftStop", &draft_entity_api::put_stop,
     kBodyBytesMax},
    {"DELETE", "/{draft}/services/{key}/stops/{index}", "deleteDraftStop",
     &draft_entity_api::remove_stop},
    {"POST", "/{draft}/edits", "editDraftEntities", &draft_entity_api::edit_all, kBatchBytesMax},
    {"GET", "/{draft}/station-matches", "matchDraftStations", &draft_entity_api::match_stations, 0,
     false, audit_mode::status_only},
    {"GET", "/{draft}/diagram", "getDraftDiagram", &draft_entity_api::diagram, 0, true,
     audit_mode::status_only},
});

}  // namespace

route_table draft_entity_routes(draft_service& drafts) {
  auto table = route_table{};
  add_draft_rows(table, draft_entity_api{drafts}, kDraftEntityRoutes);
  return table;
}

}  // namespace chepiao::api::admin
