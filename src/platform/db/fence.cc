// The fence table: one row per store, which every write transaction updates first. The row lock
// allows one writer per store and makes a takeover wait for the transactions under way.

#include <fmt/format.h>

#include "platform/db/postgres.h"
#include "platform/db/postgres_connection.h"
#include "platform/db/postgres_errors.h"
#include "platform/db/values.h"

namespace chepiao::postgres {
namespace {

// pass_fence raises an error, so that the statements pipelined behind it are skipped.
constexpr auto kCreateFences = R"sql(
DO $do$ BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('{prefix}.fence'));
  IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '{prefix}') THEN
    CREATE SCHEMA "{prefix}";
  END IF;
  IF NOT EXISTS (SELECT FROM pg_tables WHERE schemaname = '{prefix}' AND tablename = 'fence') THEN
    CREATE TABLE "{prefix}".fence (
      store   text COLLATE "C" PRIMARY KEY,
      epoch   bigint NOT NULL DEFAULT 0,
      commits bigint NOT NULL DEFAULT 0
    ) WITH (fillfactor = 10);
    CREATE FUNCTION "{prefix}".pass_fence(text, bigint) RETURNS void LANGUAGE plpgsql AS $body$
    BEGIN
      UPDATE "{prefix}".fence SET commits = commits + 1 WHERE store = $1 AND epoch = $2;
      IF NOT FOUND THEN
        RAISE 'epoch % may no longer write to %: another node leads', $2, $1
          USING ERRCODE = '{deposed}';
      END IF;
    END $body$;
  END IF;
  INSERT INTO "{prefix}".fence (store)
    SELECT unnest(ARRAY[{stores}]) EXCEPT SELECT store FROM "{prefix}".fence;
END $do$)sql";

}  // namespace

void create_fences(sql::connection& db, database const& where, std::span<store_name const> names) {
  auto stores = std::string{"'files'"};
  for (auto const& store : names) {
    stores += fmt::format(", '{}'", store.name);
  }
  db.execute(fmt::format(kCreateFences, fmt::arg("prefix", checked_name(where.prefix)),
                         fmt::arg("deposed", kDeposedState), fmt::arg("stores", stores)));
}

void raise_fences(sql::connection& db, std::uint64_t epoch) {
  run_once(db, "UPDATE fence SET epoch = ?1 WHERE epoch < ?1", epoch);
}

}  // namespace chepiao::postgres
