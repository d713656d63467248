#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>

#include "catalog/routing/change_rules.h"
#include "sales/command/sale_limits.h"

// The table of selling settings: it validates selling.toml, defines the flags, and describes the
// settings in the API. Their defaults are those of sale_limits and change_rules.

namespace chepiao {

struct setting_text {
  std::string_view en;
  std::string_view zh;
};

struct setting_choice {
  std::string_view value;
  setting_text title;
};

// Where a setting takes effect. The number of a choice is its index.
struct setting_field {
  int (*read)(sale_limits const&, change_rules const&);
  void (*write)(sale_limits&, change_rules&, int);
};

// The flag of `chepiao serve` that overrides a setting, and its place in --help.
enum class flag_section : std::uint8_t { none, limits, connections };
struct setting_flag {
  flag_section section = flag_section::none;
  int position = 0;
  std::string_view help{};
};

struct selling_setting {
  std::string_view name;
  std::string_view group;
  setting_flag flag{};
  setting_field field;
  int min = 0;
  int max = 0;
  std::string_view unit{};  // empty for a count or a choice
  setting_text title;
  setting_text help;
  std::array<setting_choice, 2> choices{};  // in the order of the enum; empty for a number

  bool is_choice() const { return !choices[0].value.empty(); }
};

std::span<selling_setting const> selling_setting_table();

}  // namespace chepiao
