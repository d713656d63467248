#include "server/wiring/platform_modules.h"

#include "platform/base/lease_deadline.h"

namespace chepiao::app {

void jobs_module::start() {
  board_.emplace(env_.overrides.daily_jobs ? *env_.overrides.daily_jobs : list_jobs_(),
                 env_.config.folder / "jobs", env_.files, env_.time,
                 [&catalog = env_.catalog](instant now, int days) {
                   auto const version = catalog.current();
                   auto const& schedule = version->schedule();
                   return schedule.day_start(schedule.today(now) + days);
                 });
  if (env_.overrides.with_timers) {
    runner_.start([this] {
      if (is_paused() || env_.config.facts.read_only()) {
        return milliseconds{1000};
      }
      return board_->run_next() ? milliseconds{0} : env_.until(board_->next_due());
    });
  }
}

}  // namespace chepiao::app
