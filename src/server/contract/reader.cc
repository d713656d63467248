#include "server/contract/reader.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "platform/text/json_fields.h"
#include "platform/text/typed_text.h"
#include "platform/text/utf8.h"

namespace chepiao::api::contract {
namespace {

constexpr auto kShownNameBytesMax = std::size_t{64};

bool is_one_of(std::string_view lines, std::string const& value) {
  return !value.contains('\n') && ('\n' + std::string{lines} + '\n').contains('\n' + value + '\n');
}

}  // namespace

reader::reader(boost::json::value const* value,
               std::string path,
               constraints const* limits,
               source kind,
               result<void>& outcome)
    : value_{value}, path_{std::move(path)}, limits_{limits}, kind_{kind}, outcome_{outcome} {}

reader reader::member(std::string_view name, constraints const* limits) const {
  auto const* value = value_->get_object().if_contains(name);
  if (value != nullptr && limits->empty_is_absent && *value == "") value = nullptr;
  auto path = path_.empty() ? path_ : path_ + '.';
  path += utf8_prefix(name, kShownNameBytesMax);
  return {value, std::move(path), limits, kind_, outcome_};
}

reader reader::element(std::size_t index) const {
  auto path = limits_->is_unindexed ? path_ : path_in(path_, index);
  return {&value_->get_array()[index], std::move(path), limits_ + 1, kind_, outcome_};
}

bool reader::expect(bool holds) const {
  if (!holds && outcome_) outcome_ = refuse(refusal_code::invalid_field, path_);
  return outcome_.has_value();
}

bool reader::is_within_bounds(integer value) const {
  return value >= limits_->min && value <= limits_->max;
}

std::string_view reader::string() const {
  return value_->is_string() ? std::string_view{value_->get_string()} : std::string_view{};
}

void reader::only(std::initializer_list<std::string_view> known) const {
  for (auto const& each : value_->get_object()) {
    auto const name = std::string_view{each.key()};
    if (std::ranges::find(known, name) == known.end()) {
      member(name, limits_).expect(false);
      return;
    }
  }
}

void reader::read(text& into) const {
  into = string();
  expect(value_->is_string() && into.size() <= limits_->bytes_max &&
         is_within_bounds(character_count(into)) &&
         (limits_->choices.empty() || is_one_of(limits_->choices, into)));
}

void reader::read(integer& into) const {
  if (kind_ == source::query) {
    auto const digits = string();
    auto number = std::int64_t{0};
    auto const [end, error] = std::from_chars(digits.begin(), digits.end(), number);
    expect(error == std::errc{} && end == digits.end() && !digits.starts_with('-'));
    into = number;
  } else if (expect(value_->is_int64())) {
    into = value_->get_int64();
  }
  expect(is_within_bounds(into));
}

void reader::read(bool& into) const {
  if (kind_ == source::query) {
    into = string() == "true";
    expect(into || string() == "false");
  } else if (expect(value_->is_bool())) {
    into = value_->get_bool();
  }
}

void reader::read(timestamp& into) const {
  auto const at = parse_rfc3339(string());
  if (expect(at && string().size() <= limits_->bytes_max)) into = timestamp::utc(*at);
}

void reader::read(service_day& into) const {
  auto const day = parse_service_day(string());
  if (expect(day.has_value())) into = *day;
}

void reader::read(boost::json::value& into) const {
  into = *value_;
}

void reader::read(boost::json::object& into) const {
  if (expect(value_->is_object())) into = value_->get_object();
}

}  // namespace chepiao::api::contract
