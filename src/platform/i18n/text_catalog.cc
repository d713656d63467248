#include "platform/i18n/text_catalog.h"

#include <array>
#include <filesystem>
#include <utility>

#include <boost/json.hpp>

#include "platform/base/enum_table.h"
#include "platform/i18n/locale_files.h"

namespace chepiao {
namespace {

void add_flattened(text_map& out, std::string const& key, boost::json::value const& value) {
  if (auto const* const text = value.if_string()) {
    out.emplace(key, std::string_view{*text});
    return;
  }
  for (auto const& member : value.as_object()) {
    add_flattened(out, std::string{key}.append(".").append(member.key()), member.value());
  }
}

// Empty, at the end of the text, if there is none. Includes the braces.
std::string_view first_placeholder(std::string_view text) {
  auto const open = text.find('{');
  auto const close = text.find('}', open);
  return close == std::string_view::npos ? text.substr(text.size())
                                         : text.substr(open, close - open + 1);
}

// Replaces each placeholder with value_of(its name, itself).
std::string replace_placeholders(std::string_view text, auto const& value_of) {
  auto out = std::string{};
  for (auto found = first_placeholder(text); !found.empty(); found = first_placeholder(text)) {
    out.append(text.begin(), found.begin());
    out.append(value_of(found.substr(1, found.size() - 2), found));
    text = {found.end(), text.end()};
  }
  return out.append(text);
}

}  // namespace

text_map const& built_in_texts(language in) {
  static auto const kCatalogs = [] {
    auto all = std::array<text_map, kLanguages.size()>{};
    for (auto const& file : locale_files()) {
      auto const path = std::filesystem::path{file.path};
      auto const of = parse_language(path.parent_path().filename().string());
      if (of && path.extension() == ".json") {
        add_flattened(all.at(std::to_underlying(*of)), path.stem().string(),
                      boost::json::parse(file.bytes));
      }
    }
    return all;
  }();
  return enum_entry(kCatalogs, in);
}

std::set<std::string> placeholders_in(std::string_view text) {
  auto out = std::set<std::string>{};
  replace_placeholders(text, [&](std::string_view name, std::string_view whole) {
    out.emplace(name);
    return whole;
  });
  return out;
}

std::string fill_placeholders(std::string_view text, text_map const& values) {
  return replace_placeholders(text, [&](std::string_view name, std::string_view whole) {
    auto const value = values.find(name);
    return value == values.end() ? whole : std::string_view{value->second};
  });
}

}  // namespace chepiao
