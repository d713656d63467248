#include "cli/commands/stopped_catalog.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <stdexcept>
#include <utility>
#include <vector>

#include "planning/catalog_drafts/draft_store.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/catalog_start.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/base/check.h"
#include "platform/base/clock.h"
#include "platform/journal/open_journal.h"
#include "sales/engine/engine.h"
#include "sales/offer/rules.h"
#include "sales/pipeline/recovery.h"
#include "server/settings/serve_overrides.h"
#include "server/storage/base_loader.h"
#include "server/storage/catalogue.h"
#include "server/storage/store_check.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

shared_catalog plain_snapshot(stored_version const& version) {
  return build_snapshot(version.content, version.info.number, version.info.digest, {});
}

// The recovered sales, brought forward in memory as the next start would. Nothing is written.
class recovered_sales {
 public:
  recovered_sales(data_folder const& folder, io& files, stored_version const& current)
      : catalog_{plain_snapshot(current)} {
    auto const opened = journal::open_journal(folder.path());
    auto& log = *opened;
    load_base_snapshot(log, folder.path());
    now_ = std::max(system_clock{}.now(), log.end().at);
    recovered_ =
        recover(rules_of(*catalog_), log, snapshot_folder{files, folder.snapshots().string()});
    auto const& state = *recovered_.state;
    journal_ = {.version = state.version_in_force(), .digest = state.digest_in_force()};
    for (auto const& each : state.open_departures()) {
      open_.push_back(each.departure);
    }
    if (journal_.version == catalog_version{}) {
      journal_.undescribed = open_;
    }
  }

  journal_catalog const& journal() const { return journal_; }
  std::vector<departure_id> const& open() const { return open_; }

  result<catalog_impact> preview(shared_catalog selling, catalog_snapshot const& next) {
    auto& state = *recovered_.state;
    state.use_catalog(std::move(selling));
    for (auto due = state.next_due(now_); due && due->at <= now_; due = state.next_due(now_)) {
      fold(std::move(due->body));
    }
    auto const& left = journal_.undescribed;
    for (auto first = left.begin(); first != left.end();) {
      auto const last =
          first + std::min<std::ptrdiff_t>(left.end() - first, describe_departures::kAtOnceMax);
      fold(describe_departures{{first, last}});
      first = last;
    }
    return state.preview(next, now_);
  }

 private:
  void fold(command_body body) {
    auto const decided = recovered_.state->decide({.identity = {}, .body = std::move(body)}, now_);
    if (decided && decided->happened) {
      recovered_.state->apply(*decided->happened);
    }
  }

  shared_catalog catalog_;  // outlives the engine
  instant now_{};
  recovered_state recovered_;
  journal_catalog journal_;
  std::vector<departure_id> open_;
};

class stopped_catalog final : public catalog_target {
 public:
  stopped_catalog(std::filesystem::path const& path, when_missing missing)
      : folder_{path, missing}, store_{files_, path} {
    require_stores(folder_.path());
    current_ = current_version(store_);
    if (exists(folder_.journal())) {
      sales_.emplace(folder_, files_, current_);
    }
  }

  stored_version const& base() const override { return current_; }

  sold_departures sold() const override {
    auto out =
        sold_departures{.departures = {}, .at_assumed_fares = current_.content.prices->assumed};
    if (sales_) {
      // The longest trains run for five days.
      auto const first_day = current_.content.schedule->today(system_clock{}.now()) + -5;
      std::ranges::copy_if(sales_->open(), std::back_inserter(out.departures),
                           [&](departure_id id) { return id.day >= first_day; });
    }
    return out;
  }

  boost::json::object activate(version_request request, bool is_dry_run) override {
    auto const now = system_clock{}.now();
    // The flags of the next start are unknown.
    auto const days_on_sale = build_preview(current_.content, {})->limits.presale_days;
    auto out = review_of(request, current_.content, now, days_on_sale);
    out.overridden = overridden_by_files(folder_.path());
    if (out.problems.empty() && sales_) {
      add_impact(request.content, out);
    }
    if (request.guard) {
      request.guard->add_moved_tickets(out.impact, out.risks);
    }
    if (is_dry_run || !out.is_acceptable()) {
      return outcome_json(out);
    }
    auto const recorded = sales_ ? sales_->journal().version : catalog_version{};
    replace_catalogue(folder_.path(), [&] {
      out.version =
          store_.add(request.content, {.number = catalog_version{std::to_underlying(recorded) + 1},
                                       .parent = current_.info.number,
                                       .created_at = now,
                                       .on_conflict = request.on_conflict,
                                       .origin = std::move(request.origin)});
      store_.prune(recorded != catalog_version{} ? recorded : upgraded_version(store_));
    });
    return outcome_json(out);
  }

  std::string schedule(import_request const& request, draft_schedule const& when) override {
    auto random = system_rng{};
    auto const id = draft_store{files_, folder_.path(), random}.add_import(request, when);
    if (!id) throw std::runtime_error{id.error().cause_en};
    return *id;
  }

 private:
  void add_impact(catalog_bundle const& content, activation_outcome& out) {
    auto const next = build_preview(content, {});
    auto selling = next;  // if the catalog was lost, the start has nothing else
    if (current_.info.number != catalog_version{} && can_start(current_.info, sales_->journal())) {
      selling = plain_snapshot(plan_start(store_, current_, sales_->journal()).selling);
    }
    auto impact = sales_->preview(selling, *next);
    if (impact) {
      out.impact = *std::move(impact);
    } else {
      CHECK(is_currency_refusal(impact.error()));
      out.problems.push_back(currency_problem());
    }
  }

  data_folder folder_;
  system_io files_;
  version_store store_;
  stored_version current_;
  std::optional<recovered_sales> sales_;  // none: no server has run in the folder
};

}  // namespace

std::unique_ptr<catalog_target> open_stopped_catalog(std::filesystem::path const& data_folder,
                                                     when_missing missing) {
  return std::make_unique<stopped_catalog>(data_folder, missing);
}

}  // namespace chepiao::app
