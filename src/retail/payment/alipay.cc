#include "retail/payment/alipay.h"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "platform/text/form.h"
#include "platform/text/json_members.h"
#include "platform/text/utf8.h"
#include "retail/payment/alipay_text.h"
#include "retail/payment/bill_text.h"
#include "retail/payment/chinese.h"
#include "retail/payment/platform_refund.h"
#include "retail/payment/refusals.h"
#include "retail/payment/troubles.h"

namespace chepiao::payment {
namespace {

namespace json = boost::json;

// A trade that does not exist may still be opened until its time is up, by Alipay's clock.
constexpr auto kClocksDiffer = seconds{300};
constexpr auto kBillBytesMax = std::size_t{64} << 20U;
constexpr auto kAlipayRefundInterval = seconds{3};

// https://opendocs.alipay.com/open/common/105806
constexpr auto kDone = std::string_view{"10000"};

// "sub_code code sub_msg"
std::string code_of(json::object const& said) {
  auto const detail = string_at(said, "sub_code");
  return fmt::format("{} {} {}", detail.empty() ? string_at(said, "msg") : detail,
                     string_at(said, "code"), string_at(said, "sub_msg"));
}

std::unexpected<trouble> alipay_error(json::object const& said) {
  // After these the outcome is unknown, and Alipay asks for the same request again.
  auto const is_unknown =
      string_at(said, "code") == "20000" || string_at(said, "sub_code").ends_with("SYSTEM_ERROR");
  return is_unknown ? silence(code_of(said)) : refusal_of(code_of(said));
}

// The gateway rejects a request with a missing or invalid parameter or permission before it knows
// which key to sign with.
bool is_gateway_error(json::object const& said) {
  auto const code = string_at(said, "code");
  return code == "20000" || code == "20001" || code == "40001" || code == "40002" ||
         code == "40003" || code == "40005" || code == "40006";
}

// The gateway sends the first; the API's specification lists the others.
bool is_day_without_bill(json::object const& said) {
  auto const code = string_at(said, "sub_code");
  return code == "isp.bill_not_exist" || code == "BILL_NOT_EXIST" || code == "NO_BILL_DATA" ||
         code == "BILL_DATE_BEFORE_REGISTRATION";
}

std::expected<standing, trouble> standing_in(json::object const& said,
                                             charge const& of,
                                             bool is_test) {
  using state = standing::state;
  auto const status = string_at(said, "trade_status");
  if (string_at(said, "out_trade_no") != to_text(of.id)) {
    return silence("Alipay answered of another trade");
  }
  if (status == "WAIT_BUYER_PAY") return standing{.is = state::open};
  // Not paid in time, closed by us, or paid and given back as a whole: no money either way.
  if (status == "TRADE_CLOSED") return standing{.is = state::closed};
  auto const amount = from_yuan(string_at(said, "total_amount"));
  auto const number = string_at(said, "trade_no");
  if ((status != "TRADE_SUCCESS" && status != "TRADE_FINISHED") || !amount || number.empty()) {
    return silence("Alipay answered with a status that is not known");
  }
  return standing{
      .is = state::paid,
      .seen = {
          .amount = *amount, .money = kYuan, .reference = std::string{number}, .is_test = is_test}};
}

std::expected<payout_standing, trouble> alipay_refund_standing(
    payout const& p, std::expected<std::optional<minor_units>, trouble> found) {
  if (!found) return std::unexpected{std::move(found).error()};
  auto const sent = *found;
  if (!sent) return payout_standing{};
  if (!p.may_be_sent_as(*sent)) {
    return number_taken("Alipay gave another amount back under this number");
  }
  return payout_standing{.is_done = true, .reference = name_of(p), .covered = p.amount - *sent};
}

}  // namespace

struct alipay::reply {
  json::object said;
  bool is_done() const { return string_at(said, "code") == kDone; }
};

alipay::alipay(alipay_settings settings,
               shop_front front,
               outbound::caller& caller,
               clock const& time)
    : settings_{std::move(settings)},
      front_{std::move(front)},
      caller_{caller},
      time_{time},
      spacing_{time, kAlipayRefundInterval} {}

bool alipay::takes(currency money) const {
  return money == kYuan;
}

// The sandbox has its own gateway, such as openapi-sandbox.dl.alipaydev.com.
bool alipay::is_in_test_mode() const {
  return settings_.gateway.contains("alipaydev.com");
}

std::string alipay::signed_url(std::string_view method,
                               std::string const& content,
                               fields extra) const {
  auto all = std::map<std::string, std::string>{
      {"app_id", settings_.app_id}, {"method", std::string{method}},
      {"format", "JSON"},           {"charset", "utf-8"},
      {"sign_type", "RSA2"},        {"timestamp", to_beijing_time(time_.now())},
      {"version", "1.0"},           {"biz_content", content}};
  all.insert(extra.begin(), extra.end());
  if (settings_.certificates) {
    all["app_cert_sn"] = settings_.certificates->app_sn;
    all["alipay_root_cert_sn"] = settings_.certificates->root_sn;
  }
  auto const signature = settings_.ours.sign(alipay_signed_text(all));
  all.erase("biz_content");
  auto query = fields{all.begin(), all.end()};
  query.emplace_back("sign", signature);
  return settings_.gateway + "?" + to_form(query);
}

void alipay::ask(std::string_view method, std::string const& content, told<reply> tell) {
  auto extra = fields{};
  if (method == "alipay.trade.precreate") {
    extra.emplace_back("notify_url", front_.notices(brand::alipay));
  }
  auto name = std::string{method} + "_response";
  std::ranges::replace(name, '.', '_');
  caller_.send({.method = "POST",
                .url = signed_url(method, content, std::move(extra)),
                .headers = {{"Content-Type", "application/x-www-form-urlencoded;charset=utf-8"}},
                .body = "biz_content=" + escaped(content)},
               [this, name = std::move(name), tell = std::move(tell)](
                   std::expected<outbound::answer, outbound::no_answer> got) mutable {
                 if (!got) {
                   return tell(silence(got.error()));
                 }
                 tell(verified(*got, name));
               });
}

std::expected<alipay::reply, trouble> alipay::verified(outbound::answer const& answer,
                                                       std::string_view name) const {
  // Some gateway errors come in GBK, whatever the request's charset.
  auto const whole = parse_object(repaired_utf8(answer.body));
  if (answer.status != 200 || !whole) {
    return silence(fmt::format("HTTP {} is not a response of Alipay's gateway", answer.status));
  }
  auto const part = alipay_signed_part(answer.body, name);
  if (!part.empty() && settings_.theirs.holds(part, string_at(*whole, "sign"))) {
    auto said = parse_object(repaired_utf8(part));
    if (!said) return silence("Alipay's answer is no JSON");
    return reply{*std::move(said)};
  }
  // Nothing unverified becomes a reply, so it cannot end a payment or empty a bill.
  auto const& unverified = object_at(*whole, part.empty() ? "error_response" : name);
  if (is_gateway_error(unverified)) return alipay_error(unverified);
  if (string_at(*whole, "sign").empty()) {
    return silence(code_of(unverified) + " (Alipay's response is not signed)");
  }
  auto const signer = string_at(*whole, "alipay_cert_sn");
  if (settings_.certificates && !signer.empty() && signer != settings_.certificates->alipay_sn) {
    return silence(fmt::format(
        "Alipay signed with the certificate {}, but alipay_certificate is {}: download the current "
        "one (支付宝公钥证书)",
        signer, settings_.certificates->alipay_sn));
  }
  return silence(settings_.certificates
                     ? "Alipay's signature does not verify with alipay_certificate"
                     : "Alipay's signature does not verify: public_key must be Alipay's key "
                       "(支付宝公钥), not the application's");
}

void alipay::create(charge const& c, buyer const& who, told<way_to_pay> tell) {
  auto what = json::object{{"out_trade_no", to_text(c.id)},
                           {"total_amount", to_yuan(c.amount)},
                           {"subject", front_.subject(c)},
                           {"time_expire", to_beijing_time(last_moment(c))}};
  // The browser opens the signed request itself.
  auto const page = [&](std::string_view method) {
    auto const content = json::serialize(what);
    return way_to_pay{way_to_pay::form::page,
                      signed_url(method, content,
                                 {{"notify_url", front_.notices(brand::alipay)},
                                  {"return_url", front_.return_page(c)}}) +
                          "&biz_content=" + escaped(content)};
  };
  if (who.on == buyer::device::phone) {  // https://opendocs.alipay.com/open/02ivbs
    what["product_code"] = "QUICK_WAP_WAY";
    what["quit_url"] = front_.return_page(c);
    return tell(page("alipay.trade.wap.pay"));
  }
  if (settings_.desktop == alipay_desktop::page) {
    what["product_code"] = "FAST_INSTANT_TRADE_PAY";
    return tell(page("alipay.trade.page.pay"));
  }
  what["product_code"] =
      settings_.desktop == alipay_desktop::order_code ? "QR_CODE_OFFLINE" : "FACE_TO_FACE_PAYMENT";
  ask("alipay.trade.precreate", json::serialize(what),
      [tell = std::move(tell)](std::expected<reply, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        auto const code = string_at(got->said, "qr_code");
        if (!got->is_done() || code.empty()) return tell(alipay_error(got->said));
        tell(way_to_pay{way_to_pay::form::qr_text, std::string{code}});
      });
}

void alipay::query(charge const& c, told<standing> tell) {
  ask("alipay.trade.query", json::serialize(json::object{{"out_trade_no", to_text(c.id)}}),
      [this, c, tell = std::move(tell)](std::expected<reply, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (string_at(got->said, "sub_code") == "ACQ.TRADE_NOT_EXIST") {
          auto const is_late = time_.now() > c.begun_at + kTimeToPay + kClocksDiffer;
          return tell(standing{.is = is_late ? standing::state::closed : standing::state::open,
                               .seen = {}});
        }
        if (!got->is_done()) return tell(alipay_error(got->said));
        tell(standing_in(got->said, c, is_in_test_mode()));
      });
}

void alipay::close(charge const& c, told<standing> tell) {
  ask("alipay.trade.close", json::serialize(json::object{{"out_trade_no", to_text(c.id)}}),
      [this, c, tell = std::move(tell)](std::expected<reply, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (got->is_done()) return tell(standing{.is = standing::state::closed, .seen = {}});
        if (string_at(got->said, "sub_code") == "ACQ.TRADE_NOT_EXIST") {
          return cancel_unopened(c, std::move(tell));
        }
        query(c, std::move(tell));  // paid, or closed already
      });
}

// A trade exists only once its code is scanned, so before that it can only be cancelled. That would
// refund a paid trade, which is why closing comes first. Not every product can cancel, so the query
// decides how the payment stands.
void alipay::cancel_unopened(charge const& c, told<standing> tell) {
  ask("alipay.trade.cancel", json::serialize(json::object{{"out_trade_no", to_text(c.id)}}),
      [this, c, tell = std::move(tell)](std::expected<reply, trouble> const&) mutable {
        query(c, std::move(tell));
      });
}

// A reversal changes what is to be sent, so an earlier attempt may have sent another amount.
void alipay::refund(payout const& p, told<payout_standing> tell) {
  if (p.reversals.empty()) return send_refund(p, std::move(tell));
  find_refund(p.payment, name_of(p), [this, p, tell = std::move(tell)](auto found) mutable {
    if (!found || *found) return tell(alipay_refund_standing(p, std::move(found)));
    if (p.to_send() == minor_units{}) {
      return tell(payout_standing{.is_done = true, .reference = {}, .covered = p.amount});
    }
    if (p.is_held) return tell(payout_standing{.reference = {}, .is_held = true});
    send_refund(p, std::move(tell));
  });
}

void alipay::send_refund(payout const& p, told<payout_standing> tell) {
  if (!spacing_.try_start(p.payment, name_of(p))) return tell(payout_standing{});
  ask("alipay.trade.refund",
      json::serialize(json::object{{"out_trade_no", to_text(p.payment)},
                                   {"refund_amount", to_yuan(p.to_send())},
                                   {"out_request_no", name_of(p)}}),
      [this, p, tell = std::move(tell)](std::expected<reply, trouble> got) mutable {
        got && !got->is_done() ? spacing_.cancel(p.payment) : spacing_.finish(p.payment);
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (string_at(got->said, "sub_code") == "ACQ.DISCORDANT_REPEAT_REQUEST") {
          return tell(number_taken(code_of(got->said)));
        }
        if (!got->is_done()) return tell(alipay_error(got->said));
        // https://opendocs.alipay.com/open/02ekfk: "N" means that this call moved nothing, as one
        // that was repeated.
        if (string_at(got->said, "fund_change") == "Y") {
          return tell(alipay_refund_standing(p, p.to_send()));
        }
        find_refund(p.payment, name_of(p), [p, tell = std::move(tell)](auto found) mutable {
          tell(alipay_refund_standing(p, std::move(found)));
        });
      });
}

void alipay::find_refund(payment_id payment,
                         std::string const& number,
                         told<std::optional<minor_units>> tell) {
  ask("alipay.trade.fastpay.refund.query",
      json::serialize(json::object{{"out_trade_no", to_text(payment)}, {"out_request_no", number}}),
      [tell = std::move(tell)](std::expected<reply, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (!got->is_done()) return tell(failed_lookup(alipay_error(got->said)));
        if (string_at(got->said, "refund_status") != "REFUND_SUCCESS") return tell(std::nullopt);
        auto const amount = from_yuan(string_at(got->said, "refund_amount"));
        amount ? tell(amount) : tell(silence("Alipay answered with a refund without an amount"));
      });
}

// https://opendocs.alipay.com/open/270/105902
result<std::map<std::string, std::string>> alipay::fields_of(incoming const& notice) const {
  auto said = from_form(notice.body);
  if (!said) return refuse(refusal_code::notice_invalid);
  auto const type = std::exchange((*said)["sign_type"], "");
  said->erase("sign_type");
  auto const is_ours = [&](char const* name, std::string const& value) {
    auto const found = said->find(name);
    return found != said->end() && found->second == value;
  };
  if (type != "RSA2" || !settings_.theirs.holds(alipay_signed_text(*said), (*said)["sign"]) ||
      !is_ours("app_id", settings_.app_id) || !is_ours("seller_id", settings_.seller_id)) {
    return refuse(refusal_code::notice_invalid);
  }
  return *std::move(said);
}

// Refunds are notified to the payment's address, our own too. `refund_fee` is the sum of all so
// far, so only the refund that closes the trade is known without a query: it took the rest.
std::optional<reversal_report> alipay::read_reversal(incoming const& notice) {
  auto said = fields_of(notice).value_or(std::map<std::string, std::string>{});
  auto const payment = parse_payment_id(said["out_trade_no"]);
  auto const sum = from_yuan(said["refund_fee"]);
  if (!payment || !sum || *sum == minor_units{} || said["trade_status"] == "TRADE_FINISHED" ||
      payout_number(said["out_biz_no"], *payment) != kForeign) {
    return std::nullopt;
  }
  auto const is_last = sum == from_yuan(said["total_amount"]);
  return platform_refund(*payment, said["trade_no"], said["out_biz_no"],
                         is_last ? *sum : minor_units{});
}

void alipay::complete_reversal(reversal_report report, told<reversal_report> tell) {
  if (report.what.amount > minor_units{}) return tell(std::move(report));
  find_refund(report.payment.value(), report.what.reference,
              [report, tell = std::move(tell)](auto found) mutable {
                if (!found) return tell(std::unexpected{std::move(found).error()});
                if (!*found) return tell(silence("Alipay has not completed a notified refund"));
                report.what.amount = **found;
                tell(std::move(report));
              });
}

result<std::optional<receipt>> alipay::read(incoming const& notice) {
  auto said = TRY(fields_of(notice));
  auto const& status = said["trade_status"];
  auto const payment = parse_payment_id(said["out_trade_no"]);
  auto const amount = from_yuan(said["total_amount"]);
  if ((status != "TRADE_SUCCESS" && status != "TRADE_FINISHED") || !payment || !amount ||
      from_yuan(said["refund_fee"]) > minor_units{}) {
    return std::nullopt;
  }
  return receipt{.payment = *payment,
                 .seen = {.amount = *amount,
                          .money = kYuan,
                          .reference = said["trade_no"],
                          .is_test = is_in_test_mode()}};
}

notice_answer alipay::answer(bool is_taken) const {
  return {.status = is_taken ? 200 : 500, .body = is_taken ? "success" : "failure"};
}

// https://opendocs.alipay.com/open/02e7gt. The address is good for 30 seconds.
void alipay::bill(service_day day, told<std::vector<bill_line>> tell) {
  ask("alipay.data.dataservice.bill.downloadurl.query",
      json::serialize(json::object{{"bill_type", "trade"}, {"bill_date", to_text(day)}}),
      [this, tell = std::move(tell)](std::expected<reply, trouble> got) mutable {
        if (!got) return tell(std::unexpected{std::move(got).error()});
        if (is_day_without_bill(got->said)) return tell(std::vector<bill_line>{});
        auto const where = string_at(got->said, "bill_download_url");
        if (!got->is_done() || where.empty()) return tell(alipay_error(got->said));
        caller_.send(
            {.url = std::string{where}, .timeout = seconds{60}, .answer_bytes_max = kBillBytesMax},
            [tell = std::move(tell)](
                std::expected<outbound::answer, outbound::no_answer> file) mutable {
              if (!file) return tell(silence(file.error()));
              auto lines = alipay_bill(file->body);
              lines ? tell(*std::move(lines)) : tell(silence("Alipay's bill is no bill"));
            });
      });
}

}  // namespace chepiao::payment
