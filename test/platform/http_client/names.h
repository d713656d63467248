#pragma once

#include <deque>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include <arpa/inet.h>

#include "platform/http_client/resolver.h"

namespace chepiao::outbound::test {

// Names that a test invents. Each answer is given once, the last one for good. Numbers are what
// they are to this machine, however they are written; everything else does not exist.
class invented_names final : public resolver {
 public:
  using answers = std::deque<std::vector<std::string>>;
  explicit invented_names(std::map<std::string, answers> names = {}) : names_{std::move(names)} {}

  std::vector<ip_address> addresses_of(std::string const& host) override {
    auto const guard = std::lock_guard{mutex_};
    ++asked_;
    auto out = std::vector<ip_address>{};
    if (auto const at = names_.find(host); at != names_.end()) {
      for (auto const& text : at->second.front()) {
        out.push_back(ip_address_in(text).value());
      }
      if (at->second.size() > 1) {
        at->second.pop_front();
      }
    } else if (auto number = in_addr{}; ::inet_aton(host.c_str(), &number) != 0) {
      auto text = std::string(INET_ADDRSTRLEN, '\0');
      out.push_back(
          ip_address_in(::inet_ntop(AF_INET, &number, text.data(), INET_ADDRSTRLEN)).value());
    } else if (auto const address = ip_address_in(host)) {
      out.push_back(*address);
    }
    return out;
  }
  int asked() {
    auto const guard = std::lock_guard{mutex_};
    return asked_;
  }

 private:
  std::mutex mutex_;
  std::map<std::string, answers> names_;
  int asked_ = 0;
};

}  // namespace chepiao::outbound::test
