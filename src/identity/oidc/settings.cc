#include "identity/oidc/settings.h"

#include <fstream>
#include <string_view>

#include "platform/text/toml_reader.h"

namespace chepiao::oidc {
namespace {

constexpr auto kSignOnDialect = toml_dialect{.unknown_key = "line {line}: unknown name {key}",
                                             .wrong_type = "{key} is missing"};

settings read_sign_on(toml_file const& source, toml::table const& table) {
  auto const reader = toml_reader{source, table};
  reader.allow_keys({"title_zh", "title_en", "issuer", "client_id", "client_secret", "redirect_uri",
                     "signed_with", "scope", "may_sign_up", "role_claim", "roles", "trust_email",
                     "client_auth"});
  auto const text = [&](std::string_view name) { return table[name].value_or(std::string{}); };
  auto out = settings{.title_zh = reader.required_text("title_zh"),
                      .title_en = reader.required_text("title_en"),
                      .issuer = reader.required_text("issuer"),
                      .client_id = reader.required_text("client_id"),
                      .client_secret = text("client_secret"),
                      .redirect_uri = reader.required_text("redirect_uri"),
                      .may_sign_up = table["may_sign_up"].value_or(false),
                      .role_claim = text("role_claim"),
                      .roles = {},
                      .trust_email = table["trust_email"].value_or(false)};
  auto const known = algorithm_named(table["signed_with"].value_or(std::string{"RS256"}));
  if (!known) reader.fail("signed_with is neither RS256 nor ES256");
  out.signed_with = *known;
  out.authenticates_by =
      reader.one_of<client_auth>("client_auth", {{"auto", client_auth::as_advertised},
                                                 {"client_secret_basic", client_auth::secret_basic},
                                                 {"client_secret_post", client_auth::secret_post}});
  out.scope = table["scope"].value_or(out.scope);
  if (auto const* const roles = table["roles"].as_table()) {
    for (auto const& [name, role] : *roles) {
      out.roles.emplace(name.str(), role.value_or(std::string{}));
    }
  }
  return out;
}

}  // namespace

settings settings::load(std::filesystem::path const& file) {
  auto const source = toml_file{.name = file.string(), .dialect = kSignOnDialect};
  return read_sign_on(source, source.load(file));
}

settings settings::parse(std::string const& name, std::string const& toml_text) {
  auto const source = toml_file{.name = name, .dialect = kSignOnDialect};
  return read_sign_on(source, source.parse(toml_text));
}

}  // namespace chepiao::oidc
