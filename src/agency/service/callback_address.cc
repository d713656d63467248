#include "agency/service/callback_address.h"

#include <optional>

#include <fmt/format.h>

#include "agency/tasks/publication.h"
#include "platform/ip/address_kind.h"

namespace chepiao::agency {
namespace {

std::optional<outbound::destination> web_destination(std::string const& url) {
  auto to = outbound::destination_in(url);
  return to && (to->scheme == "http" || to->scheme == "https") ? to : std::nullopt;
}

// The host's address, if it is known without a lookup and the rules forbid it.
std::optional<ip_address> forbidden_address(outbound::egress_rules const& rules,
                                            outbound::destination const& to) {
  auto const is_local = to.host == "localhost" || to.host.ends_with(".localhost");
  auto const address = ip_address_in(is_local ? std::string{"127.0.0.1"} : to.host);
  return address && !allows(rules, *address) ? address : std::nullopt;
}

}  // namespace

std::string flags_to_allow(outbound::egress_rules const& rules, std::string const& url) {
  auto const to = web_destination(url);
  if (!to) {
    return {};
  }
  auto out = std::string{};
  if (auto const address = forbidden_address(rules, *to)) {
    if (outbound::kind_of(*address) == outbound::address_kind::metadata) {
      return {};
    }
    out = fmt::format("--callback-network {}", to_text(*address));
  }
  if (!allows(rules, *to)) {
    out += fmt::format("{}--callback-port {}", out.empty() ? "" : " ", to->port);
  }
  return out;
}

result<void> check_callback_address(outbound::egress_rules const& rules,
                                    std::string const& url,
                                    std::string_view field) {
  if (url.empty()) {
    return {};
  }
  auto const to = web_destination(url);
  if (!to || url.size() > bureau::kCallbackUrlMax) {
    return refuse(refusal_code::invalid_field, std::string{field});
  }
  if (!allows(rules, *to) || forbidden_address(rules, *to)) {
    return refuse(refusal_code::address_not_allowed, std::string{field});
  }
  return {};
}

}  // namespace chepiao::agency
