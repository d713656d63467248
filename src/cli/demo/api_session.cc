#include "cli/demo/api_session.h"

#include <future>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/text/json_members.h"

namespace chepiao::demo {

namespace json = boost::json;

api_session::api_session(outbound::caller& caller,
                         std::string server,
                         std::string_view username,
                         std::string_view password)
    : caller_{caller}, server_{std::move(server)} {
  token_ = string_at(post("/sessions", {{"username", username}, {"password", password}}), "token");
}

json::object api_session::put(std::string_view path, json::object const& body) {
  return send("PUT", path, json::serialize(body), {});
}

json::object api_session::post(std::string_view path,
                               json::object const& body,
                               std::string_view idempotency_key) {
  return send("POST", path, body.empty() ? "" : json::serialize(body), idempotency_key);
}

void api_session::sign_out() {
  send("DELETE", "/sessions", {}, {});
}

json::object api_session::send(std::string_view method,
                               std::string_view path,
                               std::string body,
                               std::string_view idempotency_key) {
  constexpr auto kAnswerBytesMax = std::size_t{4} << 20U;
  auto call = outbound::call{.method = std::string{method},
                             .url = fmt::format("{}/api/v1{}", server_, path),
                             .headers = {{"Content-Type", "application/json"}},
                             .body = std::move(body),
                             .timeout = seconds{60},
                             .answer_bytes_max = kAnswerBytesMax};
  if (!token_.empty()) {
    call.headers.emplace_back("Authorization", fmt::format("Bearer {}", token_));
  }
  if (!idempotency_key.empty()) {
    call.headers.emplace_back("Idempotency-Key", idempotency_key);
  }
  auto promise = std::promise<std::expected<outbound::answer, outbound::no_answer>>{};
  auto future = promise.get_future();
  caller_.send(std::move(call), [done = std::move(promise)](auto answer) mutable {
    done.set_value(std::move(answer));
  });
  auto const answer = future.get();
  if (!answer || answer->status / 100 != 2) {
    throw std::runtime_error{
        fmt::format("{} {}: {}", method, path, answer ? answer->body : "no answer")};
  }
  return answer->body.empty() ? json::object{} : json::parse(answer->body).as_object();
}

}  // namespace chepiao::demo
