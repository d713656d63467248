#include "planning/catalog_drafts/draft_view.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/import_report.h"
#include "catalog/timetable/english_name.h"
#include "catalog/timetable/known_names.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/dated_prices.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_preset.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"
#include "platform/text/text.h"
#include "platform/text/text_fold.h"

namespace chepiao {
namespace {

constexpr auto kEntitiesNamedMax = std::size_t{100};

// What show() adds, so that a client can send back what it read.
constexpr auto kShownFields = std::to_array<std::string_view>(
    {"key", "etag", "edit", "exceptions", "service_id", "station_names", "conditional_fares",
     "place", "near", "source_amount"});

// "services/G1, services/G2"
std::string names_text(boost::json::array const& entities) {
  auto names = std::vector<std::string>{};
  for (auto const& each : entities | std::views::take(5)) {
    auto const key = text_in(each.as_object(), "key");
    names.push_back(text_in(each.as_object(), "collection") + (key.empty() ? "" : "/") + key);
  }
  return fmt::format("{}{}", fmt::join(names, ", "), entities.size() > names.size() ? " ..." : "");
}

draft_result<void> check_new_key(collection const& of, entity_key const& key) {
  for (auto i = std::size_t{0}; i < key.size(); ++i) {
    auto const field = std::string{of.is.key_fields[i]};
    if (key[i].empty() && i + of.is.optional_keys < key.size()) {
      return reject_field(field, field + " is missing from the key in the path",
                          "路径的键中缺少 " + field);
    }
    if (key[i].size() > field_reader::kTextBytesMax || !printable_length(key[i])) {
      return reject_field(field, field + " must be a printable text of at most 256 bytes",
                          field + " 应为不超过 256 字节的可打印文本");
    }
  }
  return {};
}

// The old side of an edit may name a station that the draft deletes.
entity_value last_known_station(draft_view const& view, std::string_view code) {
  auto const& stations = collection_named("stations");
  auto const key = entity_key{std::string{code}};
  auto edited = view.find(stations, key);
  return edited ? std::move(edited) : stations.read(view.base(), key);
}

void add_english_station_name(draft_view const& view,
                              std::string_view code,
                              boost::json::object& names) {
  auto const found = last_known_station(view, code);
  if (!found) return;
  auto named = station{};
  named.name = text_in(*found, "name");
  named.name_en = text_in(*found, "name_en");
  named.pinyin = text_in(*found, "pinyin");
  named.initials = text_in(*found, "initials");
  named.city = text_in(*found, "city");
  names[code] = english_name(named);
}

}  // namespace

std::string entity_tag(entity_value const& value) {
  return tag_of_json(json_text_of(value));
}

draft_view::draft_view(catalog_bundle base, draft_edits const& edits, service_day today)
    : preset_{starting_preset(base, edits)},
      base_{preset_ != nullptr ? with_preset(std::move(base), *preset_) : std::move(base)},
      edits_{edits},
      today_{today} {}

draft_view::draft_view(catalog_bundle base, draft_edits const& edits, instant now)
    : draft_view{std::move(base), edits, service_day{}} {
  today_ = base_.schedule().today(now);
}

draft_edit const* draft_view::edit_of(collection const& of, entity_key const& key) const {
  auto const found = edits_.find({std::string{of.is.name}, key});
  return found == edits_.end() ? nullptr : &found->second;
}

// An exception ends with the rule that it is an exception to.
bool draft_view::is_void(collection const& of, entity_key const& key) const {
  return of.deleted() && !of.implied(*this, key);
}

entity_value draft_view::find(collection const& of, entity_key const& key) const {
  if (is_void(of, key)) {
    return std::nullopt;
  }
  auto const* const edit = edit_of(of, key);
  auto value = edit != nullptr ? value_of_edit(*edit) : of.read(base_, key);
  return value ? value : of.implied(*this, key);
}

entity_value draft_view::find(std::string_view collection_name, entity_key const& key) const {
  return find(collection_named(collection_name), key);
}

draft_result<entity_key> draft_view::key_of(collection const& of, std::string_view segment) const {
  auto key = parse_key(segment, of.is.key_fields.size());
  if (!key) return refuse(refusal_code::unknown_entity);
  // A feed's codes keep their spelling.
  auto const is_known = [&](std::size_t part) {
    return std::ranges::any_of(of.is.references, [&](collection::reference const& r) {
      return r.path == of.is.key_fields[part] && find(r.target, {(*key)[part]});
    });
  };
  if (edit_of(of, *key) == nullptr && !of.read(base_, *key)) {
    for (auto i = std::size_t{0}; i < key->size(); ++i) {
      (*key)[i] = is_known(i) ? (*key)[i] : plain_code(trimmed((*key)[i]));
    }
  }
  return of.usual_key(*this, *std::move(key));
}

std::string_view draft_view::change_of(collection const& of, entity_key const& key) const {
  auto const* const edit = edit_of(of, key);
  if (edit == nullptr) {
    return {};
  }
  if (of.deleted()) {
    return edit->value == json_text_of(of.deleted()) ? "removed" : "changed";
  }
  return edit->value.empty() ? "removed" : edit->base_tag.empty() ? "added" : "changed";
}

void draft_view::add_station_names(collection const& of,
                                   boost::json::value entity,
                                   boost::json::object& names) const {
  auto const add = [&](boost::json::string const& code, std::string const&) {
    if (auto const found = last_known_station(*this, code)) {
      names[code] = found->at("name");
    }
  };
  for (auto const& [target, path] : of.is.references) {
    if (target == "stations") {
      visit_references(entity, path, {}, add);
    }
  }
}

draft_result<boost::json::object> draft_view::show(collection const& of,
                                                   entity_key const& key) const {
  auto const value = find(of, key);
  if (!value) return refuse(refusal_code::unknown_entity);
  auto out = with_key(of, key, *value);
  auto names = boost::json::object{};
  add_station_names(of, out, names);
  if (!names.empty()) {
    out["station_names"] = std::move(names);
  }
  of.describe(*this, key, out);
  out["key"] = key_text(key);
  out["etag"] = entity_tag(value);
  out["edit"] = text_or_null(change_of(of, key));
  return out;
}

std::vector<entity_key> draft_view::keys(collection const& of, std::string_view search) const {
  auto const wanted = folded(half_width(search));
  auto const whole_word = ' ' + wanted + ' ';
  auto out = std::vector<entity_key>{};
  auto whole_matches = std::set<entity_key>{};
  auto const offer = [&](entity_key key, std::string_view words) {
    auto const text =
        wanted.empty()
            ? std::string{}
            : ' ' + folded(half_width(fmt::format("{} {}", fmt::join(key, ","), words))) + ' ';
    if (!text.contains(wanted) || is_void(of, key)) {
      return;
    }
    if (text.contains(whole_word)) {
      whole_matches.insert(key);
    }
    out.push_back(std::move(key));
  };
  of.each(base_, [&](entity_key key, std::string_view words) {
    if (edit_of(of, key) == nullptr) {
      offer(std::move(key), words);
    }
  });
  for (auto const& [name, edit] : edits_) {
    if (name.first == of.is.name && !edit.value.empty()) {
      offer(name.second, wanted.empty() ? "" : entity_words(value_of_edit(edit).value()));
    }
  }
  std::ranges::sort(out);
  out.erase(std::ranges::unique(out).begin(), out.end());
  // Pickers read one page, which G10 to G1999 would fill before G1.
  std::ranges::stable_partition(out, [&](auto const& key) { return whole_matches.contains(key); });
  return out;
}

bool draft_view::is_conflict(collection const& of,
                             entity_key const& key,
                             draft_edit const& edit) const {
  auto const now = json_text_of(of.read(base_, key));
  // An edit may have been made before the preset was chosen, which is nobody else's change.
  return preset_ == nullptr && tag_of_json(now) != edit.base_tag && now != edit.value;
}

boost::json::object draft_view::show_edit(draft_edits::value_type const& entry) const {
  auto const& [name, edit] = entry;
  auto const& of = collection_named(name.first);
  auto out = entity_name_json(name.first, name.second);
  out["edit"] = change_of(of, name.second);
  out["conflict"] = is_conflict(of, name.second, edit);
  auto names = boost::json::object{};
  auto const add = [&](std::string_view side, entity_value const& value) {
    out[side] = nullptr;
    if (auto const shown = value ? value : of.implied(*this, name.second)) {
      out[side] = with_key(of, name.second, *shown);
      add_station_names(of, out[side], names);
    }
  };
  add("before", of.read(base_, name.second));
  add("after", value_of_edit(edit));
  auto english = boost::json::object{};
  for (auto const& each : names) add_english_station_name(*this, each.key(), english);
  if (name.first == "stations") add_english_station_name(*this, name.second.front(), english);
  out["station_names"] = std::move(names);
  out["station_names_en"] = std::move(english);
  return out;
}

draft_result<void> draft_view::check_references(collection const& of,
                                                entity_key const& key,
                                                boost::json::object& value) const {
  auto whole = boost::json::value(with_key(of, key, value));
  auto const old = of.read(base_, key);
  auto before = old ? boost::json::value(with_key(of, key, *old)) : boost::json::value{};
  for (auto const& [target_name, path] : of.is.references) {
    auto const& target = collection_named(target_name);
    // Imported rules and quotas may name stations that the network lacks.
    auto kept = std::set<std::string, std::less<>>{};
    visit_references(before, path, {}, [&](auto& name, auto const&) { kept.emplace(name); });
    auto known = draft_result<void>{};
    visit_references(whole, path, {}, [&](boost::json::string& name, std::string const& field) {
      if (!known || kept.contains(std::string_view{name}) || find(target, {std::string{name}})) {
        return;
      }
      auto const plain = plain_code(trimmed(name));
      if (!find(target, {plain})) {
        auto const all = keys(target, {});
        auto const codes = all | std::views::transform([](auto const& k) { return k.front(); });
        known = reject_field(field,
                             fmt::format("{}: there is no \"{}\" in {}{}", field, plain,
                                         target.is.name, did_you_mean(plain, codes)),
                             fmt::format("{}：{} 中没有“{}”", field, target.is.name, plain));
      }
      name = plain;
    });
    TRY(known);
  }
  for (auto& member : value) {
    member.value() = std::move(whole.at(member.key()));
  }
  return {};
}

draft_result<boost::json::object> draft_view::checked(collection const& of,
                                                      entity_key const& key,
                                                      boost::json::object body) const {
  if (!of.read(base_, key)) {
    TRY(check_new_key(of, key));
  }
  for (auto const name : kShownFields) {
    body.erase(name);
  }
  for (auto i = std::size_t{0}; i < key.size(); ++i) {
    auto const name = of.is.key_fields[i];
    auto const in = field_reader{body};
    if (in.has(name) && text_in(body, name) != key[i] && plain_code(TRY(in.text(name))) != key[i]) {
      return in.fail(name, "differs from the key in the path, which cannot be changed",
                     "与路径中的键不一致，键不能修改");
    }
    body.erase(name);
  }
  auto value = TRY(of.check(*this, key, field_reader{body}));
  TRY(check_references(of, key, value));
  return value;
}

draft_result<void> draft_view::check_unused(std::set<entity_name> const& removed) const {
  auto used = std::optional<entity_name>{};
  auto users = boost::json::array{};
  auto total = std::size_t{0};
  auto const is_wanted = [&](collection::reference const& r) {
    return std::ranges::any_of(removed, [&](auto const& name) { return name.first == r.target; });
  };
  for (auto const& of : all_collections()) {
    if (std::ranges::none_of(of->is.references, is_wanted)) {
      continue;
    }
    for (auto const& key : keys(*of, {})) {
      auto whole = boost::json::value(with_key(*of, key, find(*of, key).value()));
      auto uses = false;
      for (auto const& r : of->is.references | std::views::filter(is_wanted)) {
        visit_references(whole, r.path, {}, [&](boost::json::string& text, auto const&) {
          auto const name = entity_name{r.target, entity_key{std::string{text}}};
          if (used ? *used == name : removed.contains(name)) {
            used = name;
            uses = true;
          }
        });
      }
      if (uses && ++total <= kEntitiesNamedMax) {
        users.emplace_back(entity_name_json(of->is.name, key));
      }
    }
  }
  if (used) {
    auto const name = used->first + '/' + key_text(used->second);
    auto error = draft_error{refusal_code::entity_in_use,
                             fmt::format("{} is used by {}", name, names_text(users)),
                             fmt::format("{} 仍被 {} 使用", name, names_text(users))};
    error.details = {{"entity", entity_name_json(used->first, used->second)},
                     {"users", std::move(users)},
                     {"users_total", total}};
    return std::unexpected{error};
  }
  return {};
}

draft_result<std::optional<draft_edit>> draft_view::edit(collection const& of,
                                                         entity_key const& key,
                                                         entity_value body) const {
  auto const is_deletion = !body && !of.deleted();
  auto made = TRY(batch_edit(of, key, std::move(body)));
  if (is_deletion) {
    TRY(check_unused({{std::string{of.is.name}, key}}));
  }
  return made;
}

draft_result<std::optional<draft_edit>> draft_view::batch_edit(collection const& of,
                                                               entity_key const& key,
                                                               entity_value body) const {
  if (body ? is_void(of, key) : !find(of, key)) return refuse(refusal_code::unknown_entity);
  auto value = body ? TRY(checked(of, key, *std::move(body))) : of.deleted();
  if (!value) {
    if (of.is_document()) return refuse(refusal_code::method_not_allowed);
    TRY(of.check_removal(*this, key));
  }
  auto const text = value == of.implied(*this, key) ? std::string{} : json_text_of(value);
  auto const base_text = json_text_of(of.read(base_, key));
  if (text == base_text) {
    return std::nullopt;
  }
  auto const* const earlier = edit_of(of, key);
  return draft_edit{text, earlier != nullptr ? earlier->base_tag : tag_of_json(base_text)};
}

draft_result<void> draft_view::check_edits() const {
  auto conflicts = boost::json::array{};
  for (auto const& [name, edit] : edits_) {
    if (conflicts.size() < kEntitiesNamedMax &&
        is_conflict(collection_named(name.first), name.second, edit)) {
      conflicts.emplace_back(entity_name_json(name.first, name.second));
    }
  }
  if (!conflicts.empty()) {
    auto const names = names_text(conflicts);
    auto error = draft_error{
        refusal_code::draft_conflict,
        fmt::format(
            "{} changed after it was edited in the draft; discard the edit and make it again",
            names),
        fmt::format("{} 在草稿修改之后又有变动，请撤销草稿中的修改后重做", names)};
    error.details["conflicts"] = std::move(conflicts);
    return std::unexpected{error};
  }
  auto removed = std::set<entity_name>{};
  for (auto const& [name, edit] : edits_) {
    auto const& of = collection_named(name.first);
    auto valid = draft_result<void>{};
    if (edit.value.empty()) {
      valid = of.check_removal(*this, name.second);
      removed.insert(name);
    } else if (!is_void(of, name.second)) {
      auto const value = checked(of, name.second, value_of_edit(edit).value());
      if (!value) valid = std::unexpected{value.error()};
    }
    if (!valid) {
      valid.error().details["entity"] = entity_name_json(name.first, name.second);
      return valid;
    }
  }
  return check_unused(removed);
}

// The first edit of an entity finds it as the source has it.
void draft_view::record_source_values(catalog_editor& editor) const {
  for (auto const& [name, edit] : edits_) {
    if (source_file_of(name.first).empty()) continue;
    auto const before = json_text_of(collection_named(name.first).read(base_, name.second));
    auto const entry = editor.source().try_emplace(name, source_value{before}).first;
    entry->second.conflict_on.reset();
    entry->second.replaced.clear();  // the edit outlasts a cancelled rise
    if (entry->second.json == edit.value) {
      editor.source().erase(entry);
    }
  }
}

draft_result<catalog_bundle> draft_view::build() const {
  TRY(check_edits());
  auto editor = catalog_editor{base_};
  try {
    for (auto const& of : all_collections()) {
      for (auto const& [name, edit] : edits_) {
        if (name.first == of->is.name && !edit.value.empty() && !is_void(*of, name.second)) {
          TRY(of->put(editor, name.second, value_of_edit(edit).value()));
        }
      }
    }
    // Users go before what they use.
    for (auto const& of : all_collections() | std::views::reverse) {
      for (auto const& [name, edit] : edits_) {
        if (name.first == of->is.name && edit.value.empty() && of->read(base_, name.second)) {
          of->remove(editor, name.second);
        }
      }
    }
    record_source_values(editor);
    return with_dated_prices(TRY(editor.finish()), *this);
  } catch (unusable_feed const& wrong) {
    // A rule over several entities, such as "one set must be for all sales".
    auto const* const field = wrong.code() == "bad_rules"      ? "rule-sets"
                              : wrong.code() == "bad_products" ? "products"
                                                               : "formations";
    return reject_field(field, wrong.what(), fmt::format("各项之间不一致（{}）", wrong.what()));
  }
}

}  // namespace chepiao
