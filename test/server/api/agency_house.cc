#include "test/server/api/agency_house.h"

#include <array>
#include <utility>

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao::test {
namespace {

std::string const kAdmin = "/api/v1/admin/agency";

}  // namespace

std::string base64_hmac(std::string_view secret, std::string_view text) {
  auto digest = std::array<unsigned char, 32>{};
  auto size = 0U;
  ::HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
         reinterpret_cast<unsigned char const*>(text.data()), text.size(), digest.data(), &size);
  auto out = std::array<unsigned char, 64>{};
  auto const length = ::EVP_EncodeBlock(out.data(), digest.data(), static_cast<int>(size));
  return {reinterpret_cast<char const*>(out.data()), static_cast<std::size_t>(length)};
}

std::string hex_sha256(std::string_view text) {
  return to_hex(sha256_of(std::as_bytes(std::span{text})));
}

agency_house::agency_house(small_world lines) : world{shop::generous(), std::move(lines)} {
  world.open_agencies();
  chief = world.hire("chief");
  wei =
      world.hire("wei", {.username = {}, .role = "clerk", .where = scope::parse("/acme").value()});
  told("PUT", kAdmin + "/members/wei", R"({"scope":"/acme","status":"active"})", chief);
  told("PUT", kAdmin + "/offices/BJP001",
       R"({"name":"Example travel","scope":"/acme","station":"BJP","contact":"010-1"})", chief);
  told("PUT", kAdmin + "/offices/BJP001/users/wei", "{}", chief);
  // Tests make their PNRs up.
  told("PUT", kAdmin + "/settings/members.outside_pnrs_allowed", R"({"value":"true"})", chief);
  told("POST", kAdmin + "/prices", R"({"charged":"on_success","tiers":[{"from":0,"fee":"0.5"}]})",
       chief);
  auto const paid = world.connect().post(kAdmin + "/members/wei/funds",
                                         R"({"kind":"recharge","amount":"100","remark":"cash"})",
                                         as(chief, "first"));
  EXPECT_EQ(text_at(paid, "/balance"), "100.0000");
  program = new_key("wei");
  auto const made = told("POST", kAdmin + "/terminals", R"({"office":"BJP001","pid":"A1"})", chief);
  terminal = enrol(std::string{made.at("terminal_id").as_string()});
}

key agency_house::new_key(std::string const& user, std::string const& details) {
  auto const made = told("POST", kAdmin + "/members/" + user + "/keys", details, chief);
  webhook_secret = made.at("webhook_secret").as_string();
  return {.name = std::string{made.at("api_key").as_string()},
          .secret = std::string{made.at("secret").as_string()}};
}

key agency_house::enrol(std::string const& terminal_id) {
  auto const invited =
      told("POST", kAdmin + "/terminals/" + terminal_id + "/invitation", "", chief);
  auto const enrolled = world.connect().post(
      "/api/v1/agent/enrol",
      boost::json::serialize(boost::json::object{{"code", invited.at("code")}}));
  EXPECT_EQ(text_at(enrolled, "/data/terminalId"), terminal_id);
  return {.name = terminal_id, .secret = text_at(enrolled, "/data/secret")};
}

http_response agency_house::ask(std::string const& method,
                                std::string const& path,
                                std::string const& body,
                                std::string const& token) {
  auto headers = as(token, "key-" + std::to_string(++nonces_));
  if (!body.empty()) {
    headers.emplace_back("Content-Type", "application/json");
  }
  return world.connect().request(method, path, body, headers);
}

boost::json::value agency_house::told(std::string const& method,
                                      std::string const& path,
                                      std::string const& body,
                                      std::string const& token) {
  auto const got = ask(method, path, body, token);
  EXPECT_LT(got.status, 300) << method << ' ' << path << ' ' << got.body;
  return got.body.empty() ? boost::json::value{} : parsed(got);
}

http_response agency_house::call(key const& by,
                                 std::string const& method,
                                 std::string const& target,
                                 std::string const& body,
                                 std::string nonce) {
  if (nonce.empty()) {
    nonce = "nonce-" + std::to_string(1000 + ++nonces_);
  }
  auto const time = std::to_string(
      std::chrono::floor<std::chrono::seconds>(world.time.now()).time_since_epoch().count());
  auto const text = "CP2-HMAC-SHA256\n" + method + "\n" + target + "\n" + time + "\n" + nonce +
                    "\n" + hex_sha256(body) + "\n";
  auto headers = header_list{{"X-CP-Key", by.name},
                             {"X-CP-Timestamp", time},
                             {"X-CP-Nonce", nonce},
                             {"X-CP-Signature", "v1=" + base64_hmac(by.secret, text)}};
  if (method != "GET") {
    headers.emplace_back("Content-Type",
                         method == "PUT" ? "application/octet-stream" : "application/json");
  }
  return world.connect().request(method, target, body, headers);
}

boost::json::object agency_house::take(std::string const& more) {
  auto const got = parsed(post(terminal, "/api/get_task", "{" + more + "}"));
  auto const* const task = got.as_object().if_contains("data");
  EXPECT_TRUE(task != nullptr && task->is_object()) << boost::json::serialize(got);
  return task != nullptr && task->is_object() ? task->as_object() : boost::json::object{};
}

void agency_house::report(boost::json::object const& task, std::string const& what) {
  auto said = boost::json::parse(what).as_object();
  said["task_id"] = task.at("taskId");
  said["leaseId"] = task.at("leaseId");
  auto const got = post(terminal, "/api/report_result", boost::json::serialize(said));
  EXPECT_EQ(text_at(got, "/data/standing"), "counted") << got.body;
}

}  // namespace chepiao::test
