#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/order_reference.h"

// Bills are CSV without quotes, each with blanks of its own around the cells. Private to this room.

namespace chepiao::payment {

template <typename Each>
void for_each_line(std::string_view text, Each each) {
  while (!text.empty()) {
    auto const end = std::min(text.find('\n'), text.size());
    auto line = text.substr(0, end);
    line.remove_suffix(line.ends_with('\r') ? 1 : 0);
    each(line);
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

// Cells without the `padding` at their ends.
inline std::vector<std::string_view> cells_of(std::string_view line, std::string_view padding) {
  auto out = std::vector<std::string_view>{};
  while (true) {
    auto const end = std::min(line.find(','), line.size());
    auto cell = line.substr(0, end);
    cell.remove_prefix(std::min(cell.find_first_not_of(padding), cell.size()));
    cell = cell.substr(0, cell.find_last_not_of(padding) + 1);
    out.push_back(cell);
    if (end == line.size()) {
      return out;
    }
    line.remove_prefix(end + 1);
  }
}

// Stands for a refund that we never asked for, so that nobody takes it for money that came in.
inline constexpr auto kForeign = ~std::uint32_t{0};

// The number in "<payment>-<number>", or kForeign.
inline std::uint32_t payout_number(std::string_view name, payment_id payment) {
  auto const start = to_text(payment) + "-";
  auto number = std::uint32_t{0};
  if (!name.starts_with(start)) {
    return kForeign;
  }
  auto const* const end = name.data() + name.size();
  auto const [stop, failed] = std::from_chars(name.data() + start.size(), end, number);
  return failed == std::errc{} && stop == end && number > 0 ? number : kForeign;
}

// The booking at the end of shop_front::subject(), as it stands there: up to release 0.3.0, it was
// the start of the order's id. A top-up's subject ends with the start of the payment's id.
inline std::string booking_in_subject(std::string_view subject, payment_id payment) {
  auto const last_word = subject.substr(subject.rfind(' ') + 1);
  auto const is_booking =
      parse_order_reference(last_word) && !to_text(payment).starts_with(last_word);
  return is_booking ? std::string{last_word} : std::string{};
}

}  // namespace chepiao::payment
