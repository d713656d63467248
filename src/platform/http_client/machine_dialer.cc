#include "platform/http_client/machine_dialer.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <curl/curl.h>

#include "platform/http_client/curl_pointers.h"
#include "platform/http_client/http_transfer.h"
#include "platform/ip/ip_address.h"

namespace chepiao::outbound {
namespace {

// What the library would connect to the name it connects to the address.
class to_machine final : public transfer {
 public:
  to_machine(std::unique_ptr<transfer> what, ip_address const& at) : what_{std::move(what)} {
    auto const text = to_text(at);
    append(way_, at.is_v4 ? "::" + text + ":" : "::[" + text + "]:");
  }
  std::string const& url() const override { return what_->url(); }
  seconds timeout() const override { return what_->timeout(); }
  void set_up(curl_handle handle) override {
    what_->set_up(handle);
    curl_easy_setopt(handle, CURLOPT_CONNECT_TO, way_.get());
  }
  void done(std::expected<int, no_answer> outcome) noexcept override { what_->done(outcome); }

 private:
  std::unique_ptr<transfer> what_;
  curl_list way_;
};

// Takes "@ADDRESS" out of the URL.
std::optional<ip_address> take_machine(std::string& url) {
  constexpr auto kSlashes = std::string_view{"://"};
  auto const begin = url.find(kSlashes);
  if (begin == std::string::npos) {
    return std::nullopt;
  }
  auto const end = std::min(url.find_first_of("/?", begin + kSlashes.size()), url.size());
  auto const at = url.rfind('@', end);
  if (at == std::string::npos || at < begin) {
    return std::nullopt;
  }
  auto const address = ip_address_in(std::string_view{url}.substr(at + 1, end - at - 1));
  if (address) {
    url.erase(at, end - at);
  }
  return address;
}

}  // namespace

void machine_dialer::send(call asked, on_answer tell) {
  auto const machine = take_machine(asked.url);
  if (!machine) {
    return way_.send(std::move(asked), std::move(tell));
  }
  if (auto next = http_transfer(std::move(asked), std::move(tell))) {
    way_.run(std::make_unique<to_machine>(std::move(next), *machine));
  }
}

}  // namespace chepiao::outbound
