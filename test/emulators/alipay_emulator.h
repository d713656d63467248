#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json.hpp>

#include "platform/crypto/rsa.h"
#include "test/emulators/emulator.h"
#include "test/emulators/keys.h"

namespace chepiao::emulators {

struct alipay_account {
  std::string app_id = "2021000000000001";
  std::string seller_id = "2088000000000001";
  key_pair merchant;
  key_pair provider;
  std::string codes = "https://qr.alipay.com/bax";  // start of what a QR code says
  std::string bills = "https://dwbillcenter.alipay.com/downloadBillFile.resource?day=";
  // All three are set in certificate mode.
  std::string app_cert_sn = {};
  std::string root_cert_sn = {};
  std::string alipay_cert_sn = {};
};

// https://opendocs.alipay.com/open/: a trade begins to exist when the buyer opens it.
class alipay_emulator final : public emulator {
 public:
  alipay_emulator(alipay_account, world);

  // The buyer scans the code, or opens the page; the number of the trade. Empty: no such thing.
  std::string scan(std::string_view qr_text);
  std::string open_page(std::string_view url);

  // Staff refund on the merchant platform. Gives Alipay's notice of it.
  outbound::call refund_on_platform(std::string const& number, minor_units);

  outbound::call notice_of(trade const&) override;
  std::vector<outbound::call> forgeries_of(trade const&) override;
  std::span<seconds const> schedule() const override;

  std::string bill_csv(std::string_view day) const;  // in GBK

  std::uint64_t rate_limited = 0;  // refunds within three seconds of the trade's last one

  // What the merchant has signed up for, as method and product_code. Releases up to 0.2 send none.
  std::set<std::string> products = {"alipay.trade.precreate ",
                                    "alipay.trade.precreate FACE_TO_FACE_PAYMENT",
                                    "alipay.trade.wap.pay QUICK_WAP_WAY"};

 protected:
  outbound::answer handle(outbound::call const&) override;
  bool is_taken(outbound::answer const&) const override;

 private:
  using fields = std::map<std::string, std::string>;
  char const* gateway_error(fields& all) const;  // null if the request is in order
  bool has_bill(std::string_view day) const;
  boost::json::object decide(std::string const& method, fields const& all);
  boost::json::object precreate(fields const& all, boost::json::object const& what);
  boost::json::object refund_trade(trade&, boost::json::object const& what);
  outbound::call notice(fields, payment::signing_key const&, std::string const& url) const;
  fields notice_fields(trade const&) const;

  alipay_account account_;
  payment::signing_key ours_;
  payment::checking_key merchants_;
  payment::signing_key stranger_;
  std::map<std::string, instant> latest_refund_;  // by trade
};

}  // namespace chepiao::emulators
