#pragma once

#include <filesystem>
#include <memory>

#include "agency/service/agencies.h"
#include "platform/runtime/bell_thread.h"
#include "server/wiring/identity_modules.h"
#include "server/wiring/sales_modules.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The agencies. Threads: "agencies" for upkeep, the task service's writer and the handlers' pools.
class agency_module final : public server_module {
 public:
  agency_module(module_environment const&,
                pipeline&,
                read_model_module&,
                accounts_module&,
                outbound::letter_box* mail,
                outbound::caller& callback_client);
  void start() override;
  void stop() override;
  // Joins the remaining threads and closes the files. After the pipeline has stopped, because its
  // last replies may still come here.
  void close() { service_.reset(); }

  // Both are null before start(), and in a test without agencies.
  api::agency_service* service() const { return service_.get(); }
  api::agency_cloud* state() const { return service_ ? &service_->rooms() : nullptr; }

 private:
  server_overrides const& overrides_;
  api::agency_parts dependencies_;
  std::unique_ptr<api::agency_service> service_;
  bell_thread runner_{"agencies"};
};

}  // namespace chepiao::app
