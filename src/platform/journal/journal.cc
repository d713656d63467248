#include "platform/journal/journal.h"

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

namespace chepiao::journal {

digest256 hash_of(row const& head, std::span<std::byte const> payload) {
  auto header = byte_writer{};
  header.put_bytes(head.prev);
  header.put(head.book);
  header.put(head.seq);
  header.put(head.epoch);
  header.put(head.kind);
  header.put(head.records);
  header.put(static_cast<std::int64_t>(head.at.time_since_epoch().count()));
  header.put(head.durable_seq);
  header.put(static_cast<std::uint64_t>(payload.size()));
  return sha256{}.update(header.bytes()).update(payload).finish();
}

digest256 hash_of(row const& r) {
  return hash_of(r, r.payload);
}

position position_of(row const& r) {
  return {.seq = r.seq, .epoch = r.epoch, .at = r.at, .hash = r.hash};
}

corrupt_journal::corrupt_journal(std::uint64_t seq, std::string const& why)
    : std::runtime_error{(seq == 0 ? std::string{"journal damaged before its first row: "}
                                   : "journal damaged at row " + std::to_string(seq) + ": ") +
                         why},
      seq_{seq} {}

std::vector<row> log::some_after(std::uint64_t seq, std::size_t bytes) {
  auto out = std::vector<row>{};
  auto size = std::size_t{0};
  read_after(seq, [&](row const& next) {
    if (size < bytes) {
      size += next.payload.size() + sizeof(row);
      out.push_back(next);
    }
  });
  return out;
}

}  // namespace chepiao::journal
