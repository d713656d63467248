#include "platform/db/spare_connections.h"

#include <condition_variable>
#include <mutex>
#include <utility>

#include <spdlog/spdlog.h>

#include "platform/db/postgres.h"

namespace chepiao::postgres {
namespace {

constexpr auto kSpareOpeners = 4;

struct spare_pool {
  std::mutex mutex;
  std::condition_variable changed;
  std::string url;
  int unstarted = 0;
  int opening = 0;
  std::vector<connection_handle> open;
};

spare_pool& spares() {
  static auto pool = spare_pool{};
  return pool;
}

void open_spares(std::string const& url) {
  auto& pool = spares();
  auto lock = std::unique_lock{pool.mutex};
  while (pool.unstarted > 0) {
    --pool.unstarted;
    ++pool.opening;
    lock.unlock();
    auto handle = connection_handle{};
    try {
      handle = open_handle(url, connect_options{}.timeout);
    } catch (connection_lost const& e) {
      spdlog::warn("a connection was not opened ahead: {}", e.what());
    }
    lock.lock();
    --pool.opening;
    if (handle) {
      pool.open.push_back(std::move(handle));
    } else {
      pool.unstarted = 0;
    }
    pool.changed.notify_all();
  }
}

}  // namespace

spare_connections::spare_connections(std::string const& url, int count) {
  auto const guard = std::lock_guard{spares().mutex};
  spares().url = url;
  spares().unstarted = count;
  for (auto i = 0; i < kSpareOpeners; ++i) {
    openers_.emplace_back(open_spares, url);
  }
}

spare_connections::~spare_connections() {
  auto& pool = spares();
  auto lock = std::unique_lock{pool.mutex};
  pool.url.clear();
  pool.unstarted = 0;
  pool.changed.notify_all();
  lock.unlock();
  openers_.clear();
  lock.lock();
  pool.open.clear();
}

connection_handle take_or_open_handle(std::string const& url, milliseconds timeout) {
  auto& pool = spares();
  auto lock = std::unique_lock{pool.mutex};
  pool.changed.wait_for(lock, timeout, [&] {
    return pool.url != url || !pool.open.empty() || pool.unstarted + pool.opening == 0;
  });
  if (pool.url != url || pool.open.empty()) {
    lock.unlock();
    return open_handle(url, timeout);
  }
  auto handle = std::move(pool.open.back());
  pool.open.pop_back();
  return handle;
}

}  // namespace chepiao::postgres
