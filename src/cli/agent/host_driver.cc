#include "cli/agent/host_driver.h"

#include "cli/agent/handed_task.h"
#include "platform/text/json_members.h"

namespace chepiao::agent {
namespace {

constexpr auto kTimeout = seconds{30};

}  // namespace

std::expected<screen, no_screen> screen_in(boost::json::value const& given) {
  auto const* const all = given.if_object();
  auto out = screen{.text = {}, .code = {}};
  if (all != nullptr) {
    out.text = string_at(*all, "text");
    out.code = string_at(*all, "code");
    if (auto const* const data = all->if_contains("data"); data != nullptr && data->is_object()) {
      out.data = data->get_object();
    }
  }
  // Without a code nobody knows whether it was done.
  return out.code.empty() ? std::expected<screen, no_screen>{std::unexpected{no_screen::lost}}
                          : out;
}

std::expected<screen, no_screen> host_driver::type(typed const& what,
                                                   std::function<void()> const& meanwhile) {
  auto body = boost::json::object{{"text", what.text}};
  if (!what.key.empty()) {
    body["idempotencyKey"] = what.key;
  }
  auto const answer = line_.ask({.target = "/api/v1/agent/host/commands",
                                 .body = boost::json::serialize(body),
                                 .timeout = kTimeout,
                                 .is_for_now = !what.key.empty()},
                                meanwhile);
  if (!answer) {
    auto const is_lost = answer.error().why == server_no::kind::silent;
    return std::unexpected{is_lost ? no_screen::lost : no_screen::unsent};
  }
  auto const* const data = answer->if_contains("data");
  return screen_in(data == nullptr ? boost::json::value{} : *data);
}

}  // namespace chepiao::agent
