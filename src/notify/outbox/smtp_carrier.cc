#include "notify/outbox/smtp_carrier.h"

#include <array>
#include <cstddef>
#include <cstring>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <curl/curl.h>

#include "notify/outbox/smtp_reply.h"
#include "platform/http_client/curl_pointers.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao::outbound {
namespace {

// A server may take minutes to accept a message (RFC 5321, 4.5.3.2), and giving up sends it twice.
constexpr auto kSmtpTimeout = seconds{300};
constexpr auto kLinesBytesMax = std::size_t{65'536};
constexpr auto kSaidBytesMax = std::size_t{400};

std::string_view reason(no_answer why) {
  switch (why) {
    case no_answer::not_allowed:
      return "the mail server's address is not allowed";
    case no_answer::too_many:
      return "too many calls at once";
    case no_answer::unreachable:
      return "the mail server cannot be reached";
    case no_answer::timed_out:
      return "the mail server took too long";
    case no_answer::too_long:
      return "the mail server said too much";
    case no_answer::stopping:
      return "the program was stopped";
  }
  std::unreachable();
}

void record_mail_failure(service_failures* failures, failure_reason reason, std::string message) {
  if (failures != nullptr) {
    failures->record(
        {.service = "mail", .operation = "send", .reason = reason, .message = std::move(message)});
  }
}

class handing_over final : public transfer {
 public:
  handing_over(std::shared_ptr<smtp_server const> server,
               std::string access_token,
               service_failures* failures,
               mail what,
               carrier::on_receipt tell)
      : server_{std::move(server)},
        access_token_{std::move(access_token)},
        failures_{failures},
        url_{server_->url + "/" + what.from.substr(what.from.find('@') + 1)},
        mail_{std::move(what)},
        tell_{std::move(tell)} {}

  std::string const& url() const override { return url_; }
  seconds timeout() const override { return kSmtpTimeout; }
  void set_up(curl_handle) override;
  void done(std::expected<int, no_answer>) noexcept override;

 private:
  static std::size_t give(char*, std::size_t, std::size_t, void*);
  static std::size_t hear(char*, std::size_t, std::size_t, void*);
  smtp_stage stage() const;
  receipt failed(no_answer) const;

  std::shared_ptr<smtp_server const> server_;
  std::string access_token_;
  service_failures* failures_;
  std::string url_;  // its path is what we call ourselves
  mail mail_;
  carrier::on_receipt tell_;
  std::size_t given_ = 0;
  std::size_t heard_ = 0;
  std::string last_reply_;      // all its lines; not the reply to QUIT
  bool is_reply_open_ = false;  // more lines of it follow
  curl_list to_;
  std::array<char, CURL_ERROR_SIZE> trouble_{};
};

void handing_over::set_up(curl_handle handle) {
  append(to_, "<" + mail_.to + ">");
  curl_easy_setopt(handle, CURLOPT_MAIL_FROM, ("<" + mail_.from + ">").c_str());
  curl_easy_setopt(handle, CURLOPT_MAIL_RCPT, to_.get());
  curl_easy_setopt(handle, CURLOPT_UPLOAD, 1L);
  curl_easy_setopt(handle, CURLOPT_READFUNCTION, &give);
  curl_easy_setopt(handle, CURLOPT_READDATA, this);
  curl_easy_setopt(handle, CURLOPT_HEADERFUNCTION, &hear);
  curl_easy_setopt(handle, CURLOPT_HEADERDATA, this);
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, trouble_.data());
  curl_easy_setopt(handle, CURLOPT_FRESH_CONNECT, 0L);
  curl_easy_setopt(handle, CURLOPT_FORBID_REUSE, 0L);
  curl_easy_setopt(handle, CURLOPT_SERVER_RESPONSE_TIMEOUT,
                   static_cast<long>(kSmtpTimeout.count()));
  set_smtp_sign_in(handle, *server_, access_token_);
}

std::size_t handing_over::give(char* to, std::size_t, std::size_t size, void* self) {
  auto& one = *static_cast<handing_over*>(self);
  auto const next = std::string_view{one.mail_.message}.substr(one.given_, size);
  std::memcpy(to, next.data(), next.size());
  one.given_ += next.size();
  return next.size();
}

std::size_t handing_over::hear(char* bytes, std::size_t, std::size_t size, void* self) {
  auto& one = *static_cast<handing_over*>(self);
  auto const line = std::string_view{bytes, size};
  one.heard_ += size;
  if (!line.starts_with("221")) {
    one.last_reply_ = one.is_reply_open_ ? one.last_reply_ + ' ' : std::string{};
    one.last_reply_ += trim_end(line, "\r\n");
    one.is_reply_open_ = line.size() > 3 && line[3] == '-';
  }
  return one.heard_ > kLinesBytesMax ? 0 : size;
}

// libcurl names the command that failed.
smtp_stage handing_over::stage() const {
  auto const error = std::string_view{trouble_.data()};
  if (error.starts_with("RCPT failed")) return smtp_stage::recipient;
  if (given_ > 0 || error.starts_with("DATA failed")) return smtp_stage::message;
  return error.starts_with("Login denied") || last_reply_.starts_with("334") ? smtp_stage::sign_in
                                                                             : smtp_stage::session;
}

receipt handing_over::failed(no_answer why) const {
  auto const is_no = last_reply_.starts_with('4') || last_reply_.starts_with('5');
  auto said = is_no ? std::string{utf8_prefix(last_reply_, kSaidBytesMax)} : trouble_.data();
  if (said.empty()) said = reason(why);
  auto const verdict = judge_smtp_failure(stage(), last_reply_);
  if (verdict.fault && why != no_answer::stopping) {
    record_mail_failure(failures_, *verdict.fault, said);
    if (server_->oauth && verdict.fault == failure_reason::credentials) {
      server_->oauth->discard(access_token_);
    }
  }
  return {.is = verdict.is,
          .said = std::move(said),
          .is_gone = verdict.is == receipt::outcome::refused && stage() == smtp_stage::recipient,
          .because = verdict.because};
}

void handing_over::done(std::expected<int, no_answer> outcome) noexcept {
  if (!outcome) return tell_(failed(outcome.error()));
  if (failures_ != nullptr) failures_->record_success("mail");
  tell_({.is = receipt::outcome::taken,
         .said = std::string{utf8_prefix(last_reply_, kSaidBytesMax)}});
}

}  // namespace

void set_smtp_sign_in(curl_handle handle,
                      smtp_server const& server,
                      std::string const& access_token) {
  curl_easy_setopt(handle, CURLOPT_USE_SSL,
                   static_cast<long>(server.without_tls ? CURLUSESSL_NONE : CURLUSESSL_ALL));
  if (auto pem = server.trusted_certificates; !pem.empty()) {
    auto blob = curl_blob{.data = pem.data(), .len = pem.size(), .flags = CURL_BLOB_COPY};
    curl_easy_setopt(handle, CURLOPT_CAINFO_BLOB, &blob);
  }
  if (server.user.empty()) {
    return;
  }
  curl_easy_setopt(handle, CURLOPT_USERNAME, server.user.c_str());
  if (access_token.empty()) {
    curl_easy_setopt(handle, CURLOPT_PASSWORD, server.password.c_str());
  } else {
    curl_easy_setopt(handle, CURLOPT_XOAUTH2_BEARER, access_token.c_str());
    curl_easy_setopt(handle, CURLOPT_LOGIN_OPTIONS, "AUTH=XOAUTH2");
  }
}

smtp_carrier::smtp_carrier(smtp_server server, dialer& way, service_failures* failures)
    : way_{way}, failures_{failures} {
  while (server.url.ends_with('/')) {
    server.url.pop_back();
  }
  auto const to = destination_in(server.url);
  if (!to || (to->scheme != "smtp" && to->scheme != "smtps")) {
    throw std::invalid_argument{server.url +
                                " is not a mail server: use smtp://HOST or smtps://HOST"};
  }
  if (server.without_tls && (to->scheme == "smtps" || !server.user.empty())) {
    throw std::invalid_argument{"a mail server password can only be sent over TLS"};
  }
  server_ = std::make_shared<smtp_server const>(std::move(server));
}

void smtp_carrier::carry(mail what, on_receipt tell) {
  auto send =
      [&way = way_, server = server_, failures = failures_, what = std::move(what),
       tell = std::move(tell)](std::expected<std::string, oauth_tokens::failure> token) mutable {
        if (!token) {
          record_mail_failure(failures, token.error().reason, token.error().message);
          return tell({.is = receipt::outcome::try_again,
                       .said = std::string{utf8_prefix(token.error().message, kSaidBytesMax)},
                       .because = receipt::obstacle::server});
        }
        way.run(std::make_unique<handing_over>(server, *std::move(token), failures, std::move(what),
                                               std::move(tell)));
      };
  server_->oauth ? server_->oauth->get(std::move(send)) : send(std::string{});
}

}  // namespace chepiao::outbound
