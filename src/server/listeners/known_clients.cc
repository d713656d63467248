#include "server/listeners/known_clients.h"

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "platform/ip/trusted_proxies.h"

namespace chepiao::app {
namespace {

std::string client_of(http::request const& request, trusted_proxies const& proxies) {
  auto forwarded = std::vector<std::string_view>{};
  for (auto const& [name, value] : request.headers) {
    if (name == "x-forwarded-for") {
      forwarded.emplace_back(value);
    }
  }
  return std::string{proxies.client_of(request.peer, forwarded)};
}

}  // namespace

std::vector<http::route> with_known_clients(std::vector<http::route> all,
                                            trusted_proxies const& proxies) {
  if (proxies.empty()) {
    return all;
  }
  for (auto& each : all) {
    each.handle = [proxies, answer = std::move(each.handle)](
                      http::request request, std::unique_ptr<http::responder> reply) {
      request.peer = client_of(request, proxies);
      answer(std::move(request), std::move(reply));
    };
    if (each.admit) {
      each.admit = [proxies, admit = std::move(each.admit)](http::request head) {
        head.peer = client_of(head, proxies);
        return admit(head);
      };
    }
  }
  return all;
}

}  // namespace chepiao::app
