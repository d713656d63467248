#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>

#include "identity/oidc/signing_key.h"

namespace chepiao::oidc {

// Where the client secret goes in a token request (OpenID Connect Core 1.0, section 9).
enum class client_auth : std::uint8_t { as_advertised, secret_basic, secret_post };

// An OpenID provider that people may sign in with, and who we are for it.
struct settings {
  std::string title_zh;  // on the button
  std::string title_en;
  std::string issuer;  // "https://id.example.com", exactly as its tokens say
  std::string client_id;
  std::string client_secret;                 // empty: it knows us by PKCE alone
  std::string redirect_uri;                  // https://OUR-HOST/sign-in/provider
  algorithm signed_with = algorithm::rs256;  // of its tokens; another one is refused
  std::string scope = "openid profile email";
  bool may_sign_up = false;  // who comes for the first time gets an account
  // The claim that lists what somebody is there, and the role that each of these gives here. A role
  // is given for half a day with each sign-in.
  std::string role_claim;
  std::map<std::string, std::string> roles;
  bool trust_email = false;  // an address counts as verified unless the token says otherwise
  client_auth authenticates_by = client_auth::as_advertised;

  // docs/operations/accounts-and-access.md describes the file. Throws std::runtime_error with the
  // line that is wrong.
  static settings load(std::filesystem::path const&);
  static settings parse(std::string const& name, std::string const& toml_text);
};

}  // namespace chepiao::oidc
