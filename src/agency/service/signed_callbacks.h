#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "agency/directory/back_office.h"
#include "agency/signing/callback.h"
#include "agency/signing/signature.h"
#include "agency/tasks/callback_desk.h"

namespace chepiao::api::cloud {

// What the bureau keeps as publication::credential.
struct callback_credential {
  std::uint64_t config = 0;           // the API key's number
  std::optional<signing::tier> by{};  // in which the request was signed; nothing: as the key is

  std::uint64_t number() const;
  static callback_credential of(std::uint64_t number);
};

// Writes what the user's program is told when its task has ended, signed as its own requests are.
class signed_callbacks final : public bureau::callback_signer {
 public:
  explicit signed_callbacks(offices::back_office const& back) : back_{back} {}
  // Refusals: not_found (the API key is gone), those of signing::sign_callback.
  result<outbound::call> sign(bureau::callback_note const&, instant now) override;
  // A callback that is marked as a test and signed like the key's real ones. Same refusals.
  result<outbound::call> sign_test(std::uint64_t key,
                                   std::string_view url,
                                   std::string_view id,
                                   instant now) const;

 private:
  result<outbound::call> sign_body(signing::callback const&,
                                   callback_credential const&,
                                   instant now) const;

  offices::back_office const& back_;
};

}  // namespace chepiao::api::cloud
