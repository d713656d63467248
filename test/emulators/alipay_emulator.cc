#include "test/emulators/alipay_emulator.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>

#include <fmt/format.h>
#include <zip.h>

namespace chepiao::emulators {
namespace {

namespace json = boost::json;
using namespace std::chrono_literals;

constexpr auto kBeijingTime = seconds{8 * 3600};

std::string yuan(minor_units amount) {
  return fmt::format("{}.{:02}", count(amount) / 100, count(amount) % 100);
}

minor_units fen(std::string const& text) {
  auto const point = text.find('.');
  return minor_units{std::atoll(text.substr(0, point).c_str()) * 100 +
                     std::atoll(text.substr(point + 1).c_str())};
}

std::string local_time(instant t) {
  auto text = to_rfc3339(t, kBeijingTime).substr(0, 19);
  text[10] = ' ';
  return text;
}

instant time_in(std::string text) {
  text[10] = 'T';
  return parse_rfc3339(text + "+08:00").value();
}

std::string text_of(json::object const& from, char const* key) {
  auto const* const found = from.if_contains(key);
  return found == nullptr ? "" : std::string{found->as_string()};
}

json::object no(char const* why) {
  return {{"code", "40004"}, {"msg", "Business Failed"}, {"sub_code", why}, {"sub_msg", "不行"}};
}

// Sorted, joined, without what is not covered.
std::string covered(std::map<std::string, std::string> const& fields, bool is_notice) {
  auto out = std::string{};
  for (auto const& [name, value] : fields) {
    if (name == "sign" || (is_notice && name == "sign_type")) continue;
    out += (out.empty() ? "" : "&") + name + "=" + value;
  }
  return out;
}

}  // namespace

alipay_emulator::alipay_emulator(alipay_account account, world around)
    : emulator{around},
      account_{std::move(account)},
      ours_{account_.provider.secret},
      merchants_{account_.merchant.open},
      stranger_{account_.merchant.secret} {}

std::span<seconds const> alipay_emulator::schedule() const {
  // https://opendocs.alipay.com/open/270/105902: 8 notices within 25 hours.
  static constexpr auto kTimes = std::array<seconds, 7>{4min, 10min, 10min, 1h, 2h, 6h, 15h};
  return kTimes;
}

outbound::answer alipay_emulator::handle(outbound::call const& call) {
  if (call.url.starts_with(account_.bills)) {
    return {.status = 200, .headers = {}, .body = bill_csv(call.url.substr(account_.bills.size()))};
  }
  auto all = fields_of(std::string_view{call.url}.substr(call.url.find('?') + 1));
  all.merge(fields_of(call.body));
  auto name = all["method"] + "_response";
  std::ranges::replace(name, '.', '_');
  if (auto const* const why = gateway_error(all)) {
    auto const error =
        json::object{{"code", "40002"}, {"msg", "Invalid Arguments"}, {"sub_code", why}};
    return {.status = 200, .headers = {}, .body = json::serialize(json::object{{name, error}})};
  }
  auto const said = json::serialize(decide(all["method"], all));
  auto const signer = account_.alipay_cert_sn.empty()
                          ? ""
                          : ",\"alipay_cert_sn\":\"" + account_.alipay_cert_sn + "\"";
  return {.status = 200,
          .headers = {},
          .body = "{\"" + name + "\":" + said + signer + ",\"sign\":\"" + ours_.sign(said) + "\"}"};
}

char const* alipay_emulator::gateway_error(fields& all) const {
  auto const value = [&](char const* name) { return all.contains(name) ? all.at(name) : ""; };
  if (all["app_id"] != account_.app_id) return "isv.invalid-app-id";
  if (value("app_cert_sn") != account_.app_cert_sn) return "isv.app-cert-not-exist";
  if (value("alipay_root_cert_sn") != account_.root_cert_sn)
    return "isv.invalid-alipay-root-cert-sn";
  return merchants_.holds(covered(all, false), all["sign"]) ? nullptr : "isv.invalid-signature";
}

bool alipay_emulator::has_bill(std::string_view day) const {
  auto const is_that_day = [day](instant at) { return local_time(at).starts_with(day); };
  return std::ranges::any_of(trades(), [&](auto const& entry) {
    auto const& each = entry.second;
    return (each.is == trade::state::paid && is_that_day(each.paid_at)) ||
           std::ranges::any_of(each.refunds,
                               [&](auto const& r) { return is_that_day(r.second.done_at); });
  });
}

json::object alipay_emulator::decide(std::string const& method, fields const& all) {
  auto const what = json::parse(all.at("biz_content")).as_object();
  if (method == "alipay.data.dataservice.bill.downloadurl.query") {
    if (!has_bill(text_of(what, "bill_date"))) return no("isp.bill_not_exist");
    return {{"code", "10000"},
            {"msg", "Success"},
            {"bill_download_url", account_.bills + text_of(what, "bill_date")}};
  }
  if (method == "alipay.trade.precreate") {
    return precreate(all, what);
  }
  auto* const found = find(text_of(what, "out_trade_no"));
  if (method == "alipay.trade.cancel") {
    if (found != nullptr && found->is == trade::state::paid) {
      give_back(*found, "cancel", found->amount - found->refunded(), found->reference);
    } else if (found != nullptr) {
      found->is = trade::state::closed;
    }
    return {{"code", "10000"}, {"msg", "Success"}, {"retry_flag", "N"}};
  }
  if (found == nullptr || !found->is_opened) {
    return no("ACQ.TRADE_NOT_EXIST");
  }
  auto said = json::object{{"code", "10000"},
                           {"msg", "Success"},
                           {"out_trade_no", found->number},
                           {"trade_no", found->reference}};
  if (method == "alipay.trade.query") {
    auto const is_gone = found->is == trade::state::closed ||
                         (found->is == trade::state::paid && found->refunded() == found->amount);
    said["total_amount"] = yuan(found->amount);
    said["trade_status"] = is_gone                           ? "TRADE_CLOSED"
                           : found->is == trade::state::paid ? "TRADE_SUCCESS"
                                                             : "WAIT_BUYER_PAY";
    return said;
  }
  if (method == "alipay.trade.close") {
    if (found->is != trade::state::open) return no("ACQ.TRADE_STATUS_ERROR");
    found->is = trade::state::closed;
    return said;
  }
  if (method == "alipay.trade.refund") {
    return refund_trade(*found, what);
  }
  if (method == "alipay.trade.fastpay.refund.query") {
    auto const refund = found->refunds.find(text_of(what, "out_request_no"));
    if (refund != found->refunds.end() && refund->second.done_at <= now()) {
      said["refund_status"] = "REFUND_SUCCESS";
      said["refund_amount"] = yuan(refund->second.amount);
    }
    return said;
  }
  return no("isv.invalid-method");
}

json::object alipay_emulator::precreate(fields const& all, json::object const& what) {
  auto const product = all.at("method") + " " + text_of(what, "product_code");
  if (!products.contains(product)) {
    return no("ACQ.ACCESS_FORBIDDEN");
  }
  auto const number = text_of(what, "out_trade_no");
  auto* const known = find(number);
  if (known != nullptr && known->is != trade::state::open) {
    return no("ACQ.TRADE_HAS_SUCCESS");
  }
  if (known == nullptr) {
    add({.number = number,
         .reference = new_number("2026121722001", 15),
         .subject = text_of(what, "subject"),
         .amount = fen(text_of(what, "total_amount")),
         .money = {},
         .until = time_in(text_of(what, "time_expire")),
         .notices = all.at("notify_url")});
  }
  if (auto const back = all.find("return_url"); back != all.end()) {
    find(number)->back = back->second;
  }
  return {{"code", "10000"},
          {"msg", "Success"},
          {"out_trade_no", number},
          {"qr_code", account_.codes + number}};
}

json::object alipay_emulator::refund_trade(trade& from, json::object const& what) {
  auto const number = text_of(what, "out_request_no");
  auto const is_new = !from.refunds.contains(number);
  if (is_new && now() < latest_refund_[from.number] + 3s) {
    ++rate_limited;
    return no("ACQ.SYSTEM_ERROR");
  }
  auto const* const done =
      give_back(from, number, fen(text_of(what, "refund_amount")), from.reference);
  if (done == nullptr) {
    return no(is_new ? "ACQ.SELLER_BALANCE_NOT_ENOUGH" : "ACQ.DISCORDANT_REPEAT_REQUEST");
  }
  if (is_new) {
    latest_refund_[from.number] = now();
  }
  return {{"code", "10000"},
          {"msg", "Success"},
          {"out_trade_no", from.number},
          {"trade_no", from.reference},
          {"refund_fee", yuan(from.refunded())},
          {"fund_change", is_new && done->done_at <= now() ? "Y" : "N"}};
}

std::string alipay_emulator::scan(std::string_view qr_text) {
  auto* const found = qr_text.starts_with(account_.codes)
                          ? find(std::string{qr_text.substr(account_.codes.size())})
                          : nullptr;
  if (found == nullptr || found->is != trade::state::open) {
    return {};
  }
  found->is_opened = true;
  return found->number;
}

std::string alipay_emulator::open_page(std::string_view url) {
  auto all = fields_of(url.substr(url.find('?') + 1));
  if (!all["method"].ends_with(".pay") || gateway_error(all) != nullptr) {
    return {};
  }
  auto const what = json::parse(all["biz_content"]).as_object();
  if (text_of(precreate(all, what), "code") != "10000") {
    return {};
  }
  return scan(account_.codes + text_of(what, "out_trade_no"));
}

alipay_emulator::fields alipay_emulator::notice_fields(trade const& of) const {
  return {{"notify_time", local_time(now())},
          {"notify_type", "trade_status_sync"},
          {"notify_id", "n" + of.reference},
          {"charset", "utf-8"},
          {"version", "1.0"},
          {"app_id", account_.app_id},
          {"seller_id", account_.seller_id},
          {"trade_no", of.reference},
          {"out_trade_no", of.number},
          {"trade_status", "TRADE_SUCCESS"},
          {"subject", of.subject},
          {"total_amount", yuan(of.amount)},
          {"receipt_amount", yuan(of.amount)},
          {"gmt_payment", local_time(of.paid_at)}};
}

outbound::call alipay_emulator::notice(fields all,
                                       payment::signing_key const& key,
                                       std::string const& url) const {
  auto const signature = key.sign(covered(all, true));
  all["sign"] = signature;
  all["sign_type"] = "RSA2";
  auto body = std::string{};
  for (auto const& [name, value] : all) {
    body += (body.empty() ? "" : "&") + encoded(name) + "=" + encoded(value);
  }
  return {
      .method = "POST",
      .url = url,
      .headers = {{"content-type", "application/x-www-form-urlencoded; text/html; charset=utf-8"}},
      .body = std::move(body)};
}

outbound::call alipay_emulator::notice_of(trade const& of) {
  return notice(notice_fields(of), ours_, of.notices);
}

outbound::call alipay_emulator::refund_on_platform(std::string const& number, minor_units amount) {
  auto& of = *find(number);
  auto const name = new_number("2027", 12);
  give_back(of, name, amount, of.reference);
  auto all = notice_fields(of);
  all["out_biz_no"] = name;
  all["refund_fee"] = yuan(of.refunded());
  all["gmt_refund"] = local_time(now());
  if (of.refunded() == of.amount) all["trade_status"] = "TRADE_CLOSED";
  return notice(std::move(all), ours_, of.notices);
}

std::vector<outbound::call> alipay_emulator::forgeries_of(trade const& of) {
  auto const with = [&](char const* name, std::string value) {
    auto all = notice_fields(of);
    all[name] = std::move(value);
    return all;
  };
  auto altered = notice_of(of);
  altered.body.replace(altered.body.find("total_amount=") + 13, 1, "0");
  auto twice = notice_of(of);
  twice.body += "&total_amount=0.01";
  auto unsigned_one = notice_of(of);
  unsigned_one.body.resize(unsigned_one.body.find("&sign="));
  return {notice(notice_fields(of), stranger_, of.notices),
          // Genuine, but for somebody else.
          notice(with("seller_id", "2088000000000002"), ours_, of.notices),
          notice(with("app_id", "2021000000000002"), ours_, of.notices), std::move(altered),
          std::move(twice), std::move(unsigned_one)};
}

bool alipay_emulator::is_taken(outbound::answer const& got) const {
  return got.status == 200 && got.body == "success";
}

std::string alipay_emulator::bill_csv(std::string_view day) const {
  constexpr auto kRow =
      "{}\t,{}\t,{},{},{},{},,,,,a***@example.com,{},{},0.00,0.00,0.00,0.00,0.00,,0.00,0.00,{}\t,0."
      "00,0.00,\r\n";
  constexpr auto kPaidInGbk = "\xBD\xBB\xD2\xD7";
  constexpr auto kRefundedInGbk = "\xCD\xCB\xBF\xEE";
  auto csv = std::string{"#bill\r\n"};
  for (auto const& [number, each] : trades()) {
    auto const paid = local_time(each.paid_at);
    if (each.is == trade::state::paid && paid.starts_with(day)) {
      csv += fmt::format(kRow, each.reference, number, kPaidInGbk, each.subject, paid, paid,
                         yuan(each.amount), yuan(each.amount), "");
    }
    for (auto const& [name, refund] : each.refunds) {
      auto const done = local_time(refund.done_at);
      if (done.starts_with(day)) {
        csv += fmt::format(kRow, each.reference, number, kRefundedInGbk, each.subject, done, done,
                           "-" + yuan(refund.amount), "-" + yuan(refund.amount), name);
      }
    }
  }
  csv += "#end\r\n";

  auto failed = zip_error_t{};
  auto* const out = zip_source_buffer_create(nullptr, 0, 0, &failed);
  zip_source_keep(out);
  auto* const archive = zip_open_from_source(out, ZIP_TRUNCATE, &failed);
  zip_file_add(archive, "bill.csv", zip_source_buffer(archive, csv.data(), csv.size(), 0), 0);
  zip_close(archive);
  auto about = zip_stat_t{};
  zip_source_stat(out, &about);
  auto bytes = std::string(about.size, '\0');
  zip_source_open(out);
  zip_source_read(out, bytes.data(), bytes.size());
  zip_source_close(out);
  zip_source_free(out);
  return bytes;
}

}  // namespace chepiao::emulators
