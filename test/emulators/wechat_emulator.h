#pragma once

#include <array>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "platform/crypto/rsa.h"
#include "test/emulators/emulator.h"
#include "test/emulators/keys.h"

namespace chepiao::emulators {

struct wechat_account {
  std::string app_id = "wx0000000000000001";
  std::string merchant_id = "1900000001";
  std::string merchant_serial = "5157F09EFDC096DE15EBE81A47057A7232F1B8E1";
  std::string api_key = "an APIv3 key has thirty-two byte";
  key_pair merchant;
  key_pair provider;
  unsigned certificate = 0x1001;  // the serial number of the one that it signs with
  std::string address = "https://api.mch.weixin.qq.com";
  std::string codes = "weixin://wxpay/bizpayurl?pr=";  // start of what a QR code says
  std::string pages = "https://wx.tenpay.com/cgi-bin/mmpayweb-bin/checkmweb?prepay_id=";
  std::string h5_origin =
      "https://tickets.example.org";  // registered for H5 payment and web authorization
  std::string app_secret = "0123456789abcdef0123456789abcdef";
  std::string token_url = "https://api.weixin.qq.com/sns/oauth2/access_token";
};

// https://pay.weixin.qq.com/doc/v3/merchant/4012791853
class wechat_emulator final : public emulator {
 public:
  wechat_emulator(wechat_account, world);

  // The buyer scans the code, or opens the page; the number of the order. Empty: no such thing.
  std::string scan(std::string_view text);

  // Why the H5 cashier page turns this browser away; empty if it does not.
  std::string cashier_error(std::string_view referer, std::string_view user_agent) const;

  // The web authorization page: where it redirects a buyer inside WeChat. Empty: it refuses.
  std::string authorize(std::string_view query, std::string_view user_agent);

  // Starts the migration to a public key. A response is signed with it if the request names it.
  void add_public_key(std::string id, key_pair const&);
  bool notifies_with_public_key = false;

  // New refunds, in a thousand, that are PROCESSING for `failure_delay` and then `failure_status`.
  int refunds_failing = 0;
  std::string failure_status = "CLOSED";
  seconds failure_delay{90};
  std::size_t failed_refunds() const { return failed_.size(); }
  std::uint64_t rate_limited = 0;  // refund requests that broke a documented limit

  // From now on it signs with another key and certificate; both are listed.
  void change_certificate(key_pair const&);
  // Another merchant of the same provider.
  void use_account(std::string merchant_id, std::string api_key);

  // Staff refund on the merchant platform. Gives WeChat Pay's notice of it.
  outbound::call refund_on_platform(std::string const& number, minor_units);

  outbound::call notice_of(trade const&) override;
  std::vector<outbound::call> forgeries_of(trade const&) override;
  std::span<seconds const> schedule() const override;

  std::string bill_csv(std::string_view day) const;

 protected:
  outbound::answer handle(outbound::call const&) override;
  bool is_taken(outbound::answer const&) const override;

 private:
  struct envelope {
    std::string serial;
    instant at{};
    payment::signing_key const* key = nullptr;
  };

  // Moves no money to the buyer, so it is not among the trade's refunds.
  struct failed_refund {
    refund what;
    std::string status;
  };

  bool is_from_merchant(outbound::call const&, std::string_view target) const;
  outbound::answer decide(std::string const& method, std::string target, std::string const& body);
  outbound::answer create(std::string_view kind, boost::json::object const& what);
  outbound::answer exchange_code(std::string_view query);
  outbound::answer refund_order(boost::json::object const& what);
  outbound::answer accept_refund(boost::json::object const& what);
  outbound::answer query_refund(std::string const& number);
  std::string refund_status(std::string const& number, refund const&, instant at) const;
  outbound::answer about_bill(std::string_view day) const;
  std::string certificates();
  boost::json::object order_text(trade const&) const;
  boost::json::object sealed(std::string const& plain,
                             std::string const& about,
                             std::string_view key);
  std::vector<std::pair<std::string, std::string>> signature_of(std::string const& body,
                                                                envelope const&);
  outbound::call notice(boost::json::object const& order,
                        envelope const&,
                        std::string_view api_key,
                        std::string const& url);
  envelope now_sealed() const { return {certificates_.back().serial, now(), &ours_}; }

  wechat_account account_;
  payment::signing_key ours_;
  payment::signing_key stranger_;
  payment::checking_key merchants_;
  std::vector<certificate> certificates_;
  std::string public_key_id_;
  std::optional<payment::signing_key> public_key_;

  std::map<std::string, bool> is_code_used_;
  std::set<std::string> jsapi_trades_;

  struct accepted_refund {
    std::string order;
    instant at{};
  };
  std::map<std::string, accepted_refund> accepted_;  // by the merchant's number
  std::map<std::string, failed_refund> failed_;
  std::map<std::string, instant> latest_refund_;  // by order
  std::deque<instant> refund_requests_;           // of the last second
  std::deque<instant> refund_errors_;
};

}  // namespace chepiao::emulators
