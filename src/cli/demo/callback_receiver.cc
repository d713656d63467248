#include "cli/demo/callback_receiver.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <ranges>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"

namespace chepiao::demo {
namespace {

constexpr auto kCallbackPath = "/callback";
constexpr auto kSecretPrefix = std::string_view{"whsec_"};
constexpr auto kCallbackBytesMax = std::size_t{1} << 20U;
constexpr auto kClockTolerance = std::chrono::minutes{5};

bool is_recent(std::string_view timestamp, instant now) {
  auto sent = std::uint32_t{0};
  std::from_chars(timestamp.data(), timestamp.data() + timestamp.size(), sent);
  return std::chrono::abs(now.time_since_epoch() - seconds{sent}) <= kClockTolerance;
}

}  // namespace

callback_receiver::callback_receiver()
    : server_{{.port = 0, .io_threads = 1},
              {{.method = "POST",
                .pattern = kCallbackPath,
                .handle =
                    [this](http::request const& request, std::unique_ptr<http::responder> reply) {
                      reply->respond(receive(request));
                    },
                .body_max = kCallbackBytesMax}},
              {}} {
  server_.start();
}

void callback_receiver::set_secret(std::string webhook_secret) {
  auto const lock = std::lock_guard{mutex_};
  secret_ = std::move(webhook_secret);
}

std::string callback_receiver::url() const {
  return fmt::format("http://127.0.0.1:{}{}", port(), kCallbackPath);
}

bool callback_receiver::is_authentic(http::request const& request) {
  auto const lock = std::lock_guard{mutex_};
  auto const key = secret_.starts_with(kSecretPrefix)
                       ? from_base64(std::string_view{secret_}.substr(kSecretPrefix.size()))
                       : std::nullopt;
  auto const timestamp = request.header("webhook-timestamp").value_or("");
  if (!key || !is_recent(timestamp, clock_.now())) {
    return false;
  }
  auto const text =
      fmt::format("{}.{}.{}", request.header("webhook-id").value_or(""), timestamp, request.body);
  auto const expected = fmt::format("v1,{}", to_base64(hmac_sha256(*key, bytes_of(text))));
  auto const signatures = request.header("webhook-signature").value_or("");
  return std::ranges::any_of(std::views::split(signatures, ' '), [&](auto const& signature) {
    return equal_in_constant_time(bytes_of({signature.begin(), signature.end()}),
                                  bytes_of(expected));
  });
}

http::response callback_receiver::receive(http::request const& request) {
  if (!is_authentic(request)) {
    return {.status = 401, .body = R"({"verified":false})"};
  }
  auto const body = boost::json::parse(request.body).as_object();
  fmt::print("callback for task {}: {}, signature verified\n", string_at(body, "taskId"),
             string_at(body, "statusCode"));
  std::fflush(stdout);
  return {.body = R"({"verified":true})"};
}

}  // namespace chepiao::demo
