#include "server/compat12306/transfer_secret.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"
#include "platform/text/form.h"

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kTexts = std::size_t{15};
constexpr auto kTokenAt = std::size_t{13};
constexpr auto kBetweenTrains = std::string_view{"#:::"};

std::string train_text(transfer_train const& train) {
  auto const& f = train.fields;
  auto texts = std::array<std::string, kTexts>{train.date, "00",  f[3],  f[10], f[8],
                                               f[2],       f[6],  f[7],  f[9],  train.from,
                                               train.to,   f[16], f[17], f[0],  f[15]};
  for (auto& each : texts) {
    std::erase(each, '#');
  }
  return fmt::format("{}", fmt::join(texts, "#"));
}

std::string token_in(std::string_view train) {
  for (auto i = std::size_t{0}; i < kTokenAt; ++i) {
    train.remove_prefix(std::min(train.find('#'), train.size() - 1) + 1);
    if (train.empty()) {
      return {};
    }
  }
  return std::string{train.substr(0, train.find('#'))};
}

}  // namespace

std::string transfer_secret(std::vector<transfer_train> const& trains) {
  auto text = std::string{};
  for (auto const& each : trains) {
    text += (text.empty() ? "" : kBetweenTrains);
    text += train_text(each);
  }
  return escaped(to_base64(std::as_bytes(std::span{text})));
}

std::vector<std::string> tokens_in_secret(std::string_view secret) {
  auto const bytes = from_base64(secret);
  auto out = std::vector<std::string>{};
  if (!bytes || bytes->empty()) {
    return out;
  }
  auto rest = chars_of(*bytes);
  while (!rest.empty()) {
    auto const end = std::min(rest.find(kBetweenTrains), rest.size());
    if (end == 0) {
      return {};
    }
    out.push_back(token_in(rest.substr(0, end)));
    rest.remove_prefix(std::min(end + kBetweenTrains.size(), rest.size()));
  }
  return out;
}

}  // namespace chepiao::api::wire12306
