#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "platform/journal/journal.h"

namespace chepiao::journal {

// A row that was checked against the chain and decoded. Only a data row has records.
template <typename Record>
struct decoded_row {
  position at;
  bool is_data = false;
  std::size_t bytes = 0;  // of a data row's payload
  std::vector<Record> records{};
};

namespace detail {

// The part of replay() that does not depend on the record type. `prepare` may run on another
// thread; the action that it returns runs on the calling one.
using row_action = std::move_only_function<void()>;
void replay_rows(log&, std::uint64_t after, std::function<row_action(row const&)> const& prepare);

}  // namespace detail

// The replay loop of every journal. Calls `use(decoded_row<Record>&&)` on the calling thread for
// each row after `after`, in order. If there are many, a second thread reads, checks and decodes a
// bounded number ahead, so `use` must not touch the log.
//
// Throws corrupt_journal for a damaged row, or one for which `decode` throws corrupt_bytes, after
// all rows before it were used. Passes on what `use` throws.
template <typename Record, typename Use>
void replay(log& source,
            std::uint64_t after,
            std::vector<Record> (*decode)(std::span<std::byte const>),
            Use const& use) {
  detail::replay_rows(source, after, [&](row const& r) -> detail::row_action {
    auto decoded = decoded_row<Record>{.at = position_of(r), .is_data = r.kind == row_kind::data};
    if (decoded.is_data) {
      decoded.bytes = r.payload.size();
      decoded.records = decode(r.payload);
    }
    return [&use, decoded = std::move(decoded)]() mutable { use(std::move(decoded)); };
  });
}

}  // namespace chepiao::journal
