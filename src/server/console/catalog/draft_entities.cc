#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "contract/draft_editors.h"
#include "contract/drafts.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/line_diagram.h"
#include "planning/catalog_drafts/refusals.h"
#include "planning/catalog_drafts/station_matches.h"
#include "platform/http_server/gzip.h"
#include "platform/text/scan.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/console/endpoints.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

constexpr auto kBatchEditsMax = std::size_t{2000};

using tagged_entity = with_headers<boost::json::value>;
using tagged_stops = with_headers<contract::DraftStops>;

tagged_entity entity_response(boost::json::object const& shown, int status = 200) {
  return {shown, {{"ETag", text_in(shown, "etag")}}, status};
}

std::string_view entity_key_in(request_context const& c) {
  return c.request.captures.size() > 2 ? c.path(2) : std::string_view{};
}

// A document has no key, and the entities of any other collection have one.
draft_result<collection const*> collection_in_path(request_context const& c) {
  TRY(c.drafts.readable(c.path()));
  auto const* const of = TRY(find_collection(c.path(1)));
  if (of->is_document() == (c.request.captures.size() == 2)) return of;
  return refuse(of->is_document() ? refusal_code::not_found : refusal_code::method_not_allowed);
}

draft_result<boost::json::object> shown_entity(request_context const& c,
                                               collection const& of,
                                               std::string_view key) {
  auto const found = TRY(c.drafts.readable(c.path()));
  auto const view = TRY(c.drafts.view_of(*found));
  return view.show(of, TRY(view.key_of(of, key)));
}

draft_result<tagged_entity> get_draft_entity(request_context const& c) {
  auto const& of = *TRY(collection_in_path(c));
  return entity_response(TRY(shown_entity(c, of, entity_key_in(c))));
}

draft_result<tagged_entity> get_draft_collection(request_context const& c,
                                                 result<contract::DraftListQuery> const& query) {
  auto const found = TRY(c.drafts.readable(c.path()));
  auto const& of = *TRY(find_collection(c.path(1)));
  if (of.is_document()) return get_draft_entity(c);
  auto const view = TRY(c.drafts.view_of(*found));
  auto const page = TRY(entity_page_of(query));
  return tagged_entity{TRY(list_entities(view, of, page))};
}

draft_result<tagged_entity> put_draft_entity(request_context const& c) {
  auto const& of = *TRY(collection_in_path(c));
  auto body = TRY(draft_body(c));
  auto const written = TRY(c.drafts.edit(c.path(), of, entity_key_in(c), precondition_of(c),
                                         [&](auto const&) { return std::move(body); }));
  return entity_response(written.shown, written.is_new ? 201 : 200);
}

draft_result<void> delete_draft_entity(request_context const& c) {
  auto const& of = *TRY(collection_in_path(c));
  TRY(c.drafts.edit(c.path(), of, entity_key_in(c), precondition_of(c),
                    [](auto const&) { return entity_value{}; }));
  return {};
}

// Stops are part of their service, and have its ETag.
tagged_stops draft_stops_response(boost::json::object const& run) {
  auto const tag = text_in(run, "etag");
  return {{.stops = run.at("stops"), .etag = tag}, {{"ETag", tag}}};
}

draft_result<tagged_stops> get_draft_stops(request_context const& c) {
  return draft_stops_response(TRY(shown_entity(c, collection_named("services"), c.path(1))));
}

// Of a service's stops, once its ETag has been checked.
using stops_change = draft_result<void>(request_context const&, boost::json::value& stops);

template <stops_change* Change>
draft_result<tagged_stops> change_draft_stops(request_context const& c) {
  auto const with_stops = [&](entity_value run) -> draft_result<entity_value> {
    if (!run) return refuse(refusal_code::unknown_entity);
    TRY(Change(c, run->at("stops")));
    return run;
  };
  auto const written = TRY(c.drafts.edit(c.path(), collection_named("services"), c.path(1),
                                         precondition_of(c), with_stops));
  return draft_stops_response(written.shown);
}

result<boost::json::value*> draft_stop_in_path(request_context const& c,
                                               boost::json::array& stops) {
  auto const index = parse_non_negative(c.path(2));
  if (!index || std::cmp_greater_equal(*index, stops.size())) {
    return refuse(refusal_code::unknown_entity);
  }
  return stops.begin() + *index;
}

draft_result<void> put_draft_stops(request_context const& c, boost::json::value& stops) {
  auto body = TRY(draft_body(c));
  TRY(field_reader{body}.only({"stops", "etag"}));
  stops = std::move(body["stops"]);
  return {};
}

draft_result<void> add_draft_stop(request_context const& c, boost::json::value& stops) {
  auto& list = stops.as_array();
  auto const query =
      TRY(read_input<contract::AddDraftStopQuery>(c, contract::reader::source::query));
  auto const index = query.index.value_or(list.size()).as<std::size_t>();
  if (index > list.size()) return refuse(refusal_code::invalid_field, "index");
  list.emplace(list.begin() + index, TRY(draft_body(c)));
  return {};
}

draft_result<void> put_draft_stop(request_context const& c, boost::json::value& stops) {
  auto body = TRY(draft_body(c));
  *TRY(draft_stop_in_path(c, stops.as_array())) = std::move(body);
  return {};
}

draft_result<void> delete_draft_stop(request_context const& c, boost::json::value& stops) {
  stops.as_array().erase(TRY(draft_stop_in_path(c, stops.as_array())));
  return {};
}

draft_result<draft_service::entity_write> entity_write_in(field_reader const& in) {
  TRY(in.only({"collection", "key", "value", "etag"}));
  auto const of = find_collection(TRY(in.required_text("collection")));
  if (!of) {
    return in.fail("collection", "is not a collection of the catalog", "不是时刻表和票价中的集合");
  }
  auto out = draft_service::entity_write{
      .of = *of, .key = TRY(in.text("key", 4096)), .expected = {}, .value = {}};
  if (out.of->is_document() != out.key.empty()) {
    return in.fail("key", "is required for an entity, and not allowed for a document",
                   "对列表中的项必填，对单个设置不能填");
  }
  if (in.has("etag")) {
    out.expected.if_match = http::with_plain_etags(TRY(in.text("etag")));
  }
  // A forgotten value must not delete the entity.
  auto const* const value = in.object().if_contains("value");
  if (value == nullptr || !(value->is_object() || value->is_null())) {
    return in.fail("value", "must be an object, or null to delete", "应为对象；删除时为 null");
  }
  if (value->is_object()) {
    out.value = value->get_object();
  }
  return out;
}

draft_result<contract::EditDraftEntitiesResult> edit_draft_entities(request_context const& c) {
  auto const body = TRY(draft_body(c));
  auto const in = field_reader{body};
  TRY(in.only({"edits"}));
  auto writes = std::vector<draft_service::entity_write>{};
  for (auto const& each : TRY(in.objects("edits", 1, kBatchEditsMax))) {
    writes.push_back(TRY(entity_write_in(each)));
  }
  auto written = TRY(c.drafts.edit_all(c.path(), std::move(writes)));
  return contract::EditDraftEntitiesResult{written.revision, std::move(written.shown)};
}

draft_result<contract::MatchDraftStationsResult> match_draft_stations(
    request_context const& c, result<contract::MatchDraftStationsQuery> const& input) {
  auto const found = TRY(c.drafts.readable(c.path()));
  auto const query = TRY(input);
  auto const view = TRY(c.drafts.view_of(*found));
  return contract::MatchDraftStationsResult{TRY(station_matches(view, query.names))};
}

draft_result<boost::json::object> get_draft_diagram(
    request_context const& c, result<contract::GetDraftDiagramQuery> const& input) {
  auto const built = TRY(c.drafts.build(c.path()));
  auto const query = TRY(input);
  auto const day = query.date ? *query.date : TRY(c.drafts.view_of(*built.source)).today();
  return line_diagram(*built.content.schedule,
                      {query.service.value_or(""), query.from.value_or(""), query.to.value_or("")},
                      day);
}

}  // namespace

void add_draft_entity_endpoints(endpoint_table& table) {
  table.add<op::getDraftCollection>(get_draft_collection);
  table.add<op::putDraftDocument>(put_draft_entity);
  table.add<op::getDraftEntity>(get_draft_entity);
  table.add<op::putDraftEntity>(put_draft_entity);
  table.add<op::deleteDraftEntity>(delete_draft_entity);
  table.add<op::getDraftStops>(get_draft_stops);
  table.add<op::putDraftStops>(change_draft_stops<put_draft_stops>);
  table.add<op::addDraftStop>(change_draft_stops<add_draft_stop>);
  table.add<op::putDraftStop>(change_draft_stops<put_draft_stop>);
  table.add<op::deleteDraftStop>(change_draft_stops<delete_draft_stop>);
  table.add<op::editDraftEntities>(edit_draft_entities);
  table.add<op::matchDraftStations>(match_draft_stations);
  table.add<op::getDraftDiagram>(get_draft_diagram);
}

}  // namespace chepiao::api::console
