#include "planning/catalog_drafts/catalog_editor.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "catalog/bundle/service_days.h"
#include "catalog/bundle/service_edits.h"
#include "catalog/fare/products.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/call_times.h"
#include "catalog/timetable/lasting_keys.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/night_services.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/transfer_table.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/toml_json.h"

namespace chepiao {
namespace {

constexpr auto kPlaceClassesMax = std::size_t{255};
constexpr auto kDropped = std::numeric_limits<std::uint32_t>::max();

// Keeps the items whose index `keep` accepts. Returns their new indices, kDropped for the others.
template <typename Item, typename Keep>
std::vector<std::uint32_t> compact(std::vector<Item>& items, Keep const& keep) {
  auto moved = std::vector<std::uint32_t>(items.size(), kDropped);
  auto kept = std::vector<Item>{};
  for (auto i = std::size_t{0}; i < items.size(); ++i) {
    if (keep(i)) {
      moved[i] = static_cast<std::uint32_t>(kept.size());
      kept.push_back(std::move(items[i]));
    }
  }
  items = std::move(kept);
  return moved;
}

std::string station_table_text(std::string_view header, base_catalog::table_rows const& rows) {
  auto out = rows.empty() ? std::string{} : std::string{header} + '\n';
  for (auto const& [key, value] : rows) {
    for (auto const& code : key) {
      out += '"';
      for (auto const c : code) {
        out.append(c == '"' ? 2 : 1, c);
      }
      out += "\",";
    }
    out += '"' + value + "\"\n";
  }
  return out;
}

}  // namespace

timetable& catalog_editor::schedule() {
  if (!schedule_) {
    made_.schedule = schedule_ = std::make_shared<timetable>(base_.schedule());
  }
  return *schedule_;
}

tariff& catalog_editor::prices() {
  if (!prices_) {
    made_.prices = prices_ = std::make_shared<tariff>(base_.prices());
    prices_->assumed = base_.has_assumed_prices();
  }
  return *prices_;
}

boost::json::object& catalog_editor::formations() {
  parsed_formations_.reset();
  return formations_ ? *formations_ : formations_.emplace(base_.formations());
}

boost::json::object& catalog_editor::rules() {
  return rules_ ? *rules_ : rules_.emplace(base_.rules());
}

boost::json::object& catalog_editor::products() {
  return products_ ? *products_ : products_.emplace(base_.products());
}

source_values& catalog_editor::source() {
  return source_ ? *source_ : source_.emplace(base_.source());
}

station_id catalog_editor::id_of_station(std::string const& code) {
  if (auto const id = base_.schedule().station_by_code(code)) {
    return *id;
  }
  auto& all = schedule().stations;
  auto const [entry, is_new] =
      new_stations_.emplace(code, station_id{static_cast<std::uint32_t>(all.size())});
  if (is_new) {
    all.emplace_back().code = code;
  }
  return entry->second;
}

station& catalog_editor::station_with_code(std::string const& code) {
  auto const id = id_of_station(code);
  return schedule().stations[position(id)];
}

formation_catalog const& catalog_editor::parsed_formations() {
  if (!parsed_formations_) {
    auto const source = toml_writer::of(formations_ ? *formations_ : base_.formations()).value();
    parsed_formations_ = formation_catalog::parse(source.text(), "formations.toml");
  }
  return *parsed_formations_;
}

draft_result<place_class_id> catalog_editor::id_of_class(std::string_view code) {
  auto const& known = made_.schedule->place_classes;
  auto const index =
      static_cast<std::size_t>(std::ranges::find(known, code, &place_class::code) - known.begin());
  if (index == known.size()) {
    auto const& defined = parsed_formations().classes();
    auto const found = std::ranges::find(defined, code, &place_class::code);
    if (found == defined.end() || index >= kPlaceClassesMax) {
      return reject_field("class",
                          "a network can use at most 255 classes, all of which must be defined",
                          "一个路网最多使用 255 种席别，且都必须已定义");
    }
    schedule().place_classes.push_back(*found);
  }
  return place_class_id{static_cast<std::uint8_t>(index)};
}

draft_result<formation> catalog_editor::build_formation(std::string const& name) {
  if (!parsed_formations().has(name)) {
    return reject_field("formation", "vehicle " + name + " is not defined", "没有车型 " + name);
  }
  // In the order of their definitions, as an import numbers them.
  for (auto const& code : parsed_formations().classes_of(name)) {
    TRY(id_of_class(code));
  }
  return parsed_formations().build(
      name, [this](std::string_view code) { return id_of_class(code).value(); });
}

draft_result<std::uint32_t> catalog_editor::index_of_formation(std::string const& name) {
  auto& all = schedule().formations;
  auto const found =
      std::ranges::find_if(all, [&](formation const& f) { return f.name == name && !f.assumed; });
  auto const index = static_cast<std::uint32_t>(found - all.begin());
  if (found == all.end()) {
    all.push_back(TRY(build_formation(name)));
  }
  return index;
}

std::uint32_t catalog_editor::index_of_zone(std::string const& name) {
  auto& all = schedule().zones;
  auto const index = static_cast<std::uint32_t>(std::ranges::find(all, name) - all.begin());
  if (index == all.size()) {
    all.push_back(name);
  }
  return index;
}

service_id catalog_editor::id_of_service(std::string const& key) {
  if (auto const* const known = base_.service_with_key(key)) {
    return known->id;
  }
  auto& all = schedule().services;
  auto const [entry, is_new] =
      new_services_.emplace(key, service_id{static_cast<std::uint32_t>(all.size())});
  if (is_new) {
    all.emplace_back().id = entry->second;
    all.back().key = key;
  }
  return entry->second;
}

service* catalog_editor::running_service(std::string const& key) {
  if (base_.service_with_key(key) == nullptr && !new_services_.contains(key)) {
    return nullptr;
  }
  auto& found = schedule().services[position(id_of_service(key))];
  return found.calls.empty() ? nullptr : &found;
}

void catalog_editor::set_calls(service_id id, std::vector<call> calls) {
  auto& run = schedule().services[position(id)];
  if (!std::ranges::equal(run.calls, calls, {}, &call::at, &call::at)) {
    rerouted_.insert(id);
    run.stop_numbers.clear();
    run.headsign.clear();
  }
  if (!std::ranges::equal(run.calls, calls, {}, &call::distance_m, &call::distance_m)) {
    run.distance_usable = distances_usable(calls);
  }
  run.calls = std::move(calls);
  run.keeps_clock_time = needs_clock_time(run, schedule().zones[run.zone]);
}

void catalog_editor::set_days(service_id id, calendar days, std::vector<service_day> exceptions) {
  auto const key = schedule().services[position(id)].key;
  std::erase_if(exceptions, [&](service_day day) {
    if (!days.runs_on(day)) {
      withdraw(day_service_key(key, day));
    }
    return !days.runs_on(day);
  });
  set_service_days(schedule(), schedule().services[position(id)], std::move(days),
                   std::move(exceptions));
}

void catalog_editor::withdraw(std::string const& key) {
  auto* const run = running_service(key);
  if (run == nullptr) {
    return;
  }
  for (auto const day : exception_days(schedule(), *run)) {
    withdraw(day_service_key(key, day));
  }
  rerouted_.insert(run->id);
  *run = withdrawn_service(schedule(), *run);
}

void catalog_editor::remove_pair(std::size_t index) {
  prices();  // finish() looks only at the parts that were copied
  removed_pairs_.insert(index);
}

void catalog_editor::set_row(std::string catalog_bundle::* table,
                             entity_key key,
                             std::optional<std::string> value) {
  auto const is_sale_time = table == &catalog_bundle::sale_times;
  auto& rows = is_sale_time ? sale_times_ : transfer_times_;
  if (!rows) {
    rows = is_sale_time ? base_.sale_times() : base_.transfer_times();
  }
  if (value) {
    (*rows)[std::move(key)] = *std::move(value);
  } else {
    rows->erase(key);
  }
}

draft_result<void> catalog_editor::finish_formations() {
  made_.formations = TRY(toml_writer::of(*formations_)).text();
  auto const& defined = parsed_formations();
  auto& t = schedule();
  for (auto& known : t.place_classes) {
    auto const found = std::ranges::find(defined.classes(), known.code, &place_class::code);
    known = found == defined.classes().end() ? known : *found;
  }
  for (auto& f : t.formations) {
    if (redrawn_.contains(f.name) && defined.has(f.name)) {
      auto const assumed = f.assumed;
      f = TRY(build_formation(f.name));
      f.assumed = assumed;
    }
  }
  auto in_use = std::vector<bool>(t.formations.size());
  for (auto const& run : t.services) {
    if (!run.calls.empty()) {
      in_use[run.formation] = true;
    }
  }
  auto const moved = compact(
      t.formations, [&](std::size_t i) { return in_use[i] || defined.has(t.formations[i].name); });
  for (auto& run : t.services) {
    run.formation = run.calls.empty() ? 0 : moved[run.formation];
  }
  for (auto const& name : defined.spares(t.place_classes)) {
    if (!t.formation_called(name)) {
      TRY(index_of_formation(name));
    }
  }
  return {};
}

void catalog_editor::finish_schedule() {
  auto& t = *schedule_;
  for (auto const& old : base_.schedule().services) {
    auto const& run = t.services[position(old.id)];
    if (!old.calls.empty() && !run.calls.empty() && day_shift(old.calls, run.calls) != 0) {
      rerouted_.insert(old.id);
    }
  }
  drop_transfers(t, rerouted_);
  complete_lines(t);
  record_service_edits(t, base_.schedule());
  renew_service_ids(t, base_.schedule());
  finish_calendars();
  t.build_index();
}

// Edits only append calendars, so those that they replaced are dropped here.
void catalog_editor::finish_calendars() {
  auto& t = *schedule_;
  auto keep = std::vector<bool>(t.calendars.size());
  auto shared = std::set<std::string_view>{};
  for (auto i = std::size_t{0}; i < keep.size(); ++i) {
    keep[i] = is_shared(t.calendars[i]) && shared.insert(t.calendars[i].name).second;
  }
  for (auto const& run : t.services) {
    if (!run.calls.empty() && !keep[run.days]) {
      keep[run.days] = true;
      keep[static_cast<std::size_t>(&defined_days(t, run) - t.calendars.data())] = true;
    }
  }
  auto const moved = compact(t.calendars, [&](std::size_t i) -> bool { return keep[i]; });
  for (auto& run : t.services) {
    run.days = run.calls.empty() ? 0 : moved[run.days];
  }
}

void catalog_editor::finish_prices() {
  compact(prices_->pairs, [&](std::size_t i) { return !removed_pairs_.contains(i); });
  prices_->build_index();
}

draft_result<void> catalog_editor::finish_products(boost::json::object const& document) {
  auto const text = TRY(toml_writer::of(document)).text();
  made_.products = product_book::parse(text, "products.toml").is_plain() ? "" : text;
  return {};
}

draft_result<catalog_bundle> catalog_editor::finish() {
  if (formations_) {
    TRY(finish_formations());
  }
  if (schedule_) {
    finish_schedule();
  }
  if (prices_) {
    finish_prices();
  }
  if (products_) {
    TRY(finish_products(*products_));
  }
  if (rules_ || schedule_) {
    auto book =
        rules_ ? rulebook::parse(TRY(toml_writer::of(*rules_)).text(), "rules.toml") : *made_.rules;
    book.bind(*made_.schedule);
    made_.rules = std::make_shared<rulebook const>(std::move(book));
  }
  if (transfer_times_) {
    made_.transfer_times = station_table_text("from,to,minutes", *transfer_times_);
  }
  if (sale_times_) {
    made_.sale_times = station_table_text("station,time", *sale_times_);
  }
  if (source_) {
    made_.source_values = source_values_text(*source_);
  }
  return std::move(made_);
}

}  // namespace chepiao
