#pragma once

#include <string>
#include <string_view>

namespace chepiao {

// The account to which a seller's invoices are paid. Any part may be empty.
struct bank_account {
  std::string iban = {};  // or the account number, in a country without IBANs
  std::string bic = {};
  std::string bank = {};  // its name
  friend bool operator==(bank_account const&, bank_account const&) = default;
};

// An IBAN or a BIC in its electronic form: in upper case and without spaces.
std::string compact_bank_code(std::string_view typed);

// These take the electronic form.
bool is_iban(std::string_view);            // ISO 13616, with the right check digits
bool is_account_number(std::string_view);  // 4 to 34 digits and hyphens
bool is_bic(std::string_view);             // ISO 9362

// "DE89 3704 0044 0532 0130 00". Other account numbers stay as they are.
std::string printed_account(std::string_view);

}  // namespace chepiao
