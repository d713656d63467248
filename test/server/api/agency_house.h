#pragma once

#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "test/server/api/shop.h"

// An agency that sells for the operator: office BJP001, run by "chief"; wei has tasks done there,
// by terminal A1. Programs sign here as docs/agencies/api-and-signing.md says, with nothing of
// agency/signing.

namespace chepiao::test {

std::string base64_hmac(std::string_view secret, std::string_view text);
std::string hex_sha256(std::string_view text);

struct key {
  std::string name;  // api_key, or a terminal's id
  std::string secret;
};

// A string as it is, anything else as JSON.
inline std::string text(boost::json::value const& v) {
  return v.is_string() ? std::string{v.as_string()} : boost::json::serialize(v);
}

class agency_house {
 public:
  explicit agency_house(small_world = shop_world());

  // Signed in.
  http_response ask(std::string const& method,
                    std::string const& path,
                    std::string const& body,
                    std::string const& token);
  // The answer's JSON, which must be a success.
  boost::json::value told(std::string const& method,
                          std::string const& path,
                          std::string const& body,
                          std::string const& token);

  // Signed: tier raw.
  http_response call(key const&,
                     std::string const& method,
                     std::string const& target,
                     std::string const& body,
                     std::string nonce = {});
  http_response post(key const& by,
                     std::string const& target,
                     std::string const& body,
                     std::string nonce = {}) {
    return call(by, "POST", target, body, std::move(nonce));
  }
  // The one task that the terminal is given.
  boost::json::object take(std::string const& more = "");
  void report(boost::json::object const& task, std::string const& what);

  key new_key(std::string const& user, std::string const& details = R"({"name":"erp"})");
  key enrol(std::string const& terminal_id);

  shop world;
  std::string chief;
  std::string wei;
  key program;
  key terminal;
  std::string webhook_secret;

 private:
  int nonces_ = 0;
};

inline std::string const kQuery = R"({"from":"BJP","to":"SHH","date":"2026-11-25"})";
inline std::string const kBooking =
    R"({"from":"BJP","to":"SHH","date":"2026-11-25","train":"G1","class":"O",)"
    R"("passengers":[{"name":"张三","idNo":"110101199001011237"}]})";

}  // namespace chepiao::test
