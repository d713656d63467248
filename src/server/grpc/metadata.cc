#include "server/grpc/metadata.h"

#include <algorithm>
#include <array>
#include <span>

#include "platform/text/ascii.h"

namespace chepiao::api::rpc {
namespace {

constexpr auto kSingleRequestHeaders = std::to_array<std::string_view>(
    {"authorization", "idempotency-key", "admission", "challenge-answer", "device-id", "user-agent",
     "traceparent", "journal-position"});
constexpr auto kListRequestHeaders =
    std::to_array<std::string_view>({"x-forwarded-for", "tracestate"});
constexpr auto kResponseHeaders = std::to_array<std::string_view>(
    {"idempotency-replayed", "retry-after", "journal-position", "traceresponse"});

bool is_listed(std::span<std::string_view const> names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

bool is_printable_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

}  // namespace

result<metadata> request_headers(metadata all) {
  std::erase_if(all, [](auto const& entry) {
    return !is_listed(kSingleRequestHeaders, entry.first) &&
           !is_listed(kListRequestHeaders, entry.first);
  });
  for (auto const& [name, value] : all) {
    auto const is_repeated = is_listed(kSingleRequestHeaders, name) &&
                             std::ranges::count(all, name, &metadata::value_type::first) > 1;
    if (is_repeated || !is_printable_ascii(value)) {
      return refuse(refusal_code::bad_framing, name);
    }
  }
  return all;
}

metadata response_metadata(http::response const& response) {
  auto out = metadata{};
  for (auto const& [name, value] : response.headers) {
    // gRPC aborts the process on a value that is not printable.
    if (auto key = lower_case(name);
        is_listed(kResponseHeaders, key) && is_printable_ascii(value)) {
      out.emplace_back(std::move(key), value);
    }
  }
  return out;
}

std::string peer_address(std::string_view peer) {
  peer.remove_prefix(peer.find(':') + 1);
  peer = peer.substr(0, peer.rfind(':'));
  for (auto const bracket : {std::string_view{"%5B"}, std::string_view{"["}}) {
    if (peer.starts_with(bracket)) {
      peer = peer.substr(bracket.size(), peer.size() - (2 * bracket.size()));
    }
  }
  return std::string{peer};
}

}  // namespace chepiao::api::rpc
