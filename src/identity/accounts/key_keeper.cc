#include "identity/accounts/key_keeper.h"

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <pthread.h>

#include "identity/accounts/decision.h"
#include "identity/accounts/sealed_columns.h"
#include "platform/base/await_result.h"
#include "platform/base/failure.h"
#include "platform/crypto/key_file.h"
#include "platform/db/mount.h"

namespace chepiao {
namespace {

// Of one column in one transaction: buyers wait that long.
constexpr auto kRowsAtOnce = 500;

struct changed_value {
  std::int64_t key = 0;
  std::vector<std::byte> sealed;
};

// Of the rows after `after`: where to go on, or nothing when there are no more.
std::optional<std::int64_t> seal_some(identity_db& db,
                                      cipher const& seals,
                                      sealed_column const& at,
                                      std::int64_t after) {
  auto query = db.connection.prepare(fmt::format(
      "SELECT {0}, {1}, {4} AS cell_key FROM {2} WHERE {0} > ? AND length({1}) > 0 ORDER BY {0}"
      " LIMIT {3}",
      at.key, at.column, at.table, kRowsAtOnce, at.cell_key));
  auto changed = std::vector<changed_value>{};
  auto last = std::optional<std::int64_t>{};
  query.bind(1, after);
  while (query.step()) {
    last = query.integer(0);
    auto const place = cell{at.cell, static_cast<std::uint64_t>(query.integer(2))};
    if (auto sealed = seals.renewed(query.blob(1), place)) {
      changed.push_back({.key = *last, .sealed = *std::move(sealed)});
    }
  }
  query.reset();
  auto update = db.connection.prepare(
      fmt::format("UPDATE {} SET {} = ? WHERE {} = ?", at.table, at.column, at.key));
  for (auto const& c : changed) {
    update.bind_blob(1, c.sealed).bind(2, c.key).run();
  }
  return last;
}

}  // namespace

key_keeper::key_keeper(std::filesystem::path key_file,
                       io& files,
                       cipher& seals,
                       identity_means const& with)
    : file_{std::move(key_file)},
      files_{files},
      seals_{seals},
      with_{with},
      is_stale_{with.keys.is_stale} {
  if (is_stale_) {
    begin();
  }
}

key_keeper::~key_keeper() {
  stop();
}

void key_keeper::stop() {
  auto worker = std::jthread{};
  {
    auto const guard = std::lock_guard{mutex_};
    worker = std::move(worker_);
  }
  worker.request_stop();
}

void key_keeper::while_still(std::function<void()> const& copy) const {
  auto const guard = std::lock_guard{mutex_};
  copy();
}

// Each step leaves files that open. A death between them leaves an old key beside the new one,
// which the next exchange removes. In a cluster the operator has added the new key to every node's
// key file, which the server never writes.
void key_keeper::exchange() {
  auto const alone = std::lock_guard{exchanging_};
  stop();  // before the mutex: the thread may wait for it
  auto const guard = std::lock_guard{mutex_};
  auto keys = read_data_keys(files_, file_);
  auto all = read_generations(files_, file_);
  auto const owns_key_file = !postgres::find_mount(file_.parent_path());
  auto next = all.front();
  if (owns_key_file) {
    ++next.number;
    with_.random.fill(next.key);
    all.insert(all.begin(), next);
    write_generations(files_, file_, all);
  }
  keys.ciphers.emplace(keys.ciphers.begin());
  with_.random.fill(keys.ciphers.front());
  keys.is_stale = true;
  write_data_keys(files_, with_.random, file_, keys, next);
  if (owns_key_file) {
    write_generations(files_, file_, {next});
  }
  seals_.exchange(ciphers_of(keys));
  is_stale_ = true;
  was_rotated_ = true;
  begin();
}

void key_keeper::begin() {
  worker_ = std::jthread{[this](std::stop_token const& stop) {
    try {
      seal_anew(stop);
    } catch (std::exception const& e) {
      // Both keys open everything; the next start goes on.
      report_failure("encrypting with the new key", e);
    }
  }};
  ::pthread_setname_np(worker_.native_handle(), "keys");
}

void key_keeper::seal_anew(std::stop_token const& stop) {
  for (auto const& column : kSealedColumns) {
    auto at = std::optional{std::numeric_limits<std::int64_t>::min()};
    while (at) {
      auto const next = await_result<std::optional<std::int64_t>>([&](auto done) {
        decide<std::optional<std::int64_t>>(
            with_.writes,
            [&](identity_db& db) -> result<std::optional<std::int64_t>> {
              return seal_some(db, seals_, column, *at);
            },
            std::move(done));
      });
      if (stop.stop_requested() || !next) {
        return;  // the next start goes on
      }
      at = *next;
    }
  }
  finish();
}

void key_keeper::finish() {
  auto const guard = std::lock_guard{mutex_};
  auto keys = read_data_keys(files_, file_);
  keys.is_stale = false;
  // Not the newest: other nodes of a cluster may not have that one yet.
  auto const all = read_generations(files_, file_);
  auto const in_use =
      std::ranges::find(all, generation_in_use(files_, file_), &key_generation::number);
  if (in_use == all.end()) {  // the file was replaced just now; the next start goes on
    return;
  }
  write_data_keys(files_, with_.random, file_, keys, *in_use);
  is_stale_ = false;
}

}  // namespace chepiao
