#pragma once

#include <optional>
#include <set>

#include "platform/runtime/bell_thread.h"
#include "retail/order_notices/reminder_email.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

class back_office_module;
class notify_module;
class read_model_module;

// Reminders before departure. Thread: "reminders". Each minute it covers the departures that have
// come within `reminder-hours` since the last time, so a booking made later than that gets none.
class reminder_module final : public server_module {
 public:
  reminder_module(module_environment const&,
                  read_model_module&,
                  back_office_module&,
                  identity const&,
                  notify_module&);
  void start() override;
  void stop() override;

 private:
  void send_if_due();
  void send_reminders();
  std::set<order_id> bookings_leaving(timetable const&, reminder_window) const;
  std::optional<outbound::letter> reminder_of(order_id,
                                              catalog_snapshot const&,
                                              reminder_window) const;

  module_environment const& env_;
  read_model_module& read_model_;
  back_office_module& back_office_;
  identity const& accounts_;
  notify_module& notify_;
  instant next_run_{};
  std::set<order_id> reminded_;  // by a run that has not completed
  bell_thread worker_{"reminders"};
};

}  // namespace chepiao::app
