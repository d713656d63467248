#include "platform/db/lazy_file.h"

#include <algorithm>
#include <exception>
#include <map>
#include <mutex>
#include <utility>

#include <sqlite3.h>
#include <sys/stat.h>

#include "platform/base/failure.h"
#include "platform/base/file_descriptor.h"
#include "platform/base/io.h"
#include "platform/db/remove_with_wal.h"

namespace chepiao::sql {

struct lazy_file::state {
  state(std::filesystem::path file, source given)
      : path{std::move(file)},
        from{std::move(given)},
        fd{path, O_WRONLY | O_CREAT | O_EXCL, S_IRUSR | S_IWUSR},
        is_loaded((from.bytes + from.chunk_bytes - 1) / from.chunk_bytes) {}

  void load(std::size_t index) {
    auto lock = std::unique_lock{mutex};
    if (index >= is_loaded.size() || is_loaded[index]) {
      return;
    }
    lock.unlock();
    auto const bytes = from.read_chunk(index);
    lock.lock();
    if (!is_loaded[index]) {  // another thread may have loaded it, and written to it since
      ::lseek(fd.get(), static_cast<off_t>(index * from.chunk_bytes), SEEK_SET);
      posix::write_all(fd.get(), bytes, path);
      is_loaded[index] = true;
    }
  }

  // SQLite's code for the outcome.
  int load_range(sqlite3_int64 offset, sqlite3_int64 size) noexcept {
    try {
      auto const last = static_cast<std::size_t>(offset + size - 1) / from.chunk_bytes;
      for (auto i = static_cast<std::size_t>(offset) / from.chunk_bytes; i <= last; ++i) {
        load(i);
      }
      return SQLITE_OK;
    } catch (std::exception const& e) {
      report_failure("loading a part of a database", e);
      return SQLITE_IOERR_READ;
    }
  }

  // What is cut off must not arrive later.
  int truncate(sqlite3_int64 size) noexcept {
    auto const code = load_range(size, 1);
    auto const lock = std::lock_guard{mutex};
    auto const first =
        std::min(static_cast<std::size_t>(size) / from.chunk_bytes, is_loaded.size());
    if (code == SQLITE_OK) {
      std::fill(is_loaded.begin() + static_cast<std::ptrdiff_t>(first), is_loaded.end(), true);
    }
    return code;
  }

  std::filesystem::path const path;
  source const from;
  posix::descriptor const fd;
  std::mutex mutex;
  std::vector<bool> is_loaded;
};

namespace {

// By inode, so that a file that was deleted and created anew is an ordinary one.
class lazy_files {
 public:
  static lazy_files& all() {
    static auto files = lazy_files{};
    return files;
  }

  void add(std::shared_ptr<lazy_file::state> const& file) {
    auto const lock = std::lock_guard{mutex_};
    files_[inode_of(file->path)] = file;
  }
  void remove(std::shared_ptr<lazy_file::state> const& file) {
    auto const lock = std::lock_guard{mutex_};
    std::erase_if(files_, [&](auto const& each) { return each.second == file; });
  }
  std::shared_ptr<lazy_file::state> find(std::filesystem::path const& path) {
    auto const lock = std::lock_guard{mutex_};
    auto const found = files_.empty() ? files_.end() : files_.find(inode_of(path));
    return found == files_.end() ? nullptr : found->second;
  }

 private:
  using inode = std::pair<dev_t, ino_t>;

  static inode inode_of(std::filesystem::path const& path) {
    struct stat about{};
    ::stat(path.c_str(), &about);
    return {about.st_dev, about.st_ino};
  }

  std::mutex mutex_;
  std::map<inode, std::shared_ptr<lazy_file::state>> files_;
};

// The methods of one open file: those of the default VFS, with the loading before them.
struct loading_methods : sqlite3_io_methods {
  static loading_methods const& of(sqlite3_file* file) {
    return *static_cast<loading_methods const*>(file->pMethods);
  }

  loading_methods(sqlite3_io_methods const* ordinary, std::shared_ptr<lazy_file::state> file)
      : sqlite3_io_methods{*ordinary}, real{ordinary}, lazy{std::move(file)} {
    iVersion = std::min(iVersion, 2);  // no memory mapping
    xRead = [](sqlite3_file* f, void* into, int size, sqlite3_int64 offset) {
      auto const code = of(f).lazy->load_range(offset, size);
      return code != SQLITE_OK ? code : of(f).real->xRead(f, into, size, offset);
    };
    xWrite = [](sqlite3_file* f, void const* from, int size, sqlite3_int64 offset) {
      auto const code = of(f).lazy->load_range(offset, size);
      return code != SQLITE_OK ? code : of(f).real->xWrite(f, from, size, offset);
    };
    xTruncate = [](sqlite3_file* f, sqlite3_int64 size) {
      auto const code = of(f).lazy->truncate(size);
      return code != SQLITE_OK ? code : of(f).real->xTruncate(f, size);
    };
    xClose = [](sqlite3_file* f) {
      auto const own = std::unique_ptr<loading_methods const>{&of(f)};
      f->pMethods = own->real;
      return own->real->xClose(f);
    };
  }

  sqlite3_io_methods const* real;
  std::shared_ptr<lazy_file::state> lazy;
};

int open_lazily(
    sqlite3_vfs* /*own*/, char const* name, sqlite3_file* file, int flags, int* result) noexcept {
  auto* const ordinary = sqlite3_vfs_find(nullptr);
  auto lazy = (flags & SQLITE_OPEN_MAIN_DB) != 0 && name != nullptr ? lazy_files::all().find(name)
                                                                    : nullptr;
  auto const code = ordinary->xOpen(ordinary, name, file, flags, result);
  if (code == SQLITE_OK && lazy) {
    file->pMethods = std::make_unique<loading_methods>(file->pMethods, std::move(lazy)).release();
  }
  return code;
}

char const* register_lazy_vfs() {
  static auto vfs = *sqlite3_vfs_find(nullptr);
  vfs.zName = "chepiao-lazy";
  vfs.xOpen = open_lazily;
  sqlite3_vfs_register(&vfs, 0);
  return vfs.zName;
}

std::filesystem::path loading_marker(std::filesystem::path file) {
  return file += ".loading";
}

}  // namespace

lazy_file::lazy_file(std::filesystem::path const& path, source from) {
  if (exists(path)) {
    posix::fail(path, "create", EEXIST);
  }
  remove_with_wal(path);  // a WAL without its file would be applied to the new one
  system_io{}.write_atomic(loading_marker(path), {});
  try {
    state_ = std::make_shared<state>(path, std::move(from));
    if (::ftruncate(state_->fd.get(), static_cast<off_t>(state_->from.bytes)) != 0) {
      posix::fail(path, "create");
    }
    state_->load(0);
  } catch (...) {
    discard_unfinished(path);
    throw;
  }
  lazy_files::all().add(state_);
}

lazy_file::~lazy_file() {
  lazy_files::all().remove(state_);
}

bool lazy_file::load_next() {
  // Each chunk is flushed, so that the journal's flushes do not queue behind gigabytes.
  auto const is_complete = next_ == state_->is_loaded.size();
  state_->load(next_);
  if (::fdatasync(state_->fd.get()) != 0) {
    posix::fail(state_->path, "fdatasync");
  }
  if (is_complete) {
    system_io{}.remove(loading_marker(state_->path));
    lazy_files::all().remove(state_);
    return false;
  }
  ++next_;
  return true;
}

void lazy_file::discard_unfinished(std::filesystem::path const& path) {
  if (exists(loading_marker(path))) {
    remove_with_wal(path);
    std::filesystem::remove(loading_marker(path));
  }
}

char const* lazy_file::vfs_for(std::filesystem::path const& path) {
  if (!lazy_files::all().find(path)) {
    return nullptr;
  }
  static auto const* const name = register_lazy_vfs();
  return name;
}

}  // namespace chepiao::sql
