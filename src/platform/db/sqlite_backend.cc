#include <memory>
#include <string>
#include <system_error>

#include <sqlite3.h>
#include <sys/stat.h>

#include "platform/db/backend.h"
#include "platform/db/lazy_file.h"
#include "platform/db/page_capture.h"
#include "platform/db/read_only_files.h"
#include "platform/db/sql.h"

namespace chepiao::sql {
namespace {

constexpr auto kBusyMilliseconds = 5000;

error last_error(sqlite3* handle, std::string const& context) {
  auto const* const file = sqlite3_db_filename(handle, "main");
  return {sqlite3_extended_errcode(handle), context + ": " + sqlite3_errmsg(handle),
          file != nullptr ? file : "", sqlite3_system_errno(handle)};
}

// SQLite would create it readable by all, and gives its WAL the same mode. A failure shows when it
// is opened. mknod needs no descriptor, whose closing would drop the locks of other connections.
void create_private_file(std::filesystem::path const& path) {
  if (!path.empty() && path != ":memory:") {
    static_cast<void>(::mknod(path.c_str(), S_IFREG | S_IRUSR | S_IWUSR, 0));
  }
}

// Nobody asks SQLite how much memory it has; counting takes a lock at each allocation.
void count_no_memory() {
  static auto const done = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
  static_cast<void>(done);
}

char const* vfs_for(std::filesystem::path const& path) {
  auto const* const lazy = lazy_file::vfs_for(path);
  return lazy != nullptr ? lazy : page_capture::vfs_for(path);
}

bool has_side_file(std::filesystem::path const& path, char const* suffix) {
  auto missing = std::error_code{};
  return std::filesystem::file_size(path.string() + suffix, missing) > 0 && !missing;
}

std::string immutable_uri(std::filesystem::path const& path) {
  auto out = std::string{"file://"};
  for (auto const c : absolute(path).string()) {
    out += c == '%' ? "%25" : c == '?' ? "%3F" : c == '#' ? "%23" : std::string(1, c);
  }
  return out + "?immutable=1";
}

class sqlite_statement final : public statement_backend {
 public:
  sqlite_statement(sqlite3* connection, std::string_view sql) : connection_{connection} {
    auto const code = sqlite3_prepare_v3(connection, sql.data(), static_cast<int>(sql.size()),
                                         SQLITE_PREPARE_PERSISTENT, &handle_, nullptr);
    if (code != SQLITE_OK) {
      throw last_error(connection, std::string{sql});
    }
  }
  ~sqlite_statement() override { sqlite3_finalize(handle_); }

  void bind_integer(int position, std::int64_t value) override {
    check(sqlite3_bind_int64(handle_, position, value));
  }

  void bind_text(int position, std::string_view text, bool must_copy) override {
    // A null pointer binds NULL. Callers of the copying form rely on that.
    auto const* data = text.empty() && !must_copy ? "" : text.data();
    check(sqlite3_bind_text64(handle_, position, data, text.size(),
                              must_copy ? SQLITE_TRANSIENT : SQLITE_STATIC, SQLITE_UTF8));
  }

  void bind_blob(int position, std::span<std::byte const> bytes) override {
    // A null pointer would bind NULL instead of an empty blob.
    auto const* data = bytes.empty() ? reinterpret_cast<std::byte const*>("") : bytes.data();
    check(sqlite3_bind_blob64(handle_, position, data, bytes.size(), SQLITE_STATIC));
  }

  void bind_null(int position) override { check(sqlite3_bind_null(handle_, position)); }

  bool step() override {
    auto const code = sqlite3_step(handle_);
    if (code == SQLITE_ROW || code == SQLITE_DONE) {
      return code == SQLITE_ROW;
    }
    auto const failure = last_error(connection_, sqlite3_sql(handle_));
    sqlite3_reset(handle_);
    throw error{failure};
  }

  void reset() override {
    sqlite3_reset(handle_);
    sqlite3_clear_bindings(handle_);
  }

  std::int64_t integer(int column) const override { return sqlite3_column_int64(handle_, column); }

  std::string_view text(int column) const override {
    auto const* data = sqlite3_column_text(handle_, column);
    auto const size = sqlite3_column_bytes(handle_, column);
    return {reinterpret_cast<char const*>(data), static_cast<std::size_t>(size)};
  }

  std::span<std::byte const> blob(int column) const override {
    auto const* data = static_cast<std::byte const*>(sqlite3_column_blob(handle_, column));
    auto const size = sqlite3_column_bytes(handle_, column);
    return {data, static_cast<std::size_t>(size)};
  }

  bool is_null(int column) const override {
    return sqlite3_column_type(handle_, column) == SQLITE_NULL;
  }

 private:
  void check(int code) const {
    if (code != SQLITE_OK) {
      throw last_error(connection_, sqlite3_sql(handle_));
    }
  }

  sqlite3* connection_;
  sqlite3_stmt* handle_ = nullptr;
};

class sqlite_connection final : public connection_backend {
 public:
  sqlite_connection(std::filesystem::path const& path, connection::mode m, std::string const& vfs) {
    count_no_memory();
    if (read_only_files::contains(path)) {
      open_unchanged(path);
      return;
    }
    if (m == connection::mode::read_write_create && vfs.empty()) {
      create_private_file(path);
    }
    open(path, path.string(),
         m == connection::mode::read_only ? SQLITE_OPEN_READONLY
                                          : SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE,
         vfs.empty() ? vfs_for(path) : vfs.c_str());
  }
  ~sqlite_connection() override { sqlite3_close_v2(handle_); }

  dialect speaks() const override { return dialect::sqlite; }

  void execute(std::string const& sql) override {
    auto const code = sqlite3_exec(handle_, sql.c_str(), nullptr, nullptr, nullptr);
    if (code != SQLITE_OK) {
      throw last_error(handle_, sql);
    }
  }

  std::unique_ptr<statement_backend> prepare(std::string_view sql) override {
    return std::make_unique<sqlite_statement>(handle_, sql);
  }

  std::int64_t changes() const override { return sqlite3_changes64(handle_); }
  sqlite3* raw() const override { return handle_; }

 private:
  void open(std::filesystem::path const& path,
            std::string const& name,
            int flags,
            char const* vfs) {
    auto const code = sqlite3_open_v2(name.c_str(), &handle_,
                                      flags | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE, vfs);
    if (code != SQLITE_OK) {
      auto const reason = std::string{handle_ != nullptr ? sqlite3_errmsg(handle_) : "no memory"};
      auto const system_error = sqlite3_system_errno(handle_);
      sqlite3_close_v2(handle_);
      throw error{code, "open: " + reason, path.string(), system_error};
    }
    sqlite3_busy_timeout(handle_, kBusyMilliseconds);
  }

  // An ordinary reader creates a WAL and its index. An immutable file gets neither, but SQLite then
  // ignores a WAL or a rollback journal that a crash has left. Exclusive mode reads those, with the
  // index in memory, and needs a VFS without locks on a file that cannot be written.
  void open_unchanged(std::filesystem::path const& path) {
    if (!has_side_file(path, "-wal") && !has_side_file(path, "-journal")) {
      open(path, immutable_uri(path), SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, nullptr);
      return;
    }
    open(path, path.string(), SQLITE_OPEN_READONLY, "unix-none");
    sqlite3_db_config(handle_, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
    // It reads no page, so it cannot fail.
    sqlite3_exec(handle_, "PRAGMA locking_mode=EXCLUSIVE", nullptr, nullptr, nullptr);
  }

  sqlite3* handle_ = nullptr;
};

}  // namespace

connection::connection(std::filesystem::path const& path, mode m, std::string const& vfs)
    : backend_{std::make_unique<sqlite_connection>(path, m, vfs)} {}

void backup(connection& source, std::filesystem::path const& target) {
  using std::filesystem::perms;
  if (source.speaks() != dialect::sqlite) {
    throw error{SQLITE_MISUSE,
                "backup to " + target.string() + ": the source is not a SQLite file"};
  }
  auto copy = connection{target};
  std::filesystem::permissions(target, perms::owner_read | perms::owner_write);
  auto* const job = sqlite3_backup_init(copy.raw(), "main", source.raw(), "main");
  if (job == nullptr) {
    throw last_error(copy.raw(), "backup");
  }
  auto const code = sqlite3_backup_step(job, -1);
  sqlite3_backup_finish(job);
  if (code != SQLITE_DONE) {
    // The error may be of either file.
    auto const* const from = sqlite3_db_filename(source.raw(), "main");
    throw error{code, "backup to " + target.string() + ": " + sqlite3_errstr(code),
                from != nullptr ? from : "", sqlite3_system_errno(copy.raw())};
  }
}

}  // namespace chepiao::sql
