#include "test/emulators/wechat_emulator.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>
#include <openssl/evp.h>

#include "platform/base/check.h"
#include "platform/crypto/hash.h"
#include "platform/text/base64url.h"
#include "platform/text/hex.h"

namespace chepiao::emulators {
namespace {

namespace json = boost::json;
using namespace std::chrono_literals;

constexpr auto kOrders = std::string_view{"/v3/pay/transactions/out-trade-no/"};
constexpr auto kRefundQuery = std::string_view{"/v3/refund/domestic/refunds/"};
constexpr auto kOpenid = "oEmulatedBuyer00000000000001";
constexpr auto kChina = seconds{8 * 3600};

std::string text_at(json::object const& from, char const* key) {
  auto const* const found = from.if_contains(key);
  return found == nullptr ? "" : std::string{found->as_string()};
}

outbound::answer with(int status, json::object const& said) {
  return {.status = status, .headers = {}, .body = json::serialize(said)};
}

outbound::answer error(int status, char const* code) {
  return with(status, {{"code", code}, {"message", "不行"}});
}

std::string quoted_after(std::string_view text, std::string_view name) {
  auto const at = text.find(std::string{name} + "=\"");
  if (at == std::string_view::npos) return {};
  auto const begin = at + name.size() + 2;
  return std::string{text.substr(begin, text.find('"', begin) - begin)};
}

std::int64_t seconds_since_1970(instant t) {
  return std::chrono::duration_cast<seconds>(t.time_since_epoch()).count();
}

std::string money_text(minor_units amount) {
  return fmt::format("{}.{:02}", count(amount) / 100, count(amount) % 100);
}

unsigned char const* raw(std::string_view text) {
  return reinterpret_cast<unsigned char const*>(text.data());
}

}  // namespace

wechat_emulator::wechat_emulator(wechat_account account, world around)
    : emulator{around},
      account_{std::move(account)},
      ours_{account_.provider.secret},
      stranger_{account_.merchant.secret},
      merchants_{account_.merchant.open},
      certificates_{make_certificate(account_.provider, account_.certificate)} {}

std::span<seconds const> wechat_emulator::schedule() const {
  // https://pay.weixin.qq.com/doc/v3/merchant/4012791882: 24 h 4 min in all.
  static constexpr auto kTimes = std::array<seconds, 15>{
      15s, 15s, 30s, 3min, 10min, 20min, 30min, 30min, 30min, 60min, 3h, 3h, 3h, 6h, 6h};
  return kTimes;
}

void wechat_emulator::change_certificate(key_pair const& fresh) {
  ours_ = payment::signing_key{fresh.secret};
  certificates_.push_back(make_certificate(fresh, ++account_.certificate));
}

void wechat_emulator::add_public_key(std::string id, key_pair const& keys) {
  public_key_id_ = std::move(id);
  public_key_.emplace(keys.secret);
}

std::string wechat_emulator::cashier_error(std::string_view referer,
                                           std::string_view user_agent) const {
  if (user_agent.contains("MicroMessenger")) return "请在微信外打开订单，进行支付";
  if (referer.empty()) return "商家参数格式有误，请联系商家解决";
  if (!referer.starts_with(account_.h5_origin + "/")) return "商家存在未配置的参数，请联系商家解决";
  return {};
}

std::string wechat_emulator::authorize(std::string_view query, std::string_view user_agent) {
  auto fields = fields_of(query);
  auto const back = fields["redirect_uri"];
  // WeChat matches the parameters in this order.
  auto const expected =
      fmt::format("appid={}&redirect_uri={}&response_type=code&scope=snsapi_base&state={}",
                  account_.app_id, encoded(back), fields["state"]);
  if (query != expected || fields["state"].size() > 128 || !user_agent.contains("MicroMessenger") ||
      !back.starts_with(account_.h5_origin + "/")) {
    return {};
  }
  auto const code = new_number("0", 31);
  is_code_used_[code] = false;
  return fmt::format("{}{}code={}&state={}", back, back.contains('?') ? '&' : '?', code,
                     fields["state"]);
}

outbound::answer wechat_emulator::exchange_code(std::string_view query) {
  auto fields = fields_of(query);
  auto const refuse = [](int code, char const* message) {
    return with(200, {{"errcode", code}, {"errmsg", message}});
  };
  if (fields["grant_type"] != "authorization_code") return refuse(40'002, "invalid grant_type");
  if (fields["appid"] != account_.app_id) return refuse(40'013, "invalid appid");
  if (fields["secret"] != account_.app_secret) return refuse(40'125, "invalid appsecret");
  auto const found = is_code_used_.find(fields["code"]);
  if (found == is_code_used_.end()) return refuse(40'029, "invalid code");
  if (std::exchange(found->second, true)) return refuse(40'163, "code been used");
  return with(200, {{"access_token", "unused"}, {"openid", kOpenid}, {"scope", "snsapi_base"}});
}

void wechat_emulator::use_account(std::string merchant_id, std::string api_key) {
  account_.merchant_id = std::move(merchant_id);
  account_.api_key = std::move(api_key);
}

bool wechat_emulator::is_from_merchant(outbound::call const& call, std::string_view target) const {
  auto const said = header_of(call, "authorization");
  if (!said.starts_with("WECHATPAY2-SHA256-RSA2048 ")) {
    return false;
  }
  auto const text =
      fmt::format("{}\n{}\n{}\n{}\n{}\n", call.method, target, quoted_after(said, "timestamp"),
                  quoted_after(said, "nonce_str"), call.body);
  return quoted_after(said, "mchid") == account_.merchant_id &&
         quoted_after(said, "serial_no") == account_.merchant_serial &&
         merchants_.holds(text, quoted_after(said, "signature"));
}

outbound::answer wechat_emulator::handle(outbound::call const& call) {
  if (call.url.starts_with(account_.token_url + "?")) {
    return exchange_code(call.url.substr(account_.token_url.size() + 1));
  }
  auto const target = call.url.substr(account_.address.size());
  if (!call.url.starts_with(account_.address) || !is_from_merchant(call, target)) {
    return error(401, "SIGN_ERROR");
  }
  if (target.starts_with("/v3/billdownload/file?day=")) {
    return {.status = 200, .headers = {}, .body = bill_csv(target.substr(26))};
  }
  auto said = decide(call.method, target, call.body);
  if (said.status / 100 == 2 || said.status == 404) {
    auto const names_key = public_key_ && header_of(call, "wechatpay-serial") == public_key_id_;
    said.headers = signature_of(
        said.body, names_key ? envelope{public_key_id_, now(), &*public_key_} : now_sealed());
  }
  return said;
}

outbound::answer wechat_emulator::decide(std::string const& method,
                                         std::string target,
                                         std::string const& body) {
  if (target == "/v3/certificates") return {.status = 200, .headers = {}, .body = certificates()};
  if (target.starts_with("/v3/bill/tradebill?")) {
    return about_bill(fields_of(target.substr(target.find('?') + 1))["bill_date"]);
  }
  if (target.starts_with(kRefundQuery)) return query_refund(target.substr(kRefundQuery.size()));
  if (method == "GET") {
    auto* const found = find(target.substr(kOrders.size(), 32));
    return found == nullptr ? error(404, "ORDER_NOT_EXIST") : with(200, order_text(*found));
  }
  auto const what = json::parse(body).as_object();
  if (target == "/v3/pay/transactions/native") return create("native", what);
  if (target == "/v3/pay/transactions/h5") return create("h5", what);
  if (target == "/v3/pay/transactions/jsapi") return create("jsapi", what);
  if (target == "/v3/refund/domestic/refunds") return refund_order(what);
  if (target.starts_with(kOrders) && target.ends_with("/close")) {
    auto* const found = find(target.substr(kOrders.size(), 32));
    if (found == nullptr) return error(404, "ORDER_NOT_EXIST");
    if (found->is == trade::state::paid) return error(400, "ORDER_PAID");
    found->is = trade::state::closed;
    return {.status = 204, .headers = {}, .body = {}};
  }
  return error(404, "NOT_FOUND");
}

outbound::answer wechat_emulator::create(std::string_view kind, json::object const& what) {
  auto const number = text_at(what, "out_trade_no");
  if (text_at(what, "mchid") != account_.merchant_id || text_at(what, "appid") != account_.app_id) {
    return error(400, "PARAM_ERROR");
  }
  auto* const known = find(number);
  if (known != nullptr && known->is != trade::state::open) {
    return error(400, known->is == trade::state::paid ? "ORDER_PAID" : "ORDER_CLOSED");
  }
  auto const is_jsapi = kind == "jsapi";
  if (known != nullptr && is_jsapi != jsapi_trades_.contains(number)) {
    return error(403, "OUT_TRADE_NO_USED");
  }
  if (is_jsapi) {
    if (text_at(what.at("payer").as_object(), "openid") != kOpenid)
      return error(400, "PARAM_ERROR");
    jsapi_trades_.insert(number);
  }
  if (known == nullptr) {
    add({.number = number,
         .reference = new_number("42000026", 20),
         .subject = text_at(what, "description"),
         .amount = minor_units{what.at("amount").at("total").as_int64()},
         .money = {},
         .until = parse_rfc3339(text_at(what, "time_expire")).value(),
         .notices = text_at(what, "notify_url")});
  }
  if (is_jsapi) return with(200, {{"prepay_id", "wx" + number}});
  return kind == "h5" ? with(200, {{"h5_url", account_.pages + number}})
                      : with(200, {{"code_url", account_.codes + number}});
}

std::string wechat_emulator::scan(std::string_view text) {
  auto const& start = text.starts_with(account_.pages) ? account_.pages : account_.codes;
  if (!text.starts_with(start)) {
    return {};
  }
  text.remove_prefix(start.size());
  auto const end = std::min(text.find('&'), text.size());
  auto* const found = find(std::string{text.substr(0, end)});
  if (found == nullptr || found->is != trade::state::open) {
    return {};
  }
  found->back = fields_of(text.substr(std::min(end + 1, text.size())))["redirect_url"];
  return found->number;
}

json::object wechat_emulator::order_text(trade const& of) const {
  auto const is_paid = of.is == trade::state::paid;
  auto out = json::object{{"appid", account_.app_id},
                          {"mchid", account_.merchant_id},
                          {"out_trade_no", of.number},
                          {"trade_state", is_paid ? (of.refunds.empty() ? "SUCCESS" : "REFUND")
                                          : of.is == trade::state::open ? "NOTPAY"
                                                                        : "CLOSED"}};
  if (is_paid) {
    out["transaction_id"] = of.reference;
    out["trade_type"] = jsapi_trades_.contains(of.number) ? "JSAPI" : "NATIVE";
    out["payer"] = json::object{{"openid", kOpenid}};
    out["success_time"] = to_rfc3339(of.paid_at, kChina);
    out["amount"] = json::object{{"total", count(of.amount)},
                                 {"payer_total", count(of.amount)},
                                 {"currency", "CNY"},
                                 {"payer_currency", "CNY"}};
  }
  return out;
}

// The limits are those of wechatpay-go, services/refunddomestic/api_refunds.go.
outbound::answer wechat_emulator::refund_order(json::object const& what) {
  for (auto* const times : {&refund_requests_, &refund_errors_}) {
    std::erase_if(*times, [this](instant at) { return at + 1s <= now(); });
  }
  auto const latest = latest_refund_.find(text_at(what, "out_trade_no"));
  auto const is_too_soon = !accepted_.contains(text_at(what, "out_refund_no")) &&
                           latest != latest_refund_.end() && now() < latest->second + 1min;
  refund_requests_.push_back(now());
  if (is_too_soon || refund_requests_.size() > 150 || refund_errors_.size() >= 6) {
    ++rate_limited;
    return error(429, "FREQUENCY_LIMITED");
  }
  auto answer = accept_refund(what);
  if (answer.status != 200) {
    refund_errors_.push_back(now());
  }
  return answer;
}

outbound::answer wechat_emulator::accept_refund(json::object const& what) {
  auto* const found = find(text_at(what, "out_trade_no"));
  auto const number = text_at(what, "out_refund_no");
  auto const& amount = what.at("amount").as_object();
  if (found == nullptr) return error(404, "RESOURCE_NOT_EXISTS");
  if (amount.at("total") != count(found->amount)) return error(400, "PARAM_ERROR");
  if (failed_.contains(number)) return query_refund(number);
  auto const asked = minor_units{amount.at("refund").as_int64()};
  if (!accepted_.contains(number) && happens(refunds_failing)) {
    failed_[number] = {.what = {.amount = asked,
                                .reference = new_number("50300", 24),
                                .done_at = now() + failure_delay},
                       .status = failure_status};
  } else if (give_back(*found, number, asked, new_number("50300", 24)) == nullptr) {
    return error(403, "NOT_ENOUGH");
  }
  if (accepted_.emplace(number, accepted_refund{found->number, now()}).second) {
    latest_refund_[found->number] = now();
  }
  return query_refund(number);
}

outbound::answer wechat_emulator::query_refund(std::string const& number) {
  auto const accepted = accepted_.find(number);
  if (accepted == accepted_.end()) return error(404, "RESOURCE_NOT_EXISTS");
  auto const& order = trades().at(accepted->second.order);
  auto const& found = failed_.contains(number) ? failed_.at(number).what : order.refunds.at(number);
  return with(200, {{"refund_id", found.reference},
                    {"out_refund_no", number},
                    {"out_trade_no", order.number},
                    {"status", refund_status(number, found, now())},
                    {"amount", json::object{{"total", count(order.amount)},
                                            {"refund", count(found.amount)},
                                            {"currency", "CNY"}}}});
}

std::string wechat_emulator::refund_status(std::string const& number,
                                           refund const& of,
                                           instant at) const {
  if (at < of.done_at) return "PROCESSING";
  return failed_.contains(number) ? failed_.at(number).status : "SUCCESS";
}

json::object wechat_emulator::sealed(std::string const& plain,
                                     std::string const& about,
                                     std::string_view key) {
  auto const nonce = fmt::format("{:012x}", draw(std::uint64_t{1} << 48U));
  auto bytes = std::vector<std::byte>(plain.size() + 16);
  auto* const out = reinterpret_cast<unsigned char*>(bytes.data());
  auto* const job = EVP_CIPHER_CTX_new();
  auto size = 0;
  CHECK(EVP_EncryptInit_ex(job, EVP_aes_256_gcm(), nullptr, raw(key), raw(nonce)) == 1 &&
        EVP_EncryptUpdate(job, nullptr, &size, raw(about), static_cast<int>(about.size())) == 1 &&
        EVP_EncryptUpdate(job, out, &size, raw(plain), static_cast<int>(plain.size())) == 1 &&
        EVP_EncryptFinal_ex(job, out + size, &size) == 1 &&
        EVP_CIPHER_CTX_ctrl(job, EVP_CTRL_GCM_GET_TAG, 16, out + plain.size()) == 1);
  EVP_CIPHER_CTX_free(job);
  return {{"algorithm", "AEAD_AES_256_GCM"},
          {"ciphertext", to_base64(bytes)},
          {"associated_data", about},
          {"nonce", nonce}};
}

std::string wechat_emulator::certificates() {
  auto all = json::array{};
  for (auto const& each : certificates_) {
    all.push_back(
        json::object{{"serial_no", each.serial},
                     {"encrypt_certificate", sealed(each.pem, "certificate", account_.api_key)}});
  }
  return json::serialize(json::object{{"data", all}});
}

std::vector<std::pair<std::string, std::string>> wechat_emulator::signature_of(
    std::string const& body, envelope const& by) {
  auto const time = std::to_string(seconds_since_1970(by.at));
  auto const nonce = fmt::format("{:032x}", draw(~std::uint64_t{0}));
  return {{"wechatpay-serial", by.serial},
          {"wechatpay-timestamp", time},
          {"wechatpay-nonce", nonce},
          {"wechatpay-signature", by.key->sign(time + "\n" + nonce + "\n" + body + "\n")}};
}

outbound::call wechat_emulator::notice(json::object const& order,
                                       envelope const& by,
                                       std::string_view api_key,
                                       std::string const& url) {
  auto resource = sealed(json::serialize(order), "transaction", api_key);
  resource["original_type"] = "transaction";
  auto const* const type = order.contains("refund_id") ? "REFUND.SUCCESS" : "TRANSACTION.SUCCESS";
  auto const body = json::serialize(json::object{{"id", "EV-" + text_at(order, "transaction_id")},
                                                 {"event_type", type},
                                                 {"resource_type", "encrypt-resource"},
                                                 {"resource", std::move(resource)}});
  auto headers = signature_of(body, by);
  headers.emplace_back("content-type", "application/json");
  return {.method = "POST",
          .url = url,
          .headers = std::move(headers),
          .body = body,
          .timeout = seconds{5}};
}

outbound::call wechat_emulator::notice_of(trade const& of) {
  auto const signer = notifies_with_public_key
                          ? envelope{public_key_id_, now(), &public_key_.value()}
                          : now_sealed();
  return notice(order_text(of), signer, account_.api_key, of.notices);
}

outbound::call wechat_emulator::refund_on_platform(std::string const& number, minor_units amount) {
  auto& of = *find(number);
  auto const name = new_number("2027", 12);
  auto const id = new_number("50300", 24);
  give_back(of, name, amount, id);
  accepted_.emplace(name, accepted_refund{number, now()});
  return notice({{"mchid", account_.merchant_id},
                 {"out_trade_no", number},
                 {"transaction_id", of.reference},
                 {"out_refund_no", name},
                 {"refund_id", id},
                 {"refund_status", "SUCCESS"},
                 {"amount", json::object{{"total", count(of.amount)}, {"refund", count(amount)}}}},
                now_sealed(), account_.api_key, of.notices);
}

std::vector<outbound::call> wechat_emulator::forgeries_of(trade const& of) {
  auto const order = order_text(of);
  auto const serial = certificates_.back().serial;
  auto others = order;
  others["mchid"] = "1900000002";
  auto app = order;
  app["appid"] = "wx0000000000000002";
  auto altered = notice_of(of);
  altered.body.replace(altered.body.find("EV-"), 3, "EX-");
  auto probe = notice_of(of);
  for (auto& [name, value] : probe.headers) {
    if (name == "wechatpay-signature") value = "WECHATPAY/SIGNTEST/" + value;
  }
  auto const& key = account_.api_key;
  return {notice(order, {serial, now(), &stranger_}, key, of.notices),
          notice(order, {"7777", now(), &ours_}, key, of.notices),
          notice(order, {serial, now() - 10min, &ours_}, key, of.notices),
          notice(order, {serial, now() + 10min, &ours_}, key, of.notices),
          notice(others, now_sealed(), key, of.notices),
          notice(app, now_sealed(), key, of.notices),
          notice(others, now_sealed(), "the key of another merchant, 32 b", of.notices),
          std::move(altered),
          std::move(probe)};
}

bool wechat_emulator::is_taken(outbound::answer const& got) const {
  return got.status == 200 || got.status == 204;
}

outbound::answer wechat_emulator::about_bill(std::string_view day) const {
  auto const csv = bill_csv(day);
  if (!csv.contains(account_.merchant_id)) return error(400, "NO_STATEMENT_EXIST");
  auto hash = std::array<std::byte, 20>{};
  EVP_Digest(csv.data(), csv.size(), reinterpret_cast<unsigned char*>(hash.data()), nullptr,
             EVP_sha1(), nullptr);
  return with(200, {{"hash_type", "SHA1"},
                    {"hash_value", to_hex(hash)},
                    {"download_url",
                     fmt::format("{}/v3/billdownload/file?day={}", account_.address, day)}});
}

std::string wechat_emulator::bill_csv(std::string_view day) const {
  auto csv = std::string{"交易时间,公众账号ID,商户号,...\r\n"};
  auto const row = [&](trade const& of, instant at, refund const* back, std::string const& name) {
    auto const time = to_rfc3339(at, kChina);
    if (!time.starts_with(day)) return;
    auto const zero = std::string{"0.00"};
    auto const cells =
        std::array<std::string, 27>{time,
                                    account_.app_id,
                                    account_.merchant_id,
                                    "0",
                                    "",
                                    of.reference,
                                    of.number,
                                    kOpenid,
                                    jsapi_trades_.contains(of.number) ? "JSAPI" : "NATIVE",
                                    back == nullptr ? "SUCCESS" : "REFUND",
                                    "OTHERS",
                                    "CNY",
                                    back == nullptr ? money_text(of.amount) : zero,
                                    zero,
                                    back == nullptr ? "0" : back->reference,
                                    back == nullptr ? "0" : name,
                                    back == nullptr ? zero : money_text(back->amount),
                                    zero,
                                    back == nullptr ? "" : "ORIGINAL",
                                    back == nullptr ? "" : refund_status(name, *back, at),
                                    of.subject,
                                    "",
                                    "0.00000",
                                    "0.60%",
                                    back == nullptr ? money_text(of.amount) : zero,
                                    back == nullptr ? zero : money_text(back->amount),
                                    ""};
    csv += "`" + fmt::format("{}", fmt::join(cells, ",`")) + "\r\n";
  };
  for (auto const& [number, each] : trades()) {
    if (each.is == trade::state::paid) {
      row(each, each.paid_at, nullptr, "");
    }
  }
  // A refund is listed on the day it was accepted, and its status there is never updated.
  for (auto const& [name, accepted] : accepted_) {
    auto const& order = trades().at(accepted.order);
    row(order, accepted.at,
        failed_.contains(name) ? &failed_.at(name).what : &order.refunds.at(name), name);
  }
  return csv + "总交易单数,应结订单总金额\r\n`1,`2\r\n";
}

}  // namespace chepiao::emulators
