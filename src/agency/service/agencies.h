#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "platform/base/clock.h"
#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/http_client/caller.h"
#include "platform/http_client/egress_rules.h"
#include "platform/runtime/live_value.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"

// The agency module as the server's wiring sees it. Its components are in cloud.h, which only this
// library and server/agency include.

namespace chepiao::journal {
class archived_log;
}

namespace chepiao::api {

struct agency_cloud;

struct agency_parts {
  std::filesystem::path data_folder;
  live_catalog const& catalog;
  pipeline& sales;
  projector& projected;
  order_store& orders;
  identity& people;
  clock& time;
  io& files;
  rng& chance;
  logbook& book;
  outbound::caller& way_out;                // to addresses that strangers gave
  outbound::egress_rules callback_rules{};  // those of way_out
  outbound::letter_box* mail = nullptr;     // null: there is no mail server
  live_value<std::string> site{};                       // the web application's address, for links in email
};

// Opens with it what is kept in the data folder: agency.db, host.db and agency/. What it is given
// outlives it.
class agency_service {
 public:
  // Throws what the constructors of back_office, bureau and the host sessions throw.
  explicit agency_service(agency_parts);
  ~agency_service();  // stop()
  agency_service(agency_service const&) = delete;
  agency_service& operator=(agency_service const&) = delete;

  // After the pipeline.
  void start();
  // Before the HTTP server stops, which would otherwise wait for terminals' long polls.
  void end_long_polls();
  // Answers everybody who waits. After the HTTP server, before the pipeline. Idempotent.
  void stop();

  // To be called every minute or so: writes down who was heard of, reminds users of what ends, and
  // credits the refunds of tickets that tasks paid for.
  void write_down();
  // Daily: clears away what nobody needs, accounts that are gone included. Says what it did.
  std::string tidy();
  // A consistent copy while everything goes on; the folder exists and has none. See
  // journal::copy_journal for `earlier`.
  void backup_to(std::filesystem::path const& folder, std::filesystem::path const& earlier = {});
  journal::archived_log& task_journal();
  // Looks at the clock again: for clocks that are moved by hand.
  void clock_moved();

  agency_cloud& rooms() { return *rooms_; }

 private:
  std::unique_ptr<agency_cloud> rooms_;
};

}  // namespace chepiao::api
