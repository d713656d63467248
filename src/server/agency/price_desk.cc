#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/directory/limits.h"
#include "agency/directory/task_names.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/settings_in_force.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

// What tasks cost, and what else is set.

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

json::object json_of(asking const& a, offices::records const& now, offices::price_rule const& r) {
  auto tiers = json::array{};
  for (auto const& each : r.tiers) {
    tiers.push_back(json::object{{"from", each.from}, {"fee", offices::to_text(each.fee)}});
  }
  return {{"price_id", std::to_string(r.number)},
          {"user", username_of(now, r.user)},
          {"scope", r.where.text()},
          {"office", r.office ? json::value(r.office->text()) : json::value{}},
          {"type", r.type ? json::value(offices::name_of(*r.type)) : json::value{}},
          {"charged", offices::name_of(r.charged)},
          {"tiers", tiers},
          {"from", time_text(a.all, r.from)},
          {"until", time_text(a.all, r.until)}};
}

result<std::vector<offices::price_tier>> read_tiers(json_fields const& fields) {
  auto out = std::vector<offices::price_tier>{};
  for (auto const& each : *TRY(fields.list("tiers", 0, offices::kPriceTiersMax))) {
    auto const tier = TRY(json_fields::of(each, "tiers"));
    TRY(tier.only({"from", "fee"}));
    auto const fee = offices::amount_in(TRY(tier.text("fee", kWordMax)));
    if (!fee) return refuse(refusal_code::invalid_field, "tiers.fee");
    constexpr auto kFromMax = std::int64_t{1'000'000'000};
    out.push_back(
        {.from = static_cast<std::uint64_t>(TRY(tier.number("from", 0, kFromMax))), .fee = *fee});
  }
  return out;
}

// For whom it holds.
result<void> read_reach(asking const& a, json_fields const& fields, offices::price_rule& into) {
  if (fields.has("user")) {
    auto const name = TRY(fields.text("user", kWordMax));
    into.user = TRY(member_named(a, name));
  }
  if (fields.has("scope")) {
    auto const where = scope::parse(TRY(fields.text("scope", kWordMax)));
    if (!where) return refuse(refusal_code::invalid_field, "scope");
    into.where = *where;
  }
  if (fields.has("office")) {
    into.office = agency::office_no::parse(TRY(fields.text("office", kWordMax)));
    if (!into.office) return refuse(refusal_code::invalid_field, "office");
  }
  if (fields.has("type")) {
    into.type = offices::task_type_named(TRY(fields.text("type", kWordMax)));
    if (!into.type) return refuse(refusal_code::invalid_field, "type");
  }
  return {};
}

result<offices::price_rule> read_price(asking const& a, std::uint64_t number) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"user", "scope", "office", "type", "charged", "tiers", "from", "until"}));
  auto out = offices::price_rule{.number = number};
  TRY(read_reach(a, fields, out));
  auto const charged = offices::charging_named(TRY(fields.text("charged", kWordMax)));
  if (!charged) return refuse(refusal_code::invalid_field, "charged");
  out.charged = *charged;
  out.tiers = TRY(read_tiers(fields));
  for (auto const& [name, into] : {std::pair{"from", &out.from}, std::pair{"until", &out.until}}) {
    if (fields.has(name)) {
      *into = parse_rfc3339(TRY(fields.text(name, kWordMax)));
      if (!*into) return refuse(refusal_code::invalid_field, name);
    }
  }
  return out;
}

result<told> keep_price(asking const& a, std::uint64_t number, int status) {
  auto rule = TRY(read_price(a, number));
  auto const made = TRY(a.all.back.prices.put(std::move(rule), a.by()));
  auto const now = a.all.back.now();
  auto const* const known = now->prices->find(made.number);
  if (known == nullptr) return refuse(refusal_code::not_found);
  return told{.body = json_of(a, *now, *known), .status = status, .changed = made.what.text()};
}

result<scope> scope_in(asking const& a) {
  auto const where = scope::parse(a.request.query_value("scope").value_or("/"));
  return where ? result<scope>{*where} : refuse(refusal_code::invalid_field, "scope");
}

json::object json_of(asking const& a, offices::setting_row const& row, scope const& where) {
  auto const now = a.all.back.now();
  auto const holds = now->settings->find(row.what, where);
  auto const bound = [&](std::int64_t value) {
    return json::value(offices::text_of(row.what, value));
  };
  auto out = json::object{{"key", row.key},
                          {"value", bound(holds.value)},
                          {"standard", bound(row.standard)},
                          {"unit", row.unit},
                          {"for_parts", row.is_for_parts},
                          {"from", holds.from ? json::value(holds.from->text()) : json::value{}},
                          {"text_zh", row.help_zh},
                          {"text_en", row.help_en}};
  if (!row.choices.empty()) {
    out["choices"] = json::value_from(std::vector(row.choices.begin(), row.choices.end()));
  } else if (row.type != offices::setting_row::kind::yes_or_no) {
    out["least"] = bound(row.least);
    out["most"] = bound(row.most);
  }
  if (holds.set) {
    out["by"] = a.all.with.people.username_of(holds.set->by).value_or("");
    out["at"] = time_text(a.all, holds.set->at);
  }
  return out;
}

}  // namespace

result<told> list_prices(asking const& a) {
  auto const now = a.all.back.now();
  auto out = json::array{};
  for (auto const* const each : now->prices_within(a.over)) {
    out.push_back(json_of(a, *now, *each));
  }
  return told{.body = json::object{{"prices", out}}};
}

result<told> add_price(asking const& a) {
  return keep_price(a, 0, 201);
}

result<told> change_price(asking const& a) {
  auto const number = number_in(a.capture());
  auto const now = a.all.back.now();
  auto const* const known = number ? now->prices->find(*number) : nullptr;
  return known != nullptr && a.over.covers(now->where_is(*known)) ? keep_price(a, *number, 200)
                                                                  : refuse(refusal_code::not_found);
}

result<told> drop_price(asking const& a) {
  auto const number = number_in(a.capture());
  if (!number) return refuse(refusal_code::not_found);
  return told{.changed = TRY(a.all.back.prices.drop(*number, a.by())).text()};
}

result<told> list_settings(asking const& a) {
  auto const where = TRY(scope_in(a));
  // Who administers a part has to say which.
  if (!a.over.covers(where)) return refuse(refusal_code::invalid_field, "scope");
  auto out = json::array{};
  for (auto const& row : offices::setting_table()) {
    out.push_back(json_of(a, row, where));
  }
  return told{.body = json::object{{"settings", out}}};
}

result<told> set_setting(asking const& a) {
  auto const what = offices::setting_named(a.capture());
  if (!what) return refuse(refusal_code::not_found);
  auto const where = TRY(scope_in(a));
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"value"}));
  auto const value = TRY(fields.text("value", kWordMax));
  auto const made = TRY(a.all.back.settings.set(*what, where, value, a.by()));
  TRY(put_in_force(a.all, *what));
  return told{.body = json_of(a, offices::row_of(*what), where), .changed = made.text()};
}

result<told> clear_setting(asking const& a) {
  auto const what = offices::setting_named(a.capture());
  if (!what) return refuse(refusal_code::not_found);
  auto const where = TRY(scope_in(a));
  auto const made = TRY(a.all.back.settings.clear(*what, where, a.by()));
  TRY(put_in_force(a.all, *what));
  return told{.changed = made.text()};
}

}  // namespace chepiao::api::cloud
