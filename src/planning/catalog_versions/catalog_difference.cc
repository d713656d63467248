#include "planning/catalog_versions/catalog_difference.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "catalog/timetable/english_name.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/service_mode.h"
#include "catalog/timetable/timetable_wire.h"
#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/fare_difference.h"
#include "planning/catalog_versions/field_check.h"
#include "planning/catalog_versions/product_difference.h"
#include "sales/event/itinerary.h"

namespace chepiao {
namespace {

template <typename Range, typename Projection>
bool same_by(Range const& a, Range const& b, Projection projection) {
  return std::ranges::equal(a, b, {}, projection, projection);
}

// Compares the items of two maps. `label` gives an item's names and key.
template <typename Key, typename Item, typename Label, typename Compare>
changed_items compare_items(std::map<Key, Item const*> const& before,
                            std::map<Key, Item const*> const& after,
                            Label label,
                            Compare compare) {
  auto out = changed_items{};
  auto const add = [&](changed_item::kind change, Item const& item, field_list&& fields) {
    auto entry = label(item);
    entry.change = change;
    entry.fields = std::move(fields);
    out.add(std::move(entry));
  };
  for (auto const& [key, item] : before) {
    if (!after.contains(key)) {
      add(changed_item::kind::removed, *item, {});
    }
  }
  for (auto const& [key, item] : after) {
    if (auto const old = before.find(key); old == before.end()) {
      add(changed_item::kind::added, *item, {});
    } else if (auto fields = compare(*old->second, *item); !fields.empty()) {
      add(changed_item::kind::changed, *item, std::move(fields));
    }
  }
  return out;
}

changed_items station_difference(timetable const& from, timetable const& to) {
  auto const by_id = [](timetable const& schedule) {
    auto out = std::map<std::size_t, station const*>{};
    for (auto id = std::size_t{0}; id < schedule.stations.size(); ++id) {
      if (!schedule.stations[id].is_deleted) {
        out.emplace(id, &schedule.stations[id]);
      }
    }
    return out;
  };
  return compare_items(
      by_id(from), by_id(to),
      [](station const& s) {
        return changed_item{.name = s.name, .key = s.code, .name_en = english_name(s)};
      },
      [](station const& a, station const& b) {
        return differing({{"code", a.code == b.code},
                          {"name", a.name == b.name && a.name_en == b.name_en},
                          {"other_names", a.other_names == b.other_names && a.pinyin == b.pinyin &&
                                              a.initials == b.initials},
                          {"city", a.city == b.city},
                          {"zone", a.zone == b.zone},
                          {"location", a.location == b.location}});
      });
}

bool same_calendar_definition(calendar const& a, calendar const& b) {
  return std::tie(a.weekdays, a.from, a.until, a.added, a.removed) ==
         std::tie(b.weekdays, b.from, b.until, b.added, b.removed);
}

changed_items service_difference(timetable const& from, timetable const& to) {
  auto const by_id = [](timetable const& schedule) {
    auto out = std::map<service_id, service const*>{};
    for (auto const& each : schedule.services) {
      if (!each.calls.empty()) {
        out.emplace(each.id, &each);
      }
    }
    return out;
  };
  auto const stop = [](call const& c) { return std::tuple{c.at, c.boards, c.alights}; };
  auto const times = [](call const& c) { return std::pair{c.arrives_s, c.departs_s}; };
  return compare_items(
      by_id(from), by_id(to),
      [](service const& s) { return changed_item{.name = train_title(s.numbers), .key = s.key}; },
      [&](service const& a, service const& b) {
        return differing(
            {{"key", a.key == b.key},
             {"numbers", a.numbers == b.numbers},
             {"kind", a.kind == b.kind && a.route == b.route},
             {"mode", mode_of(from, a) == mode_of(to, b)},
             {"stops", same_by(a.calls, b.calls, stop)},
             {"times", same_by(a.calls, b.calls, times) && from.zones[a.zone] == to.zones[b.zone]},
             {"distances", same_by(a.calls, b.calls, &call::distance_m)},
             {"days", same_calendar_definition(from.calendars[a.days], to.calendars[b.days])},
             {"formation", from.formation_of(a).name == to.formation_of(b).name}});
      });
}

bool same_seats(class_seats const& a, class_seats const& b) {
  return a.place_class == b.place_class && same_by(a.seats, b.seats, [](seat const& s) {
           return std::tie(s.coach, s.row, s.column, s.position, s.label);
         });
}

changed_items formation_difference(timetable const& from, timetable const& to) {
  auto const by_name = [](timetable const& schedule) {
    auto out = std::map<std::string, formation const*>{};
    for (auto const& each : schedule.formations) {
      out.emplace(each.name, &each);
    }
    return out;
  };
  auto const coach_of = [](coach const& c) { return std::tie(c.number, c.type_name); };
  return compare_items(
      by_name(from), by_name(to),
      [](formation const& f) { return changed_item{.name = f.name, .key = f.name}; },
      [&](formation const& a, formation const& b) {
        return differing({{"coaches", same_by(a.coaches, b.coaches, coach_of)},
                          {"seats", std::ranges::equal(a.classes, b.classes, same_seats)}});
      });
}

changed_items rule_difference(rulebook const& from, rulebook const& to) {
  auto const by_id = [](rulebook const& book) {
    auto out = std::map<rule_set_id, after_sale_rules const*>{};
    for (auto const& each : book.sets) {
      out.emplace(each.id, &each);
    }
    return out;
  };
  return compare_items(
      by_id(from), by_id(to),
      [](after_sale_rules const& set) {
        return changed_item{.name = set.name, .key = std::to_string(std::to_underlying(set.id))};
      },
      [](after_sale_rules const& a, after_sale_rules const& b) {
        return differing({{"name", a.name == b.name},
                          {"days", a.sold == b.sold},
                          {"applies_to", a.selector == b.selector},
                          {"refund", a.refund == b.refund},
                          {"change", a.change == b.change},
                          {"festival", a.festival_periods == b.festival_periods}});
      });
}

std::vector<std::byte> encoded_transfers(timetable const& schedule) {
  auto alone = timetable{};
  alone.transfers = schedule.transfers;
  return encode_timetable(alone, 0);
}

// Those that a draft has named, which may have no service yet.
std::map<std::string, calendar> shared_calendars(timetable const& schedule) {
  auto out = std::map<std::string, calendar>{};
  for (auto const& each : schedule.calendars) {
    if (!each.name.empty() && !each.name.starts_with('@')) {
      out.emplace(each.name, each);
    }
  }
  return out;
}

// Of lines and carriers that both have.
bool have_same_line_names(timetable const& a, timetable const& b) {
  return std::ranges::all_of(a.routes, [&](auto const& each) {
    auto const* const line = find_line(b, each.second.line);
    auto const* const was = find_carrier(a, each.second.carrier);
    auto const* const is = find_carrier(b, each.second.carrier);
    return (line == nullptr || line->name() == each.second.name()) &&
           (was == nullptr || is == nullptr || was->name == is->name);
  });
}

field_list network_difference(timetable const& a, timetable const& b) {
  auto const class_of = [](place_class const& c) {
    return std::tie(c.code, c.name_zh, c.name_en, c.standing_percent);
  };
  return differing({{"name", a.name == b.name},
                    {"url", a.operator_url == b.operator_url},
                    {"country", a.operator_country == b.operator_country},
                    {"currency", a.money == b.money},
                    {"zone", a.operator_zone == b.operator_zone},
                    {"classes", same_by(a.place_classes, b.place_classes, class_of)},
                    {"calendars", std::ranges::equal(shared_calendars(a), shared_calendars(b),
                                                     [](auto const& x, auto const& y) {
                                                       return x.first == y.first &&
                                                              same_calendar_definition(x.second,
                                                                                       y.second);
                                                     })},
                    {"lines", have_same_line_names(a, b)},
                    {"transfers", encoded_transfers(a) == encoded_transfers(b)}});
}

}  // namespace

void changed_items::add(changed_item item) {
  switch (item.change) {
    case changed_item::kind::added:
      ++added;
      break;
    case changed_item::kind::removed:
      ++removed;
      break;
    case changed_item::kind::changed:
      ++changed;
      break;
  }
  if (!is_full()) {
    listed.push_back(std::move(item));
  }
}

bool catalog_difference::empty() const {
  return network.empty() && stations.empty() && services.empty() && formations.empty() &&
         fares.empty() && rules.empty() && passenger_types.empty() && texts.empty();
}

catalog_difference difference_of(catalog_bundle const& from, catalog_bundle const& to) {
  auto out = catalog_difference{.network = network_difference(*from.schedule, *to.schedule),
                                .stations = station_difference(*from.schedule, *to.schedule),
                                .services = service_difference(*from.schedule, *to.schedule),
                                .formations = formation_difference(*from.schedule, *to.schedule),
                                .fares = fare_difference(from, to),
                                .rules = rule_difference(*from.rules, *to.rules),
                                .products = product_difference(from, to),
                                .discounts = discount_difference(from, to),
                                .passenger_types = passenger_type_difference(from, to),
                                .texts = {}};
  for (auto const& each : kBundleTexts) {
    if (each.is_shown && from.*each.text != to.*each.text) {
      out.texts.emplace_back(each.part);
    }
  }
  return out;
}

}  // namespace chepiao
