#include "server/offsite/service.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <memory>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <pthread.h>
#include <spdlog/spdlog.h>

#include "platform/base/failure.h"
#include "platform/runtime/backoff.h"
#include "platform/text/byte_view.h"
#include "server/offsite/copier.h"
#include "server/offsite/folder_store.h"
#include "server/offsite/upkeep.h"
#include "server/storage/restore_record.h"
#include "server/storage/same_disk.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kCheckInterval = std::chrono::hours{1};
// Lists cost money, and some services cap them. An idle server is checked before it uploads a sale.
constexpr auto kBusyClaimInterval = seconds{15};
constexpr auto kIdleClaimInterval = std::chrono::minutes{2};
constexpr auto kHeartbeatInterval = std::chrono::minutes{1};
// By then a server that was taken over has noticed it.
constexpr auto kOverlapMax = 2 * kBusyClaimInterval;
constexpr auto kHandoverPoll = seconds{5};
constexpr auto kFirstAnswerTimeout = seconds{3};
constexpr auto kLastUploadTimeout = seconds{5};
constexpr auto kStoreRetries = backoff_schedule{seconds{1}, seconds{2}, seconds{5}, seconds{10}};
constexpr auto kRunRetries = backoff_schedule::exponential(seconds{1}, 4, std::chrono::minutes{5});

bool is_here(unshared_sale const& sale) {
  return sale.is_here;
}

// As `chepiao restore` takes it.
std::string place_text(destination const& to) {
  auto const* const bucket = std::get_if<s3_address>(&to.place);
  return bucket != nullptr ? fmt::format("s3://{}/{} --endpoint {}", bucket->bucket, bucket->prefix,
                                         bucket->endpoint)
                           : std::get<std::filesystem::path>(to.place).string();
}

}  // namespace

// Repeats uploads until they succeed or the worker stops, so that an outage does not end a run.
class service::patient_store final : public object_store {
 public:
  patient_store(std::unique_ptr<object_store> inner, service& owner, worker& thread)
      : inner_{std::move(inner)}, owner_{owner}, worker_{thread} {}

  void put(std::string const& name, std::string_view bytes) override {
    repeat([&] { inner_->put(name, bytes); });
    auto const lock = std::lock_guard{owner_.mutex_};
    owner_.status_.uploaded_bytes += bytes.size();
  }
  // A bad object, or a service that refuses these, must not hold up the uploads.
  std::optional<std::string> get(std::string const& name) override {
    require_running();
    return inner_->get(name);
  }
  void remove(std::string const& name) override {
    require_running();
    inner_->remove(name);
  }
  void list(std::string const& folder, name_visitor const& visit) override {
    require_running();
    inner_->list(folder, visit);
  }
  std::vector<std::string> names_after(std::string const& folder,
                                       std::string const& name) override {
    require_running();
    return inner_->names_after(folder, name);
  }
  std::optional<std::string> purge(name_filter const& is_expired) override {
    return inner_->purge(is_expired);
  }

 private:
  void require_running() const {
    if (worker_.abort.stop_requested()) throw store_unavailable{"the upload was stopped"};
  }

  void repeat(std::function<void()> const& call) {
    for (auto retry = std::size_t{0};; ++retry) {
      require_running();
      try {
        call();
        if (retry > 0) owner_.succeed();
        return;
      } catch (store_unavailable const& e) {
        if (worker_.sleep.is_over()) throw;
        owner_.fail(e.what());
        worker_.sleep.wait(kStoreRetries.delay(retry));
      }
    }
  }

  std::unique_ptr<object_store> const inner_;
  service& owner_;
  worker& worker_;
};

service::service(source& from,
                 outbound::caller& client,
                 clock const& time,
                 std::function<void(bool)> on_replaced)
    : from_{from}, client_{client}, time_{time}, on_replaced_{std::move(on_replaced)} {}

service::~service() {
  end_worker(seconds{0});
}

void service::update(auto const& change) {
  auto const lock = std::lock_guard{mutex_};
  change(status_);
}

copy_status service::status() const {
  auto const lock = std::lock_guard{mutex_};
  return status_;
}

bool service::has_missing_sales() const {
  auto const lock = std::lock_guard{mutex_};
  return !status_.missing.empty();
}

void service::dismiss_missing_sales() {
  update([&](copy_status& now) {
    write_missing_sales(from_.folder, {});
    now.missing.clear();
  });
}

void service::fail(std::string const& why) {
  update([&](copy_status& now) {
    if (std::exchange(now.error, why) != why) spdlog::error("the off-site copy failed: {}", why);
  });
}

void service::succeed() {
  auto const lock = std::lock_guard{mutex_};
  if (!std::exchange(status_.error, {}).empty()) spdlog::info("the off-site copy works again");
}

void service::set_standby(std::optional<standby_reason> why) {
  update([&](copy_status& now) { now.standby = why; });
  on_replaced_(why.has_value());
}

void service::test(destination const& to) {
  auto const store = open_store(to, client_);
  // Marking it would let the running copy write to a mount point without its disk.
  if (auto const* const folder = std::get_if<std::filesystem::path>(&to.place);
      folder != nullptr && !folder_store{*folder}.probe()) {
    return;
  }
  auto repo = repository{*store, to.key};
  read_claim(from_.folder).require_installation(repo.bases());
  auto const name = fmt::format("tests/{}", system_rng{}.next_u64());
  repo.write(name, {});
  repo.read(name);
  store->remove(name);
  auto const kept = store->purge([&](std::string const& each) { return each == name; });
  update([&](copy_status& now) { now.kept_versions = kept.value_or(""); });
  is_check_requested_ = true;
}

void service::claim(destination const& to) {
  if (auto const* const folder = std::get_if<std::filesystem::path>(&to.place)) {
    folder_store{*folder}.mark();
  }
  auto const store = open_store(to, client_);
  if (status().standby) return;
  auto const repo = repository{*store, to.key};
  auto const bases = repo.bases();
  auto const claim = read_claim(from_.folder);
  claim.require_installation(bases);
  if (claim.is != writer_claim::status::taken) {
    // The running copier may upload meanwhile, so its position is read after the list.
    auto const last = repo.last_change();
    auto const position = read_claim(from_.folder).position;
    if (claim.is_overtaken_in(bases) ||
        (position && text_after(last) > text_after(position->last))) {
      throw storage_error{
          "offsite_newer",
          "this place has later data than this server. Restore it, or choose another",
          "该位置有比本服务器更新的数据；请用它恢复，或另选位置"};
    }
    if (claim.standby()) offsite::take_over(from_.folder);  // it sells already, without a copy
  }
  store->put(kStoreMarker, "Restore this with `chepiao restore`.\n");
}

void service::use(std::optional<plan> next) {
  auto const is_leaving =
      worker_ && !status().standby && (!next || place_text(next->to) != place_text(plan_->to));
  if (is_leaving) {
    worker_->next_place = next ? place_text(next->to) : "";
    worker_->is_leaving = true;
  }
  end_worker(is_leaving ? kLastUploadTimeout : seconds{0});
  plan_ = std::move(next);
  auto const* const folder = plan_ ? std::get_if<std::filesystem::path>(&plan_->to.place) : nullptr;
  auto const is_on_data_disk = folder != nullptr && is_on_same_disk(*folder, from_.folder);
  update([&](copy_status& now) {
    now = {.is_on = plan_.has_value(),
           .on_since = time_.now(),
           .is_on_data_disk = is_on_data_disk,
           .uploaded_bytes = now.uploaded_bytes,
           .missing = read_missing_sales(from_.folder),
           .kept_versions = now.kept_versions};
  });
  set_standby(plan_ ? read_claim(from_.folder).standby() : standby_without_copy());
  if (is_started_ && plan_) {
    worker_ = std::make_unique<worker>();
    auto& thread = *worker_;
    thread.done = std::async(std::launch::async, [this, &thread] { work(*plan_, thread); });
  }
}

// The copy of a shop that is only being set up or tested does no harm, and becomes an original.
std::optional<standby_reason> service::standby_without_copy() const {
  if (!from_.has_revenue) return std::nullopt;
  if (read_claim(from_.folder).is_copy && from_.has_revenue()) {
    spdlog::error(
        "this data folder is a copy, and its original may be selling. To sell here, "
        "take over under Go live, or with `chepiao take-over`");
    return standby_reason::copied;
  }
  try {
    mark_as_original(from_.folder);
  } catch (std::system_error const& e) {
    report_failure("marking the data folder as the original", e);
  }
  return std::nullopt;
}

void service::take_over() {
  if (!status().standby) return;
  end_worker(seconds{0});
  auto const now = status();
  auto const is_only_moved = now.unshared.has_writer_stopped && !now.unshared.other_server_at;
  if (now.standby == standby_reason::behind ||
      (now.standby == standby_reason::copied && !is_only_moved)) {
    record_as_restored();
  }
  plan_ ? offsite::take_over(from_.folder) : mark_as_original(from_.folder);
  spdlog::warn("this server takes over, and sells");
  use(plan_);
}

// As after a restore, invoice numbers must jump, and the providers can be asked what is missing.
void service::record_as_restored() const {
  auto& log = *from_.journals.at("journal.db");
  auto const position = plan_ ? read_claim(from_.folder).position : std::nullopt;
  auto const shared = position ? log.find(position->shared_row) : std::nullopt;
  auto const until = std::min(shared.value_or(log.end()).at, time_.now());
  write_restore_record(from_.folder, {.restored_to = until, .restored_at = time_.now()});
}

void service::start() {
  is_started_ = true;
  use(plan_);
  if (worker_) worker_->first_answer.wait(kFirstAnswerTimeout);
}

void service::stop() {
  is_started_ = false;
  if (worker_) worker_->is_server_stopping = true;
  end_worker(kLastUploadTimeout);
}

void service::end_worker(seconds patience) {
  if (!worker_) return;
  worker_->sleep.stop();
  worker_->done.wait_for(patience);
  worker_->abort.request_stop();
  worker_->done.wait();
  worker_.reset();
}

void service::work(plan const& wanted, worker& thread) {
  ::pthread_setname_np(::pthread_self(), "offsite");
  for (auto failures = std::size_t{0}; !thread.sleep.is_over();) {
    auto const copied_before = status().copied_until;
    try {
      status().standby ? stand_by(wanted, thread) : copy_one_run(wanted, thread);
    } catch (claim_lost const& e) {
      set_standby(standby_reason::behind);
      fail(e.what());
    } catch (std::exception const& e) {
      if (thread.sleep.is_over()) {
        spdlog::warn("the off-site copy has ended without the last changes: {}", e.what());
        return;
      }
      if (status().standby) {
        report_failure("comparing this server with its off-site copy", e);
      } else {
        fail(e.what());
      }
      thread.first_answer.stop();
      failures = status().copied_until == copied_before ? failures + 1 : 0;
      auto const is_outage = dynamic_cast<store_unavailable const*>(&e) != nullptr;
      thread.sleep.wait(is_outage ? kStoreRetries.delay(failures) : kRunRetries.delay(failures));
    }
  }
}

// Returns when the writer has handed over, or the worker stops.
void service::stand_by(plan const& wanted, worker& thread) {
  auto const claim = read_claim(from_.folder);
  auto const is_waiting = claim.standby() == standby_reason::restored;
  auto const say_why = [&] {
    try {
      claim.refuse();
    } catch (claim_lost const& e) {
      fail(e.what());
    }
  };
  // An outage must not hide why nothing is sold. But a hand-over that is expected is no error.
  if (!is_waiting || !claim.position.value_or(copy_position{}).last.is_last) say_why();
  auto const store = open_store(wanted.to, client_, thread.abort.get_token());
  auto const repo = repository{*store, wanted.to.key};
  auto& log = *from_.journals.at("journal.db");
  auto search = divergence_search{repo, log, claim.position};
  for (auto polls = 0;; ++polls) {
    auto found = search.update();
    // Any other folder has sold nothing itself, though its original may not have uploaded all yet.
    if (claim.standby() != standby_reason::behind) std::erase_if(found.sales, is_here);
    if (found.sales.size() != status().unshared.sales.size()) {
      spdlog::warn("this server and the off-site copy differ in these sales:\n{}", describe(found));
    }
    update([&](copy_status& now) { now.unshared = found; });
    if (is_waiting && found.has_writer_stopped && !found.has_other_data) {
      offsite::take_over(from_.folder);
      spdlog::info("the old server has stopped, so this one takes the off-site copy over");
      update([&](copy_status& now) {
        now.error.clear();
        now.unshared = {};
        now.on_since = time_.now();
      });
      return set_standby(std::nullopt);
    }
    say_why();
    thread.first_answer.stop();
    // Somebody is likely to be watching for the first ten minutes.
    if (!thread.sleep.wait(polls < 120 ? milliseconds{kHandoverPoll} : kIdleClaimInterval)) return;
  }
}

// What this server has sold since it took over is no loss.
void service::report_abandoned(repository const& repo, writer_claim const& claim) {
  auto& log = *from_.journals.at("journal.db");
  auto found = divergence_search{repo, log, claim.position}.update();
  auto const known = status().missing;
  std::erase_if(found.sales, [&](unshared_sale const& each) {
    return each.is_here || std::ranges::count(known, each) > 0;
  });
  if (found.sales.empty()) return;
  auto const text = fmt::format(
      "\nTaken over at {}. The off-site copy had these sales, which this server lacks:\n{}"
      "`chepiao check-restore` lists the payments, also those that never reached the copy.\n",
      to_rfc3339_utc(time_.now()), describe(found));
  spdlog::warn("{}", text);
  append_to_restore_report(from_.folder, text);
  update([&](copy_status& now) {
    now.missing.insert(now.missing.end(), found.sales.begin(), found.sales.end());
    write_missing_sales(from_.folder, now.missing);
  });
}

void service::copy_one_run(plan const& wanted, worker& thread) {
  auto store =
      patient_store{open_store(wanted.to, client_, thread.abort.get_token()), *this, thread};
  auto repo = repository{store, wanted.to.key};
  auto const first_claim = read_claim(from_.folder);
  auto is_taking_over = first_claim.is == writer_claim::status::taken;
  if (is_taking_over) {
    first_claim.require_installation(repo.bases());
    report_abandoned(repo, first_claim);
  }
  auto const on_copied = [this](instant until) {
    update([&](copy_status& now) { now.copied_until = until; });
    succeed();
  };
  auto writer = copier{from_, repo, time_, on_copied};
  thread.first_answer.stop();
  // An upkeep that the storage refuses waits for its next turn, and the uploads go on.
  auto const attempt = [&](char const* doing, auto const& work) {
    try {
      work();
    } catch (store_unavailable const& e) {
      if (thread.sleep.is_over()) throw;
      report_failure(doing, e);
    }
  };
  auto const has_elapsed = [this](milliseconds period, instant since) {
    return std::chrono::abs(time_.now() - since) >= period;
  };
  auto check = repository_check{};
  auto checked_at = instant{};
  auto const began = time_.now();
  auto confirmed_at = began;
  do {
    if (is_taking_over && has_elapsed(kOverlapMax, began)) {
      attempt("reading the old server's last sales", [&] {
        report_abandoned(repo, first_claim);
        is_taking_over = false;
      });
    }
    if (writer.is_base_due()) {
      writer.write_base();
      attempt("deleting old objects of the off-site copy", [&] {
        if (auto const kept = prune(writer, wanted.days_kept, time_)) {
          update([&](copy_status& now) { now.kept_versions = *kept; });
        }
      });
    }
    if (has_elapsed(writer.has_new_sales() ? milliseconds{kBusyClaimInterval} : kIdleClaimInterval,
                    confirmed_at)) {
      confirmed_at = time_.now();
      attempt("looking for another writer of the off-site copy", [&] { writer.confirm_claim(); });
    }
    has_elapsed(kHeartbeatInterval, writer.last_upload_at()) ? writer.write_heartbeat()
                                                             : writer.copy_changes();
    auto const is_requested = is_check_requested_.exchange(false);
    if (is_requested) check.reset();
    if ((is_requested || has_elapsed(kCheckInterval, checked_at)) && !thread.sleep.is_over()) {
      checked_at = time_.now();
      attempt("checking the off-site copy", [&] {
        auto const faults = check.run(writer, time_.now());
        auto const damage =
            faults.empty() ? ""
                           : fmt::format("{} (bad objects: {})", faults.front(), faults.size());
        if (!damage.empty()) spdlog::error("the off-site copy is repaired, because {}", damage);
        update([&](copy_status& now) { now.damage = damage; });
      });
    }
  } while (thread.sleep.wait(copier::kInterval));
  thread.is_server_stopping ? writer.finish() : writer.copy_changes();
  if (!thread.is_leaving) return;
  repo.write(kSuccessor, bytes_of(thread.next_place));
  store.put(kAbandoned, to_text(repo.last_change()));
}

}  // namespace chepiao::app::offsite
