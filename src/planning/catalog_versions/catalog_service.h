#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"
#include "catalog/import/sold_departures.h"
#include "planning/catalog_versions/catalog_problem.h"
#include "planning/catalog_versions/import_risks.h"
#include "planning/catalog_versions/product_warnings.h"
#include "planning/catalog_versions/unsellable.h"
#include "planning/catalog_versions/version_info.h"
#include "platform/base/result.h"
#include "sales/command/catalog_impact.h"

namespace chepiao {

class clock;
class live_catalog;
class pipeline;
class version_store;
struct catalog_overrides;
struct catalog_start;

struct version_request {
  catalog_bundle content;
  catalog_version parent{};  // the version that `content` was made from
  version_origin origin{};
  conflict_policy on_conflict{};
  std::optional<import_guard> guard{};  // of an import
};

// The result of an activation or its dry run.
struct activation_outcome {
  std::optional<version_info> version;    // set if and only if it was activated
  std::vector<catalog_problem> problems;  // if there are any, the impact was not computed
  catalog_impact impact;
  std::vector<std::string> overridden;  // as catalog_service::overridden()

  std::vector<import_risk> risks{};
  unsellable_list unsellable{};
  conflict_policy on_conflict{};
  std::vector<product_warning> warnings{};  // only if it was not activated

  // Whether nothing speaks against the activation.
  bool is_acceptable() const;
  // Why an activation has no `version`: catalog_invalid, catalog_conflict or import_unsafe.
  refusal_id refusal() const;
};

// What can be said of a request before sales are looked at: all but the impact and its risk.
activation_outcome review_of(version_request const&,
                             catalog_bundle const& in_force,
                             instant now,
                             int days_on_sale);

// Stores, checks and activates the catalog versions of a running server. Thread-safe. Methods
// marked "slow" block for up to seconds: call them inside run(), or on another thread that may
// wait, and never on one of HTTP or of the pipeline.
class catalog_service {
 public:
  struct parts {
    version_store& store;
    catalog_overrides const& overrides;
    pipeline& sales;
    live_catalog& live;
    clock& time;
    // Runs each change of the store, for a caller that must keep others away from its files.
    std::function<void(std::function<void()> const&)> around_change;
  };
  // `live` and the pipeline hold the version that the plan sells from.
  catalog_service(parts, catalog_start);
  ~catalog_service();

  // Once the pipeline runs: writes what the plan has left to do to the journal. Returns when that
  // is done, or when the disk is full; then it is done as soon as there is room.
  void start();

  // Queues work for the service's low-priority thread. False, and the work is destroyed, when the
  // queue is full or the service has stopped.
  bool run(std::move_only_function<void()>);
  // Waits for the work in progress; queued work never runs. Call it before the pipeline stops.
  void stop();

  // Number 0 before the first version: an empty network, which is not stored.
  stored_version in_force() const;
  // The kept versions, newest first.
  std::vector<version_info> list() const;
  // The parts and settings for which the server's flags and files take precedence in this run:
  // "quotas", "sale_times", "settings.hold-seconds" ...
  std::vector<std::string> overridden() const;

  // The open departures, for import_request::sold.
  sold_departures sold() const;

  // Slow. Refusals: unknown_version, version_damaged.
  result<stored_version> load(catalog_version) const;

  // Slow. What keeps the bundle from following the version in force; empty when nothing does. It
  // parses every text, and checks that no id and no after-sale rule set in force was dropped.
  std::vector<catalog_problem> check(catalog_bundle const&) const;

  // Slow. check(), and then the impact of activating it now. Changes nothing. Refusals: those of
  // pipeline::preview.
  result<activation_outcome> preview(catalog_bundle const&,
                                     std::optional<import_guard> const& = {}) const;

  // Slow; one at a time. When the outcome has a version, that is durable and readers use it.
  // Otherwise nothing has changed. Refusals: catalog_outdated when `parent` is not in force,
  // invalid_field ("comment"), storage_full, overloaded, stopping.
  result<activation_outcome> activate(version_request);

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
