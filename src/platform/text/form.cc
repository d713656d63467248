#include "platform/text/form.h"

#include <cstddef>

#include <boost/url/decode_view.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/pct_string_view.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "platform/text/scan.h"

namespace chepiao {
namespace {

constexpr auto kFieldsMax = std::size_t{128};

std::optional<std::string> unescaped(std::string_view text) {
  auto const read = boost::urls::make_pct_string_view({text.data(), text.size()});
  if (!read) {
    return std::nullopt;
  }
  auto options = boost::urls::encoding_opts{};
  options.space_as_plus = true;
  auto out = std::string{};
  for (auto const c : boost::urls::decode_view{*read, options}) {
    out.push_back(c);
  }
  return out;
}

}  // namespace

std::string escaped(std::string_view text) {
  return boost::urls::encode({text.data(), text.size()}, boost::urls::unreserved_chars);
}

std::string to_form(std::vector<std::pair<std::string, std::string>> const& fields) {
  auto out = std::string{};
  for (auto const& [name, value] : fields) {
    out += out.empty() ? "" : "&";
    out += escaped(name) + "=" + escaped(value);
  }
  return out;
}

std::string to_form_skipping_empty(
    std::initializer_list<std::pair<std::string_view, std::string_view>> fields) {
  auto given = std::vector<std::pair<std::string, std::string>>(fields.begin(), fields.end());
  std::erase_if(given, [](auto const& field) { return field.second.empty(); });
  return to_form(given);
}

std::optional<std::map<std::string, std::string>> from_form(std::string_view text) {
  auto out = std::map<std::string, std::string>{};
  while (!text.empty()) {
    auto field = take_field(text, '&');
    auto name = unescaped(take_field(field, '='));
    auto value = unescaped(field);
    if (!name || !value || out.size() == kFieldsMax ||
        !out.emplace(*std::move(name), *std::move(value)).second) {
      return std::nullopt;
    }
  }
  return out;
}

}  // namespace chepiao
