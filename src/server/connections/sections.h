#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/refusal.h"
#include "retail/payment/provider.h"
#include "server/settings/commands.h"

// The sections of the console's go-live settings, and their fields.

namespace chepiao::app::connections {

// Stored as numbers, so only append.
enum class section_id : std::uint8_t {
  site = 1,
  mail,
  stripe,
  alipay,
  wechat_pay,
  sandbox,
  sign_on,
  backups,
  offsite,
  heartbeat,
  sms
};

enum class field_type : std::uint8_t { text, url, lines, flag, choice, number, time };

inline constexpr auto kRequired = 1U;
inline constexpr auto kSecret = 2U;  // never shown again
inline constexpr auto kAdvanced = 4U;
inline constexpr auto kDestination = 8U;   // decides who receives the secrets
inline constexpr auto kFileContent = 16U;  // the settings file names a file in its place
inline constexpr auto kMerchant = 32U;     // identifies the account at a payment provider

struct field {
  std::string_view name;
  field_type type{};
  unsigned traits = 0;
  std::string_view otherwise = {};
  std::vector<std::string_view> choices = {};

  bool is(unsigned trait) const { return (traits & trait) != 0; }
};

struct section {
  section_id id{};
  std::string_view name;
  std::vector<field> fields;

  std::optional<payment::brand> brand() const { return payment::brand_named(name); }
  bool needs_site() const { return brand() || id == section_id::sign_on; }
};

std::span<section const> all_sections();
section const& section_of(section_id);

// The flag that takes precedence over a section; empty if none does.
std::string_view overriding_flag(section_id, serve_arguments const&);

using field_values = std::map<std::string, std::string, std::less<>>;
using stored_sections = std::map<section_id, field_values>;

std::string value_of(field_values const&, std::string_view name);  // empty if it is not set

// A refusal with its cause, which holds no secret.
struct rejection {
  // NOLINTNEXTLINE(google-explicit-constructor): TRY passes plain refusals on
  rejection(refusal refused, std::string cause = {})
      : why{std::move(refused)}, reason{std::move(cause)} {}

  refusal why;
  std::string reason;
};
template <typename Value>
using checked = std::expected<Value, rejection>;

// The stored values with the changes and defaults applied. Refusals: connection_invalid;
// secret_required if a stored secret would go to another destination.
checked<field_values> merge(section const&,
                            field_values const& stored,
                            field_values const& changes);

// Whether a field with this trait differs.
bool differs_in(unsigned trait, section const&, field_values const&, field_values const&);

// A service's message, bounded, and without the section's secrets.
std::string without_secrets(std::string message, section const&, field_values const&);

}  // namespace chepiao::app::connections
