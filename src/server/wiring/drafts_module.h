#pragma once

#include "planning/catalog_drafts/draft_service.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The drafts of the catalog. Their files are backed up with the plain files. Threads: the
// service's.
class drafts_module final : public server_module {
 public:
  drafts_module(module_environment const&, catalog_service&);
  void start() override { service.start(with_timer_); }
  void stop() override { service.stop(); }

  draft_service service;

 private:
  bool const with_timer_;
};

}  // namespace chepiao::app
