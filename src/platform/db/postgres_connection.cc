#include "platform/db/postgres_connection.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <numeric>
#include <stdexcept>
#include <thread>
#include <utility>

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/base/lease_deadline.h"
#include "platform/db/postgres_errors.h"
#include "platform/db/postgres_statement.h"

namespace chepiao::postgres {
namespace {

constexpr auto kCachedStatementsMax = std::size_t{512};
// libpq sends a pipeline of more than 8 KiB in several writes.
constexpr auto kSingleWriteBytes = std::int64_t{4096};

// So that a caller which repeats what met a lock does not spin while the database is away.
constexpr auto kUnavailableDelay = milliseconds{100};

constexpr auto kBeginWrite = command{.sql = "BEGIN READ WRITE"};
constexpr auto kCommit = command{.sql = "COMMIT"};
constexpr auto kSync = command{.what = command::action::sync};
constexpr auto kSavepoint = command{.sql = "SAVEPOINT statement"};
constexpr auto kRelease = command{.sql = "RELEASE statement"};
constexpr auto kUndoTransaction = std::array{command{.sql = "ROLLBACK"}};
constexpr auto kUndoStatement = std::array{command{.sql = "ROLLBACK TO statement"}, kRelease};

// The TCP settings let the server drop the locks of a client that has vanished. Queries are written
// for their indexes; without enable_seqscan, a plan made for a small table stays good as it grows.
constexpr auto kSessionSettings = R"sql(
SELECT set_config(name, value, false) FROM (VALUES
  ('search_path', '"{}"'),
  ('default_transaction_read_only', '{}'),
  ('default_transaction_isolation', 'read committed'),
  ('synchronous_commit', 'on'),
  ('client_min_messages', 'warning'),
  ('standard_conforming_strings', 'on'),
  ('idle_in_transaction_session_timeout', '2s'),
  ('idle_session_timeout', '0'),
  ('statement_timeout', '{}'),
  ('lock_timeout', '{}'),
  ('tcp_keepalives_idle', '2'),
  ('tcp_keepalives_interval', '1'),
  ('tcp_user_timeout', '10s'),
  ('log_parameter_max_length_on_error', '0'),
  ('enable_seqscan', 'off'),
  ('jit', 'off')) AS settings (name, value))sql";

// Columns that the INSERT does not name get their defaults, as in SQLite.
constexpr auto kConflictClauseQuery = R"sql(
SELECT ' ON CONFLICT ON CONSTRAINT ' || quote_ident(conname) || ' DO UPDATE SET ' ||
       string_agg(format('%1$I = excluded.%1$I', attname), ', ' ORDER BY attnum)
FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid
WHERE conrelid = to_regclass('{}') AND contype = 'p' AND attnum > 0 AND NOT attisdropped
  AND (attnum <> ALL (conkey) OR attnum = conkey[1])
GROUP BY conname)sql";

// The server gives up on a lock before the client gives up on the server, so that nothing is in
// doubt and no backend is left waiting. One exchange can wait three times: twice for its fence's
// row, and for a table. A claim must outwait the two seconds of a frozen leader's transaction.
milliseconds lock_limit(milliseconds timeout) {
  return std::clamp(milliseconds{3000}, timeout * 3 / 10, timeout * 3 / 4);
}

bool changes_data(statement_kind kind) {
  return kind == statement_kind::write || kind == statement_kind::schema_change;
}

bool is_large(std::span<command const> body) {
  auto const& last = body.back();
  return last.parameters != nullptr &&
         std::reduce(last.parameters->lengths.begin(), last.parameters->lengths.end(),
                     std::int64_t{0}) > kSingleWriteBytes;
}

std::string cache_key(std::string_view source, wire_parameters const& parameters) {
  auto key = std::string{source};
  key += '\0';
  for (auto i = std::size_t{0}; i < parameters.types.size(); ++i) {
    key += parameters.values[i] == nullptr ? '\0' : static_cast<char>(parameters.types[i]);
  }
  return key;
}

}  // namespace

std::string checked_name(std::string const& name) {
  constexpr auto kNameMax = std::size_t{63};
  if (name.empty() || name.size() > kNameMax ||
      name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string::npos) {
    throw std::invalid_argument{
        "a schema name has at most 63 lower-case letters, digits and underscores"};
  }
  return name;
}

postgres_connection::postgres_connection(database where, connect_options options)
    : where_{std::move(where)}, options_{std::move(options)} {
  if (options_.fenced) {
    pass_fence_ = fmt::format(R"(SELECT "{}".pass_fence('{}', {}))", checked_name(where_.prefix),
                              checked_name(options_.fenced->store), options_.fenced->epoch);
  }
}

void postgres_connection::connect() {
  if (!is_leaders()) {
    if (!session_) {
      open_session();
    }
    return;
  }
  // A commit that is never sent is not in doubt.
  if (is_paused()) {
    fail_unavailable("the leader is paused until it can renew its lease");
  }
  // After a pause the primary may be another server, and the old one may never answer.
  if (session_ && pauses_before_session_ == pauses_ended() && !session_->is_closed()) {
    return;
  }
  if (transaction_ != transaction_kind::none) {
    fail_unavailable("lost the connection to PostgreSQL during a transaction");
  }
  close_session();
  try {
    open_session();
  } catch (connection_lost const& e) {
    fail_unavailable(e.what());
  }
}

void postgres_connection::open_session() {
  pauses_before_session_ = pauses_ended();
  // A fenced connection is read-only by default, so that a write that was taken for a read fails
  // instead of bypassing the fence.
  auto const settings = fmt::format(
      kSessionSettings, checked_name(options_.schema.empty() ? where_.prefix : options_.schema),
      options_.is_read_only || options_.fenced.has_value(), statement_limit().count(),
      lock_limit(options_.timeout).count());
  auto opened = std::make_unique<session>(where_.url, options_.timeout);
  auto pipeline = std::vector{command{.sql = settings.c_str()}};
  for (auto const& each : session_settings_) {
    pipeline.push_back({.sql = each.c_str()});
  }
  auto const results = opened->exchange(pipeline);
  if (auto const failure = std::ranges::find_if(results, &result::has_failed);
      failure != results.end()) {
    opened->give_up(fmt::format("cannot set up the session; PostgreSQL 14 or newer is needed: {}",
                                describe(*failure)));
  }
  session_ = std::move(opened);
}

void postgres_connection::close_session() {
  session_.reset();
  prepared_.clear();
}

void postgres_connection::fail_unavailable(std::string const& why) {
  if (!are_pauses_allowed()) {
    end_process(fmt::format("the leader is starting or stopping: {}", why));
  }
  close_session();
  std::this_thread::sleep_for(kUnavailableDelay);
  throw unavailable{why};
}

std::vector<result> postgres_connection::exchange(std::span<command const> commands, bool commits) {
  try {
    auto results = session_->exchange(
        commands, commits && is_leaders() ? wait_limit::stall : wait_limit::timeout);
    // When the wait for the standby is cancelled, the server only warns and then reports success.
    if (commits && !session_->warning().empty()) {
      session_->give_up(
          fmt::format("PostgreSQL warned at a commit (SQLSTATE {}); it may not be durable",
                      session_->warning()));
    }
    return results;
  } catch (connection_lost const& e) {
    if (!is_leaders()) {
      throw;
    }
    if (commits) {
      end_process(fmt::format("the outcome of a commit is unknown: {}", e.what()));
    }
    fail_unavailable(e.what());
  }
}

template <typename Run>
result postgres_connection::repeating_reads(statement_kind kind, Run const& run) {
  while (true) {
    try {
      return run();
    } catch (sql::error const& e) {
      // A transaction holds locks, for which the holder of this one may be waiting.
      if (!do_reads_wait_ || kind != statement_kind::read || e.primary_code() != SQLITE_BUSY ||
          transaction_ != transaction_kind::none) {
        throw;
      }
      report_failure("a query that is run again", e);
    }
  }
}

// A query that is merely slow must not outlive its connection, so the server stops it before the
// client's timeout. That is safe only where nothing is committed. Zero means no limit.
milliseconds postgres_connection::statement_limit() const {
  return options_.is_read_only && is_leaders() ? options_.timeout * 4 / 5 : milliseconds{0};
}

milliseconds postgres_connection::set_timeout(milliseconds timeout) {
  connect();
  auto const previous = std::exchange(options_.timeout, timeout);
  execute(fmt::format("SET statement_timeout = {}; SET lock_timeout = {}",
                      statement_limit().count(), lock_limit(timeout).count()));
  session_->set_timeout(timeout);
  return previous;
}

void postgres_connection::execute(std::string const& sql) {
  for (auto const& next : translate(sql)) {
    repeating_reads(next.kind, [&] { return run_once(next, {}); });
  }
}

std::unique_ptr<sql::statement_backend> postgres_connection::prepare(std::string_view sql) {
  auto known = translations_.find(sql);
  if (known == translations_.end()) {
    auto statements = translate(sql);
    if (statements.size() != 1) {
      throw sql::error{SQLITE_MISUSE, fmt::format("{}: expected one statement", sql)};
    }
    if (translations_.size() >= kCachedStatementsMax) {
      translations_.clear();
    }
    auto translated = std::make_shared<translated_statement const>(std::move(statements.front()));
    known = translations_.emplace(sql, std::move(translated)).first;
  }
  return make_statement(*this, known->first, known->second);
}

std::string postgres_connection::final_text(translated_statement const& statement,
                                            wire_parameters const& parameters) {
  auto is_null = std::vector<bool>{};
  std::ranges::transform(parameters.values, std::back_inserter(is_null),
                         [](char const* value) { return value == nullptr; });
  if (statement.replaced_table.empty()) {
    return statement.text(is_null);
  }
  auto upsert = statement;
  upsert.pieces[upsert.conflict_piece].text += conflict_clause(statement.replaced_table);
  return upsert.text(is_null);
}

std::string postgres_connection::conflict_clause(std::string const& table) {
  auto const sql = fmt::format(kConflictClauseQuery, table);
  auto const results =
      send_guarded(statement_kind::read, std::array{command{.sql = sql.c_str()}}, sql);
  if (results.back().rows() == 0) {
    throw sql::error{SQLITE_ERROR,
                     fmt::format("INSERT OR REPLACE: no table {} with a primary key", table)};
  }
  auto unused = std::string{};
  return std::string{results.back().bytes(0, 0, unused)};
}

void postgres_connection::forget_prepared() {
  if (!prepared_.empty()) {
    prepared_.clear();
    check(exchange(std::array{command{.sql = "DEALLOCATE ALL"}}), "DEALLOCATE ALL", {});
  }
}

result postgres_connection::run_prepared(std::string_view source,
                                         translated_statement const& statement,
                                         wire_parameters const& parameters) {
  if (statement.kind != statement_kind::read && statement.kind != statement_kind::write) {
    return run_once(statement, parameters);
  }
  return repeating_reads(statement.kind, [&] { return run_cached(source, statement, parameters); });
}

result postgres_connection::run_cached(std::string_view source,
                                       translated_statement const& statement,
                                       wire_parameters const& parameters) {
  connect();
  auto key = cache_key(source, parameters);
  auto known = prepared_.find(key);
  if (known == prepared_.end()) {
    if (prepared_.size() >= kCachedStatementsMax) {
      forget_prepared();
    }
    // In a round trip of its own, so that a statement that then fails is still known as prepared.
    auto const text = final_text(statement, parameters);
    auto name = fmt::format("s{}", ++names_used_);
    send_guarded(
        statement_kind::read,
        std::array{command{command::action::prepare, text.c_str(), name.c_str(), &parameters}},
        source);
    known = prepared_.emplace(std::move(key), std::move(name)).first;
  }
  auto const body =
      std::array{command{command::action::execute, nullptr, known->second.c_str(), &parameters}};
  return note_changes(std::move(send_guarded(statement.kind, body, source).back()));
}

result postgres_connection::run_once(translated_statement const& statement,
                                     wire_parameters const& parameters) {
  if (statement.kind == statement_kind::ignored) {
    return {};
  }
  if (statement.kind == statement_kind::commit || statement.kind == statement_kind::rollback) {
    finish(statement.kind);
    return {};
  }
  connect();
  session_->check_usable();
  switch (statement.kind) {
    case statement_kind::begin_write:
    case statement_kind::begin_snapshot:
      begin(statement);
      return {};
    case statement_kind::schema_change:
      forget_prepared();  // their result columns and conflict clauses may change
      break;
    default:
      break;
  }
  auto const text = final_text(statement, parameters);
  auto const body = std::array{command{.sql = text.c_str(), .parameters = &parameters}};
  auto done = note_changes(std::move(send_guarded(statement.kind, body, text).back()));
  if (done.command_tag() == "SET" && transaction_ == transaction_kind::none) {
    std::erase(session_settings_, text);
    session_settings_.push_back(text);
  }
  return done;
}

void postgres_connection::begin(translated_statement const& statement) {
  if (session_->state() != transaction_state::none) {
    throw sql::error{SQLITE_ERROR, "BEGIN: cannot start a transaction within a transaction"};
  }
  auto pipeline = std::vector<command>{};
  auto const text = statement.text();
  if (statement.kind == statement_kind::begin_snapshot) {
    // A snapshot holds no lock that a takeover waits for, so its reader may take its time.
    pipeline = {{.sql = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"},
                {.sql = "SET LOCAL idle_in_transaction_session_timeout = '1h'"}};
  } else if (options_.is_read_only) {
    throw sql::error{SQLITE_READONLY, "BEGIN IMMEDIATE: the connection is read-only"};
  } else {
    session_->keep_transactions_alive();
    pipeline = {text.contains("ISOLATION") ? command{.sql = text.c_str()} : kBeginWrite};
    if (!pass_fence_.empty()) {
      pipeline.push_back({.sql = pass_fence_.c_str()});
    }
  }
  check(exchange(pipeline), text, kUndoTransaction);
  transaction_ = statement.kind == statement_kind::begin_snapshot ? transaction_kind::snapshot
                                                                  : transaction_kind::write;
}

void postgres_connection::finish(statement_kind kind) {
  auto const* const sql = kind == statement_kind::commit ? "COMMIT" : "ROLLBACK";
  auto const commits = kind == statement_kind::commit && transaction_ != transaction_kind::snapshot;
  try {
    connect();
    session_->check_usable();
    transaction_ = transaction_kind::none;
    if (session_->state() == transaction_state::none) {
      throw sql::error{SQLITE_ERROR, fmt::format("{}: no transaction is active", sql)};
    }
    auto const results = exchange(std::array{command{.sql = sql}}, commits);
    check(results, sql, kUndoTransaction);
    if (results.front().command_tag() != sql) {
      throw sql::error{SQLITE_ABORT, "COMMIT: the transaction had failed and was rolled back"};
    }
  } catch (unavailable const&) {
    transaction_ = transaction_kind::none;  // the server rolls it back
    if (commits) {
      throw;
    }
  }
}

std::vector<result> postgres_connection::send_guarded(statement_kind kind,
                                                      std::span<command const> body,
                                                      std::string_view sql) {
  auto const is_alone = session_->state() == transaction_state::none;
  auto const needs_fence =
      is_alone && changes_data(kind) && !pass_fence_.empty() && !options_.is_read_only;
  auto const needs_savepoint =
      session_->state() == transaction_state::open && kind != statement_kind::control;
  auto pipeline = std::vector<command>{};
  auto recovery = std::span<command const>{};
  if (needs_fence) {
    pipeline = {kBeginWrite, {.sql = pass_fence_.c_str()}};
    recovery = kUndoTransaction;
  } else if (needs_savepoint) {
    pipeline = {kSavepoint};
    recovery = kUndoStatement;
  }
  auto const leading = std::ssize(pipeline);
  if (leading > 0 && is_large(body)) {
    // The server's idle timeout runs only after a sync. Without one, a process that froze between
    // two writes to the socket would hold the fence for ever.
    pipeline.push_back(kSync);
  }
  pipeline.insert(pipeline.end(), body.begin(), body.end());
  if (leading > 0) {
    pipeline.push_back(needs_fence ? kCommit : kRelease);
  }

  auto results = exchange(pipeline, is_alone && changes_data(kind));
  check(results, sql, recovery);
  results.erase(results.begin(), results.begin() + leading);
  results.resize(body.size());
  return results;
}

void postgres_connection::check(std::vector<result> const& results,
                                std::string_view sql,
                                std::span<command const> recovery) {
  auto const failure = std::ranges::find_if(results, &result::has_failed);
  if (failure == results.end()) {
    return;
  }
  auto const is_deposed = failure->sqlstate() == kDeposedState;
  if (is_deposed && is_leaders()) {
    end_process(describe(*failure));
  }
  if (session_->state() == transaction_state::failed && !recovery.empty()) {
    exchange(recovery);  // if this fails too, so does COMMIT
  }
  if (is_deposed) {
    throw deposed{describe(*failure)};
  }
  throw to_error(*failure, sql);
}

result postgres_connection::note_changes(result done) {
  auto const tag = done.command_tag();
  if (tag.starts_with("INSERT") || tag.starts_with("UPDATE") || tag.starts_with("DELETE")) {
    changes_ = done.affected_rows();
  }
  return done;
}

}  // namespace chepiao::postgres
