#pragma once

#include <stop_token>

#include "back_office/compensation/delay_review.h"
#include "platform/runtime/bell_thread.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

class agency_module;
class back_office_module;
class notify_module;
class read_model_module;

// Compensation for delays. Thread: "compensation", which reviews recent departures every minute.
class compensation_module final : public server_module {
 public:
  compensation_module(module_environment const&,
                      pipeline&,
                      read_model_module&,
                      back_office_module&,
                      identity const&,
                      notify_module&,
                      agency_module const&);
  void start() override;
  void stop() override;

  compensation::compensation_records records;
  compensation::claim_service claims;
  compensation::delay_review review;

 private:
  void review_if_due();

  module_environment const& env_;
  instant next_review_{};
  std::stop_source stopping_;
  bell_thread worker_{"compensation"};
};

}  // namespace chepiao::app
