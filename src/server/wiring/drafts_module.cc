#include "server/wiring/drafts_module.h"

#include "server/storage/catalogue.h"

namespace chepiao::app {

drafts_module::drafts_module(module_environment const& env, catalog_service& versions)
    : service{{.versions = versions,
               .files = env.files,
               .time = env.time,
               .random = env.random,
               .data_folder = env.config.folder,
               .scratch = env.config.folder / kScratchFolder}},
      with_timer_{env.overrides.with_timers} {}

}  // namespace chepiao::app
