#include "server/offsite/service.h"

#include <chrono>
#include <exception>
#include <memory>
#include <utility>

#include <fmt/format.h>
#include <pthread.h>
#include <spdlog/spdlog.h>

#include "platform/runtime/backoff.h"
#include "server/offsite/copier.h"
#include "server/offsite/folder_store.h"
#include "server/offsite/upkeep.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kCheckInterval = std::chrono::hours{1};
constexpr auto kWriterCheckInterval = seconds{15};
constexpr auto kStoreRetries = backoff_schedule{seconds{1}, seconds{2}, seconds{5}, seconds{10}};
constexpr auto kRunRetries = backoff_schedule::exponential(seconds{1}, 4, std::chrono::minutes{5});

}  // namespace

// Repeats uploads and lists until they succeed or the worker stops, so that an outage does not end
// a run.
class service::patient_store final : public object_store {
 public:
  patient_store(std::unique_ptr<object_store> inner, service& owner, worker& thread)
      : inner_{std::move(inner)}, owner_{owner}, worker_{thread} {}

  void put(std::string const& name, std::string_view bytes) override {
    repeat([&] { inner_->put(name, bytes); });
    auto const lock = std::lock_guard{owner_.mutex_};
    owner_.status_.uploaded_bytes += bytes.size();
  }
  // Only the upkeep reads and deletes, and one bad object must not hold up the uploads.
  std::optional<std::string> get(std::string const& name) override {
    require_running();
    return inner_->get(name);
  }
  void remove(std::string const& name) override {
    require_running();
    inner_->remove(name);
  }
  // A repeat may visit a name twice.
  void list(std::string const& folder, name_visitor const& visit) override {
    repeat([&] { inner_->list(folder, visit); });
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

void service::fail(std::string const& why) {
  update([&](copy_status& now) {
    if (std::exchange(now.error, why) != why) spdlog::error("the off-site copy failed: {}", why);
  });
}

void service::succeed() {
  auto const lock = std::lock_guard{mutex_};
  if (!std::exchange(status_.error, {}).empty()) spdlog::info("the off-site copy works again");
}

void service::set_replaced(bool is_replaced) {
  update([&](copy_status& now) { now.is_replaced = is_replaced; });
  on_replaced_(is_replaced);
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
  is_check_requested_ = true;
}

void service::claim(destination const& to) {
  if (auto const* const folder = std::get_if<std::filesystem::path>(&to.place)) {
    folder_store{*folder}.mark();
  }
  auto const store = open_store(to, client_);
  claim_repository(from_.folder, repository{*store, to.key}.bases());
  store->put(kStoreMarker, "Restore this with `chepiao restore`.\n");
}

void service::use(std::optional<plan> next) {
  end_worker(seconds{0});
  plan_ = std::move(next);
  update([&](copy_status& now) {
    now = {
        .is_on = plan_.has_value(), .on_since = time_.now(), .uploaded_bytes = now.uploaded_bytes};
  });
  set_replaced(plan_ && !read_claim(from_.folder).is_held());
  if (is_started_ && plan_) {
    auto& thread = worker_.emplace();
    thread.done = std::async(std::launch::async, [this, &thread] { work(*plan_, thread); });
  }
}

void service::start() {
  is_started_ = true;
  use(plan_);
}

void service::stop() {
  is_started_ = false;
  end_worker(seconds{5});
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
      copy_one_run(wanted, thread);
    } catch (claim_lost const& e) {
      fail(e.what());
      set_replaced(true);
      return;
    } catch (std::exception const& e) {
      if (thread.sleep.is_over()) {
        spdlog::warn("the off-site copy has ended without the last changes: {}", e.what());
        return;
      }
      fail(e.what());
      failures = status().copied_until == copied_before ? failures + 1 : 0;
      thread.sleep.wait(kRunRetries.delay(failures));
    }
  }
}

void service::copy_one_run(plan const& wanted, worker& thread) {
  // Before the storage is asked, since an outage must not hide why nothing is sold.
  if (auto const claim = read_claim(from_.folder); !claim.is_held()) claim.refuse();
  auto store =
      patient_store{open_store(wanted.to, client_, thread.abort.get_token()), *this, thread};
  auto repo = repository{store, wanted.to.key};
  auto const on_copied = [this](instant until) {
    update([&](copy_status& now) { now.copied_until = until; });
    succeed();
  };
  auto writer = copier{from_, repo, time_, on_copied};
  auto check = repository_check{};
  auto check_at = instant{};
  auto confirmed_at = time_.now();
  do {
    if (writer.is_base_due()) {
      writer.write_base();
      try {
        prune(writer, wanted.days_kept, time_);
      } catch (store_unavailable const& e) {
        if (thread.sleep.is_over()) throw;
        spdlog::warn("old objects stay in the off-site copy until its next base: {}", e.what());
      }
    }
    if (time_.now() >= confirmed_at + kWriterCheckInterval) {
      writer.own_bases();
      confirmed_at = time_.now();
    }
    writer.copy_changes();
    auto const is_requested = is_check_requested_.exchange(false);
    if (is_requested) check.reset();
    if ((is_requested || time_.now() >= check_at) && !thread.sleep.is_over()) {
      auto const faults = check.run(writer, time_.now());
      auto const damage =
          faults.empty() ? "" : fmt::format("{} (bad objects: {})", faults.front(), faults.size());
      if (!damage.empty()) spdlog::error("the off-site copy is repaired, because {}", damage);
      update([&](copy_status& now) { now.damage = damage; });
      check_at = time_.now() + kCheckInterval;
    }
  } while (thread.sleep.wait(copier::kInterval));
  writer.copy_changes();
}

}  // namespace chepiao::app::offsite
