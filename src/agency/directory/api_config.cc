#include "agency/directory/api_config.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "platform/base/enum_table.h"
#include "platform/crypto/hash.h"

namespace chepiao::offices {
namespace {

// In the order of their enums.
constexpr auto kTiers = std::to_array<std::string_view>({"md5", "hmac", "raw"});
constexpr auto kStyles = std::to_array<std::string_view>({"kv_key", "kv_append", "top"});

}  // namespace

std::string_view name_of(signing::tier tier) {
  return enum_entry(kTiers, tier);
}

std::string_view name_of(signing::sign_style style) {
  return enum_entry(kStyles, style);
}

std::optional<signing::tier> tier_named(std::string_view name) {
  auto const at = std::ranges::find(kTiers, name);
  return at == kTiers.end() ? std::nullopt
                            : std::optional{static_cast<signing::tier>(at - kTiers.begin())};
}

std::optional<signing::sign_style> style_named(std::string_view name) {
  auto const at = std::ranges::find(kStyles, name);
  return at == kStyles.end()
             ? std::nullopt
             : std::optional{static_cast<signing::sign_style>(at - kStyles.begin())};
}

description described(api_config_details const& c) {
  return {{.name = "name", .value = c.name},
          {.name = "tier", .value = std::string{name_of(c.tier)}},
          {.name = "style", .value = std::string{name_of(c.style)}},
          {.name = "may_omit_time", .value = words_of(c.may_omit_time)},
          {.name = "addresses", .value = words_of(c.addresses.texts())},
          {.name = "always_200", .value = words_of(c.is_always_200)},
          {.name = "enabled", .value = words_of(c.is_enabled)},
          {.name = "callback_url", .value = c.callback_url, .is_private = true}};
}

api_config const* config_book::find(std::uint64_t number) const {
  auto const at = configs.find(number);
  return at == configs.end() ? nullptr : &at->second;
}

api_config const* config_book::find_key(std::string_view api_key) const {
  auto const at = by_key.find(hash_of_key(api_key));
  return at == by_key.end() ? nullptr : find(at->second);
}

std::vector<api_config const*> config_book::of(account_id user) const {
  auto out = std::vector<api_config const*>{};
  for (auto const& [number, config] : configs) {
    if (config.user == user) {
      out.push_back(&config);
    }
  }
  return out;
}

void config_book::put(api_config next) {
  by_key.insert_or_assign(next.key_hash, next.number);
  configs.insert_or_assign(next.number, std::move(next));
}

void config_book::drop(std::uint64_t number) {
  if (auto const at = configs.find(number); at != configs.end()) {
    by_key.erase(at->second.key_hash);
    configs.erase(at);
  }
}

digest256 hash_of_key(std::string_view api_key) {
  return sha256_of(std::as_bytes(std::span{api_key}));
}

}  // namespace chepiao::offices
