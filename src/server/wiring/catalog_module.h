#pragma once

#include "planning/catalog_versions/catalog_overrides.h"
#include "planning/catalog_versions/catalog_service.h"
#include "planning/catalog_versions/version_store.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The catalog versions. The constructor makes the pipeline and the readers sell from the version
// that the journal names; start() activates what was stored while the server was stopped. Its files
// are backed up with the plain files. Thread: the service's.
class catalog_module final : public server_module {
 public:
  // The order store must be open.
  catalog_module(module_environment const&, pipeline&);
  void start() override { service.start(); }
  void stop() override { service.stop(); }

 private:
  catalog_start prepare_start(module_environment const&, pipeline&) const;

  catalog_overrides const overrides_;
  version_store store_;

 public:
  catalog_service service;
};

}  // namespace chepiao::app
