#pragma once

#include "back_office/counter/counter_services.h"
#include "back_office/records/back_office_db.h"
#include "back_office/shop/shop_store.h"
#include "back_office/shop/wording_store.h"
#include "platform/runtime/worker_pool.h"
#include "server/wiring/reporting_stores.h"
#include "server/wiring/sales_modules.h"
#include "server/wiring/server_module.h"

namespace chepiao {
class identity;
}

namespace chepiao::app {

// The stores behind the operator console. Threads: the reporting stores', and three pools.
class back_office_module final : public server_module {
 public:
  back_office_module(module_environment const&, journal::log&, pipeline&, identity const&);
  void start() override;
  void stop() override;

  back_office_db records;
  shop_store shop{records};
  wording_store wording{records};
  accounting::books_basis const basis;  // as it was at the start
  reporting_stores reporting;
  cipher const note_cipher;
  counter_services counter;
  // For searches and lists, where a person waits.
  api::worker_pool lookups{{.threads = 2, .queue_max = 128, .name = "console"}};
  // For reports and exports, which must not take a core from sales.
  api::worker_pool reports{{.threads = 1, .queue_max = 32, .name = "reports", .niceness = 15}};

 private:
  pipeline& sales_;
};

}  // namespace chepiao::app
