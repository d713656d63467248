#include "planning/catalog_drafts/entity_list.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/field_reader.h"
#include "platform/text/half_width.h"
#include "platform/text/text_fold.h"

namespace chepiao {
namespace {

void collect_field(boost::json::value const& value,
                   std::string_view path,
                   boost::json::array& out) {
  if (auto const* const list = value.if_array()) {
    for (auto const& item : *list) {
      collect_field(item, path, out);
    }
  } else if (auto const* const object = value.if_object()) {
    auto const name = path.substr(0, path.find('.'));
    if (auto const* const inner = object->if_contains(name)) {
      collect_field(*inner, path.substr(std::min(name.size() + 1, path.size())), out);
    }
  } else if (path.empty() && !value.is_null()) {
    out.push_back(value);
  }
}

// The fields by which the list of services is usually sorted and filtered. Reading them from whole
// entities would turn every stop of the timetable into JSON. False for any other field.
bool collect_service_field(base_catalog const& base,
                           entity_key const& key,
                           std::string_view path,
                           boost::json::array& out) {
  auto const* const run = base.service_with_key(key[0]);
  if (run == nullptr) {
    return false;
  }
  if (path == "numbers") {
    out = texts_json(run->numbers);
    return true;
  }
  for (auto const& c : run->calls) {
    if (path == "stops.station") {
      out.emplace_back(base.schedule().stations[position(c.at)].code);
    } else if (path == "stops.depart" && c.departs_s != kNoTime) {
      out.emplace_back(clock_time_text(c.departs_s));
    }
  }
  return !out.empty();
}

// One field of a collection's entities.
struct entity_field {
  draft_view const& view;
  collection const& of;
  std::string_view path;
  bool is_known = false;  // an entity has it, or there is none to tell

  // Without nulls.
  boost::json::array values_of(entity_key const& key) {
    auto out = boost::json::array{};
    if (collect_without_entity(key, out)) {
      is_known = true;
    } else if (auto entity = view.find(of, key)) {
      is_known = is_known || entity->contains(path.substr(0, path.find('.')));
      collect_field(boost::json::value(*std::move(entity)), path, out);
    }
    return out;
  }

  bool collect_without_entity(entity_key const& key, boost::json::array& out) const {
    auto const& fields = of.is.key_fields;
    if (auto const part = std::ranges::find(fields, path); part != fields.end()) {
      out.emplace_back(key[static_cast<std::size_t>(part - fields.begin())]);
      return true;
    }
    if (path == "key") {
      out.emplace_back(key_text(key));
      return true;
    }
    return of.is.name == "services" && view.change_of(of, key).empty() &&
           collect_service_field(view.base(), key, path, out);
  }

  draft_result<void> check_known(char const* parameter) const {
    if (!is_known) {
      return reject_field(parameter,
                          fmt::format("{}: {} have no such field", parameter, of.is.name),
                          fmt::format("{}：{} 没有这个字段", parameter, of.is.name));
    }
    return {};
  }
};

std::string text_of_field(boost::json::value const& value) {
  return value.is_string() ? std::string{value.get_string()} : boost::json::serialize(value);
}

// Pads each run of digits, so that G2 comes before G10 and 26:40 before 100:00.
std::string natural_order_text(std::string_view text) {
  constexpr auto kWidth = std::size_t{20};
  auto out = std::string{};
  while (!text.empty()) {
    auto const digits = std::min(text.find_first_not_of("0123456789"), text.size());
    out.append(digits == 0 ? 0 : kWidth - std::min(digits, kWidth), '0');
    auto const taken = std::max(digits, std::size_t{1});
    out.append(text.substr(0, taken));
    text.remove_prefix(taken);
  }
  return out;
}

draft_result<void> keep_matching(std::vector<entity_key>& keys,
                                 draft_view const& view,
                                 collection const& of,
                                 std::string_view where) {
  auto const colon = where.find(':');
  if (colon == std::string_view::npos) {
    return reject_field("where", "where must be a field and a value, such as city:Lisboa",
                        "where 应为字段和值，如 city:北京");
  }
  auto field = entity_field{view, of, where.substr(0, colon), keys.empty()};
  auto const is_wanted = [&](auto const& value) {
    return text_of_field(value) == where.substr(colon + 1);
  };
  std::erase_if(keys, [&](entity_key const& key) {
    return std::ranges::none_of(field.values_of(key), is_wanted);
  });
  return field.check_known("where");
}

// By the field's first value. Entities without one come last in either direction.
draft_result<void> sort_by_field(std::vector<entity_key>& keys,
                                 draft_view const& view,
                                 collection const& of,
                                 std::string_view sort) {
  auto const is_descending = sort.starts_with('-');
  auto field = entity_field{view, of, sort.substr(is_descending ? 1 : 0), keys.empty()};
  using rank = std::optional<std::pair<double, std::string>>;
  auto ranked = std::vector<std::pair<rank, entity_key>>{};
  ranked.reserve(keys.size());
  for (auto& key : keys) {
    auto const values = field.values_of(key);
    auto made = rank{};
    if (!values.empty() && values.front().is_number()) {
      made.emplace(values.front().to_number<double>(), "");
    } else if (!values.empty()) {
      made.emplace(0, natural_order_text(folded(text_of_field(values.front()))));
    }
    ranked.emplace_back(std::move(made), std::move(key));
  }
  TRY(field.check_known("sort"));
  std::ranges::stable_sort(ranked, [&](auto const& a, auto const& b) {
    if (!a.first || !b.first) {
      return a.first.has_value() && !b.first.has_value();
    }
    return is_descending ? b.first < a.first : a.first < b.first;
  });
  std::ranges::transform(ranked, keys.begin(), [](auto& each) { return std::move(each.second); });
  return {};
}

template <typename Item, typename Show>
boost::json::object page_json(std::vector<Item> const& all, entity_page const& page, Show show) {
  auto items = boost::json::array{};
  auto next = page.offset;
  for (; next < all.size() && items.size() < page.limit; ++next) {
    items.emplace_back(show(all[next]));
  }
  return {{"items", std::move(items)},
          {"total", all.size()},
          {"next_cursor", text_or_null(next < all.size() ? std::to_string(next) : "")}};
}

}  // namespace

draft_result<boost::json::object> list_entities(draft_view const& view,
                                                collection const& of,
                                                entity_page const& page) {
  auto keys = view.keys(of, page.search);
  if (page.only_edited) {
    std::erase_if(keys, [&](entity_key const& key) { return view.change_of(of, key).empty(); });
  }
  if (!page.where.empty()) {
    TRY(keep_matching(keys, view, of, page.where));
  }
  if (!page.sort.empty()) {
    TRY(sort_by_field(keys, view, of, page.sort));
  }
  return page_json(keys, page, [&](entity_key const& key) { return view.show(of, key).value(); });
}

boost::json::object list_edits(draft_view const& view, entity_page const& page) {
  auto const wanted = folded(half_width(page.search));
  auto edits = std::vector<draft_edits::value_type const*>{};
  for (auto const& each : view.edits()) {
    if (folded(each.first.first + '/' + key_text(each.first.second)).contains(wanted)) {
      edits.push_back(&each);
    }
  }
  return page_json(edits, page, [&](auto const* edit) { return view.show_edit(*edit); });
}

}  // namespace chepiao
