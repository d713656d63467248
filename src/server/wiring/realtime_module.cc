#include "server/wiring/realtime_module.h"

#include "server/settings/realtime_options.h"

namespace chepiao::app {

realtime_module::realtime_module(module_environment const& env,
                                 pipeline& sales,
                                 draft_service& drafts,
                                 outbound::caller& calls,
                                 outbound::caller& public_calls,
                                 service_failures& failures)
    : poller_{poller_options_of(env.config.arguments.realtime),
              {env.catalog, drafts.versions(), sales, calls, alerts, failures, env.time}},
      fetcher_{fetcher_options_of(env.config.arguments.realtime),
               {drafts, calls, public_calls, failures, env.time}} {}

}  // namespace chepiao::app
