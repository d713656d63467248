#include "planning/catalog_drafts/toml_json.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/catalog_toml.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/base/service_day.h"
#include "platform/text/json_fields.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr auto kBareKeyCharacters =
    std::string_view{"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"};

boost::json::value json_of_node(toml::node const& node) {
  if (auto const* const table = node.as_table()) {
    auto out = boost::json::object{};
    for (auto const& [key, value] : *table) {
      out[key.str()] = json_of_node(value);
    }
    return out;
  }
  if (auto const* const list = node.as_array()) {
    auto out = boost::json::array{};
    for (auto const& item : *list) {
      out.push_back(json_of_node(item));
    }
    return out;
  }
  auto out = boost::json::value{};
  if (auto const* const text = node.as_string()) {
    out = text->get();
  } else if (auto const* const whole = node.as_integer()) {
    out = whole->get();
  } else if (auto const* const flag = node.as_boolean()) {
    out = flag->get();
  } else if (auto const* const real = node.as_floating_point()) {
    out = real->get();
  } else {
    auto written = std::ostringstream{};
    written << toml::node_view{node};
    out = written.str();
  }
  return out;
}

std::string toml_string(std::string_view text) {
  auto out = std::string{'"'};
  for (auto const c : text) {
    if (c == '"' || c == '\\' || c == '\x7F' || static_cast<unsigned char>(c) < ' ') {
      out += fmt::format("\\u{:04X}", static_cast<int>(c));
    } else {
      out += c;
    }
  }
  return out + '"';
}

std::string toml_key(std::string_view key) {
  auto const is_bare = !key.empty() && key.find_first_not_of(kBareKeyCharacters) == key.npos;
  return is_bare ? std::string{key} : toml_string(key);
}

draft_result<std::string> toml_value(std::string_view key,
                                     boost::json::value const& value,
                                     std::string const& path) {
  if (auto const* const text = value.if_string()) {
    auto const is_date =
        (key.ends_with("from") || key.ends_with("until")) && parse_service_day(*text);
    return is_date ? std::string{*text} : toml_string(*text);
  }
  if (auto const* const list = value.if_array()) {
    auto items = std::vector<std::string>{};
    for (auto const& item : *list) {
      items.push_back(TRY(toml_value({}, item, api::path_in(path, items.size()))));
    }
    return fmt::format("[{}]", fmt::join(items, ", "));
  }
  if (value.is_double() && std::isfinite(value.get_double())) {
    return fmt::format("{:#}", value.get_double());
  }
  if (!value.is_int64() && !value.is_bool()) {
    return reject_field(path, path + " is not a value that is allowed here",
                        path + " 的取值在此处无效");
  }
  return boost::json::serialize(value);
}

bool is_table_list(boost::json::value const& value) {
  return value.is_array() && !value.get_array().empty() &&
         std::ranges::all_of(value.get_array(), [](auto const& item) { return item.is_object(); });
}

std::string dotted(std::string_view parent, std::string_view name) {
  return parent.empty() ? std::string{name} : fmt::format("{}.{}", parent, name);
}

std::string replaced_once(std::string text, std::string_view what, std::string_view with) {
  if (auto const at = text.find(what); at != std::string::npos) {
    text.replace(at, what.size(), with);
  }
  return text;
}

// The readers of the texts write English, mostly from these phrases.
std::string reason_in_chinese(std::string_view reason) {
  constexpr auto kPhrases = std::to_array<std::pair<std::string_view, std::string_view>>({
      {" is missing", " 不能为空"},
      {" is not a valid key here", " 不是已知的字段"},
      {" is not a selling setting", " 不是已知的售票设置"},
      {" is not known", " 无法识别"},
      {" is a whole number from ", " 应为整数，范围为 "},
      {" is a date: ", " 应为日期，如 "},
      {" is a time: ", " 应为时长，如 "},
      {" must be a list of strings", " 应为文本列表"},
      {" is a list of tables", " 应为对象列表"},
      {" must be a table", " 应为对象"},
      {" must be a string", " 应为文本"},
      {" is out of range", " 超出范围"},
      {" must be 1 to 32 lower-case letters, digits, hyphens or underscores",
       " 应为 1 到 32 个小写字母、数字、连字符或下划线"},
      {" lies before the first day that could be bought", " 早于最早能买到的乘车日期"},
      {" lies before the first day", " 不能早于起始日"},
      {" may list web, counter and agency", " 只能包含 web、counter 和 agency"},
      {" must list at least two, because a ride begins and ends among them",
       " 至少需要两个车站，因为上车站和下车站都要在其中"},
      {" is only for a fare or an extra", " 只适用于票价类型或附加服务"},
      {" is only for a fare", " 只适用于票价类型"},
      {" is only for an extra", " 只适用于附加服务"},
      {" is only for a pass", " 只适用于通票"},
      {" is not for a gift card, which pays for anything", " 不适用于礼品卡"},
      {" is not for the choice of a seat", " 不适用于选座费"},
      {" is more than there is room for", " 不能超过名额"},
      {" is one too many: there may be 200 products, 12 of them fares",
       " 超出数量上限：最多 200 个产品，其中票价类型最多 12 个"},
      {" is longer than ", " 过长，最多 "},
      {" must be more than 0", " 应大于 0"},
      {" cannot be false for the fare that is sold when an order names none",
       " 不能关闭，默认票价类型必须始终在售"},
      {" cannot limit the fare that is sold when an order names none",
       " 不能用于默认票价类型，默认票价类型必须始终可售"},
      {" standard is only for the fare that is sold when an order names none",
       " 为 standard 的只能是默认票价类型"},
      {" must rise from one group to the next, for at most 10 groups", " 应逐档递增，最多 10 档"},
      {" must be true or false", " 应为 true 或 false"},
      {" must be a list of tables or of codes", " 应为对象列表或代码列表"},
      {" needs an ISO 3166-1 code such as DE, and not ",
       " 应使用 ISO 3166-1 国家或地区代码（如 CN），不能是 "},
      {" must name two different stations", " 应为两个不同的车站"},
      {" lists a station a second time: ", " 重复列出了车站 "},
      {" names stations that already have a crossing: ", " 中的车站已设置过跨境区间："},
      {" must be an IBAN with the right check digits, or an account number in digits",
       " 应为校验位正确的 IBAN，或由数字组成的银行账号"},
      {" must be a BIC of 8 or 11 characters, such as ", " 应为 8 位或 11 位的 BIC，如 "},
      {" must be higher for a larger group", " 应随人数增加而提高"},
  });
  for (auto const& [en, zh] : kPhrases) {
    if (auto const at = reason.find(en); at != reason.npos) {
      auto rest = std::string{reason.substr(at + en.size())};
      rest = replaced_once(replaced_once(rest, "; did you mean ", "，是否应为 "), " to ", " 到 ");
      return fmt::format("{}{}{}", reason.substr(0, at), zh, rest);
    }
  }
  return fmt::format("取值不正确（{}）", reason);
}

}  // namespace

boost::json::object toml_to_json(std::string_view toml) {
  return json_of_node(catalog_toml("the catalog", "bad_toml").parse(toml)).as_object();
}

// The first line is empty, because readers give it as the line of the whole document.
draft_result<toml_writer> toml_writer::of(boost::json::object const& document) {
  auto out = toml_writer{};
  out.text_ = "\n";
  TRY(out.add_table(document, {}, {}));
  return out;
}

// Requires that the table's header has been written.
draft_result<void> toml_writer::add_table(boost::json::object const& table,
                                          std::string const& name,
                                          std::string const& path) {
  lines_.push_back({.path = path, .is_header = true});
  for (auto const& [key, value] : table) {
    lines_.back().keys.emplace_back(key);
  }
  for (auto const& [key, value] : table) {
    if (!value.is_null() && !value.is_object() && !is_table_list(value)) {
      lines_.push_back({.path = dotted(path, utf8_prefix(key, 64))});
      text_ +=
          fmt::format("{} = {}\n", toml_key(key), TRY(toml_value(key, value, lines_.back().path)));
    }
  }
  for (auto const& [key, value] : table) {
    auto const inner = dotted(name, toml_key(key));
    auto const inner_path = dotted(path, utf8_prefix(key, 64));
    if (value.is_object()) {
      text_ += fmt::format("[{}]\n", inner);
      TRY(add_table(value.get_object(), inner, inner_path));
    } else if (is_table_list(value)) {
      for (auto i = std::size_t{0}; i < value.get_array().size(); ++i) {
        text_ += fmt::format("[[{}]]\n", inner);
        TRY(add_table(value.get_array()[i].get_object(), inner, api::path_in(inner_path, i)));
      }
    }
  }
  return {};
}

draft_refusal toml_writer::reject(std::string_view message,
                                  std::string_view root,
                                  std::string_view whole) const {
  auto number = std::size_t{0};
  auto cause = message.find(": ");
  if (auto const at = message.find("line "); cause != message.npos && at <= cause + 2) {
    std::from_chars(message.data() + at + 5, message.data() + message.size(), number);
    cause = message.find(": ", at);
  }
  auto const reason = cause == message.npos ? message : message.substr(cause + 2);
  // An error about a key starts with the key, and has the line of its table or none.
  auto const word = reason.substr(0, reason.find_first_not_of(kBareKeyCharacters));
  auto const has_word = [&](line const& each) { return std::ranges::count(each.keys, word) > 0; };
  auto const first_with_word = std::ranges::find_if(lines_, has_word);
  auto const& found = number == 0 && first_with_word != lines_.end()
                          ? *first_with_word
                          : lines_[std::clamp(number, std::size_t{1}, lines_.size()) - 1];
  auto path = found.path;
  auto const rest = reason.substr(word.size());
  auto const may_be_absent = rest == " is missing" || rest == " must be more than 0" ||
                             rest.starts_with(" is a whole number");
  if (has_word(found) || (found.is_header && may_be_absent)) {
    path = dotted(path, word);
  }
  if (!root.empty()) {
    path.erase(0, path.starts_with(root) ? root.size() + 1 : path.size());
  }
  return reject_field(path.empty() ? std::string{whole} : path, std::string{reason},
                      reason_in_chinese(reason));
}

}  // namespace chepiao
