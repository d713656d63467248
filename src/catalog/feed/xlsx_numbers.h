#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

// Numeric cells of a workbook as text. A date or time is a number with a format that says so.

namespace chepiao {

struct number_format {
  enum class kind : std::uint8_t { plain, percent, date_or_time };

  kind shows = kind::plain;
  std::size_t digits = 0;  // of a whole number padded with zeros, as by "000"
  bool cents = false;      // a whole number is shown with two decimals, as by "0.00"
  bool is_money = false;   // it is shown with a currency, and so in the major unit
};

number_format builtin_number_format(int id);
number_format custom_number_format(std::string_view code);

// "12.5", "007", "50%", "2026-12-28", "2026-12-28 08:05:00" or "26:40:00". Numbers keep the 15
// digits that a spreadsheet computes with, whatever the format shows. "553.00" keeps its decimals,
// which tell an amount in yuan from one in fen.
std::string number_cell_text(std::string_view stored, number_format, bool dates_from_1904);

}  // namespace chepiao
