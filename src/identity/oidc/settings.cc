#include "identity/oidc/settings.h"

#include <fstream>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>
#include <toml++/toml.h>

namespace chepiao::oidc {
namespace {

[[noreturn]] void refuse(std::filesystem::path const& file, std::string const& why) {
  throw std::runtime_error{fmt::format("{}: {}", file.string(), why)};
}

void check_names(toml::table const& table, std::filesystem::path const& file) {
  for (auto const& [name, value] : table) {
    constexpr auto kKnown = std::string_view{
        " title_zh title_en issuer client_id client_secret redirect_uri signed_with scope "
        "may_sign_up role_claim roles "};
    if (kKnown.find(fmt::format(" {} ", name.str())) == std::string_view::npos) {
      refuse(file, fmt::format("line {}: unknown name {}", value.source().begin.line, name.str()));
    }
  }
}

}  // namespace

settings settings::load(std::filesystem::path const& file) {
  auto table = toml::table{};
  try {
    table = toml::parse_file(file.string());
  } catch (toml::parse_error const& e) {
    refuse(file, fmt::format("line {}: {}", e.source().begin.line, e.description()));
  }
  check_names(table, file);
  auto const text = [&](std::string_view name) { return table[name].value_or(std::string{}); };
  auto const needed = [&](std::string_view name) {
    auto value = text(name);
    if (value.empty()) refuse(file, fmt::format("{} is missing", name));
    return value;
  };
  auto out = settings{.title_zh = needed("title_zh"),
                      .title_en = needed("title_en"),
                      .issuer = needed("issuer"),
                      .client_id = needed("client_id"),
                      .client_secret = text("client_secret"),
                      .redirect_uri = needed("redirect_uri"),
                      .may_sign_up = table["may_sign_up"].value_or(false),
                      .role_claim = text("role_claim"),
                      .roles = {}};
  auto const known = algorithm_named(table["signed_with"].value_or(std::string{"RS256"}));
  if (!known) refuse(file, "signed_with is neither RS256 nor ES256");
  out.signed_with = *known;
  out.scope = table["scope"].value_or(out.scope);
  if (auto const* const roles = table["roles"].as_table()) {
    for (auto const& [name, role] : *roles) {
      out.roles.emplace(name.str(), role.value_or(std::string{}));
    }
  }
  return out;
}

}  // namespace chepiao::oidc
