#include "platform/http_client/http_transfer.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include <curl/curl.h>

#include "platform/http_client/curl_pointers.h"
#include "platform/text/ascii.h"

namespace chepiao::outbound {
namespace {

constexpr auto kHeaderBytesMax = std::size_t{32'768};
// Well below the time after which a NAT gateway silently drops an idle connection.
constexpr auto kIdleSecondsMax = 15L;

bool is_token(std::string_view text) {
  return !text.empty() &&
         std::ranges::all_of(text, [](char c) { return is_alnum(c) || c == '-' || c == '_'; });
}

bool is_one_line(std::string_view text) {
  return std::ranges::none_of(text, [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

bool is_sound(call const& asked) {
  auto const scheme = lower_case(asked.url.substr(0, asked.url.find("://")));
  return (scheme == "https" || scheme == "http") && is_token(asked.method) &&
         std::ranges::all_of(asked.headers, [](auto const& header) {
           return is_token(header.first) && is_one_line(header.second);
         });
}

bool has_header(call const& request, std::string_view lower_name) {
  return std::ranges::any_of(
      request.headers, [&](auto const& header) { return lower_case(header.first) == lower_name; });
}

class exchange final : public transfer {
 public:
  exchange(call asked, caller::on_answer tell) : call_{std::move(asked)}, tell_{std::move(tell)} {}

  std::string const& url() const override { return call_.url; }
  seconds timeout() const override { return call_.timeout; }
  void set_up(curl_handle) override;
  void done(std::expected<int, no_answer>) noexcept override;

 private:
  static std::size_t take_body(char*, std::size_t, std::size_t, void*);
  static std::size_t take_header(char*, std::size_t, std::size_t, void*);
  bool take(std::string_view body);
  bool take_line(std::string_view);
  void set_headers(curl_handle);

  call call_;
  caller::on_answer tell_;
  answer answer_;
  std::size_t header_bytes_ = 0;
  curl_list headers_;
};

void exchange::set_headers(curl_handle handle) {
  // Without a value: the library leaves out what it would add by itself.
  if (!call_.signer) {  // older versions would sign them all the same
    append(headers_, "Expect:");
    if (!has_header(call_, "content-type")) append(headers_, "Content-Type:");
  }
  for (auto const& [name, value] : call_.headers) {
    append(headers_, value.empty() ? name + ";" : name + ": " + value);
  }
  curl_easy_setopt(handle, CURLOPT_HTTPHEADER, headers_.get());
}

void exchange::set_up(curl_handle handle) {
  curl_easy_setopt(handle, CURLOPT_HTTP_VERSION, CURL_HTTP_VERSION_1_1);
  curl_easy_setopt(handle, CURLOPT_USERAGENT, "chepiao");
  if (call_.method == "HEAD") {
    curl_easy_setopt(handle, CURLOPT_NOBODY, 1L);
  } else if (call_.method != "GET" || !call_.body.empty()) {
    curl_easy_setopt(handle, CURLOPT_POSTFIELDSIZE_LARGE,
                     static_cast<curl_off_t>(call_.body.size()));
    curl_easy_setopt(handle, CURLOPT_POSTFIELDS, call_.body.data());
    curl_easy_setopt(handle, CURLOPT_CUSTOMREQUEST, call_.method.c_str());
  }
  set_headers(handle);
  if (auto const& signer = call_.signer) {
    auto const scope = "aws:amz:" + signer->region + ":" + signer->service;
    curl_easy_setopt(handle, CURLOPT_AWS_SIGV4, scope.c_str());
    curl_easy_setopt(handle, CURLOPT_USERNAME, signer->access_key.c_str());
    curl_easy_setopt(handle, CURLOPT_PASSWORD, signer->secret_key.c_str());
  }
  // libcurl sends a request again if a reused connection ends without a response.
  if (call_.signer || has_header(call_, "idempotency-key")) {
    curl_easy_setopt(handle, CURLOPT_FRESH_CONNECT, 0L);
    curl_easy_setopt(handle, CURLOPT_FORBID_REUSE, 0L);
    curl_easy_setopt(handle, CURLOPT_MAXAGE_CONN, kIdleSecondsMax);
  }
  curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, &take_body);
  curl_easy_setopt(handle, CURLOPT_WRITEDATA, this);
  curl_easy_setopt(handle, CURLOPT_HEADERFUNCTION, &take_header);
  curl_easy_setopt(handle, CURLOPT_HEADERDATA, this);
}

// What is not taken ends the transfer.
std::size_t exchange::take_body(char* bytes, std::size_t, std::size_t size, void* self) {
  return static_cast<exchange*>(self)->take({bytes, size}) ? size : 0;
}

std::size_t exchange::take_header(char* bytes, std::size_t, std::size_t size, void* self) {
  return static_cast<exchange*>(self)->take_line({bytes, size}) ? size : 0;
}

bool exchange::take(std::string_view body) {
  if (body.size() > call_.answer_bytes_max - answer_.body.size()) {
    return false;
  }
  answer_.body += body;
  return true;
}

bool exchange::take_line(std::string_view line) {
  header_bytes_ += line.size();
  if (header_bytes_ > kHeaderBytesMax) {
    return false;
  }
  if (line.starts_with("HTTP/")) {  // what came before was "100 Continue" and the like
    answer_.headers.clear();
  } else if (auto const colon = line.find(':'); colon != std::string_view::npos) {
    answer_.headers.emplace_back(lower_case(trim(line.substr(0, colon), kWhitespace)),
                                 trim(line.substr(colon + 1), kWhitespace));
  }
  return true;
}

void exchange::done(std::expected<int, no_answer> outcome) noexcept {
  if (!outcome) {
    tell_(std::unexpected{outcome.error()});
    return;
  }
  answer_.status = *outcome;
  tell_(std::move(answer_));
}

}  // namespace

std::unique_ptr<transfer> http_transfer(call asked, caller::on_answer tell) {
  if (!is_sound(asked)) {
    tell(std::unexpected{no_answer::not_allowed});
    return nullptr;
  }
  return std::make_unique<exchange>(std::move(asked), std::move(tell));
}

}  // namespace chepiao::outbound
