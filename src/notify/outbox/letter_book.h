#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "notify/outbox/carrier.h"
#include "notify/outbox/letter.h"
#include "notify/outbox/letter_bytes.h"
#include "notify/outbox/letter_rows.h"
#include "notify/outbox/mail_address.h"
#include "platform/base/clock.h"
#include "platform/base/result.h"

namespace chepiao::outbound {

// Keeps letters from whoever reads the disk. A value opens only for the row it was sealed for.
struct letter_seal {
  std::function<std::vector<std::byte>(std::string_view plain, std::uint64_t row)> seal;
  std::function<std::string(std::span<std::byte const>, std::uint64_t row)> open;
};

// What is left of it; without an address when it cannot be read: the other letters go on.
letter_trace trace_of(letter_row const&, letter_seal const&);

// What happens to letters, written down. One thread at a time. Throws sqlite::error.
class letter_book {
 public:
  // What it is given outlives it. Throws unusable_database.
  letter_book(std::filesystem::path const& file, letter_seal const&, clock&);

  // Does the work in a durable transaction: all of it or, when this throws, nothing.
  void write(std::function<void()> const& work);

  // Within `work` only.
  void add(letter const&);
  // What became of the letter; nothing when it was dropped meanwhile.
  std::optional<letter_state> note(std::uint64_t id, receipt const&);
  result<void> retry(std::uint64_t id);     // refusal: unknown_message
  result<void> drop(std::uint64_t id);      // likewise
  void forget(std::string const& address);  // drops all that could still be sent there
  void set_position(std::uint64_t seq) { rows_.set_position(seq); }
  void tidy();  // forgets what ended long ago

  // Nothing when it does not wait. Throws corrupt_bytes, too.
  std::optional<mail> mail_of(std::uint64_t id, mail_address const& from);
  std::vector<std::uint64_t> due(std::size_t limit) { return rows_.due(time_.now(), limit); }
  std::optional<instant> next_due() { return rows_.next_after(time_.now()); }
  std::uint64_t waiting() const { return waiting_; }

 private:
  void put(letter_row const&, std::optional<letter_state> before);
  void leave_trace(letter_row&, std::string const& said);
  bool is_to(letter_row const&, std::string const& address) const;

  letter_rows rows_;
  letter_seal const& seal_;
  clock& time_;
  std::uint64_t last_id_;
  std::uint64_t waiting_;
};

}  // namespace chepiao::outbound
