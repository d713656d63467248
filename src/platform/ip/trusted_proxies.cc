#include "platform/ip/trusted_proxies.h"

#include <algorithm>
#include <stdexcept>
#include <string>

#include "platform/text/ascii.h"

namespace chepiao {
namespace {

// Takes the last element of a list with commas off its end.
std::string_view take_last(std::string_view& list) {
  auto const comma = list.rfind(',');
  auto const last = comma == std::string_view::npos ? list : list.substr(comma + 1);
  list = comma == std::string_view::npos ? std::string_view{} : list.substr(0, comma);
  return trim(last, kSpaceOrTab);
}

}  // namespace

trusted_proxies::trusted_proxies(std::span<std::string const> ranges) {
  for (auto const& text : ranges) {
    auto const range = ip_network_in(text);
    if (!range) {
      throw std::invalid_argument{
          "a trusted proxy is an address or a range like 10.0.0.0/8, not \"" + text + "\""};
    }
    ranges_.push_back(to_v6(*range));
  }
}

std::string_view trusted_proxies::client_of(std::string_view peer,
                                            std::span<std::string_view const> forwarded) const {
  auto client = peer;
  auto list = std::string_view{};
  while (true) {
    auto const known = ip_address_in(client);
    if (!known || std::ranges::none_of(ranges_, [&](ip_network const& range) {
          return range.contains(to_v6(*known));
        })) {
      return client;
    }
    while (list.empty() && !forwarded.empty()) {
      list = forwarded.back();
      forwarded = forwarded.first(forwarded.size() - 1);
    }
    auto const next = take_last(list);
    if (!ip_address_in(next)) {
      return client;
    }
    client = next;
  }
}

}  // namespace chepiao
