// Carriers and lines, by their lasting ids.

#include <algorithm>
#include <memory>

#include "catalog/bundle/carried_services.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/route_of_service.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"

namespace chepiao {
namespace {

// Withdrawn services count, because their tickets and reports name it.
draft_result<void> check_never_run(draft_view const& view,
                                   std::string service::* field,
                                   std::string const& id) {
  if (std::ranges::count(view.base().schedule().services, id, field) > 0) {
    return reject(refusal_code::entity_in_use, id + " has services, or has had some",
                  id + " 现有或曾有班次");
  }
  return {};
}

class carrier_collection final : public collection {
 public:
  carrier_collection() : collection{{.name = "carriers", .key_fields = {"id"}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& [id, carrier] : base.schedule().carriers) {
      visit({id}, carrier.name);
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const* const found = find_carrier(base.schedule(), key[0]);
    return found == nullptr ? entity_value{} : json_of(found->name, found->url);
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"name", "url"}));
    auto const url = TRY(in.text("url"));
    auto const* const old = find_carrier(view.base().schedule(), key[0]);
    if (!url.empty() && !is_web_address(url) && (old == nullptr || old->url != url)) {
      return in.fail("url", "must begin with https:// or http://", "应以 https:// 或 http:// 开头");
    }
    return json_of(TRY(in.required_text("name")), url);
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    return check_never_run(view, &service::carrier, key[0]);
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto& carrier = out.schedule().carriers[key[0]];
    carrier.name = text_in(value, "name");
    carrier.url = text_in(value, "url");
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    out.schedule().carriers.erase(key[0]);
  }

 private:
  static boost::json::object json_of(std::string_view name, std::string_view url) {
    return {{"name", name}, {"url", text_or_null(url)}};
  }
};

class line_collection final : public collection {
 public:
  line_collection()
      : collection{
            {.name = "lines", .key_fields = {"id"}, .references = {{"carriers", "carrier"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& [id, route] : base.schedule().routes) {
      visit({route.line}, route.name() + ' ' + route.long_name);
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const* const found = find_line(base.schedule(), key[0]);
    return found == nullptr ? entity_value{} : json_of(found->name(), found->carrier);
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"name", "carrier", "route", "kind"}));  // the last two are only shown
    auto const* const old = find_line(view.base().schedule(), key[0]);
    if (old == nullptr && view.base().schedule().routes.contains(key[0])) {
      return reject_field("id", "id is the route id of another line", "id 已是另一条线路的编号");
    }
    auto const needs_carrier = old != nullptr && !old->agency_name.empty();
    auto const carrier = TRY(needs_carrier ? in.required_text("carrier") : in.text("carrier"));
    return json_of(TRY(in.required_text("name")), carrier);
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    return check_never_run(view, &service::line, key[0]);
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto const* const old = find_line(out.base().schedule(), key[0]);
    auto& route = out.schedule().routes[old != nullptr ? old->id : key[0]];
    if (old == nullptr) {
      auto const modes = modes_of(out.base().schedule());
      route.id = route.line = key[0];
      route.type = basic_route_type(modes.empty() ? transport_mode::bus : modes.front());
    }
    if (auto const name = text_in(value, "name"); name != route.name()) {
      route.short_name = name;
      for (auto& run : out.schedule().services) {
        if (run.line == key[0] && run.line_name == name) run.line_name.clear();
      }
    }
    route.carrier = text_in(value, "carrier");
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    out.schedule().routes.erase(route_of_line(out.base().schedule(), key[0]));
  }

  void describe(draft_view const& view,
                entity_key const& key,
                boost::json::object& out) const override {
    auto const* const route = find_line(view.base().schedule(), key[0]);
    out["route"] = route != nullptr ? route->id : key[0];
    out["kind"] = text_or_null(route != nullptr ? route->kind : "");
  }

 private:
  static boost::json::object json_of(std::string_view name, std::string_view carrier) {
    return {{"name", name}, {"carrier", text_or_null(carrier)}};
  }
};

}  // namespace

void add_line_collections(collection_list& all) {
  all.push_back(std::make_unique<carrier_collection>());
  all.push_back(std::make_unique<line_collection>());
}

}  // namespace chepiao
