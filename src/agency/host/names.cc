#include "agency/host/names.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <utility>

#include "agency/host/words.h"
#include "platform/text/text.h"

namespace chepiao::host {
namespace {

constexpr auto kDigits = std::string_view{"0123456789"};

struct ending {
  std::string_view text;
  passenger_type type;
};
constexpr auto kEndings = std::to_array<ending>({
    {"CHD", passenger_type::child},
    {"STU", passenger_type::student},
    {"DIS", passenger_type::disabled},
    {" MRS", passenger_type::adult},
    {" MR", passenger_type::adult},
    {" MS", passenger_type::adult},
});

// After a Latin name an ending stands apart, or it would be part of it.
bool ends_with(std::string_view name, std::string_view ending) {
  if (!name.ends_with(ending) || name.size() == ending.size()) {
    return false;
  }
  auto const before = name[name.size() - ending.size() - 1];
  return ending.front() == ' ' || !is_letter(before);
}

std::optional<person> person_in(std::string_view text) {
  auto out = person{};
  for (auto const& each : kEndings) {
    if (ends_with(text, each.text)) {
      out.type = each.type;
      text = trimmed(text.substr(0, text.size() - each.text.size()));
      break;
    }
  }
  if (text.empty() || text.find_first_of(":^|\\@") != text.npos) {
    return std::nullopt;
  }
  out.name = text;
  return out;
}

// The family's name stands once.
std::optional<std::vector<person>> family_in(std::string_view text, std::size_t people) {
  auto const names = pieces(text, '/');
  if (names.size() != people + 1) {
    return std::nullopt;
  }
  auto out = std::vector<person>{};
  for (auto i = std::size_t{1}; i < names.size(); ++i) {
    auto one = person_in(std::string{names[0]}.append("/").append(names[i]));
    if (!one || names[i].empty()) {
      return std::nullopt;
    }
    out.push_back(*std::move(one));
  }
  return out;
}

}  // namespace

std::optional<std::vector<person>> people_in(std::string_view text) {
  auto out = std::vector<person>{};
  while (!text.empty()) {
    auto const begin = text.find_first_not_of(kDigits);
    auto const people = number_in(text.substr(0, begin));
    if (begin == std::string_view::npos || !people || *people < 1) {
      return std::nullopt;
    }
    auto const end = std::min(text.find_first_of(kDigits, begin), text.size());
    auto const name = trimmed(text.substr(begin, end - begin));
    text.remove_prefix(end);
    if (*people == 1) {
      auto one = person_in(name);
      if (!one) return std::nullopt;
      out.push_back(*std::move(one));
      continue;
    }
    auto family = family_in(name, static_cast<std::size_t>(*people));
    if (!family) return std::nullopt;
    std::ranges::move(*family, std::back_inserter(out));
  }
  return out.empty() ? std::nullopt : std::optional{std::move(out)};
}

std::string plain_name(std::string_view name) {
  auto out = std::string{name};
  std::ranges::replace(out, '/', ' ');
  return out;
}

}  // namespace chepiao::host
