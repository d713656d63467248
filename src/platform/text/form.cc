#include "platform/text/form.h"

#include <algorithm>
#include <cstddef>

#include <boost/url/decode_view.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/pct_string_view.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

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

std::optional<std::map<std::string, std::string>> from_form(std::string_view text) {
  auto out = std::map<std::string, std::string>{};
  while (!text.empty()) {
    auto const end = std::min(text.find('&'), text.size());
    auto const part = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    auto const equals = std::min(part.find('='), part.size());
    auto name = unescaped(part.substr(0, equals));
    auto value = unescaped(part.substr(std::min(equals + 1, part.size())));
    if (!name || !value || out.size() == kFieldsMax ||
        !out.emplace(*std::move(name), *std::move(value)).second) {
      return std::nullopt;
    }
  }
  return out;
}

}  // namespace chepiao
