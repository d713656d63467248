#pragma once

#include "retail/payment/payment_counter.h"
#include "server/connections/sections.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// A follower's view of the go-live settings, for its public settings. It calls no provider.
class followed_connections {
 public:
  // Throws what reading --payments throws.
  explicit followed_connections(module_environment const&);

  // Reads the database, and keeps the last view if that fails. One thread at a time.
  void refresh();

  api::payment_counter payments;

 private:
  struct no_calls final : outbound::caller {
    void send(outbound::call, on_answer done) override {
      done(std::unexpected{outbound::no_answer::not_allowed});
    }
  };

  void list_payments();

  module_environment const& env_;
  no_calls client_;
  connections::stored_sections stored_;
};

}  // namespace chepiao::app
