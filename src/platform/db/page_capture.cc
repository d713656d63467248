#include "platform/db/page_capture.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <sqlite3.h>

// The WAL's format is at https://www.sqlite.org/fileformat2.html#walformat

namespace chepiao::sql {

void page_changes::add(page_changes later) {
  if (later.pages.empty()) return;
  later.pages.merge(pages);
  *this = std::move(later);
}

struct page_capture::state {
  static constexpr auto kFrameHeaderBytes = std::size_t{24};
  static constexpr auto kPageBytesMin = std::size_t{512};

  struct frame {
    std::uint32_t page = 0;
    std::uint32_t pages_after_commit = 0;  // 0 unless it is a transaction's last
    std::string content;
  };

  state(std::string file, std::size_t limit) : path{std::move(file)}, bytes_max{limit} {}

  void begin_transaction() {
    auto const lock = std::lock_guard{mutex};
    is_writing = true;
    is_collecting = is_started;
  }

  // A transaction writes a frame again if its page changes again, or after a partial rollback.
  void write(std::string_view bytes, sqlite3_int64 offset) {
    auto const lock = std::lock_guard{mutex};
    if (!is_collecting || offset == 0) return;
    if (bytes.size() == kFrameHeaderBytes) {
      auto& at = frames[offset + sqlite3_int64{kFrameHeaderBytes}];
      at.page = big_endian(bytes);
      at.pages_after_commit = big_endian(bytes.substr(sizeof at.page));
      return;
    }
    auto const at = frames.find(offset);
    if (at == frames.end() || bytes.size() < kPageBytesMin ||
        (frames.size() + committed.pages.size()) * bytes.size() > bytes_max) {
      discard();
    } else {
      at->second.content = bytes;
    }
  }

  // The write lock is released after a commit has become visible, and before it is acknowledged.
  void end_transaction() {
    auto const lock = std::lock_guard{mutex};
    auto made = page_changes{};
    for (auto& [offset, each] : frames) {
      made.file_bytes = std::uint64_t{each.pages_after_commit} * each.content.size();
      made.pages[each.page] = std::move(each.content);
      if (each.pages_after_commit != 0) break;
    }
    if (made.file_bytes != 0) {
      for (auto& [page, content] : made.pages) {
        committed.pages[page] = std::move(content);
      }
      committed.file_bytes = made.file_bytes;
    }
    frames.clear();
    is_writing = is_collecting = false;
    ++transactions;
    ended.notify_all();
  }

  // After a failure, a transaction with a commit frame may have been rolled back.
  int checked(int code) {
    if (code != SQLITE_OK) {
      auto const lock = std::lock_guard{mutex};
      discard();
    }
    return code;
  }

  void discard() {
    is_started = is_collecting = false;
    frames.clear();
    committed = {};
  }

  static std::uint32_t big_endian(std::string_view bytes) {
    auto value = std::uint32_t{0};
    for (auto const byte : bytes.substr(0, sizeof value)) {
      value = value << 8U | static_cast<unsigned char>(byte);
    }
    return value;
  }

  std::string const path;
  std::size_t const bytes_max;
  std::mutex mutex;
  std::condition_variable ended;
  bool is_started = false;
  bool is_writing = false;
  bool is_collecting = false;  // the open transaction
  std::uint64_t transactions = 0;
  std::map<sqlite3_int64, frame> frames;  // of the open transaction, by their content's offset
  page_changes committed;
};

namespace {

using shared_capture = std::shared_ptr<page_capture::state>;

// By canonical path, which is also what SQLite gives to a VFS.
struct capture_registry {
  static capture_registry& all() {
    static auto registry = capture_registry{};
    return registry;
  }

  shared_capture find(std::string_view path) {
    auto const lock = std::lock_guard{mutex};
    auto const found = captures.find(path);
    return found == captures.end() ? nullptr : found->second;
  }

  std::mutex mutex;
  std::map<std::string, shared_capture, std::less<>> captures;
};

// The methods of one open database or WAL: those of the default VFS, with the capture after them.
struct capturing_methods : sqlite3_io_methods {
  static capturing_methods const& of(sqlite3_file* file) {
    return *static_cast<capturing_methods const*>(file->pMethods);
  }

  capturing_methods(sqlite3_io_methods const* ordinary, shared_capture into, bool is_wal)
      : sqlite3_io_methods{*ordinary}, real{ordinary}, capture{std::move(into)} {
    if (is_wal) {
      xWrite = write_wal;
      xSync = [](sqlite3_file* f, int flags) {
        return of(f).capture->checked(of(f).real->xSync(f, flags));
      };
    } else {
      xShmLock = lock_index;
      xShmMap = [](sqlite3_file* f, int region, int size, int extends, void volatile** out) {
        return of(f).capture->checked(of(f).real->xShmMap(f, region, size, extends, out));
      };
    }
    xClose = [](sqlite3_file* f) {
      auto const own = std::unique_ptr<capturing_methods const>{&of(f)};
      f->pMethods = own->real;
      return own->real->xClose(f);
    };
  }

  static int write_wal(sqlite3_file* f, void const* from, int size, sqlite3_int64 offset) noexcept {
    auto& into = *of(f).capture;
    auto const code = into.checked(of(f).real->xWrite(f, from, size, offset));
    into.write({static_cast<char const*>(from), static_cast<std::size_t>(size)}, offset);
    return code;
  }

  static int lock_index(sqlite3_file* f, int first, int count, int flags) noexcept {
    auto const is_write_lock = first == 0 && (flags & SQLITE_SHM_EXCLUSIVE) != 0;
    auto const is_release = (flags & SQLITE_SHM_UNLOCK) != 0;
    if (is_write_lock && is_release) of(f).capture->end_transaction();
    auto const code = of(f).real->xShmLock(f, first, count, flags);
    if (is_write_lock && !is_release && code == SQLITE_OK) of(f).capture->begin_transaction();
    return code;
  }

  sqlite3_io_methods const* real;
  shared_capture capture;
};

int open_captured(
    sqlite3_vfs* /*own*/, char const* name, sqlite3_file* file, int flags, int* result) noexcept {
  auto* const ordinary = sqlite3_vfs_find(nullptr);
  auto const code = ordinary->xOpen(ordinary, name, file, flags, result);
  auto const is_wal = (flags & SQLITE_OPEN_WAL) != 0;
  if (code != SQLITE_OK || name == nullptr || !(is_wal || (flags & SQLITE_OPEN_MAIN_DB) != 0)) {
    return code;
  }
  if (auto into = capture_registry::all().find(sqlite3_filename_database(name))) {
    file->pMethods =
        std::make_unique<capturing_methods>(file->pMethods, std::move(into), is_wal).release();
  }
  return code;
}

char const* register_capturing_vfs() {
  static auto vfs = *sqlite3_vfs_find(nullptr);
  vfs.zName = "chepiao-capture";
  vfs.xOpen = open_captured;
  sqlite3_vfs_register(&vfs, 0);
  return vfs.zName;
}

std::string canonical_name(std::filesystem::path const& path) {
  auto ignored = std::error_code{};  // opening the file reports it
  return weakly_canonical(absolute(path, ignored), ignored).string();
}

}  // namespace

page_capture::page_capture(std::filesystem::path const& path, std::size_t bytes_max)
    : state_{std::make_shared<state>(canonical_name(path), bytes_max)} {
  auto& registry = capture_registry::all();
  auto const lock = std::lock_guard{registry.mutex};
  registry.captures[state_->path] = state_;
}

page_capture::~page_capture() {
  stop();
  auto& registry = capture_registry::all();
  auto const lock = std::lock_guard{registry.mutex};
  std::erase_if(registry.captures, [this](auto const& each) { return each.second == state_; });
}

void page_capture::start() {
  {
    auto const lock = std::lock_guard{state_->mutex};
    state_->discard();
    state_->is_started = true;
  }
  await_commit();
}

void page_capture::stop() {
  auto const lock = std::lock_guard{state_->mutex};
  state_->discard();
}

void page_capture::await_commit() {
  auto lock = std::unique_lock{state_->mutex};
  auto const has_ended = [this, open = state_->transactions] {
    return !state_->is_writing || state_->transactions != open;
  };
  if (!state_->ended.wait_for(lock, std::chrono::minutes{1}, has_ended)) {
    throw std::runtime_error{"a transaction in " + state_->path + " does not end"};
  }
}

std::optional<page_changes> page_capture::take() {
  auto const lock = std::lock_guard{state_->mutex};
  if (!state_->is_started) return std::nullopt;
  return std::exchange(state_->committed, {});
}

char const* page_capture::vfs_for(std::filesystem::path const& path) {
  if (!capture_registry::all().find(canonical_name(path))) return nullptr;
  static auto const* const name = register_capturing_vfs();
  return name;
}

}  // namespace chepiao::sql
