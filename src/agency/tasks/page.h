#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace chepiao::bureau {

constexpr auto kPageMax = std::size_t{500};

// Newest first. Pages do not shift when something new comes.
struct page_place {
  std::uint64_t before = 0;  // the cursor of the page before; 0: the newest
  std::size_t limit = 50;    // at most kPageMax
};

template <typename Row>
struct page {
  std::vector<Row> rows{};
  std::uint64_t next = 0;  // cursor; 0: there are no more
};

}  // namespace chepiao::bureau
