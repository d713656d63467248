#include "planning/catalog_drafts/field_reader.h"

#include <algorithm>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/display_name.h"
#include "planning/catalog_drafts/draft_error.h"
#include "platform/text/half_width.h"
#include "platform/text/json_fields.h"
#include "platform/text/nearest_name.h"
#include "platform/text/utf8.h"

namespace chepiao {

std::string field_reader::path_of(std::string_view name) const {
  return path_.empty() ? std::string{name} : fmt::format("{}.{}", path_, name);
}

draft_refusal field_reader::fail(std::string_view name,
                                 std::string_view en,
                                 std::string_view zh) const {
  auto const path = path_of(name);
  return reject_field(path, fmt::format("{} {}", path, en), fmt::format("{} {}", path, zh));
}

draft_result<void> field_reader::only(std::initializer_list<std::string_view> known) const {
  for (auto const& member : *object_) {
    if (std::ranges::find(known, std::string_view{member.key()}) == known.end()) {
      auto const name = utf8_prefix(member.key(), 64);
      return fail(name, "is not a known field" + did_you_mean(name, known), "不是已知的字段");
    }
  }
  return {};
}

boost::json::value const* field_reader::find(std::string_view name) const {
  auto const* const value = object_->if_contains(name);
  auto const is_absent =
      value == nullptr || value->is_null() || (value->is_string() && value->get_string().empty());
  return is_absent ? nullptr : value;
}

draft_result<std::string> field_reader::text(std::string_view name, std::size_t bytes_max) const {
  auto const* const value = find(name);
  if (value == nullptr) {
    return {};
  }
  if (value->is_int64()) {  // a train or coach number from a spreadsheet
    return std::to_string(value->get_int64());
  }
  if (!value->is_string() || value->get_string().size() > bytes_max) {
    return fail(name, fmt::format("must be text of at most {} bytes", bytes_max),
                fmt::format("应为不超过 {} 字节的文本", bytes_max));
  }
  return display_name(value->get_string());
}

draft_result<std::string> field_reader::required_text(std::string_view name,
                                                      std::size_t bytes_max) const {
  auto out = TRY(text(name, bytes_max));
  if (out.empty()) return fail(name, "is required", "不能为空");
  return out;
}

draft_result<std::int64_t> field_reader::number(std::string_view name,
                                                std::int64_t min,
                                                std::int64_t max,
                                                std::optional<std::int64_t> otherwise) const {
  auto const* const value = find(name);
  if (value == nullptr && otherwise) {
    return *otherwise;
  }
  auto out = cell_value<std::int64_t>{std::unexpect};
  if (value != nullptr && value->is_int64()) {
    out = value->get_int64();
  } else if (value != nullptr && value->is_string()) {
    // "553.00" is a whole number, but much more likely yuan than fen.
    auto const typed = half_width(value->get_string());
    out = typed.find_first_of(".,") == std::string::npos ? parse_whole(typed) : out;
  }
  if (!out || *out < min || *out > max) {
    return fail(name, fmt::format("must be a whole number from {} to {}", min, max),
                fmt::format("应为 {} 到 {} 的整数", min, max));
  }
  return *out;
}

draft_result<std::optional<double>> field_reader::decimal(std::string_view name,
                                                          double min,
                                                          double max) const {
  auto const* const value = find(name);
  if (value == nullptr) {
    return std::nullopt;
  }
  auto out = std::optional<double>{};
  if (value->is_number()) {
    out = value->to_number<double>();
  } else if (auto const typed = parse_decimal(value->is_string() ? TRY(text(name)) : "")) {
    out = typed->to_double();
  }
  if (!out || !(min <= *out && *out <= max)) {
    return fail(name, fmt::format("must be a number from {} to {}", min, max),
                fmt::format("应为 {} 到 {} 的数字", min, max));
  }
  return out;
}

draft_result<bool> field_reader::flag(std::string_view name, bool otherwise) const {
  auto const* const value = find(name);
  if (value == nullptr || value->is_bool()) {
    return value == nullptr ? otherwise : value->get_bool();
  }
  auto const typed = parse_flag(value->is_string() || value->is_int64() ? TRY(text(name)) : "");
  if (!typed) return fail(name, "must be true or false", "应为 true 或 false");
  return *typed;
}

draft_result<std::optional<service_day>> field_reader::day(std::string_view name) const {
  if (!has(name)) {
    return std::nullopt;
  }
  auto const typed = parse_date(TRY(text(name)));
  if (!typed) return fail(name, typed.error(), "应为日期，如 2026-12-28");
  return *typed;
}

draft_result<std::optional<std::int32_t>> field_reader::time_s(std::string_view name) const {
  auto const written = half_width(TRY(text(name)));
  if (written.find_first_not_of('-') == std::string::npos) {  // as printed timetables have it
    return std::nullopt;
  }
  auto const typed = parse_time(written);
  if (!typed) {
    return fail(name, typed.error(), "应为时间，如 08:05；次日从 24:00 起算");
  }
  return *typed;
}

draft_result<std::string> field_reader::zone(std::string_view name) const {
  auto out = half_width(TRY(text(name)));
  if (!out.empty() && !timetable_builder::zone_known(out)) {
    return fail(name, "must be an IANA time zone such as Asia/Shanghai",
                "应为 IANA 时区名称，如 Asia/Shanghai");
  }
  return out;
}

draft_result<boost::json::array const*> field_reader::list(std::string_view name,
                                                           std::size_t min,
                                                           std::size_t max) const {
  static auto const kNone = boost::json::array{};
  auto const* const value = find(name);
  auto const* const out = value == nullptr ? &kNone : value->if_array();
  if (out == nullptr || out->size() < min || out->size() > max) {
    return fail(name, fmt::format("must be a list of {} to {} items", min, max),
                fmt::format("应为包含 {} 到 {} 项的列表", min, max));
  }
  return out;
}

// Reads each item as a field called "name[index]".
template <typename Item, typename Read>
draft_result<std::vector<Item>> field_reader::items(std::string_view name,
                                                    std::size_t min,
                                                    std::size_t max,
                                                    Read read) const {
  auto out = std::vector<Item>{};
  for (auto const& item : *TRY(list(name, min, max))) {
    auto const item_name = api::path_in(std::string{name}, out.size());
    auto wrapper = boost::json::object{};
    wrapper[item_name] = item;
    auto const reader = field_reader{wrapper, path_};
    if (!reader.has(item_name)) return fail(item_name, "is required", "不能为空");
    out.push_back(TRY(read(reader, item_name)));
  }
  return out;
}

draft_result<std::vector<std::string>> field_reader::texts(std::string_view name,
                                                           std::size_t min,
                                                           std::size_t max) const {
  return items<std::string>(name, min, max, [](field_reader const& in, std::string_view item) {
    return in.required_text(item);
  });
}

draft_result<std::vector<service_day>> field_reader::days(std::string_view name,
                                                          std::size_t max) const {
  return items<service_day>(
      name, 0, max, [](field_reader const& in, std::string_view item) -> draft_result<service_day> {
        return TRY(in.day(item)).value();
      });
}

draft_result<std::vector<std::int64_t>> field_reader::numbers(std::string_view name,
                                                              std::int64_t min,
                                                              std::int64_t max) const {
  return items<std::int64_t>(
      name, 0, static_cast<std::size_t>(max - min + 1),
      [&](field_reader const& in, std::string_view item) { return in.number(item, min, max); });
}

draft_result<std::vector<field_reader>> field_reader::objects(std::string_view name,
                                                              std::size_t min,
                                                              std::size_t max) const {
  auto out = std::vector<field_reader>{};
  for (auto const& item : *TRY(list(name, min, max))) {
    auto const item_name = api::path_in(std::string{name}, out.size());
    if (!item.is_object()) return fail(item_name, "must be an object", "应为对象");
    out.emplace_back(item.get_object(), path_of(item_name));
  }
  return out;
}

draft_result<field_reader> field_reader::nested(std::string_view name) const {
  auto const* const value = find(name);
  if (value == nullptr || !value->is_object()) {
    return fail(name, "must be an object", "应为对象");
  }
  return field_reader{value->get_object(), path_of(name)};
}

boost::json::value text_or_null(std::string_view text) {
  return text.empty() ? boost::json::value{} : boost::json::value(text);
}

boost::json::array texts_json(std::vector<std::string> const& texts) {
  return boost::json::array(texts.begin(), texts.end());
}

std::string clock_time_text(std::int32_t seconds_of_day) {
  auto const out = fmt::format("{:02}:{:02}", seconds_of_day / 3600, seconds_of_day / 60 % 60);
  return seconds_of_day % 60 == 0 ? out : fmt::format("{}:{:02}", out, seconds_of_day % 60);
}

std::string text_in(boost::json::object const& object, std::string_view name) {
  auto const* const value = object.if_contains(name);
  return value != nullptr && value->is_string() ? std::string{value->get_string()} : std::string{};
}

std::vector<std::string> texts_in(boost::json::object const& object, std::string_view name) {
  auto out = std::vector<std::string>{};
  if (auto const* const value = object.if_contains(name)) {
    for (auto const& item : value->as_array()) {
      out.emplace_back(item.as_string());
    }
  }
  return out;
}

}  // namespace chepiao
