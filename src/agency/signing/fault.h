#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace chepiao::signing {

// Why a call is not believed. In order: of several the first is told.
enum class fault : std::uint8_t {
  unknown_key,
  disabled_key,
  foreign_username,  // not the key's, or none where there must be one
  weak_tier,         // the key may not be used in it
  foreign_address,
  no_time,
  stale,  // signed too long ago, or in the future
  wrong_signature,
  // The signature is right:
  bad_request_id,
  replayed,       // this nonce was used
  perhaps_used,   // signed before this process remembered nonces: sign it anew in some seconds
  too_many_calls  // more than can be remembered
};

struct fault_row {
  fault why;
  std::string_view name;  // for the log of calls, metrics and the signature debugger
  int log_code;           // for these, too
  int answer_code;        // for the caller: whatever is wrong with key, address, time or signature
                          // has the same one; answer it with the same text, too
  std::string_view text_zh;  // for the signature debugger
  std::string_view text_en;
};

std::span<fault_row const> fault_table();
fault_row const& row_of(fault);

}  // namespace chepiao::signing
