#include "server/settings/mail_setup.h"

#include <cstdint>
#include <stdexcept>

#include "platform/text/byte_view.h"
#include "platform/text/encoding.h"

namespace chepiao::app {
namespace {

constexpr auto kPasswordBytesMax = std::uint64_t{4096};

// The first line of the file.
std::string password_in(std::filesystem::path const& file, io& files) {
  if (file.empty()) {
    return {};
  }
  auto const bytes = files.read(file, kPasswordBytesMax);
  if (!bytes) {
    throw std::invalid_argument{
        file.string() + " is missing; it should contain the mail server's password or secret"};
  }
  auto text = std::string{chars_of(*bytes)};
  if (auto const encoding = marked_encoding(text)) {
    text = to_utf8(text, *encoding);
  }
  return text.substr(0, text.find_first_of("\r\n"));
}

}  // namespace

std::optional<outbound::smtp_server> smtp_server_of(mail_settings const& s,
                                                    io& files,
                                                    outbound::caller& calls,
                                                    clock const& time) {
  if (!s.server.contains("://")) {
    return std::nullopt;
  }
  auto out = outbound::smtp_server{.url = s.server,
                                   .user = s.user,
                                   .password = password_in(s.password, files),
                                   .without_tls = s.without_tls};
  if (!s.oauth_token_url.empty()) {
    if (!s.oauth_token_url.starts_with("https://")) {
      throw std::invalid_argument{"--mail-oauth-token-url must begin with https://"};
    }
    out.oauth = std::make_shared<outbound::oauth_tokens>(
        outbound::oauth_client{.token_url = s.oauth_token_url,
                               .client_id = s.oauth_client_id,
                               .client_secret = password_in(s.oauth_secret, files),
                               .scope = s.oauth_scope,
                               .refresh_token = password_in(s.oauth_refresh_token, files)},
        calls, time);
  }
  return out;
}

outbound::mail_address sender_of(mail_settings const& s) {
  if (s.server.empty()) {  // nobody sees it
    return {.name = {}, .address = "nobody@channels.invalid"};
  }
  auto out = outbound::mail_address_in(s.from);
  if (!out) {
    throw std::invalid_argument{"email needs a sender: --mail-from 'NAME <ADDRESS>'"};
  }
  return *out;
}

}  // namespace chepiao::app
