#include "platform/db/postgres_pooler.h"

#include <array>
#include <cstdint>
#include <set>

#include "platform/db/postgres_errors.h"
#include "platform/db/postgres_session.h"

namespace chepiao::postgres {

// Two real sessions are two processes, which never change. A pooler that reuses the session last
// returned shows one process; one that takes turns shows a client several.
bool has_transaction_pooler(database const& where, milliseconds timeout) {
  constexpr auto kRounds = 4;
  constexpr auto kQuery = std::array{command{.sql = "SELECT pg_backend_pid()"}};
  auto const processes_of = [&](session& client) {
    auto seen = std::set<std::int64_t>{};
    for (auto round = 0; round < kRounds; ++round) {
      auto const answers = client.exchange(kQuery);
      if (answers.front().has_failed()) client.give_up(describe(answers.front()));
      seen.insert(answers.front().integer(0, 0));
    }
    return seen;
  };
  auto first = session{where.url, timeout};
  auto second = session{where.url, timeout};
  auto const of_first = processes_of(first);
  auto const of_second = processes_of(second);
  return of_first.size() > 1 || of_second.size() > 1 || of_first == of_second;
}

}  // namespace chepiao::postgres
