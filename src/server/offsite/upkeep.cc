#include "server/offsite/upkeep.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include <spdlog/spdlog.h>

namespace chepiao::app::offsite {
namespace {

// What remains waits for the next base.
constexpr auto kDeletionsMax = std::size_t{100'000};

struct kept_objects {
  void add_chunks_of(repository const& in, std::string const& name) {
    try {
      auto const ids = decode(in.read(name)).chunks();
      chunks.insert(ids.begin(), ids.end());
    } catch (bad_object const& e) {
      spdlog::warn("off-site copy: {}, so some earlier moments cannot be restored", e.what());
      is_complete = false;
    }
  }

  std::map<run_id, std::uint64_t> changes_after;
  std::set<digest256> chunks;
  bool is_complete = true;  // else any chunk may still be needed
};

// Long lists take many calls.
void list_while_copying(copier& writer,
                        std::string const& folder,
                        object_store::name_visitor const& visit) {
  writer.to.store.list(folder, [&](std::string const& name) {
    visit(name);
    writer.copy_changes_if_due();
  });
}

// An object that fails while the store answers is as good as lost.
std::size_t read_back(copier const& writer, std::string const& name) {
  for (auto is_repeat = false;; is_repeat = true) {
    try {
      return writer.to.read(name).size();
    } catch (store_unavailable const& e) {
      if (is_repeat) throw bad_object{name, std::string{"unreadable: "} + e.what()};
      writer.own_bases();
    }
  }
}

}  // namespace

std::optional<std::string> prune(copier& writer, int days, clock const& time) {
  auto const began = time.now();
  auto& repo = writer.to;
  auto const bases = writer.own_bases();
  // A list that lacks the base just written may lack anything.
  if (bases.empty() || bases.back().run != writer.run()) return std::nullopt;
  if (writer.lacks_segments()) {
    spdlog::warn("the off-site copy keeps all its days, because the archive is incomplete");
    return std::nullopt;
  }
  auto kept = kept_objects{};
  auto expired = std::vector<std::string>{};
  auto oldest_kept = began - std::chrono::days{days};
  auto days_seen = std::set<std::chrono::sys_days>{};
  for (auto const& base : bases | std::views::reverse) {
    days_seen.insert(std::chrono::floor<std::chrono::days>(base.at));
    if (std::cmp_greater(days_seen.size(), days + 1)) {
      expired.push_back(to_text(base));
      continue;
    }
    oldest_kept = std::min(oldest_kept, base.at);
    kept.changes_after[base.run] = base.after;
    kept.add_chunks_of(repo, to_text(base));
    writer.copy_changes_if_due();
  }
  // A later run without a base is that of a server which is taking over.
  auto const is_old_change = [&](change_name const& change) {
    auto const run = kept.changes_after.find(change.run);
    return change.run <= writer.run() &&
           (run == kept.changes_after.end() || change.number <= run->second);
  };
  auto with_files = std::vector<std::string>{};
  list_while_copying(writer, kChanges, [&](std::string const& name) {
    auto const change = parse_change_name(name);
    if (!change || change->run > writer.run()) return;
    if (is_old_change(*change)) {
      if (expired.size() < kDeletionsMax) expired.push_back(name);
    } else if (change->has_files) {
      with_files.push_back(name);
    }
  });
  for (auto const& name : with_files) {
    kept.add_chunks_of(repo, name);
    writer.copy_changes_if_due();
  }
  list_while_copying(writer, kChunks, [&](std::string const& name) {
    auto const id = parse_chunk_name(name);
    if (id && kept.is_complete && !kept.chunks.contains(*id)) expired.push_back(name);
  });
  for (auto const& name : expired) {
    if (auto const id = parse_chunk_name(name)) {
      if (writer.chunks.was_used_since(*id, began)) continue;
      writer.chunks.forget(*id);
    }
    repo.store.remove(name);
    writer.copy_changes_if_due();
  }
  // By the same rules, so that what somebody else has hidden can still be brought back.
  return repo.store.purge([&](std::string const& name) {
    writer.copy_changes_if_due();
    if (auto const base = parse_base_name(name)) return base->at < oldest_kept;
    if (auto const change = parse_change_name(name))
      return change->at < oldest_kept && is_old_change(*change);
    auto const id = name.starts_with(kChunks) ? parse_chunk_name(name) : std::nullopt;
    return id && kept.is_complete && !kept.chunks.contains(*id) &&
           !writer.chunks.was_used_since(*id, began) &&
           days_seen.size() > static_cast<std::size_t>(days);
  });
}

std::vector<std::string> repository_check::run(copier& writer, instant now) {
  constexpr auto kReadBytesMax = std::size_t{64} << 20U;
  constexpr auto kReadsMax = 1'000;
  constexpr auto kReadAgainAfter = std::chrono::days{7};
  auto const needed = writer.needed_objects();
  auto listed = std::set<std::string>{};
  for (auto const& base : writer.own_bases()) {
    listed.insert(to_text(base));
  }
  for (auto const& folder : {std::string{kChunks}, changes_folder(writer.run())}) {
    list_while_copying(writer, folder, [&](std::string const& name) { listed.insert(name); });
  }
  // Equals come in another order each time, so that all get their turn across restarts.
  auto by_last_read = std::set<std::tuple<instant, std::size_t, std::string>>{};
  for (auto const& name : needed) {
    by_last_read.emplace(listed.contains(name) ? read_at_[name] : instant::min(),
                         std::hash<std::string>{}(name + to_rfc3339_utc(now)), name);
  }
  read_at_.clear();
  auto faults = std::vector<std::string>{};
  auto bytes = std::size_t{0};
  auto reads = 0;
  for (auto const& [last_read, turn, name] : by_last_read) {
    read_at_[name] = last_read;
    auto const is_due =
        last_read < now - kReadAgainAfter && bytes < kReadBytesMax && reads < kReadsMax;
    if (!is_due && listed.contains(name)) continue;
    try {
      ++reads;
      bytes += read_back(writer, name);
      read_at_[name] = now;
    } catch (bad_object const& e) {
      faults.emplace_back(e.what());
      writer.replace(name);
    }
    writer.copy_changes_if_due();
  }
  return faults;
}

}  // namespace chepiao::app::offsite
