#include "platform/render/tally.h"

#include <algorithm>
#include <string>
#include <utility>

#include "platform/base/check.h"

namespace chepiao::sheets {

tally::tally(table const& of, std::size_t rows_max)
    : of_{of}, rows_max_{rows_max}, sums_(of.columns.size()) {
  CHECK(!of.columns.empty());
  CHECK(
      std::ranges::all_of(of.columns, [](column const& c) { return c.decimals <= kDecimalsMax; }));
}

row const* tally::next() {
  now_.clear();
  if (!is_whole_ || !of_.next(now_)) {
    return nullptr;
  }
  CHECK(now_.size() == of_.columns.size());
  if (rows_ == rows_max_) {
    is_whole_ = false;
    return nullptr;
  }
  ++rows_;
  add(now_);
  return is_whole_ ? &now_ : nullptr;
}

void tally::add(row const& one) {
  for (auto i = std::size_t{0}; i < one.size(); ++i) {
    auto const* const number = std::get_if<std::int64_t>(&one[i]);
    if (of_.columns[i].is_summed && number != nullptr) {
      is_whole_ = is_whole_ && !__builtin_add_overflow(sums_[i], *number, &sums_[i]);
    }
  }
}

bool tally::has_sums() const {
  return std::ranges::any_of(of_.columns, &column::is_summed);
}

row tally::sums() const {
  auto out = row(of_.columns.size());
  for (auto i = std::size_t{0}; i < out.size(); ++i) {
    if (of_.columns[i].is_summed) {
      out[i] = sums_[i];
    }
  }
  if (!of_.columns.front().is_summed) {
    out.front() = std::string{of_.speaks == language::zh ? "合计" : "Total"};
  }
  return out;
}

}  // namespace chepiao::sheets
