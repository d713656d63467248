#include "platform/journal/stored_row.h"

#include <algorithm>
#include <utility>

namespace chepiao::journal {
namespace {

digest256 digest_of(std::span<std::byte const> blob, std::uint64_t seq) {
  auto out = digest256{};
  if (blob.size() != out.size()) {
    throw corrupt_journal{seq, "a hash has the wrong size"};
  }
  std::ranges::copy(blob, out.begin());
  return out;
}

// A stored number that does not fit its field is damage, not another number.
template <typename Integer>
Integer narrowed(std::int64_t value, std::uint64_t seq) {
  if (value < 0 || !std::in_range<Integer>(value)) {
    throw corrupt_journal{seq, "a field is out of range"};
  }
  return static_cast<Integer>(value);
}

}  // namespace

row row_of(sql::statement const& query) {
  auto r = row{};
  r.seq = static_cast<std::uint64_t>(query.integer(1));
  r.book = narrowed<std::uint32_t>(query.integer(0), r.seq);
  r.epoch = narrowed<std::uint64_t>(query.integer(2), r.seq);
  r.kind = row_kind{narrowed<std::uint8_t>(query.integer(3), r.seq)};
  r.records = narrowed<std::uint32_t>(query.integer(4), r.seq);
  r.at = instant{milliseconds{query.integer(5)}};
  r.durable_seq = narrowed<std::uint64_t>(query.integer(6), r.seq);
  r.prev = digest_of(query.blob(7), r.seq);
  r.hash = digest_of(query.blob(8), r.seq);
  auto const payload = query.blob(9);
  r.payload.assign(payload.begin(), payload.end());
  return r;
}

}  // namespace chepiao::journal
