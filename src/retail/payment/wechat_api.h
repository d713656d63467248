#pragma once

#include <expected>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/crypto/rsa.h"
#include "platform/http_client/caller.h"
#include "retail/payment/provider.h"
#include "retail/payment/wechat_keys.h"

namespace chepiao::payment {

// A merchant's WeChat Pay account.
struct wechat_settings {
  std::string app_id;
  std::string merchant_id;
  std::string serial;  // of our certificate
  signing_key ours;
  std::string api_key;                         // "APIv3", 32 bytes
  std::map<std::string, checking_key> theirs;  // by serial, besides the downloaded certificates
  std::string address = "https://api.mch.weixin.qq.com";
  // Of the service account `app_id`. Empty: buyers cannot pay inside WeChat.
  std::string app_secret = {};
  std::string authorize_url = "https://open.weixin.qq.com/connect/oauth2/authorize";
  std::string token_url = "https://api.weixin.qq.com/sns/oauth2/access_token";
};

// A response of WeChat Pay. A successful one has been verified.
struct wechat_response {
  int status = 0;
  boost::json::object body;

  bool is_success() const { return status / 100 == 2; }
  // The order or refund does not exist. A bare 404 comes from a wrong address instead.
  bool is_not_found() const;
  // "CODE status message"
  std::unexpected<trouble> error() const;
};

// Client of WeChat Pay's API v3. Signs requests, verifies responses and notifications, and keeps
// the platform certificates current. Thread-safe; its arguments must outlive it.
class wechat_api {
 public:
  wechat_api(wechat_settings const&, outbound::caller&, clock const&, rng&);

  void request(std::string_view method,
               std::string_view target,
               std::string body,
               told<wechat_response>);
  // For downloads, whose responses are not signed.
  outbound::call signed_call(std::string_view method,
                             std::string_view target,
                             std::string body) const;

  payment_sheet signed_sheet(std::string_view prepay_id) const;

  // An unknown certificate starts a download, so that the repeated notification is accepted.
  bool is_genuine(incoming const& notification);
  // At most once a minute. Also with a public key: while an account migrates to one, WeChat Pay
  // signs with either. `then` runs when the download in progress, if any, has ended.
  void download_certificates(std::move_only_function<void()> then = {});

 private:
  bool lacks_certificate(incoming const&) const;
  std::expected<void, trouble> verify(incoming const&) const;
  void verify_response(outbound::answer, told<wechat_response>);
  std::string store_certificates(std::expected<outbound::answer, outbound::no_answer> const&);

  wechat_settings const& settings_;
  outbound::caller& caller_;
  clock const& time_;
  rng& random_;
  wechat_keys keys_;

  mutable std::mutex mutex_;  // for the download
  instant download_started_{};
  bool is_downloading_ = false;
  std::string download_error_;
  std::vector<std::move_only_function<void()>> awaiting_download_;
};

}  // namespace chepiao::payment
