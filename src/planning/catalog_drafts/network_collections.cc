#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "catalog/bundle/presets.h"
#include "catalog/feed/cell_values.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/station_places.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/base/currency_digits.h"
#include "platform/text/ascii.h"
#include "platform/text/country_code.h"
#include "platform/text/text_fold.h"

// The network, its stations, and the tables about stations.

namespace chepiao {
namespace {

class network_document final : public collection {
 public:
  network_document() : collection{{.name = "network"}} {}

  entity_value read(base_catalog const& base, entity_key const&) const override {
    auto const& t = base.schedule();
    auto out = boost::json::object{{"name", t.name},
                                   {"currency", t.money.text()},
                                   {"zone", t.operator_zone},
                                   {"url", text_or_null(t.operator_url)}};
    if (!t.operator_country.empty()) out["country"] = t.operator_country;
    return out;
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"name", "currency", "zone", "url", "country", "preset"}));
    auto const name = TRY(in.required_text("name"));
    auto const code = upper_case(plain_code(TRY(in.required_text("currency"))));
    auto money = currency{};
    std::ranges::copy(code.substr(0, money.code.size()), money.code.begin());
    if (code.size() != money.code.size() ||
        (!is_iso_currency(money) && money != view.base().schedule().money)) {
      return in.fail("currency", "must be an ISO 4217 code such as CNY",
                     "应为 ISO 4217 货币代码，如 CNY");
    }
    TRY(in.required_text("zone"));
    auto const url = TRY(in.text("url", 2048));
    if (!url.empty() &&
        ((!url.starts_with("https://") && !url.starts_with("http://")) || url.contains(' '))) {
      return in.fail("url", "must be an address that starts with https:// or http://",
                     "应为以 https:// 或 http:// 开头的网址");
    }
    auto out = boost::json::object{{"name", name},
                                   {"currency", code},
                                   {"zone", TRY(in.zone("zone"))},
                                   {"url", text_or_null(url)}};
    if (auto const typed = plain_code(TRY(in.text("country"))); !typed.empty()) {
      auto const country = parse_country(typed);
      if (!country) {
        return in.fail("country", "must be an ISO 3166-1 code such as DE",
                       "应为 ISO 3166-1 国家或地区代码，如 CN");
      }
      out["country"] = *country;
    }
    // draft_view applies it, since the other edits are made on top of it.
    if (auto const preset = TRY(in.text("preset")); find_preset(preset) != nullptr) {
      out["preset"] = preset;
    } else if (!preset.empty()) {
      return in.fail("preset", "must be china-railway, coach or rail",
                     "应为 china-railway、coach 或 rail");
    }
    return out;
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    auto& t = out.schedule();
    auto const zone = text_in(value, "zone");
    // Services without a zone of their own keep their local times.
    std::ranges::replace(t.zones, t.operator_zone, zone);
    t.operator_zone = zone;
    t.name = text_in(value, "name");
    t.operator_url = text_in(value, "url");
    t.operator_country = text_in(value, "country");
    std::ranges::copy(text_in(value, "currency"), t.money.code.begin());
    return {};
  }
};

// To about a centimetre, so that a position survives being written as text.
double rounded_degrees(double degrees) {
  return std::round(degrees * 1e7) / 1e7;
}

class station_collection final : public collection {
 public:
  station_collection() : collection{{.name = "stations", .key_fields = {"code"}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& s : base.schedule().stations) {
      if (!s.is_deleted) {
        visit({s.code}, fmt::format("{} {} {} {} {} {}", s.name, s.name_en, s.pinyin, s.initials,
                                    s.city, fmt::join(s.other_names, " ")));
      }
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const id = base.schedule().station_by_code(key[0]);
    auto const* const found = id ? base.schedule().find(*id) : nullptr;
    return found == nullptr || found->is_deleted ? entity_value{} : json_of(*found);
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"name", "name_en", "pinyin", "initials", "city", "zone", "other_names", "latitude",
                 "longitude", "address", "directions"}));
    auto made = station{};
    TRY(fill(made, in));
    return json_of(made);
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    TRY(fill(out.station_with_code(key[0]), field_reader{value}));
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    out.station_with_code(key[0]).is_deleted = true;
  }

  void describe(draft_view const& view,
                entity_key const& key,
                boost::json::object& out) const override {
    auto const& t = view.base().schedule();
    auto const id = t.station_by_code(key[0]);
    if (!id) return;
    auto others = std::vector<std::string>{};
    for (auto const member : places_of(t).members_of(*id)) {
      if (member != *id) others.push_back(t.find(member)->code);
    }
    if (!others.empty()) out["place"] = texts_json(others);
    if (auto const landmark = places_of(t).landmark_of(*id)) out["near"] = t.find(*landmark)->name;
  }

 private:
  static draft_result<void> fill(station& s, field_reader const& in) {
    s.is_deleted = false;
    s.name = TRY(in.required_text("name"));
    s.name_en = TRY(in.text("name_en"));
    s.pinyin = plain_code(TRY(in.text("pinyin")));
    s.pinyin = s.pinyin.empty() ? folded(s.name) : s.pinyin;
    s.initials = plain_code(TRY(in.text("initials")));
    s.initials = s.initials.empty() ? initials_of(s.pinyin) : s.initials;
    s.city = TRY(in.text("city"));
    s.address = TRY(in.text("address", kStationTextBytesMax));
    s.directions = TRY(in.text("directions", kStationTextBytesMax));
    s.zone = TRY(in.zone("zone"));
    s.other_names = TRY(in.texts("other_names", 0, 100));
    auto const latitude = TRY(in.decimal("latitude", -90, 90));
    auto const longitude = TRY(in.decimal("longitude", -180, 180));
    s.location.reset();
    if (latitude && longitude) {
      s.location = {rounded_degrees(*latitude), rounded_degrees(*longitude)};
    } else if (latitude || longitude) {
      return in.fail(latitude ? "longitude" : "latitude", "is required for a position",
                     "不能为空：经度和纬度须同时填写");
    }
    return {};
  }

  static boost::json::object json_of(station const& s) {
    auto out = boost::json::object{{"name", s.name},
                                   {"name_en", text_or_null(s.name_en)},
                                   {"pinyin", s.pinyin},
                                   {"initials", s.initials},
                                   {"city", text_or_null(s.city)},
                                   {"zone", text_or_null(s.zone)},
                                   {"other_names", texts_json(s.other_names)},
                                   {"latitude", nullptr},
                                   {"longitude", nullptr}};
    // Absent rather than null, so that a station equals its copy in a draft of an earlier release.
    if (!s.address.empty()) out["address"] = s.address;
    if (!s.directions.empty()) out["directions"] = s.directions;
    if (s.location) {
      out["latitude"] = rounded_degrees(s.location->latitude);
      out["longitude"] = rounded_degrees(s.location->longitude);
    }
    return out;
  }
};

class transfer_time_collection final : public collection {
 public:
  transfer_time_collection()
      : collection{{.name = "transfer-times",
                    .key_fields = {"from", "to"},
                    .references = {{"stations", "from"}, {"stations", "to"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& row : base.transfer_times()) {
      visit(row.first, {});
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const row = base.transfer_times().find(key);
    if (row == base.transfer_times().end()) {
      return std::nullopt;
    }
    auto const minutes = parse_whole(row->second);
    return json_of(minutes ? std::optional{*minutes} : std::nullopt);
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"allowed", "minutes"}));
    return json_of(TRY(in.flag("allowed", true)) ? std::optional{TRY(in.number("minutes", 0, 1440))}
                                                 : std::nullopt);
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto const& minutes = value.at("minutes");
    out.set_row(&catalog_bundle::transfer_times, key,
                minutes.is_null() ? "-" : std::to_string(minutes.as_int64()));
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    out.set_row(&catalog_bundle::transfer_times, key, std::nullopt);
  }

 private:
  static boost::json::object json_of(std::optional<std::int64_t> minutes) {
    return {{"allowed", minutes.has_value()},
            {"minutes", minutes ? boost::json::value(*minutes) : boost::json::value{}}};
  }
};

class sale_time_collection final : public collection {
 public:
  sale_time_collection()
      : collection{{.name = "sale-times",
                    .key_fields = {"station"},
                    .references = {{"stations", "station"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& row : base.sale_times()) {
      visit(row.first, {});
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const row = base.sale_times().find(key);
    if (row == base.sale_times().end()) {
      return std::nullopt;
    }
    return boost::json::object{{"time", clock_time_text(parse_time(row->second).value_or(0))}};
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"time"}));
    auto const time = TRY(in.time_s("time"));
    if (!time || *time >= 86'400 || *time % 60 != 0) {
      return in.fail("time", "must be a time from 00:00 to 23:59", "应为 00:00 到 23:59 的时间");
    }
    return boost::json::object{{"time", clock_time_text(*time)}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    out.set_row(&catalog_bundle::sale_times, key, text_in(value, "time"));
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    out.set_row(&catalog_bundle::sale_times, key, std::nullopt);
  }
};

}  // namespace

void add_network_collections(collection_list& all) {
  all.push_back(std::make_unique<network_document>());
  all.push_back(std::make_unique<station_collection>());
  all.push_back(std::make_unique<transfer_time_collection>());
  all.push_back(std::make_unique<sale_time_collection>());
}

}  // namespace chepiao
