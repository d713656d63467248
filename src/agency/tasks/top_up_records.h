#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/told.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"

namespace chepiao::bureau {

class reading_room;
class writer;

inline constexpr auto kTopUpPayableFor = std::chrono::minutes{15};
inline constexpr auto kPayableTopUpsMax = std::size_t{10};  // of one user
// A top-up stays open after its time to pay until the provider confirms that it is closed.
inline constexpr auto kOpenTopUpsOfUserMax = std::size_t{50};
inline constexpr auto kOpenTopUpsMax = std::size_t{20'000};

agency::fine_units fine_units_of(minor_units, currency);
// Nothing for a fraction of a minor unit.
std::optional<minor_units> minor_units_of(agency::fine_units, currency);

enum class top_up_state : std::uint8_t { open, paid, closed };  // stored

// An online payment into a user's balance.
struct top_up {
  payment_id id;
  account_id user{};
  std::string method{};  // "alipay"
  minor_units amount{};
  currency money{};
  top_up_state state = top_up_state::open;
  instant created_at{};
  std::optional<instant> paid_at{};
  std::string reference{};  // the provider's transaction number
};

// A dispute of a top-up, or a refund of it at the provider.
struct top_up_reversal {
  std::optional<payment_id> payment;  // if the provider names it; else by the next two
  std::string method;
  std::string payment_reference;
  std::string reference;  // the provider's id of the dispute or refund
  minor_units amount{};
  currency money{};
  bool is_completed = false;  // the payer has the money
  bool is_cancelled = false;  // the operator has it; with neither, it is not decided
};

// The stored top-ups. A top-up is credited by a journal event whose request id is made from the
// payment's id, so repeating any step after a crash credits it once. Thread-safe; methods that
// return a value read the disk.
class top_up_records {
 public:
  top_up_records(writer& w, reading_room& room) : writer_{w}, room_{room} {}

  // Stores it durably as open, and gives the stored top-up of that id, which may be an earlier one.
  // Gives nothing if too many are open.
  void begin(top_up, told<std::optional<top_up>>);
  // Credits it, also if it was closed: the provider has the money. Refusals: unknown_payment,
  // payment_mismatch.
  void credit(payment_id, minor_units paid, std::string reference, told<void>);
  // Records that nothing was paid. Refusal: unknown_payment.
  void close(payment_id, told<void>);
  // Debits a completed reversal once, even below the credit limit, and credits it again if it is
  // cancelled. Refusals: unknown_payment, payment_mismatch.
  void reverse(top_up_reversal, told<void>);

  std::optional<top_up> find(payment_id) const;
  // Newest first; of one user or of all.
  std::vector<top_up> open(std::optional<account_id> = std::nullopt) const;
  std::vector<top_up> paid(std::string_view method, instant from, instant until) const;

 private:
  writer& writer_;
  reading_room& room_;
};

}  // namespace chepiao::bureau
