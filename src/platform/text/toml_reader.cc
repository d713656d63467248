#include "platform/text/toml_reader.h"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "platform/text/nearest_name.h"
#include "platform/text/settings_text.h"

namespace chepiao {
namespace {

[[noreturn]] void throw_file_error(toml_file const& file, std::string const& message) {
  if (file.make_error) {
    std::rethrow_exception(file.make_error(message));
  }
  throw std::runtime_error{message};
}

[[noreturn]] void throw_syntax_error(toml_file const& file, toml::parse_error const& error) {
  throw_file_error(file,
                   fmt::format(fmt::runtime(file.dialect.syntax_error), fmt::arg("file", file.name),
                               fmt::arg("line", error.source().begin.line),
                               fmt::arg("reason", error.description())));
}

// The position of the last quote of the string that begins at `at`, or the end of the text.
std::size_t end_of_string(std::string_view text, std::size_t at) {
  auto const quote = text[at];
  auto const length = text.substr(at, 3) == std::string(3, quote) ? 3U : 1U;
  auto const delimiter = text.substr(at, length);
  for (at += length; at < text.size() && !text.substr(at).starts_with(delimiter);) {
    at += quote == '"' && text[at] == '\\' ? 2U : 1U;
  }
  while (length == 3 && at + 1 < text.size() && text[at + 1] == quote) {
    ++at;
  }
  return std::min(at, text.size());
}

// toml++ limits the nesting of values but not the parts of a dotted key, and recurses over both.
void check_key_depth(toml_file const& file, std::string_view text) {
  constexpr auto kDotsMax = 16;
  auto dots = 0;
  for (auto at = std::size_t{0}; at < text.size(); ++at) {
    auto const c = text[at];
    if (c == '"' || c == '\'') {
      at = end_of_string(text, at);
    } else if (c == '#') {
      at = std::min(text.find('\n', at), text.size()) - 1;
    } else if (c == '\n' || c == '=' || c == ',') {
      dots = 0;
    } else if (c == '.' && ++dots > kDotsMax) {
      throw_file_error(
          file, fmt::format(fmt::runtime(file.dialect.syntax_error), fmt::arg("file", file.name),
                            fmt::arg("line", 1 + std::ranges::count(text.substr(0, at), '\n')),
                            fmt::arg("reason", "a key has too many dots")));
    }
  }
}

}  // namespace

toml::table toml_file::parse(std::string_view text) const {
  try {
    auto const plain = settings_text(text, name);
    check_key_depth(*this, plain);
    return toml::parse(plain);
  } catch (unreadable_settings const& error) {
    throw_file_error(*this, error.what());
  } catch (toml::parse_error const& error) {
    throw_syntax_error(*this, error);
  }
}

toml::table toml_file::load(std::filesystem::path const& path) const {
  try {
    return parse(read_settings_text(path));
  } catch (unreadable_settings const& error) {
    throw_file_error(*this, error.what());
  }
}

void toml_reader::fail(std::string_view reason) const {
  fail_at(table_, reason);
}

void toml_reader::fail_at(toml::node const& node, std::string_view reason) const {
  throw_file_error(
      file_, fmt::format(fmt::runtime(file_.dialect.error), fmt::arg("file", file_.name),
                         fmt::arg("table", name_), fmt::arg("table_line", line()),
                         fmt::arg("line", node.source().begin.line), fmt::arg("reason", reason)));
}

void toml_reader::reject(toml::node const& node,
                         std::string_view key,
                         std::string_view pattern) const {
  fail_at(node, fmt::format(fmt::runtime(pattern), fmt::arg("key", key),
                            fmt::arg("line", node.source().begin.line)));
}

void toml_reader::allow_keys(std::initializer_list<std::string_view> keys) const {
  for (auto const& [key, value] : table_) {
    if (std::ranges::find(keys, key.str()) == keys.end()) {
      reject(value, key.str(),
             std::string{file_.dialect.unknown_key} + did_you_mean(key.str(), keys));
    }
  }
}

std::string toml_reader::text(std::string_view key, std::string_view otherwise) const {
  return get(key, std::string{otherwise});
}

std::string toml_reader::required_text(std::string_view key) const {
  auto value = text(key);
  if (value.empty()) {
    fail(fmt::format("{} is missing", key));
  }
  return value;
}

std::vector<std::string> toml_reader::texts(std::string_view key) const {
  auto out = std::vector<std::string>{};
  for (auto const* const item : list(key)) {
    auto value = item->value_exact<std::string>();
    if (!value || (value->empty() && !file_.dialect.allows_empty_items)) {
      reject(*item, key, file_.dialect.not_text_item);
    }
    out.push_back(*std::move(value));
  }
  return out;
}

std::int64_t toml_reader::number(std::string_view key,
                                 std::int64_t min,
                                 std::int64_t max,
                                 std::int64_t otherwise) const {
  return has(key) ? required_number(key, min, max) : otherwise;
}

std::int64_t toml_reader::required_number(std::string_view key,
                                          std::int64_t min,
                                          std::int64_t max) const {
  auto const value = table_[key].value_exact<std::int64_t>();
  if (!value || *value < min || *value > max) {
    fail(fmt::format("{} is a whole number from {} to {}", key, min, max));
  }
  return *value;
}

std::vector<toml::node const*> toml_reader::list(std::string_view key) const {
  auto out = std::vector<toml::node const*>{};
  auto const* const node = table_.get(key);
  if (node == nullptr) {
    return out;
  }
  if (auto const* const items = node->as_array()) {
    for (auto const& item : *items) {
      out.push_back(&item);
    }
  } else if (file_.dialect.single_value_is_list) {
    out.push_back(node);
  } else {
    reject(*node, key, file_.dialect.not_list);
  }
  return out;
}

toml_reader toml_reader::nested(toml::node const& node,
                                std::string_view key,
                                std::string name) const {
  if (!node.is_table()) {
    reject(node, key, file_.dialect.not_table);
  }
  return {file_, *node.as_table(), std::move(name)};
}

std::optional<toml_reader> toml_reader::subtable(std::string_view key) const {
  auto const* const node = table_.get(key);
  if (node == nullptr) {
    return std::nullopt;
  }
  return nested(*node, key, fmt::format("{}.{}", name_, key));
}

std::vector<toml_reader> toml_reader::subtables(std::string_view key) const {
  auto const* const items = table_[key].as_array();
  if (has(key) && (items == nullptr || !(items->empty() || items->is_array_of_tables()))) {
    fail(fmt::format("{} is a list of tables", key));
  }
  auto out = std::vector<toml_reader>{};
  for (auto const* const item : list(key)) {
    out.push_back(nested(*item, key, std::string{key}));
  }
  return out;
}

}  // namespace chepiao
