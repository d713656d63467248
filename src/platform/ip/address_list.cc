#include "platform/ip/address_list.h"

#include <algorithm>

namespace chepiao::signing {

std::optional<address_list> address_list::parse(std::span<std::string const> texts) {
  auto out = address_list{};
  if (texts.size() > kNetworksMax) {
    return std::nullopt;
  }
  for (auto const& text : texts) {
    auto const network = ip_network_in(text);
    if (!network || text.contains("/-")) {  // "/-0" is not a way to write "everybody"
      return std::nullopt;
    }
    out.texts_.push_back(text);
    out.networks_.push_back(to_v6(*network));
  }
  return out;
}

bool address_list::allows(std::string_view text) const {
  if (networks_.empty()) {
    return true;
  }
  auto const address = ip_address_in(text);
  if (!address) {
    return false;
  }
  auto const from = to_v6(*address);
  return std::ranges::any_of(networks_, [&](ip_network const& each) {
    return each.contains(from) && (each.bits >= kV4Mapped.bits || !kV4Mapped.contains(from));
  });
}

}  // namespace chepiao::signing
