#pragma once

#include <string_view>
#include <vector>

#include "identity/accounts/contact_rows.h"
#include "identity/accounts/email_address.h"

namespace chepiao {

// The first few accounts with an email address as somebody typed it, the verified ones first.
inline std::vector<contact_row> contacts_with_address(contact_rows& contacts,
                                                      key_ring const& keys,
                                                      std::string_view typed) {
  // Addresses from release 0.1.0 and from identity providers are stored as they were given.
  auto found = contacts.with_email(email_key(keys, typed));
  auto const normal = normal_email(typed);
  return found.empty() && normal ? contacts.with_email(email_key(keys, *normal)) : found;
}

}  // namespace chepiao
