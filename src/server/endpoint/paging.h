#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <type_traits>

#include "server/contract/values.h"

namespace chepiao::api {

// Which rows make a page. Neither is negative.
struct page_bounds {
  contract::integer limit;
  contract::integer offset = 0;
};

template <typename Items>
struct list_page {
  Items items;
  std::optional<contract::text> next;  // the cursor of the next page, if there is one
};

// One page of `rows`, each converted. `rows` is the whole list, or what a store found when it was
// asked for one more than the limit. The cursor is cursor_of(the page's last row), or without that
// function the next offset.
template <typename Rows, typename Convert, typename Cursor = std::nullptr_t>
auto paginate(Rows const& rows,
              page_bounds bounds,
              Convert const& convert,
              Cursor const& cursor_of = {}) {
  auto const first = std::min(rows.size(), bounds.offset.as<std::size_t>());
  auto const size = std::min(rows.size() - first, bounds.limit.as<std::size_t>());
  auto const shown = std::span{rows}.subspan(first, size);
  auto page = list_page{contract::list_of(shown, convert), std::nullopt};
  if (size > 0 && first + size < rows.size()) {
    if constexpr (std::is_null_pointer_v<Cursor>) {
      page.next = std::to_string(first + size);
    } else {
      page.next = std::invoke(cursor_of, shown.back());
    }
  }
  return page;
}

}  // namespace chepiao::api
