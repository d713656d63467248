#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "notify/outbox/letter.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {

enum class account_kind : std::uint8_t { registered, guest, api_client };

// An account as staff see it, decrypted.
struct customer {
  account_id id{};
  account_kind kind{};
  std::string username;  // of a guest: "guest:" and the id
  std::string name;      // of the account's first traveller; empty when it has none
  std::string email;     // may be empty
  std::string phone;     // E.164; may be empty
  bool is_email_confirmed = false;
  bool is_staff = false;  // has a role
  outbound::language language{};
  instant created_at{};
  std::optional<instant> disabled_at;
};

std::string_view name_of(account_kind);

// The id in the API and in console addresses: 16 hexadecimal digits, as `account_id` at sign-up.
std::string customer_id_text(account_id);
std::optional<account_id> parse_customer_id(std::string_view);

}  // namespace chepiao
