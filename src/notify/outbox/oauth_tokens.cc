#include "notify/outbox/oauth_tokens.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <boost/json/object.hpp>

#include "platform/text/form.h"
#include "platform/text/json_members.h"
#include "platform/text/scan.h"

namespace chepiao::outbound {
namespace {

constexpr auto kTokenMargin = seconds{120};  // an email may take a minute to hand over
constexpr auto kTokenLifeMax = std::int64_t{86'400};

oauth_tokens::failure token_failure(std::expected<answer, no_answer> const& response,
                                    boost::json::object const& body) {
  if (!response) {
    return {.reason = failure_reason::unavailable,
            .message = "the OAuth token endpoint cannot be reached"};
  }
  auto const is_temporary = response->status == 429 || response->status >= 500;
  auto const description = string_at(body, "error_description");
  return {.reason = is_temporary ? failure_reason::unavailable : failure_reason::credentials,
          .message = fmt::format("the OAuth token endpoint answered {} {} {}", response->status,
                                 string_at(body, "error"),
                                 description.substr(0, description.find_first_of("\r\n")))};
}

}  // namespace

void oauth_tokens::get(on_token done) {
  auto lock = std::unique_lock{mutex_};
  if (time_.now() < valid_until_) {
    auto token = token_;
    lock.unlock();
    return done(std::move(token));
  }
  waiting_.push_back(std::move(done));
  if (waiting_.size() > 1) {
    return;
  }
  lock.unlock();
  auto const refreshes = !client_.refresh_token.empty();
  calls_.send({.method = "POST",
               .url = client_.token_url,
               .headers = {{"Content-Type", "application/x-www-form-urlencoded"}},
               .body = to_form_skipping_empty(
                   {{"grant_type", refreshes ? "refresh_token" : "client_credentials"},
                    {"client_id", client_.client_id},
                    {"client_secret", client_.client_secret},
                    {"refresh_token", client_.refresh_token},
                    {"scope", refreshes ? std::string_view{} : client_.scope}})},
              [self = shared_from_this()](std::expected<answer, no_answer> const& response) {
                self->finish(response);
              });
}

void oauth_tokens::finish(std::expected<answer, no_answer> const& response) {
  auto const body = parse_object(response ? response->body : "").value_or(boost::json::object{});
  auto outcome = std::expected<std::string, failure>{string_at(body, "access_token")};
  if (!response || response->status != 200 || outcome->empty()) {
    outcome = std::unexpected{token_failure(response, body)};
  }
  auto lock = std::unique_lock{mutex_};
  if (outcome) {
    // Some endpoints send the number as a string.
    auto const life = parse_integer<std::int64_t>(stringified_at(body, "expires_in")).value_or(0);
    token_ = *outcome;
    valid_until_ =
        time_.now() + seconds{std::clamp(life, std::int64_t{0}, kTokenLifeMax)} - kTokenMargin;
  }
  auto waiting = std::exchange(waiting_, {});
  lock.unlock();
  for (auto& done : waiting) {
    done(outcome);
  }
}

void oauth_tokens::discard(std::string const& token) {
  auto const lock = std::lock_guard{mutex_};
  if (token == token_) valid_until_ = {};
}

}  // namespace chepiao::outbound
