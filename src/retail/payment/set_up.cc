#include "retail/payment/set_up.h"

#include <algorithm>
#include <initializer_list>
#include <stdexcept>
#include <string>
#include <utility>

#include <toml++/toml.h>

#include "retail/payment/alipay.h"
#include "retail/payment/stripe.h"
#include "retail/payment/wechat_pay.h"

namespace chepiao::payment {
namespace {

constexpr auto kFileBytesMax = std::uint64_t{1} << 20U;
constexpr auto kKeyBitsMin = std::size_t{2048};

// One table of the file. A key that is not known is an error: a slip of the pen must not switch
// something off.
class entry {
 public:
  entry(std::filesystem::path const& file, io& files, toml::table const& table, std::string name)
      : file_{file}, files_{files}, table_{table}, name_{std::move(name)} {}

  [[noreturn]] void fail(std::string const& why) const {
    throw std::runtime_error{file_.string() + ": " + name_ + why};
  }
  void knows(std::initializer_list<std::string_view> keys) const {
    for (auto const& [key, value] : table_) {
      if (std::ranges::find(keys, key.str()) == keys.end()) {
        fail(std::string{key.str()} + " is not known");
      }
    }
  }
  bool has(std::string_view key) const { return table_.contains(key); }
  std::string text(std::string_view key) const {
    auto found = table_[key].value<std::string>();
    if (!found || found->empty()) {
      fail(std::string{key} + " is missing");
    }
    return *std::move(found);
  }
  std::string text(std::string_view key, std::string otherwise) const {
    return has(key) ? text(key) : std::move(otherwise);
  }
  // What is in the file that is named there, without blanks at its end.
  std::string content(std::string_view key) const {
    auto const bytes = files_.read(file_.parent_path() / text(key), kFileBytesMax);
    if (!bytes) {
      fail(std::string{key} + ": there is no such file");
    }
    auto out = std::string{reinterpret_cast<char const*>(bytes->data()), bytes->size()};
    out.erase(out.find_last_not_of(" \r\n\t") + 1);
    return out;
  }
  template <typename Key>
  Key key(std::string_view name) const {
    try {
      auto made = Key{content(name)};
      if (made.bits() >= kKeyBitsMin) {
        return made;
      }
    } catch (std::runtime_error const& e) {
      fail(std::string{name} + ": " + e.what());
    }
    fail(std::string{name} + " has fewer than 2048 bits");
  }

 private:
  std::filesystem::path const& file_;
  io& files_;
  toml::table const& table_;
  std::string name_;
};

std::vector<std::string> lines_of(std::string const& text) {
  auto out = std::vector<std::string>{};
  for (auto begin = std::size_t{0}; begin < text.size();) {
    auto const end = std::min(text.find('\n', begin), text.size());
    if (end > begin) {
      out.push_back(text.substr(begin, end - begin));
    }
    begin = end + 1;
  }
  return out;
}

alipay_settings read_alipay(entry const& e) {
  e.knows({"app_id", "seller_id", "private_key", "public_key", "gateway"});
  return {.app_id = e.text("app_id"),
          .seller_id = e.text("seller_id"),
          .ours = e.key<signing_key>("private_key"),
          .theirs = e.key<checking_key>("public_key"),
          .gateway = e.text("gateway", "https://openapi.alipay.com/gateway.do")};
}

wechat_settings read_wechat(entry const& e) {
  e.knows({"app_id", "merchant_id", "serial", "private_key", "api_key", "public_key",
           "public_key_id", "address"});
  auto made = wechat_settings{.app_id = e.text("app_id"),
                              .merchant_id = e.text("merchant_id"),
                              .serial = e.text("serial"),
                              .ours = e.key<signing_key>("private_key"),
                              .api_key = e.content("api_key"),
                              .theirs = {},
                              .address = e.text("address", "https://api.mch.weixin.qq.com")};
  if (made.api_key.size() != 32) {
    e.fail("api_key has 32 bytes");
  }
  if (e.has("public_key")) {
    made.theirs.emplace(e.text("public_key_id"), e.key<checking_key>("public_key"));
  }
  return made;
}

stripe_settings read_stripe(entry const& e) {
  e.knows({"secret_key", "webhook_secrets", "address"});
  auto made = stripe_settings{.secret_key = e.content("secret_key"),
                              .webhook_secrets = lines_of(e.content("webhook_secrets")),
                              .address = e.text("address", "https://api.stripe.com")};
  if (made.secret_key.empty() || made.webhook_secrets.empty()) {
    e.fail("a secret is empty");
  }
  return made;
}

shop_front read_front(entry const& e) {
  e.knows({"name", "address", "alipay", "wechat_pay", "stripe"});
  auto front = shop_front{.name = e.text("name"), .address = e.text("address")};
  if (front.name.find_first_of(",\"\n`") != std::string::npos || front.name.size() > 60) {
    e.fail("name has at most 60 bytes, no comma and no quotes: it stands in bills");
  }
  if (!front.address.starts_with("http") || front.address.ends_with('/')) {
    e.fail("address is a URL without a slash at its end");
  }
  return front;
}

toml::table parse(std::filesystem::path const& file, io& files) {
  auto const bytes = files.read(file, kFileBytesMax);
  if (!bytes) {
    throw std::runtime_error{file.string() + ": there is no such file"};
  }
  try {
    return toml::parse(
        std::string_view{reinterpret_cast<char const*>(bytes->data()), bytes->size()});
  } catch (toml::parse_error const& e) {
    throw std::runtime_error{file.string() + ":" + std::to_string(e.source().begin.line) + ": " +
                             std::string{e.description()}};
  }
}

}  // namespace

providers load_providers(std::filesystem::path const& file,
                         io& files,
                         outbound::caller& caller,
                         clock const& time,
                         rng& chance) {
  auto const whole = parse(file, files);
  auto const front = read_front({file, files, whole, ""});
  auto const part = [&](brand b) {
    auto const name = name_of(b);
    auto const* const table = whole[name].as_table();
    if (table == nullptr && whole.contains(name)) {
      entry{file, files, whole, ""}.fail(std::string{name} + " is no table");
    }
    return table == nullptr ? std::nullopt
                            : std::optional{entry{file, files, *table, std::string{name} + "."}};
  };
  auto out = providers{};
  if (auto const e = part(brand::alipay)) {
    out[0] = std::make_unique<alipay>(read_alipay(*e), front, caller, time);
  }
  if (auto const e = part(brand::wechat_pay)) {
    out[1] = std::make_unique<wechat_pay>(read_wechat(*e), front, caller, time, chance);
  }
  if (auto const e = part(brand::stripe)) {
    out[2] = std::make_unique<stripe>(read_stripe(*e), front, caller, time);
  }
  return out;
}

}  // namespace chepiao::payment
