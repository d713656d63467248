#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/crypto/rsa.h"
#include "platform/http_client/caller.h"
#include "retail/payment/provider.h"
#include "retail/payment/shop_front.h"
#include "retail/payment/wechat_keys.h"

namespace chepiao::payment {

struct wechat_settings {
  std::string app_id;
  std::string merchant_id;
  std::string serial;  // of our certificate
  signing_key ours;
  std::string api_key;                         // "APIv3", 32 bytes
  std::map<std::string, checking_key> theirs;  // by serial; none: certificates are fetched
  std::string address = "https://api.mch.weixin.qq.com";
};

// WeChat Pay v3 (https://pay.weixin.qq.com/doc/v3/merchant/4012791853): a QR code on computers
// ("Native"), a page on phones ("H5").
class wechat_pay final : public provider {
 public:
  wechat_pay(wechat_settings, shop_front, outbound::caller&, clock const&, rng&);

  // Once a minute at most; not where WeChat Pay's public key was given.
  void renew_keys() override;
  bool takes(currency) const override;
  void create(charge const&, buyer const&, told<way_to_pay>) override;
  void query(charge const&, told<standing>) override;
  void close(charge const&, told<standing>) override;
  void refund(payout const&, told<payout_standing>) override;
  result<std::optional<receipt>> read(incoming const&) override;
  notice_answer answer(bool is_taken) const override;
  void bill(service_day, told<std::vector<bill_line>>) override;

 private:
  struct reply;

  std::string authorization(std::string_view method,
                            std::string_view target,
                            std::string_view body) const;
  outbound::call call_of(std::string_view method, std::string target, std::string body) const;
  void ask(std::string_view method, std::string target, std::string body, told<reply>);
  bool is_genuine(incoming const&);
  void fetch_bill(std::string const& url, std::string hash, told<std::vector<bill_line>>);

  wechat_settings settings_;
  shop_front front_;
  outbound::caller& caller_;
  clock const& time_;
  rng& chance_;
  wechat_keys keys_;
  std::atomic<std::int64_t> renewed_at_ms_ = 0;
};

}  // namespace chepiao::payment
