#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/instant.h"
#include "platform/db/sql.h"

// The PostgreSQL back end of sql::connection.

namespace chepiao::postgres {

// Where one installation keeps its data.
struct database {
  // A libpq connection string; it may name several hosts. It may hold a password: never log it.
  std::string url;
  // The name of the schema with the cluster's own tables, and the start of every other schema's.
  std::string prefix = "chepiao";
};

struct store_name {
  std::string_view file;  // relative to the data folder
  std::string_view name;  // of its fence; its schema is PREFIX_name
};

// The connection was lost, timed out, or had a warning at commit. The connection is of no more use.
class connection_lost : public sql::error {
 public:
  explicit connection_lost(std::string const& what);
};

// Another node leads now. Nothing was written.
class deposed : public sql::error {
 public:
  explicit deposed(std::string const& what);
};

// The leader is paused or has lost this connection. Nothing was written, an open transaction is
// rolled back, and a later statement connects again. It is SQLITE_BUSY, like a lock.
class unavailable : public sql::error {
 public:
  explicit unavailable(std::string const& what);
};

// What happens in place of connection_lost and deposed.
enum class on_doubt : std::uint8_t {
  throw_error,
  // For a leader, whose callers take an exception to mean that nothing was stored. It exits with
  // code 70 when it is deposed or a commit's outcome is unknown, so a commit waits for as long as
  // the lease's renewals do. Any other loss is `unavailable`, if pauses are allowed.
  end_process,
};

// The row of PREFIX.fence that every write transaction must update first.
struct fence {
  std::string store;
  std::uint64_t epoch = 0;
};

struct connect_options {
  std::string schema = {};  // the search path; empty: the database's prefix
  std::optional<fence> fenced = {};
  bool is_read_only = false;
  on_doubt doubt = on_doubt::throw_error;
  // For connecting and for each answer. The socket is closed then; a query is never cancelled.
  // A wait for a lock ends sooner, with SQLITE_BUSY.
  milliseconds timeout{10'000};
};

// Connects to the primary. Throws connection_lost, or what `doubt` says.
sql::connection connect(database const&, connect_options const& = {});

// After a failure to connect: whether waiting may help, because no server answers or none is the
// primary. False if the URL is malformed or a server refuses it, as for a wrong password.
bool is_away(database const&);

// Changes connect_options::timeout, for work that is known to be slow. Returns the previous value.
milliseconds set_timeout(sql::connection&, milliseconds);

// For a thread that cannot go on without its reads: a query that meets a lock or `unavailable` is
// logged and run again. Writes, and reads in a transaction, still fail. Does nothing on SQLite.
void let_reads_wait(sql::connection&);

// The last migration applied to the connection's schema; nothing if there was none.
std::optional<int> schema_version(sql::connection&);

// Logs the reason and exits with code 70 at once, without running destructors.
[[noreturn]] void end_process(std::string_view why);

// Creates the schema PREFIX and its table fence(store, epoch, commits), with a row at epoch 0 for
// each of the stores and for "files". Several processes may call it at once.
void create_fences(sql::connection&, database const&, std::span<store_name const>);

// Raises every fence to `epoch`, inside the caller's transaction. It waits for writes under way.
// The connection's search path must be the prefix.
void raise_fences(sql::connection&, std::uint64_t epoch);

}  // namespace chepiao::postgres
