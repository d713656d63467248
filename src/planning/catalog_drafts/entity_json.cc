#include "planning/catalog_drafts/entity_json.h"

#include <algorithm>

#include <fmt/format.h>

#include "planning/catalog_drafts/field_reader.h"
#include "platform/crypto/hash.h"
#include "platform/text/json_fields.h"

namespace chepiao {

std::string tag_of_json(std::string_view text) {
  return text.empty() ? "" : fmt::format("\"{:016x}\"", first_u64(sha256{}.update(text).finish()));
}

std::string json_text_of(entity_value const& value) {
  return value ? boost::json::serialize(*value) : std::string{};
}

entity_value value_of_edit(draft_edit const& edit) {
  return edit.value.empty() ? entity_value{} : boost::json::parse(edit.value).as_object();
}

boost::json::object with_key(collection const& of,
                             entity_key const& key,
                             boost::json::object const& value) {
  auto out = boost::json::object{};
  for (auto i = std::size_t{0}; i < key.size(); ++i) {
    out[of.is.key_fields[i]] = text_or_null(key[i]);
  }
  out.insert(value.begin(), value.end());
  return out;
}

void visit_references(boost::json::value& value,
                      std::string_view path,
                      std::string const& field,
                      reference_visitor const& visit) {
  if (auto* const list = value.if_array()) {
    for (auto i = std::size_t{0}; i < list->size(); ++i) {
      visit_references((*list)[i], path, api::path_in(field, i), visit);
    }
  } else if (path.empty() && value.is_string()) {
    visit(value.get_string(), field);
  } else if (auto* const object = value.if_object()) {
    auto const name = path.substr(0, path.find('.'));
    if (auto* const inner = object->if_contains(name)) {
      visit_references(*inner, path.substr(std::min(name.size() + 1, path.size())),
                       fmt::format("{}{}{}", field, field.empty() ? "" : ".", name), visit);
    }
  }
}

std::string entity_words(boost::json::object const& value) {
  auto out = std::string{};
  auto const add = [&](boost::json::value const& item) {
    if (item.is_string()) {
      out.append(item.get_string()).push_back(' ');
    }
  };
  for (auto const& member : value) {
    add(member.value());
    if (member.value().is_array()) {
      std::ranges::for_each(member.value().get_array(), add);
    }
  }
  return out;
}

boost::json::object entity_name_json(std::string_view collection_name, entity_key const& key) {
  return {{"collection", collection_name}, {"key", key_text(key)}};
}

}  // namespace chepiao
