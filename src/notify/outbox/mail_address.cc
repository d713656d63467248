#include "notify/outbox/mail_address.h"

#include <algorithm>
#include <cstddef>

#include "notify/outbox/sms.h"
#include "platform/text/ascii.h"

namespace chepiao::outbound {
namespace {

// RFC 5321: 64 before the sign, 254 in all.
constexpr auto kLocalBytesMax = std::size_t{64};
constexpr auto kAddressBytesMax = std::size_t{254};
constexpr auto kNameBytesMax = std::size_t{256};

bool is_address(std::string_view text) {
  auto const at = text.find('@');
  if (at == std::string_view::npos || at == 0 || at > kLocalBytesMax ||
      text.size() > kAddressBytesMax) {
    return false;
  }
  auto const domain = text.substr(at + 1);
  return std::ranges::all_of(text.substr(0, at),
                             [](char c) {
                               return is_alnum(c) ||
                                      std::string_view{".!#$%&'*+-/=?^_`{|}~"}.contains(c);
                             }) &&
         !domain.empty() && is_alnum(domain.front()) && is_alnum(domain.back()) &&
         std::ranges::all_of(domain, [](char c) { return is_alnum(c) || c == '.' || c == '-'; });
}

bool is_display_name(std::string_view text) {
  return text.size() <= kNameBytesMax && std::ranges::none_of(text, [](char c) {
           return static_cast<unsigned char>(c) < ' ' || c == '\x7f' || c == '<' || c == '>';
         });
}

}  // namespace

std::optional<mail_address> mail_address_in(std::string_view text) {
  auto out = mail_address{};
  if (auto const open = text.find('<'); open != std::string_view::npos && text.ends_with('>')) {
    auto const name = text.substr(0, open);
    auto const end = name.find_last_not_of(' ');
    out.name = name.substr(0, end == std::string_view::npos ? 0 : end + 1);
    out.address = text.substr(open + 1, text.size() - open - 2);
  } else {
    out.address = text;
  }
  return is_address(out.address) && is_display_name(out.name) ? std::optional{out} : std::nullopt;
}

std::string masked(mail_address const& to) {
  if (is_phone_number(to.address)) return masked_phone(to.address);
  return to.address.substr(0, 1) + "***" + to.address.substr(to.address.find('@'));
}

std::string with_masked(std::string text, mail_address const& who) {
  auto const shown = masked(who);
  auto from = text.begin();
  while (true) {
    auto const found =
        std::ranges::search(from, text.end(), who.address.begin(), who.address.end(),
                            [](char a, char b) { return to_lower(a) == to_lower(b); });
    if (found.empty()) {
      return text;
    }
    auto const at = found.begin() - text.begin();
    text.replace(found.begin(), found.end(), shown);
    from = text.begin() + at + static_cast<std::ptrdiff_t>(shown.size());
  }
}

}  // namespace chepiao::outbound
