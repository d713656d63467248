#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "platform/render/table.h"

namespace chepiao::sheets {

// Hands out a table's rows one by one, counts them and sums them up.
class tally {
 public:
  tally(table const&, std::size_t rows_max);

  // Null after the last one, and when there is one too many.
  row const* next();
  std::size_t rows() const { return rows_; }
  // Neither too many rows nor a sum that is too large.
  bool is_whole() const { return is_whole_; }

  bool has_sums() const;
  // Below the last row: the sums in their columns, and a word for what they are before them.
  row sums() const;

 private:
  void add(row const&);

  table const& of_;
  std::size_t rows_max_;
  std::size_t rows_ = 0;
  bool is_whole_ = true;
  row now_;
  std::vector<std::int64_t> sums_;
};

}  // namespace chepiao::sheets
