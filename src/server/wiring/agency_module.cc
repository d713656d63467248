#include "server/wiring/agency_module.h"

#include <chrono>

namespace chepiao::app {

agency_module::agency_module(module_environment const& env,
                             pipeline& sales,
                             read_model_module& read_model,
                             accounts_module& accounts,
                             outbound::letter_box* mail,
                             outbound::caller& callback_client)
    : overrides_{env.overrides},
      dependencies_{.data_folder = env.config.folder,
                    .catalog = env.catalog,
                    .sales = sales,
                    .projected = read_model.projection,
                    .orders = *read_model.orders,
                    .people = accounts.service,
                    .time = env.time,
                    .files = env.files,
                    .chance = env.random,
                    .book = accounts.audit_log,
                    .way_out = callback_client,
                    .callback_rules = {.ports = env.config.callback_ports,
                                       .networks = env.config.callback_networks},
                    .mail = mail,
                    .site = env.config.site} {}

void agency_module::start() {
  if (!overrides_.with_agencies) {
    return;
  }
  service_ = std::make_unique<api::agency_service>(dependencies_);
  service_->start();
  if (overrides_.with_timers) {
    runner_.start([this] {
      service_->write_down();
      return milliseconds{std::chrono::minutes{1}};
    });
  }
}

void agency_module::stop() {
  runner_.stop();
  if (service_) {
    service_->stop();
  }
}

}  // namespace chepiao::app
