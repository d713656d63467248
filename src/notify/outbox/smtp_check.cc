#include "notify/outbox/smtp_check.h"

#include <array>
#include <cstddef>
#include <future>
#include <memory>
#include <utility>

#include <curl/curl.h>

#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao::outbound {
namespace {

constexpr auto kCheckTimeout = seconds{20};
constexpr auto kReplyBytesMax = std::size_t{300};

class smtp_trial final : public transfer {
 public:
  using outcome = std::expected<void, smtp_problem>;

  smtp_trial(smtp_server server, std::string access_token)
      : server_{std::move(server)}, access_token_{std::move(access_token)} {}

  std::future<outcome> future() { return promise_.get_future(); }

  std::string const& url() const override { return server_.url; }
  seconds timeout() const override { return kCheckTimeout; }

  void set_up(curl_handle handle) override {
    curl_easy_setopt(handle, CURLOPT_CUSTOMREQUEST, "NOOP");
    curl_easy_setopt(handle, CURLOPT_NOBODY, 1L);
    curl_easy_setopt(handle, CURLOPT_HEADERFUNCTION, &on_reply);
    curl_easy_setopt(handle, CURLOPT_HEADERDATA, this);
    curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, error_.data());
    set_smtp_sign_in(handle, server_, access_token_);
  }

  void done(std::expected<int, no_answer> ended) noexcept override {
    promise_.set_value(ended ? judge_success() : std::unexpected{describe_failure()});
  }

 private:
  static std::size_t on_reply(char* bytes, std::size_t /*one*/, std::size_t size, void* self) {
    auto& trial = *static_cast<smtp_trial*>(self);
    auto const reply = trim_end({bytes, size}, kWhitespace);
    trial.is_signed_in_ = trial.is_signed_in_ || reply.starts_with("235");
    if (reply.starts_with('4') || reply.starts_with('5')) {
      trial.refusal_ = blank_controls(utf8_prefix(reply, kReplyBytesMax));
    }
    return size;
  }

  // libcurl silently skips authentication if the server does not offer it.
  outcome judge_success() const {
    if (!server_.user.empty() && !is_signed_in_) {
      return std::unexpected{smtp_problem{"the server offers no authentication",
                                          "Use its submission port, or remove --mail-user."}};
    }
    return {};
  }

  smtp_problem describe_failure() const {
    if (refusal_.starts_with("53")) {
      return {refusal_, server_.oauth
                            ? "Check --mail-user, and that the OAuth client may send as it."
                            : "Check --mail-user and --mail-password-file."};
    }
    auto const cause = refusal_.empty() ? std::string{error_.data()} : refusal_;
    return {cause.empty() ? "the server cannot be reached" : cause,
            "Check the host and port, smtp:// (STARTTLS) or smtps:// (TLS), and "
            "--trusted-certificates."};
  }

  smtp_server server_;
  std::string access_token_;
  std::promise<outcome> promise_;
  std::array<char, CURL_ERROR_SIZE> error_{};
  std::string refusal_;  // the last negative reply
  bool is_signed_in_ = false;
};

}  // namespace

std::expected<void, smtp_problem> check_smtp(smtp_server const& server, dialer& client) {
  auto token = std::expected<std::string, oauth_tokens::failure>{};
  if (server.oauth) {
    auto promise = std::promise<decltype(token)>{};
    auto fetched = promise.get_future();
    server.oauth->get(
        [promise = std::move(promise)](auto got) mutable { promise.set_value(std::move(got)); });
    token = fetched.get();
  }
  if (!token) {
    return std::unexpected{smtp_problem{token.error().message, "Check the --mail-oauth options."}};
  }
  auto trial = std::make_unique<smtp_trial>(server, *std::move(token));
  auto outcome = trial->future();
  client.run(std::move(trial));
  return outcome.get();
}

}  // namespace chepiao::outbound
