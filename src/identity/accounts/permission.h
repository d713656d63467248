#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "platform/base/enum_table.h"

namespace chepiao {

// An operation of the API that not everybody may ask for: its place in permission_table().
enum class permission : std::uint16_t {};
using permission_set = std::bitset<512>;

// The roles that are there from the start.
enum class standard_role : std::uint8_t {
  administrator,  // everything that staff may do, also what later releases bring
  dispatcher,
  clerk,
  gate,
  driver,
  support,
  finance,
  auditor,  // sees everything, changes nothing
  technician,
  customer,  // buys and travels: whoever signs in; an API client only when it was given
};
inline constexpr auto kStandardRoles = kEnumCount<standard_role>;

struct permission_row {
  // Over what somebody must have it.
  enum class reach : std::uint8_t {
    whole,  // the whole operator
    part,   // an agency or an office will do: the endpoint looks at what it is asked about
  };
  std::string_view name;  // the operationId in openapi/chepiao.json; stored, so it stays
  std::string_view text_zh;
  std::string_view text_en;
  std::uint16_t roles = 0;  // bit i: standard_role i
  reach over = reach::whole;
};

// Each operation of the contract that names a way to sign in, once.
std::span<permission_row const> permission_table();
std::optional<permission> permission_named(std::string_view);
// Of an operation that there is; anything else is a bug.
permission permission_of(std::string_view operation);
permission_row const& row_of(permission);
// Those of a role that is there from the start.
permission_set permissions_of(standard_role);

}  // namespace chepiao
