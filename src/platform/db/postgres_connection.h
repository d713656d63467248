#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/db/backend.h"
#include "platform/db/postgres.h"
#include "platform/db/postgres_dialect.h"
#include "platform/db/postgres_session.h"

namespace chepiao::postgres {

// A PostgreSQL connection with SQLite's transaction behaviour. It passes the fence before each
// write, and runs each statement of a transaction in a savepoint, so that a failure undoes only
// that statement. Once prepared, a statement takes one round trip.
class postgres_connection final : public sql::connection_backend {
 public:
  // Connects at the first statement, unless connect() is called before.
  postgres_connection(database, connect_options);

  // Does nothing if it has succeeded before, but a leader replaces a connection that is gone.
  // Throws connection_lost or unavailable.
  void connect();

  sql::dialect speaks() const override { return sql::dialect::postgres; }
  void execute(std::string const& sql) override;
  std::unique_ptr<sql::statement_backend> prepare(std::string_view sql) override;
  std::int64_t changes() const override { return changes_; }

  // Runs a statement that is likely to run again. `source` is its text before translation.
  result run_prepared(std::string_view source, translated_statement const&, wire_parameters const&);

  milliseconds set_timeout(milliseconds);
  void let_reads_wait() { do_reads_wait_ = true; }

 private:
  enum class transaction_kind : std::uint8_t { none, snapshot, write };

  bool is_leaders() const { return options_.doubt == on_doubt::end_process; }
  void open_session();
  void close_session();
  [[noreturn]] void fail_unavailable(std::string const& why);
  // `commits`: if the answer is lost, the outcome is unknown.
  std::vector<result> exchange(std::span<command const>, bool commits = false);
  template <typename Run>
  result repeating_reads(statement_kind, Run const&);

  milliseconds statement_limit() const;
  std::string final_text(translated_statement const&, wire_parameters const&);
  std::string conflict_clause(std::string const& table);
  void forget_prepared();

  result run_cached(std::string_view source, translated_statement const&, wire_parameters const&);
  result run_once(translated_statement const&, wire_parameters const&);
  void begin(translated_statement const&);
  void finish(statement_kind);
  // Sends `body` with the fence or savepoint that it needs. Returns the results of `body`.
  std::vector<result> send_guarded(statement_kind,
                                   std::span<command const> body,
                                   std::string_view sql);
  // Throws the first failure, after it has made the connection usable again.
  void check(std::vector<result> const&, std::string_view sql, std::span<command const> recovery);
  result note_changes(result);

  database where_;
  connect_options options_;
  std::unique_ptr<session> session_;
  std::string pass_fence_;  // the statement; empty on an unfenced connection
  std::uint64_t pauses_before_session_ = 0;
  std::vector<std::string> session_settings_;  // the caller's SET statements, each once
  // As the caller sees it: it stays open when the session is lost.
  transaction_kind transaction_ = transaction_kind::none;
  bool do_reads_wait_ = false;
  std::int64_t changes_ = 0;
  std::map<std::string, std::shared_ptr<translated_statement const>, std::less<>> translations_;
  std::map<std::string, std::string> prepared_;  // names, by parameter types and source
  std::uint64_t names_used_ = 0;
};

// Throws std::invalid_argument unless the name can stand in SQL between double quotes and as a
// string literal, unchanged.
std::string checked_name(std::string const& name);

}  // namespace chepiao::postgres
