#include "server/event_relay/webhook_sink.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/http_client/send_and_wait.h"
#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "platform/text/scan.h"

namespace chepiao::event_stream {
namespace {

// Below the 100 KB that common web frameworks accept by default. A larger event is sent alone.
constexpr auto kWebhookBodyBytes = std::size_t{96'000};
constexpr auto kWebhookAnswerBytes = std::size_t{1} << 20U;
constexpr auto kRetryAfterMax = seconds{600};

std::string_view why_no_answer(outbound::no_answer why) {
  switch (why) {
    case outbound::no_answer::not_allowed:
      return "the address is not allowed";
    case outbound::no_answer::too_many:
      return "too many outgoing calls are waiting";
    case outbound::no_answer::unreachable:
      return "the endpoint is unreachable, or its certificate is not trusted";
    case outbound::no_answer::timed_out:
      return "the endpoint did not answer in time";
    case outbound::no_answer::too_long:
      return "the endpoint's answer is larger than 1 MiB";
    case outbound::no_answer::stopping:
      return "the server is stopping";
  }
  std::unreachable();
}

seconds requested_wait(outbound::answer const& answer) {
  for (auto const& [name, value] : answer.headers) {
    if (name == "retry-after") {
      return std::min(seconds{parse_non_negative(value).value_or(0)}, kRetryAfterMax);
    }
  }
  return {};
}

class webhook_sink final : public event_sink {
 public:
  webhook_sink(webhook_endpoint endpoint, outbound::caller& caller, clock const& time)
      : endpoint_{std::move(endpoint)}, caller_{caller}, time_{time} {}

  bool wants(topic about) const override {
    return std::ranges::find(endpoint_.topics, about) != endpoint_.topics.end();
  }

  std::expected<std::size_t, delivery_failure> deliver(std::span<public_event const> events,
                                                       std::stop_token const& stop) override {
    auto body = std::string{"["};
    auto taken = std::size_t{0};
    for (auto const& each : events.first(std::min(events.size(), endpoint_.batch_size))) {
      if (taken > 0 && body.size() + each.json.size() + 2 > kWebhookBodyBytes) {
        break;
      }
      body += taken++ == 0 ? "" : ",";
      body += each.json;
    }
    body += ']';
    if (auto const sent = post(std::move(body), stop); !sent) {
      return std::unexpected{sent.error()};
    }
    return taken;
  }

  std::expected<void, delivery_failure> check() override { return post("[]", {}); }

 private:
  // The id follows from the body, so a retry of the same batch has the same one on any node.
  outbound::call signed_request(std::string body) const {
    auto id = fmt::format("msg_{}", to_hex(first_half(sha256_of(bytes_of(body)))));
    auto timestamp =
        std::to_string(std::chrono::floor<seconds>(time_.now()).time_since_epoch().count());
    auto const content = fmt::format("{}.{}.{}", id, timestamp, body);
    auto signatures = std::vector<std::string>{};
    signatures.reserve(endpoint_.keys.size());
    for (auto const& key : endpoint_.keys) {
      signatures.push_back(fmt::format("v1,{}", to_base64(hmac_sha256(key, bytes_of(content)))));
    }
    return {.method = "POST",
            .url = endpoint_.url,
            .headers = {{"content-type", "application/cloudevents-batch+json"},
                        {"webhook-id", std::move(id)},
                        {"webhook-timestamp", std::move(timestamp)},
                        {"webhook-signature", fmt::to_string(fmt::join(signatures, " "))}},
            .body = std::move(body),
            .timeout = endpoint_.timeout,
            .answer_bytes_max = kWebhookAnswerBytes};
  }

  std::expected<void, delivery_failure> post(std::string body, std::stop_token const& stop) {
    auto const answer = send_and_wait(caller_, signed_request(std::move(body)), stop);
    if (!answer) {
      return std::unexpected{
          delivery_failure{.message = std::string{why_no_answer(answer.error())}}};
    }
    if (answer->status / 100 != 2) {
      return std::unexpected{delivery_failure{
          .message = fmt::format("the endpoint answered with status {}", answer->status),
          .retry_after = requested_wait(*answer)}};
    }
    return {};
  }

  webhook_endpoint const endpoint_;
  outbound::caller& caller_;
  clock const& time_;
};

}  // namespace

std::unique_ptr<event_sink> make_webhook_sink(webhook_endpoint endpoint,
                                              outbound::caller& caller,
                                              clock const& time) {
  return std::make_unique<webhook_sink>(std::move(endpoint), caller, time);
}

}  // namespace chepiao::event_stream
