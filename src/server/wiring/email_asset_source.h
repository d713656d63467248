#pragma once

#include <cstdint>
#include <vector>

#include "back_office/shop/shop_store.h"
#include "identity/accounts/identity.h"
#include "notify/outbox/letter_text.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "sales/offer/earlier_tax.h"
#include "server/wiring/sales_modules.h"

namespace chepiao::app {

// The server's outbound::email_assets: the shop's appearance, and a booking's files as they are at
// the time of sending.
class email_asset_source {
 public:
  email_asset_source(module_environment const&,
                     std::uint64_t journal_end,
                     read_model_module&,
                     identity const&,
                     shop_store const&,
                     earlier_tax const&);

  outbound::email_brand brand() const;
  std::vector<outbound::mail_attachment> files(outbound::letter const&) const;

 private:
  module_environment const& env_;
  std::uint64_t journal_end_;  // at the start
  read_model_module& read_model_;
  identity const& accounts_;
  shop_store const& shop_;
  earlier_tax const& earlier_rates_;
  ticket_seal ticket_signer_;
  rail_seal rail_signer_;
};

}  // namespace chepiao::app
