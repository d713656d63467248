#include "retail/payment/set_up.h"

#include <algorithm>
#include <initializer_list>
#include <stdexcept>
#include <string>
#include <utility>

#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/toml_reader.h"
#include "retail/payment/alipay.h"
#include "retail/payment/stripe.h"
#include "retail/payment/wechat_pay.h"

namespace chepiao::payment {
namespace {

constexpr auto kFileBytesMax = std::uint64_t{1} << 20U;
constexpr auto kKeyBitsMin = std::size_t{2048};
constexpr auto kFileNameMax = std::size_t{255};

constexpr auto kProviderDialect = toml_dialect{.syntax_error = "{file}:{line}: {reason}",
                                               .unknown_key = "{key} is not known",
                                               .wrong_type = "{key} is missing",
                                               .not_table = "{key} must be a table"};

std::string non_empty_or(toml_reader const& e, std::string_view key, std::string otherwise) {
  return e.has(key) ? e.required_text(key) : std::move(otherwise);
}

// Keys are ASCII, but Windows tools save them with a byte order mark, or as UTF-16.
std::string without_encoding(std::string_view text) {
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
    auto narrow = std::string{text.substr(2)};
    std::erase(narrow, '\0');
    return narrow;
  }
  return std::string{text.substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0)};
}

// The content of the file that `key` names, without trailing white space.
std::string read_named_file(toml_reader const& e, std::string_view key, io& files) {
  auto const name = e.required_text(key);
  // The error of a file that cannot be opened would show the pasted key.
  if (name.contains("-----BEGIN") || (name.starts_with("MII") && name.size() > kFileNameMax)) {
    e.fail(std::string{key} + " is the name of a file: save the key in one");
  }
  auto const folder = std::filesystem::path{e.file().name}.parent_path();
  auto const bytes = files.read(folder / name, kFileBytesMax);
  if (!bytes) {
    e.fail(std::string{key} + ": there is no such file");
  }
  return std::string{trim_end(without_encoding(chars_of(*bytes)), kWhitespace)};
}

// `parse` throws std::runtime_error for content that is wrong.
template <typename Parse>
auto parse_named_file(toml_reader const& e, std::string_view key, io& files, Parse parse) {
  auto const content = read_named_file(e, key, files);
  try {
    return parse(content);
  } catch (std::runtime_error const& error) {
    e.fail(std::string{key} + ": " + error.what());
  }
}

template <typename Key>
Key read_key(toml_reader const& e, std::string_view name, io& files) {
  auto key = parse_named_file(e, name, files, [](std::string_view text) { return Key{text}; });
  if (key.bits() < kKeyBitsMin) {
    e.fail(std::string{name} + " has fewer than 2048 bits");
  }
  return key;
}

std::vector<std::string> lines_of(std::string const& text) {
  auto out = std::vector<std::string>{};
  for (auto begin = std::size_t{0}; begin < text.size();) {
    auto const end = std::min(text.find('\n', begin), text.size());
    auto const line = trim(std::string_view{text}.substr(begin, end - begin), kWhitespace);
    if (!line.empty()) {
      out.emplace_back(line);
    }
    begin = end + 1;
  }
  return out;
}

alipay_certificates read_alipay_certificates(toml_reader const& e,
                                             signing_key const& private_key,
                                             io& files) {
  auto out = alipay_certificates{
      .app_sn = parse_named_file(e, "app_certificate", files, alipay_certificate_sn),
      .alipay_sn = parse_named_file(e, "alipay_certificate", files, alipay_certificate_sn),
      .root_sn = parse_named_file(e, "root_certificate", files, alipay_root_certificate_sn)};
  if (!read_key<checking_key>(e, "app_certificate", files)
           .holds(out.app_sn, private_key.sign(out.app_sn))) {
    e.fail("app_certificate is not the certificate of private_key");
  }
  if (out.alipay_sn == out.app_sn) {
    e.fail("alipay_certificate is the application's certificate, not Alipay's (支付宝公钥证书)");
  }
  return out;
}

alipay_settings read_alipay(toml_reader const& e, io& files) {
  e.allow_keys({"app_id", "seller_id", "private_key", "public_key", "app_certificate",
                "alipay_certificate", "root_certificate", "gateway", "desktop"});
  auto const uses_certificates =
      e.has("app_certificate") || e.has("alipay_certificate") || e.has("root_certificate");
  if (uses_certificates && e.has("public_key")) {
    e.fail("public_key is for key mode and the certificates are for certificate mode: remove one");
  }
  auto made = alipay_settings{
      .app_id = e.required_text("app_id"),
      .seller_id = e.required_text("seller_id"),
      .ours = read_key<signing_key>(e, "private_key", files),
      .theirs =
          read_key<checking_key>(e, uses_certificates ? "alipay_certificate" : "public_key", files),
      .gateway = non_empty_or(e, "gateway", "https://openapi.alipay.com/gateway.do")};
  made.desktop =
      e.one_of<alipay_desktop>("desktop", {{"face_to_face", alipay_desktop::face_to_face},
                                           {"order_code", alipay_desktop::order_code},
                                           {"page", alipay_desktop::page}});
  if (uses_certificates) {
    made.certificates = read_alipay_certificates(e, made.ours, files);
  }
  return made;
}

wechat_settings read_wechat(toml_reader const& e, io& files) {
  e.allow_keys({"app_id", "merchant_id", "serial", "private_key", "api_key", "public_key",
                "public_key_id", "address", "app_secret", "authorize_url", "token_url"});
  auto made =
      wechat_settings{.app_id = e.required_text("app_id"),
                      .merchant_id = e.required_text("merchant_id"),
                      .serial = e.required_text("serial"),
                      .ours = read_key<signing_key>(e, "private_key", files),
                      .api_key = read_named_file(e, "api_key", files),
                      .theirs = {},
                      .address = non_empty_or(e, "address", "https://api.mch.weixin.qq.com")};
  if (made.api_key.size() != 32) {
    e.fail("api_key has 32 bytes");
  }
  if (e.has("app_secret")) {
    made.app_secret = read_named_file(e, "app_secret", files);
    if (made.app_secret.empty()) e.fail("app_secret is empty");
  }
  made.authorize_url = non_empty_or(e, "authorize_url", made.authorize_url);
  made.token_url = non_empty_or(e, "token_url", made.token_url);
  if (e.has("public_key")) {
    made.theirs.emplace(e.required_text("public_key_id"),
                        read_key<checking_key>(e, "public_key", files));
  }
  return made;
}

stripe_settings read_stripe(toml_reader const& e, io& files) {
  e.allow_keys({"secret_key", "webhook_secrets", "address", "payment_methods"});
  auto made =
      stripe_settings{.secret_key = read_named_file(e, "secret_key", files),
                      .webhook_secrets = lines_of(read_named_file(e, "webhook_secrets", files)),
                      .address = non_empty_or(e, "address", "https://api.stripe.com")};
  if (made.secret_key.empty() || made.webhook_secrets.empty()) {
    e.fail("a secret is empty");
  }
  made.payment_methods = e.texts("payment_methods");
  for (auto const& type : made.payment_methods) {
    if (!stripe_method_is_immediate(type)) {
      e.fail("payment_methods: " + type + " is unknown, or can settle after a hold has ended");
    }
  }
  return made;
}

shop_front read_front(toml_reader const& e) {
  e.allow_keys({"name", "address", "alipay", "wechat_pay", "stripe"});
  auto front = shop_front{.name = e.required_text("name"), .address = e.required_text("address")};
  if (front.name.find_first_of(",\"\n`") != std::string::npos || front.name.size() > 60) {
    e.fail("name appears on bills, so it must be at most 60 bytes, without commas or quotes");
  }
  if (!front.address.starts_with("http") || front.address.ends_with('/')) {
    e.fail("address is a URL without a slash at its end");
  }
  return front;
}

}  // namespace

providers load_providers(std::filesystem::path const& file,
                         io& files,
                         outbound::caller& caller,
                         clock const& time,
                         rng& chance) {
  auto const bytes = files.read(file, kFileBytesMax);
  if (!bytes) {
    throw std::runtime_error{file.string() + ": there is no such file"};
  }
  auto const source = toml_file{.name = file.string(), .dialect = kProviderDialect};
  auto const table = source.parse(chars_of(*bytes));
  auto const whole = toml_reader{source, table};
  auto const front = read_front(whole);
  auto const part = [&](brand b) {
    auto const name = std::string{name_of(b)};
    auto const* const node = table.get(name);
    return node == nullptr ? std::nullopt : std::optional{whole.nested(*node, name, name + ".")};
  };
  auto out = providers{};
  if (auto const e = part(brand::alipay)) {
    out[0] = std::make_unique<alipay>(read_alipay(*e, files), front, caller, time);
  }
  if (auto const e = part(brand::wechat_pay)) {
    out[1] = std::make_unique<wechat_pay>(read_wechat(*e, files), front, caller, time, chance);
  }
  if (auto const e = part(brand::stripe)) {
    out[2] = std::make_unique<stripe>(read_stripe(*e, files), front, caller, time);
  }
  return out;
}

}  // namespace chepiao::payment
