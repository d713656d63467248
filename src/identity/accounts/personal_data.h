#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "identity/accounts/identity.h"
#include "identity/accounts/means.h"
#include "identity/accounts/recent_travellers.h"
#include "identity/accounts/session_book.h"
#include "platform/base/expiry.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao {

// All that identity keeps of one person, readable.
struct personal_record {
  std::string username;
  std::string email;
  std::optional<std::string> phone;  // E.164
  instant created_at{};
  std::vector<traveller> travellers;
};

// What people may ask about what is kept of them. All calls from any thread; those that return a
// value read the database and throw corrupt_bytes, sql::error; callbacks as those of identity.
class personal_data {
 public:
  personal_data(identity_means const& with, recent_travellers& recent, session_book& sessions)
      : with_{with}, recent_{recent}, sessions_{sessions} {}

  // Nothing for an account that is not there.
  std::optional<personal_record> of(account_id) const;
  // Whom the account may choose, each person once: all whom it named or bought for and did not take
  // off its list. Reads the oldest `limit` rows.
  std::vector<std::pair<passenger_id, traveller>> travellers_of(
      account_id, std::size_t limit = std::numeric_limits<std::size_t>::max()) const;
  // What to do if the list has that document with another name or type.
  enum class if_saved : std::uint8_t { refuse, replace };
  // Puts somebody on it whom identity::validate() accepts; the id. Refusals: too_many_passengers,
  // traveller_exists.
  void name_traveller(account_id,
                      traveller,
                      if_saved,
                      std::move_only_function<void(result<passenger_id>)>);
  static constexpr auto kNamedMax = std::size_t{100};  // for whom nobody has bought yet
  // Takes the person off it; orders keep the name. Refusal: not_found.
  void take_off(account_id, passenger_id, std::move_only_function<void(result<void>)>);
  // Whole, for who may see it; nothing when erased or never stored.
  std::optional<traveller> traveller_of(passenger_id) const;

  std::optional<std::string> phone_of(account_id) const;
  // An empty text takes it away. Refusals: invalid_field (phone), as identity's other writes;
  // phone_signs_in if it would replace the number that signs in, or remove the only way in.
  void set_phone(account_id, std::string_view typed, std::move_only_function<void(result<void>)>);

  // The account, its travellers, phone and sessions: also from what the database file had of them.
  // Its tokens open nothing once the callback runs. Invoices stay, without the account. Refusals:
  // not_allowed (field "role") for who has one: a colleague takes it away first.
  void erase(account_id, std::move_only_function<void(result<void>)>);

  // Deletes travellers that were stored before the cutoff, unless `is_in_use` says so or somebody
  // has bought for them lately, also during this call. Blocks. Refusals: as identity's writes.
  result<expiry_result> delete_unused_travellers(
      expiry_request const&, std::function<bool(account_id, passenger_id)> const& is_in_use);

 private:
  identity_means const with_;
  recent_travellers& recent_;
  session_book& sessions_;
};

}  // namespace chepiao
