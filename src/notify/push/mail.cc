#include "notify/push/mail.h"

#include <stdexcept>
#include <system_error>

#include "notify/outbox/folder_carrier.h"
#include "notify/outbox/mail_message.h"
#include "notify/outbox/smtp_carrier.h"
#include "platform/http_client/destination.h"
#include "platform/text/markup_text.h"

namespace chepiao::channels {
namespace {

bool is_folder(std::string const& server) {
  return !server.contains("://");
}

std::string mail_fault(values const& with) {
  for (auto const* key : {"from", "to"}) {
    if (!outbound::mail_address_in(with.at(key))) {
      return std::string{key} + " is not an email address";
    }
  }
  auto const& server = with.at("server");
  auto const to = is_folder(server) ? std::nullopt : outbound::destination_in(server);
  auto const is_server = to && (to->scheme == "smtp" || to->scheme == "smtps");
  return is_folder(server) || is_server
             ? ""
             : "server is neither smtp://HOST, nor smtps://HOST, nor a folder";
}

std::string as_html(std::string const& text) {
  auto out = std::string{"<p>"};
  for (auto const c : markup_text(text)) {
    out += c == '\n' ? std::string{"<br>\n"} : std::string{c};
  }
  return out + "</p>\n";
}

}  // namespace

kind by_mail() {
  return {.name = "mail",
          .settings = {{.name = "server", .is_required = true},
                       {.name = "from", .is_required = true},
                       {.name = "to", .is_required = true, .is_secret = true},
                       {.name = "user", .is_secret = true},
                       {.name = "password", .is_secret = true}},
          .fault = mail_fault};
}

std::unique_ptr<outbound::carrier> mail_carrier(values const& with, notifier::parts const& parts) {
  auto const& server = with.at("server");
  if (is_folder(server)) {
    try {
      return std::make_unique<outbound::folder_carrier>(parts.folder / server, parts.files,
                                                        parts.time);
    } catch (std::system_error const& e) {
      throw std::invalid_argument{"server is a folder that cannot be made: " + e.code().message()};
    }
  }
  if (parts.mail_way == nullptr) {
    throw std::invalid_argument{"server has to be a folder here: there is no way to mail servers"};
  }
  return std::make_unique<outbound::smtp_carrier>(
      outbound::smtp_server{.url = server,
                            .user = value_or(with, "user", ""),
                            .password = value_or(with, "password", "")},
      *parts.mail_way);
}

outbound::mail mail_of(message const& m, values const& with, outbound::language in, instant now) {
  auto const from = outbound::mail_address_in(with.at("from")).value();
  auto const to = outbound::mail_address_in(with.at("to")).value();
  return {.from = from.address,
          .to = to.address,
          .message = outbound::mail_message(
              {.from = from, .to = to, .at = now, .id = m.id, .in = in},
              {.subject = m.says.title,
               .plain = m.says.text + "\n",
               .html = as_html(m.says.text),
               .picture = {reinterpret_cast<char const*>(m.picture.data()), m.picture.size()}})};
}

}  // namespace chepiao::channels
