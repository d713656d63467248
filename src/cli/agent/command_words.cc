#include "cli/agent/command_words.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "platform/base/service_day.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"

namespace chepiao::agent {
namespace {

constexpr auto kValueMax = std::size_t{256};

bool is_plain(char c) {
  return is_digit(c) || is_letter(c) || c == '-' || c == '.' || c == '_';
}

// Hosts take U+FF01 to U+FF5E for the signs of ASCII.
bool has_wide_sign(std::string_view text) {
  return text.find("\xEF\xBC") != std::string_view::npos ||
         text.find("\xEF\xBD") != std::string_view::npos;
}

bool is_one_line(std::string_view text) {
  return std::ranges::none_of(text, [](char c) {
    return static_cast<unsigned char>(c) < 0x20 || c == 0x7F || c == '^' || c == '|';
  });
}

// People's names and how to reach them are free text, but never more than one command; with a digit
// a name would be two.
bool may_stand(std::string_view name, std::string_view value) {
  if (value.empty() || value.size() > kValueMax) {
    return false;
  }
  if (name == "name" || name == "contact") {
    return is_one_line(value) && !has_wide_sign(value) &&
           (name == "contact" || std::ranges::none_of(value, is_digit));
  }
  return std::ranges::all_of(value, is_plain);
}

std::string tag_of(std::string_view task) {
  return fmt::format("T-{}", task.starts_with('T') ? task.substr(1) : task);
}

// "25NOV"
std::string short_day(service_day day) {
  constexpr auto kMonths = std::array{"JAN", "FEB", "MAR", "APR", "MAY", "JUN",
                                      "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"};
  auto const text = to_text(day);
  auto const month = static_cast<std::size_t>((text[5] - '0') * 10 + (text[6] - '0') - 1);
  return text.substr(8) + kMonths.at(month);
}

}  // namespace

command_words::command_words(handed_task const& task, std::string_view own_office) : task_{task} {
  known_["own_office"] = own_office;
  known_["tag"] = tag_of(task.id);
  known_["count"] = fmt::format("{}", list("passengers").size());
  auto const has_seat = [](boost::json::value const& each) {
    return !each.is_object() || string_at(each.get_object(), "type") != "INF";
  };
  known_["seats"] = fmt::format("{}", std::ranges::count_if(list("passengers"), has_seat));
  if (auto const day = parse_service_day(param("date"))) {
    known_["day"] = short_day(*day);
  }
}

boost::json::array const& command_words::list(std::string_view name) const {
  static auto const none = boost::json::array{};
  auto const* const found = task_.params.if_contains(name);
  return found != nullptr && found->is_array() ? found->get_array() : none;
}

void command_words::turn_to(boost::json::value const& one, std::size_t number) {
  one_ = one.if_object();
  known_["n"] = fmt::format("{}", number);
}

bool command_words::is_given(std::string_view test) const {
  auto const equals = std::min(test.find('='), test.size());
  auto const name = std::string{test.substr(0, equals)};
  auto const value = find(name);
  return equals < test.size() ? value == test.substr(equals + 1) : value || !list(name).empty();
}

// Nothing while a passenger has not been found: leaving them out would mean everybody.
std::optional<std::string> command_words::choice() const {
  auto const segment = param("segment");
  auto out = may_stand("segment", segment) ? "/S" + segment : std::string{};
  if (!list("passengers").empty()) {
    auto const places = known_.find("places");
    if (places == known_.end()) return std::nullopt;
    out += "/P";
    for (auto const c : places->second) {
      out += c == '/' ? std::string{"/P"} : std::string{c};
    }
  }
  return out.empty() ? std::nullopt : std::optional{out.substr(1)};
}

std::optional<std::string> command_words::find(std::string const& name) const {
  if (name == "choice") {
    return choice();
  }
  if (name == "item" && !item_.empty()) {
    return item_;
  }
  if (auto const known = known_.find(name); known != known_.end()) {
    return known->second;
  }
  auto value = one_ != nullptr ? std::string{string_at(*one_, name)} : std::string{};
  if (value.empty()) {
    value = param(name);
  }
  return value.empty() ? std::nullopt : std::optional{value};
}

std::expected<std::string, std::string> command_words::fill(std::string_view pattern) const {
  auto out = std::string{};
  while (!pattern.empty()) {
    auto const begin = std::min(pattern.find('{'), pattern.size());
    out += pattern.substr(0, begin);
    pattern.remove_prefix(begin);
    auto const end = pattern.find('}');
    if (end == std::string_view::npos) {
      out += pattern;
      break;
    }
    auto const inside = pattern.substr(1, end - 1);
    pattern.remove_prefix(end + 1);
    auto const bar = std::min(inside.find('|'), inside.size());
    auto const name = std::string{inside.substr(0, bar)};
    auto const value = find(name);
    if (!value && bar < inside.size()) {
      out += inside.substr(bar + 1);
    } else if (value && (known_.contains(name) || name == "choice" || may_stand(name, *value))) {
      out += *value;
    } else {
      return std::unexpected{name};
    }
  }
  return out;
}

std::string comparable_name(std::string_view name) {
  auto out = std::string{name};
  std::ranges::transform(out, out.begin(), [](char c) { return c == '/' ? ' ' : to_upper(c); });
  return out;
}

}  // namespace chepiao::agent
