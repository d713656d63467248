#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <string>
#include <thread>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "test/emulators/alipay_emulator.h"
#include "test/emulators/stripe_emulator.h"
#include "test/emulators/wechat_emulator.h"
#include "test/support/http_client.h"

// Alipay, WeChat Pay and Stripe on this machine, for trying things out: they take no money. Writes
// the settings with which chepiao talks to them, and shows a page where a buyer pays.

namespace chepiao::emulators {
namespace {

constexpr auto kBodyMax = std::size_t{1} << 20U;

// Notices go to the shop, which is on this machine, too.
class shop_door final : public outbound::caller {
 public:
  explicit shop_door(std::uint16_t port) : port_{port} {}
  void send(outbound::call call, on_answer tell) override {
    try {
      auto const path = call.url.substr(call.url.find('/', call.url.find("//") + 2));
      auto const got = test::http_client{port_}.request(call.method, path, call.body, call.headers);
      fmt::print("notice to {}: {}\n", path, got.status);
      tell(outbound::answer{.status = got.status, .headers = got.headers, .body = got.body});
    } catch (std::exception const& e) {
      fmt::print("no notice: {}\n", e.what());
      tell(std::unexpected{outbound::no_answer::unreachable});
    }
    std::fflush(stdout);
  }

 private:
  std::uint16_t port_;
};

std::string page(std::string const& body) {
  return "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\">"
         "<meta name=\"viewport\" content=\"width=device-width\"><title>Emulator</title>"
         "<body style=\"font:18px system-ui;max-width:24rem;margin:4rem auto;text-align:center\">" +
         body + "</body></html>";
}

std::string plain(std::string const& text) {
  auto out = std::string{};
  for (auto const c : text) {
    out += c == '<' ? "&lt;" : c == '&' ? "&amp;" : c == '"' ? "&quot;" : std::string{c};
  }
  return out;
}

struct town {
  std::mutex mutex;
  test::manual_clock time{system_clock{}.now()};
  clockwork future{time};
  system_rng chance;
  shop_door door;
  world around{future, chance, door};
  alipay_emulator ali;
  wechat_emulator wechat;
  stripe_emulator card;

  town(std::uint16_t shop, alipay_account a, wechat_account w, stripe_account s)
      : door{shop},
        ali{std::move(a), around},
        wechat{std::move(w), around},
        card{std::move(s), around} {}

  emulator* named(std::string const& name) {
    return name == "alipay"       ? static_cast<emulator*>(&ali)
           : name == "wechat_pay" ? static_cast<emulator*>(&wechat)
           : name == "stripe"     ? static_cast<emulator*>(&card)
                                  : nullptr;
  }
};

outbound::call call_of(http::request const& from, std::string const& url) {
  auto query = std::string{};
  for (auto const& [name, value] : from.query) {
    query += (query.empty() ? "?" : "&") + encoded(name) + "=" + encoded(value);
  }
  return {.method = from.method, .url = url + query, .headers = from.headers, .body = from.body};
}

http::response html(std::string const& body, int status = 200) {
  return {.status = status, .content_type = "text/html; charset=utf-8", .body = page(body)};
}

http::response show(trade const* found, std::string const& action) {
  if (found == nullptr) {
    return html("<p>There is no such payment.</p>", 404);
  }
  auto const amount = fmt::format("{}.{:02} {}", count(found->amount) / 100,
                                  count(found->amount) % 100, found->money.text());
  auto body = "<p>" + plain(found->subject) + "</p><h1>" + amount + "</h1>";
  if (found->is == trade::state::open) {
    body += "<form method=\"post\" action=\"" + action +
            "\"><button style=\"font:inherit;padding:.6rem 2rem\">Pay 付款</button></form>";
  } else {
    body += found->is == trade::state::paid ? "<p>Paid 已付款</p>" : "<p>Closed 已关闭</p>";
  }
  if (!found->back.empty()) {
    body += "<p><a href=\"" + plain(found->back) + "\">Back to the shop 返回商家</a></p>";
  }
  return html(body);
}

std::vector<http::route> routes(town& t, std::string const& self) {
  auto const api = [&t, self](emulator& to, std::string from, std::string address) {
    return [&t, &to, from = std::move(from), address = std::move(address)](
               http::request request, std::unique_ptr<http::responder> reply) {
      auto const lock = std::lock_guard{t.mutex};
      to.send(call_of(request, address + request.path.substr(from.size())),
              [&reply](std::expected<outbound::answer, outbound::no_answer> got) {
                auto out = http::response{.status = got ? got->status : 504};
                if (got) {
                  out.headers = got->headers;
                  out.body = got->body;
                }
                reply->respond(std::move(out));
              });
    };
  };
  auto const pay_page = [&t](bool pays) {
    return [&t, pays](http::request request, std::unique_ptr<http::responder> reply) {
      auto const lock = std::lock_guard{t.mutex};
      auto* const of = t.named(request.captures.at(0));
      auto const number = request.captures.at(1);
      if (of != nullptr && pays) {
        of->pay(number);
      }
      auto const known = of != nullptr && of->trades().contains(number);
      reply->respond(show(known ? &of->trades().at(number) : nullptr, request.path));
    };
  };
  // What a phone opens: the buyer is sent on to the page of the payment.
  auto const opened = [&t, self](std::string const& brand, auto open) {
    return [&t, self, brand, open](http::request request, std::unique_ptr<http::responder> reply) {
      auto const lock = std::lock_guard{t.mutex};
      auto out = http::response{.status = 303};
      out.headers = {{"Location", self + "/pay/" + brand + "/" +
                                      open(call_of(request, self + request.path).url)}};
      reply->respond(std::move(out));
    };
  };
  auto const wechat_cashier = [&t,
                               next = opened("wechat_pay", [&t](std::string const& url) {
                                 return t.wechat.scan(url);
                               })](http::request request, std::unique_ptr<http::responder> reply) {
    auto const error = t.wechat.cashier_error(request.header("referer").value_or(""),
                                              request.header("user-agent").value_or(""));
    if (!error.empty()) return reply->respond(html("<p>" + error + "</p>", 403));
    next(std::move(request), std::move(reply));
  };
  auto const wechat_authorization = [&t](http::request request,
                                         std::unique_ptr<http::responder> reply) {
    auto const lock = std::lock_guard{t.mutex};
    auto const url = call_of(request, "").url;
    auto const back = t.wechat.authorize(url.substr(url.find('?') + 1),
                                         request.header("user-agent").value_or(""));
    if (back.empty()) return reply->respond(html("<p>该链接无法访问</p>", 403));
    auto out = http::response{.status = 302};
    out.headers = {{"Location", back}};
    reply->respond(std::move(out));
  };
  auto all = std::vector<http::route>{
      {"GET", "/wechat/authorize", wechat_authorization},
      {"GET", "/wechat/token", api(t.wechat, "/wechat", self + "/wechat")},
      {"GET", "/alipay/gateway.do",
       opened("alipay", [&t](std::string const& url) { return t.ali.open_page(url); })},
      {"GET", "/wechat/page", wechat_cashier},
      {"GET", "/alipay/bill", api(t.ali, "/alipay", self + "/alipay")},
      {"POST", "/alipay/gateway.do", api(t.ali, "/alipay", self + "/alipay"), kBodyMax},
      {"GET", "/pay/{provider}/{number}", pay_page(false)},
      {"POST", "/pay/{provider}/{number}", pay_page(true), kBodyMax}};
  for (auto const* path :
       {"/wechat/v3/certificates", "/wechat/v3/bill/tradebill", "/wechat/v3/billdownload/file",
        "/wechat/v3/pay/transactions/out-trade-no/{id}",
        "/wechat/v3/refund/domestic/refunds/{id}"}) {
    all.push_back({"GET", path, api(t.wechat, "/wechat", self + "/wechat")});
  }
  for (auto const* path :
       {"/wechat/v3/pay/transactions/native", "/wechat/v3/pay/transactions/h5",
        "/wechat/v3/pay/transactions/jsapi", "/wechat/v3/refund/domestic/refunds",
        "/wechat/v3/pay/transactions/out-trade-no/{id}/close"}) {
    all.push_back({"POST", path, api(t.wechat, "/wechat", self + "/wechat"), kBodyMax});
  }
  for (auto const* path :
       {"/stripe/v1/payment_intents/search", "/stripe/v1/charges", "/stripe/v1/refunds",
        "/stripe/v1/disputes", "/stripe/v1/checkout/sessions/{id}"}) {
    all.push_back({"GET", path, api(t.card, "/stripe", self + "/stripe")});
  }
  for (auto const* path : {"/stripe/v1/refunds", "/stripe/v1/checkout/sessions",
                           "/stripe/v1/checkout/sessions/{id}/expire"}) {
    all.push_back({"POST", path, api(t.card, "/stripe", self + "/stripe"), kBodyMax});
  }
  return all;
}

void write(std::filesystem::path const& file, std::string const& text) {
  std::ofstream{file} << text;
}

void write_settings(std::filesystem::path const& folder,
                    std::string const& self,
                    std::string const& shop,
                    alipay_account const& a,
                    wechat_account const& w,
                    stripe_account const& s) {
  std::filesystem::create_directories(folder);
  write(folder / "ours.pem", a.merchant.secret);
  write(folder / "theirs.pem", a.provider.open);
  write(folder / "wechat-api-key", w.api_key);
  write(folder / "wechat-app-secret", w.app_secret);
  write(folder / "stripe-key", s.secret_key);
  write(folder / "stripe-webhook", s.webhook_secret);
  write(folder / "payments.toml",
        fmt::format(R"(name = "Emulated shop"
address = "{shop}"
[alipay]
app_id = "{app}"
seller_id = "{seller}"
private_key = "ours.pem"
public_key = "theirs.pem"
gateway = "{self}/alipay/gateway.do"
[wechat_pay]
app_id = "{wechat_app}"
merchant_id = "{merchant}"
serial = "{serial}"
private_key = "ours.pem"
api_key = "wechat-api-key"
address = "{self}/wechat"
app_secret = "wechat-app-secret"
authorize_url = "{self}/wechat/authorize"
token_url = "{self}/wechat/token"
[stripe]
secret_key = "stripe-key"
webhook_secrets = "stripe-webhook"
address = "{self}/stripe"
)",
                    fmt::arg("shop", shop), fmt::arg("self", self), fmt::arg("app", a.app_id),
                    fmt::arg("seller", a.seller_id), fmt::arg("wechat_app", w.app_id),
                    fmt::arg("merchant", w.merchant_id), fmt::arg("serial", w.merchant_serial)));
}

int run(std::uint16_t port, std::uint16_t shop_port, std::filesystem::path const& folder) {
  auto const self = fmt::format("http://127.0.0.1:{}", port);
  auto const shop = fmt::format("http://127.0.0.1:{}", shop_port);
  auto const merchant = make_keys();
  auto const provider = make_keys();
  auto const a = alipay_account{.merchant = merchant,
                                .provider = provider,
                                .codes = self + "/pay/alipay/",
                                .bills = self + "/alipay/bill?day="};
  auto const w = wechat_account{.merchant = merchant,
                                .provider = provider,
                                .address = self + "/wechat",
                                .codes = self + "/pay/wechat_pay/",
                                .pages = self + "/wechat/page?prepay_id=",
                                .h5_origin = shop,
                                .token_url = self + "/wechat/token"};
  auto const s = stripe_account{.address = self + "/stripe",
                                .pages = self + "/pay/stripe/",
                                .webhook = shop + "/api/v1/payment-notices/stripe"};
  write_settings(folder, self, shop, a, w, s);
  auto t = town{shop_port, a, w, s};
  auto options = http::server_options{};
  options.port = port;
  auto server = http::server{options, routes(t, self), {}};
  server.start();
  fmt::print("Alipay, WeChat Pay and Stripe at {}; settings in {}\n", self,
             (folder / "payments.toml").string());
  std::fflush(stdout);
  static auto is_over = std::atomic<bool>{false};
  std::signal(SIGINT, [](int) { is_over = true; });
  std::signal(SIGTERM, [](int) { is_over = true; });
  while (!is_over) {
    {
      auto const lock = std::lock_guard{t.mutex};
      t.future.run(system_clock{}.now());
    }
    std::this_thread::sleep_for(milliseconds{50});
  }
  server.stop();
  return 0;
}

}  // namespace
}  // namespace chepiao::emulators

int main(int argc, char** argv) {
  auto app = CLI::App{"Payment providers that take no money, on this machine"};
  auto port = std::uint16_t{9300};
  auto shop = std::uint16_t{8080};
  auto folder = std::filesystem::path{"build/providers"};
  app.add_option("--port", port, "where they listen")->capture_default_str();
  app.add_option("--shop", shop, "the port of chepiao")->capture_default_str();
  app.add_option("--settings", folder, "where to write payments.toml and keys")
      ->capture_default_str();
  CLI11_PARSE(app, argc, argv);
  return chepiao::emulators::run(port, shop, folder);
}
