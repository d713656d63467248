#include "planning/catalog_versions/catalog_service.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <exception>
#include <future>
#include <iterator>
#include <mutex>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <spdlog/spdlog.h>

#include "planning/catalog_versions/catalog_overrides.h"
#include "planning/catalog_versions/catalog_start.h"
#include "planning/catalog_versions/refusals.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "planning/catalog_versions/succession.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/base/presale.h"
#include "platform/runtime/interruptible_sleep.h"
#include "platform/runtime/worker_pool.h"
#include "platform/text/utf8.h"
#include "sales/command/refusals.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao {
namespace {

constexpr auto kFullDiskPoll = milliseconds{100};

// A result that a callback of the pipeline delivers to a waiting thread.
template <typename T>
struct pending_result {
  std::future<result<T>> future;

  auto callback() {
    auto promise = std::promise<result<T>>{};
    future = promise.get_future();
    return [promise = std::move(promise)](result<T> value) mutable {
      promise.set_value(std::move(value));
    };
  }
};

// Any other refusal stays one.
result<activation_outcome> as_problem(activation_outcome out, refusal const& why) {
  if (!is_currency_refusal(why)) {
    return std::unexpected{why};
  }
  out.problems.push_back(currency_problem());
  return out;
}

}  // namespace

bool activation_outcome::is_acceptable() const {
  return problems.empty() && are_accepted(risks) &&
         (impact.conflicts == 0 || on_conflict != conflict_policy::refuse);
}

refusal_id activation_outcome::refusal() const {
  if (!problems.empty()) {
    return refusal_code::catalog_invalid;
  }
  return are_accepted(risks) || (impact.conflicts > 0 && on_conflict == conflict_policy::refuse)
             ? refusal_code::catalog_conflict
             : refusal_code::import_unsafe;
}

activation_outcome review_of(version_request const& request,
                             catalog_bundle const& in_force,
                             instant now,
                             int days_on_sale) {
  auto out = activation_outcome{.version = {},
                                .problems = succession_problems(in_force, request.content, now),
                                .impact = {},
                                .overridden = {},
                                .on_conflict = request.on_conflict};
  if (out.problems.empty()) {
    out.unsellable = unsellable_in(request.content, now);
    if (request.guard) {
      out.risks = request.guard->compare(in_force, request.content, now, days_on_sale);
    }
  }
  return out;
}

struct catalog_service::impl : catalog_service::parts {
  impl(parts given, catalog_start plan)
      : parts{std::move(given)},
        journal_version{plan.journal.version},
        undescribed{std::move(plan.journal.undescribed)},
        pending{std::move(plan.pending)},
        in_force{std::move(plan.selling)},
        kept{store.list()} {}

  // A decided command waits for room on a full disk, which must not keep the server from stopping.
  template <typename T>
  result<T> wait_for(pending_result<T>& answer) const {
    while (answer.future.wait_for(kFullDiskPoll) != std::future_status::ready) {
      if (pause.is_over() && sales.figures().storage_full) {
        return refuse(refusal_code::stopping);
      }
    }
    return answer.future.get();
  }

  stored_version current() const {
    auto const lock = std::scoped_lock{state_mutex};
    return in_force;
  }

  shared_catalog snapshot_of(stored_version const& version) const {
    return build_snapshot(version.content, version.info.number, version.info.digest, overrides);
  }

  activation_outcome review(version_request const& request) const {
    auto out =
        review_of(request, current().content, time.now(), live.current()->limits.presale_days);
    out.overridden = overrides.names();
    return out;
  }

  sold_departures sold() const;
  result<activation_outcome> with_impact(version_request const&, activation_outcome) const;
  result<activation_result> put_in_force(stored_version const&,
                                         shared_catalog const&,
                                         seconds ticket_shift_max = seconds::max());
  result<activation_result> store_and_activate(stored_version&, seconds ticket_shift_max);
  void discard_after(catalog_version);
  void tidy_store();
  result<void> describe_old_departures();
  result<void> record_selling_version();
  result<void> activate_pending();
  result<void> catch_up();

  interruptible_sleep pause;  // over once the service stops
  std::atomic<bool> has_caught_up = false;

  std::mutex activation_mutex;  // for the store's changes and the three members below
  catalog_version journal_version;
  std::vector<departure_id> undescribed;
  std::optional<stored_version> pending;

  mutable std::mutex state_mutex;
  stored_version in_force;
  std::vector<version_info> kept;

  api::worker_pool thread{{.threads = 1, .queue_max = 32, .name = "catalog", .niceness = 19}};
};

result<activation_result> catalog_service::impl::put_in_force(stored_version const& version,
                                                              shared_catalog const& snapshot,
                                                              seconds ticket_shift_max) {
  // Shared, so that the replaced version is freed here and not on the deciding thread.
  auto const switch_over = std::make_shared<live_catalog::switch_over>(
      snapshot == live.current() ? live_catalog::switch_over{[] {}} : live.prepare(snapshot));
  auto answer = pending_result<activation_result>{};
  sales.activate(
      {.next = snapshot,
       .parent = journal_version,
       .on_conflict = version.info.on_conflict,
       .ticket_shift_max = ticket_shift_max},
      [switch_over] { (*switch_over)(); }, answer.callback());
  auto outcome = TRY(wait_for(answer));
  *switch_over = nullptr;
  if (outcome.is_active) {
    journal_version = version.info.number;
    auto replaced = version;
    auto const lock = std::scoped_lock{state_mutex};
    std::swap(in_force, replaced);
    spdlog::info("catalog version {} is in force; it affects {} departures with passengers",
                 std::to_underlying(journal_version), outcome.impact.departures);
  }
  return outcome;
}

void catalog_service::impl::discard_after(catalog_version number) {
  try {
    store.revert_to(number);
  } catch (std::system_error const& e) {
    spdlog::error(
        "a refused catalog version is still stored, and the next start tries it again: {}",
        e.what());
  }
}

void catalog_service::impl::tidy_store() {
  try {
    store.prune(journal_version);
    auto now_kept = store.list();
    auto const lock = std::scoped_lock{state_mutex};
    kept = std::move(now_kept);
  } catch (std::system_error const& e) {
    spdlog::warn("old catalog versions were not removed: {}", e.what());
  }
}

result<activation_result> catalog_service::impl::store_and_activate(stored_version& version,
                                                                    seconds ticket_shift_max) {
  auto const before = store.current();
  auto outcome = result<activation_result>{};
  try {
    version.info = store.add(version.content, version.info);
    outcome = put_in_force(version, snapshot_of(version), ticket_shift_max);
  } catch (...) {  // only before the command is submitted
    discard_after(before);
    throw;
  }
  // A stop can come between the decision and its answer, so then the version must stay.
  if (outcome ? !outcome->is_active
              : outcome.error().code != refusal_code::stopping && !pause.is_over()) {
    discard_after(before);
  }
  tidy_store();
  return outcome;
}

result<void> catalog_service::impl::describe_old_departures() {
  while (!undescribed.empty()) {
    auto const count = std::min(undescribed.size(), describe_departures::kAtOnceMax);
    auto const first = undescribed.end() - static_cast<std::ptrdiff_t>(count);
    auto answer = pending_result<void>{};
    sales.submit_operation(describe_departures{{first, undescribed.end()}}, answer.callback());
    TRY(wait_for(answer));
    undescribed.erase(first, undescribed.end());
  }
  return {};
}

result<void> catalog_service::impl::record_selling_version() {
  auto const selling = current();
  if (selling.info.number == journal_version) {
    return {};
  }
  if (auto const outcome = TRY(put_in_force(selling, live.current())); !outcome.is_active) {
    spdlog::error(
        "catalog version {} lacks services, stops or seats of {} departures with passengers; "
        "import a timetable that has them, or use --on-conflict",
        std::to_underlying(selling.info.number), outcome.impact.conflicts);
  }
  return {};
}

result<void> catalog_service::impl::activate_pending() {
  if (!pending) {
    return {};
  }
  auto const outcome = put_in_force(*pending, snapshot_of(*pending));
  if (!outcome && !is_currency_refusal(outcome.error())) {
    return std::unexpected{outcome.error()};
  }
  auto const number = std::exchange(pending, std::nullopt)->info.number;
  around_change([&] {
    if (!outcome || !outcome->is_active) {
      auto const selling = current().info.number;
      spdlog::error("catalog version {} was refused and removed, and version {} stays in force: {}",
                    std::to_underlying(number), std::to_underlying(selling),
                    outcome ? std::string{row_of(refusal_code::catalog_conflict).text_en}
                            : currency_problem().message);
      discard_after(selling);
    }
    tidy_store();
  });
  return {};
}

result<void> catalog_service::impl::catch_up() {
  auto const lock = std::scoped_lock{activation_mutex};
  TRY(describe_old_departures());
  TRY(record_selling_version());
  return activate_pending();
}

catalog_service::catalog_service(parts given, catalog_start plan)
    : impl_{std::make_unique<impl>(std::move(given), std::move(plan))} {}

catalog_service::~catalog_service() {
  stop();
}

void catalog_service::start() {
  auto task = std::packaged_task<void()>{[&self = *impl_] {
    for (auto done = self.catch_up(); !done; done = self.catch_up()) {
      auto const code = done.error().code;
      if (code != refusal_code::storage_full && code != refusal_code::overloaded) {
        throw std::runtime_error{"the catalog version could not be activated: " +
                                 std::string{row_of(code).text_en}};
      }
      if (!self.pause.wait(kFullDiskPoll)) {
        return;
      }
    }
    self.has_caught_up = true;
  }};
  auto done = task.get_future();
  run(std::move(task));
  while (done.wait_for(kFullDiskPoll) != std::future_status::ready) {
    if (impl_->sales.figures().storage_full) {
      spdlog::warn("the disk is full: the catalog version is activated when there is room");
      return;
    }
  }
  done.get();
}

bool catalog_service::run(std::move_only_function<void()> work) {
  return impl_->thread.run(urgency::money, std::move(work));
}

void catalog_service::stop() {
  impl_->pause.stop();
  impl_->thread.stop();
}

stored_version catalog_service::in_force() const {
  return impl_->current();
}

std::vector<version_info> catalog_service::list() const {
  auto const lock = std::scoped_lock{impl_->state_mutex};
  auto const& newest = impl_->in_force.info;
  auto out = std::vector<version_info>{};
  if (newest.number != catalog_version{}) {
    out.push_back(newest);
  }
  std::ranges::copy_if(impl_->kept, std::back_inserter(out),
                       [&](version_info const& each) { return each.number < newest.number; });
  return out;
}

std::vector<std::string> catalog_service::overridden() const {
  return impl_->overrides.names();
}

sold_departures catalog_service::sold() const {
  return impl_->sold();
}

sold_departures catalog_service::impl::sold() const {
  // The longest trains run for five days.
  auto const catalog = live.current();
  auto const today = catalog->schedule().today(time.now());
  auto out = sold_departures{.departures = {}, .at_assumed_fares = catalog->prices().assumed};
  for (auto ahead = -5; ahead <= kPresaleDaysMax; ++ahead) {
    std::ranges::copy(sales.seats().published_on(today + ahead),
                      std::back_inserter(out.departures));
  }
  std::ranges::sort(out.departures);
  return out;
}

result<stored_version> catalog_service::load(catalog_version number) const {
  auto newest = in_force();
  if (number == catalog_version{} || number > newest.info.number) {
    return refuse(refusal_code::unknown_version);
  }
  if (number == newest.info.number) {
    return newest;
  }
  try {
    if (auto found = impl_->store.load(number)) {
      return *std::move(found);
    }
    return refuse(refusal_code::unknown_version);
  } catch (corrupt_bytes const& e) {
    spdlog::error("catalog version {} cannot be read: {}", std::to_underlying(number), e.what());
    return refuse(refusal_code::version_damaged);
  }
}

std::vector<catalog_problem> catalog_service::check(catalog_bundle const& content) const {
  return succession_problems(in_force().content, content, impl_->time.now());
}

result<activation_outcome> catalog_service::impl::with_impact(version_request const& request,
                                                              activation_outcome out) const {
  if (!out.problems.empty()) {
    return out;
  }
  auto const snapshot = build_preview(request.content, overrides);
  auto answer = pending_result<catalog_impact>{};
  sales.preview(snapshot, answer.callback());
  auto impact = wait_for(answer);
  if (!impact) {
    return as_problem(std::move(out), impact.error());
  }
  out.impact = *std::move(impact);
  out.warnings = product_warnings(*live.current(), *snapshot, sales.seats(), sold().departures);
  if (request.guard) {
    request.guard->add_moved_tickets(out.impact, out.risks);
  }
  return out;
}

result<activation_outcome> catalog_service::preview(
    catalog_bundle const& content, std::optional<import_guard> const& guard) const {
  auto const request = version_request{.content = content, .guard = guard};
  return impl_->with_impact(request, impl_->review(request));
}

result<activation_outcome> catalog_service::activate(version_request request) {
  if (request.origin.comment.size() > version_origin::kCommentBytesMax ||
      !is_utf8(request.origin.comment)) {
    return refuse(refusal_code::invalid_field, "comment");
  }
  if (impl_->pause.is_over()) {
    return refuse(refusal_code::stopping);
  }
  if (!impl_->has_caught_up || impl_->sales.figures().storage_full) {
    return refuse(refusal_code::storage_full);
  }
  auto const lock = std::scoped_lock{impl_->activation_mutex};
  if (request.parent != in_force().info.number) {
    return refuse(refusal_code::catalog_outdated);
  }
  auto out = impl_->review(request);
  if (!out.is_acceptable()) {
    return impl_->with_impact(request, std::move(out));
  }
  auto const shift_max = request.guard ? request.guard->ticket_shift_max() : seconds::max();
  auto next = stored_version{.info = {.parent = request.parent,
                                      .created_at = impl_->time.now(),
                                      .on_conflict = request.on_conflict,
                                      .origin = std::move(request.origin)},
                             .content = std::move(request.content)};
  auto outcome = result<activation_result>{};
  try {
    impl_->around_change([&] { outcome = impl_->store_and_activate(next, shift_max); });
  } catch (std::system_error const& e) {
    if (cause_of(e) != failure_cause::storage_full) {
      throw;
    }
    return refuse(report_failure("storing a catalog version", e));
  }
  if (!outcome) {
    return as_problem(std::move(out), outcome.error());
  }
  out.impact = std::move(outcome->impact);
  if (request.guard) {
    request.guard->add_moved_tickets(out.impact, out.risks);
  }
  if (outcome->is_active) {
    out.version = std::move(next.info);
  }
  return out;
}

}  // namespace chepiao
