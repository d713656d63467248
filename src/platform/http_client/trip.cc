#include "platform/http_client/trip.h"

#include <algorithm>
#include <new>
#include <string>

#include "platform/base/check.h"
#include "platform/http_client/checked_socket.h"

namespace chepiao::outbound {
namespace {

constexpr auto kConnectMilliseconds = 10'000L;

curl_socket_t open_socket(void* context, curlsocktype, curl_sockaddr* to) {
  auto& asking = *static_cast<trip*>(context);
  auto const made = open_checked_socket(asking.rules, to->addr, to->socktype, to->protocol);
  asking.is_kept_out = asking.is_kept_out || made < 0;
  return made < 0 ? CURL_SOCKET_BAD : made;
}

// In the words of CURLOPT_RESOLVE. The plus lets the library forget it after a minute.
std::string line_of(destination const& to, std::vector<ip_address> const& addresses) {
  auto line = "+" + to.host + ":" + std::to_string(to.port);
  auto separator = ':';
  for (auto const& address : addresses) {
    line += separator;
    line += address.is_v4 ? to_text(address) : "[" + to_text(address) + "]";
    separator = ',';
  }
  return line;
}

void set_way(trip& next, std::uint64_t id, std::vector<ip_address> const& addresses) {
  auto* const handle = next.handle.get();
  curl_easy_setopt(handle, CURLOPT_URL, next.what->url().c_str());
  curl_easy_setopt(handle, CURLOPT_PROTOCOLS_STR, next.to.scheme.c_str());
  if (!ip_address_in(next.to.host)) {
    append(next.addresses, line_of(next.to, addresses));
    curl_easy_setopt(handle, CURLOPT_RESOLVE, next.addresses.get());
  }
  curl_easy_setopt(handle, CURLOPT_OPENSOCKETFUNCTION, &open_socket);
  curl_easy_setopt(handle, CURLOPT_OPENSOCKETDATA, &next);
  curl_easy_setopt(handle, CURLOPT_FOLLOWLOCATION, 0L);
  curl_easy_setopt(handle, CURLOPT_PROXY, "");
  curl_easy_setopt(handle, CURLOPT_NOPROXY, "*");
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(handle, CURLOPT_PRIVATE, reinterpret_cast<void*>(id));
}

void set_trust(CURL* handle, std::filesystem::path const& trusted) {
  curl_easy_setopt(handle, CURLOPT_SSLVERSION, CURL_SSLVERSION_TLSv1_2);
  curl_easy_setopt(handle, CURLOPT_SSL_VERIFYPEER, 1L);
  curl_easy_setopt(handle, CURLOPT_SSL_VERIFYHOST, 2L);
  if (!trusted.empty()) {
    curl_easy_setopt(handle, CURLOPT_CAINFO, trusted.c_str());
  }
}

}  // namespace

void append(curl_list& list, std::string const& line) {
  auto* const longer = curl_slist_append(list.get(), line.c_str());
  if (longer == nullptr) {
    throw std::bad_alloc{};
  }
  static_cast<void>(list.release());
  list.reset(longer);
}

void set_up(trip& next,
            std::uint64_t id,
            std::vector<ip_address> const& addresses,
            std::filesystem::path const& trusted) {
  if (!next.handle) next.handle.reset(curl_easy_init());
  auto* const handle = next.handle.get();
  CHECK(handle != nullptr);
  // A transfer that is safe to repeat may lift these two.
  curl_easy_setopt(handle, CURLOPT_FRESH_CONNECT, 1L);
  curl_easy_setopt(handle, CURLOPT_FORBID_REUSE, 1L);
  next.what->set_up(handle);
  set_way(next, id, addresses);
  set_trust(handle, trusted);
  auto const left =
      std::chrono::duration_cast<milliseconds>(next.deadline - std::chrono::steady_clock::now());
  curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT_MS, kConnectMilliseconds);
  curl_easy_setopt(handle, CURLOPT_TIMEOUT_MS, std::max(static_cast<long>(left.count()), 1L));
}

std::uint64_t trip_of(CURL* handle) {
  auto* id = static_cast<void*>(nullptr);
  curl_easy_getinfo(handle, CURLINFO_PRIVATE, &id);
  return reinterpret_cast<std::uint64_t>(id);
}

std::expected<int, no_answer> outcome_of(trip const& ended, CURLcode code) {
  if (code == CURLE_OK) {
    auto status = 0L;
    curl_easy_getinfo(ended.handle.get(), CURLINFO_RESPONSE_CODE, &status);
    return static_cast<int>(status);
  }
  if (ended.is_kept_out) {
    return std::unexpected{no_answer::not_allowed};
  }
  switch (code) {
    case CURLE_OPERATION_TIMEDOUT:
      return std::unexpected{no_answer::timed_out};
    case CURLE_WRITE_ERROR:  // what came was not taken
      return std::unexpected{no_answer::too_long};
    default:
      return std::unexpected{no_answer::unreachable};
  }
}

}  // namespace chepiao::outbound
