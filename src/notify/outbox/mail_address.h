#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace chepiao::outbound {

struct mail_address {
  std::string name;     // may be empty
  std::string address;  // "lina@example.org"
  friend bool operator==(mail_address const&, mail_address const&) = default;
};

// "lina@example.org" or "Li Na <lina@example.org>". Nothing for what could break out of a line of
// SMTP or of a header, and for letters beyond ASCII in the address itself.
std::optional<mail_address> mail_address_in(std::string_view);

// "l***@example.org", or a masked phone number: for those who look whether letters arrive.
std::string masked(mail_address const&);
// The text with the address masked wherever it stands, in large or small letters: mail servers like
// to repeat it.
std::string with_masked(std::string text, mail_address const&);

}  // namespace chepiao::outbound
