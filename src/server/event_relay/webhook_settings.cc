#include "server/event_relay/webhook_settings.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "platform/http_client/destination.h"
#include "platform/text/ascii.h"
#include "platform/text/base64url.h"
#include "platform/text/toml_reader.h"

namespace chepiao::event_stream {
namespace {

constexpr auto kEndpointsMax = std::size_t{16};  // each has a thread
constexpr auto kEndpointNameMax = std::size_t{40};
constexpr auto kSecretsMax = std::size_t{4};
// The sizes that Standard Webhooks allows.
constexpr auto kKeyBytesMin = std::size_t{24};
constexpr auto kKeyBytesMax = std::size_t{64};

// The parser's own reason is left out, because it may quote a secret.
constexpr auto kWebhookDialect = toml_dialect{
    .syntax_error =
        "{file}: line {line}: this is not valid TOML; check the quotes and brackets (不是有效的 "
        "TOML，请检查引号和括号)",
    .error = "{file}: line {line}: {reason}",
    .unknown_key = "{key} is not a setting (未知设置项)",
    .wrong_type = "{key} must be text in quotes (须为带引号的文本)",
    .not_table = "write each endpoint under [[endpoint]] (每个端点须写在 [[endpoint]] 之下)",
    .not_text_item = "{key} must be text in quotes, or a list of such (须为带引号的文本或其列表)",
    .single_value_is_list = true};

std::string endpoint_name(toml_reader const& table) {
  auto name = table.text("name");
  auto const is_allowed = [](char c) { return is_alnum(c) || c == '-' || c == '_'; };
  if (name.empty() || name.size() > kEndpointNameMax || !std::ranges::all_of(name, is_allowed)) {
    table.fail(
        fmt::format("name must be 1 to {0} letters, digits, '-' or '_' (须为 1 到 {0} "
                    "个字母、数字、连字符或下划线)",
                    kEndpointNameMax));
  }
  return name;
}

std::string endpoint_url(toml_reader const& table) {
  auto url = table.text("url");
  auto const to = outbound::destination_in(url);
  if (!to || (to->scheme != "https" && to->scheme != "http")) {
    table.fail(
        "url must be an http or https URL without a user name (须为不含用户名的 http 或 https "
        "地址)");
  }
  return url;
}

std::vector<std::vector<std::byte>> signing_keys(toml_reader const& table) {
  constexpr auto kPrefix = std::string_view{"whsec_"};
  auto out = std::vector<std::vector<std::byte>>{};
  for (auto const& secret : table.texts("secret")) {
    auto key = secret.starts_with(kPrefix)
                   ? from_base64_lenient(std::string_view{secret}.substr(kPrefix.size()))
                   : std::nullopt;
    if (!key || key->size() < kKeyBytesMin || key->size() > kKeyBytesMax) {
      table.fail(
          fmt::format("secret must be whsec_ and then {0} to {1} random bytes in base64 (须为 "
                      "whsec_ 加上 {0} 到 {1} 个随机字节的 base64 编码)",
                      kKeyBytesMin, kKeyBytesMax));
    }
    out.push_back(*std::move(key));
  }
  if (out.empty() || out.size() > kSecretsMax) {
    table.fail(fmt::format(
        "secret must be one secret, or a list of up to {0} (须有 1 到 {0} 个密钥)", kSecretsMax));
  }
  return out;
}

std::vector<topic> endpoint_topics(toml_reader const& table) {
  auto const names = table.has("topics")
                         ? table.texts("topics")
                         : std::vector<std::string>(kTopicNames.begin(), kTopicNames.end());
  auto out = std::vector<topic>{};
  for (auto const& name : names) {
    if (auto const* const found = std::ranges::find(kTopicNames, name);
        found != kTopicNames.end()) {
      out.push_back(static_cast<topic>(found - kTopicNames.begin()));
    }
  }
  if (out.empty() || out.size() != names.size()) {
    table.fail(fmt::format("topics must be some of {} (须为其中的一项或几项)",
                           fmt::join(kTopicNames, ", ")));
  }
  return out;
}

std::int64_t bounded_number(toml_reader const& table,
                            std::string_view key,
                            std::int64_t max,
                            std::int64_t otherwise) {
  auto const value =
      table.has(key) ? table.table()[key].value_exact<std::int64_t>().value_or(0) : otherwise;
  if (value < 1 || value > max) {
    table.fail(
        fmt::format("{0} must be a whole number from 1 to {1} (须为 1 到 {1} 的整数)", key, max));
  }
  return value;
}

webhook_endpoint read_endpoint(toml_reader const& table) {
  table.allow_keys({"name", "url", "secret", "topics", "batch_size", "timeout_seconds"});
  auto out = webhook_endpoint{.name = endpoint_name(table),
                              .url = endpoint_url(table),
                              .keys = signing_keys(table),
                              .topics = endpoint_topics(table)};
  out.batch_size = static_cast<std::size_t>(
      bounded_number(table, "batch_size", 1000, static_cast<std::int64_t>(out.batch_size)));
  out.timeout = seconds{bounded_number(table, "timeout_seconds", 120, out.timeout.count())};
  return out;
}

}  // namespace

std::vector<webhook_endpoint> read_webhook_endpoints(std::filesystem::path const& path) {
  auto const file = toml_file{.name = path.string(),
                              .dialect = kWebhookDialect,
                              .make_error = [](std::string const& message) {
                                return std::make_exception_ptr(std::invalid_argument{
                                    fmt::format("invalid_webhook_settings: {}", message)});
                              }};
  auto const document = file.load(path);
  auto const top = toml_reader{file, document};
  top.allow_keys({"endpoint"});
  auto out = std::vector<webhook_endpoint>{};
  for (auto const* const node : top.list("endpoint")) {
    auto const table = top.nested(*node, "endpoint");
    auto endpoint = read_endpoint(table);
    if (std::ranges::find(out, endpoint.name, &webhook_endpoint::name) != out.end()) {
      table.fail(fmt::format("two endpoints are named {} (端点名称重复)", endpoint.name));
    }
    if (out.size() == kEndpointsMax) {
      table.fail(
          fmt::format("there are more than {0} endpoints (端点不能多于 {0} 个)", kEndpointsMax));
    }
    out.push_back(std::move(endpoint));
  }
  return out;
}

}  // namespace chepiao::event_stream
