#include "server/offsite/mount_call.h"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include "server/offsite/object_store.h"

namespace chepiao::app::offsite {
namespace {

struct mount_calls {
  std::mutex mutex;
  std::condition_variable_any ended;
  std::multiset<std::filesystem::path> abandoned;
};

enum class call_state : std::uint8_t { running, abandoned, ended };

}  // namespace

void call_on_mount(std::filesystem::path const& folder,
                   std::move_only_function<void()> work,
                   milliseconds timeout,
                   std::stop_token const& stop) {
  // Shared, because a thread may outlive the statics.
  static auto const calls = std::make_shared<mount_calls>();
  auto const deadline = std::chrono::steady_clock::now() + timeout;
  auto lock = std::unique_lock{calls->mutex};
  auto const wait_for = [&](auto const& condition) {
    return calls->ended.wait_until(lock, stop, deadline, condition);
  };
  if (wait_for([&] { return !calls->abandoned.contains(folder); })) {
    auto const state = std::make_shared<call_state>(call_state::running);
    std::thread{[all = calls, state, folder, work = std::move(work)]() mutable {
      work();
      auto const held = std::lock_guard{all->mutex};
      if (std::exchange(*state, call_state::ended) == call_state::abandoned) {
        all->abandoned.erase(all->abandoned.find(folder));
      }
      all->ended.notify_all();
    }}.detach();
    if (wait_for([&] { return *state == call_state::ended; })) return;
    *state = call_state::abandoned;
    calls->abandoned.insert(folder);
  }
  throw store_unavailable{folder.string() + " does not answer. Check its mount"};
}

}  // namespace chepiao::app::offsite
