#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "back_office/counter/cash_shifts.h"

namespace chepiao {

// A later statement of the cash that was in a closed shift's drawer. The shift keeps its own count.
struct count_correction {
  std::int64_t id = 0;
  std::int64_t shift = 0;
  account_id staff{};
  instant at{};
  currency money{};
  minor_units was{};  // at closing, or by the correction before
  minor_units counted{};
  std::string reason;
};

// The corrections in back_office.db. Any thread; every call blocks and may throw sql::error.
class count_corrections {
 public:
  static constexpr auto kPerShiftMax = std::size_t{20};

  count_corrections(back_office_db& db, cipher const& reasons) : db_{db}, reasons_{reasons} {}

  // Once for each key; fills in what follows from the shift. Refusals: shift_not_closed,
  // count_unchanged, too_many_corrections, idempotency_key_reused.
  result<count_correction> add(cash_shift const&, count_correction, std::string_view key);

  // Latest first. `before` is the last id of the page before.
  std::vector<count_correction> list(std::optional<std::int64_t> shift,
                                     std::optional<std::int64_t> before,
                                     std::size_t limit) const;
  // From `from` and before `before`, oldest first.
  std::vector<count_correction> between(instant from, instant before) const;

 private:
  std::vector<count_correction> read(sql::statement&) const;

  back_office_db& db_;
  cipher const& reasons_;
};

}  // namespace chepiao
