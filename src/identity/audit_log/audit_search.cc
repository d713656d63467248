#include "identity/audit_log/audit_search.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "platform/db/open_database.h"
#include "platform/db/values.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

// The entries after the first number and before the second can match.
std::pair<std::uint64_t, std::uint64_t> searched_numbers(sql::connection& db,
                                                         audit_query const& wanted) {
  auto const end = wanted.before > 0 ? wanted.before : std::numeric_limits<std::int64_t>::max();
  if (!wanted.from) return {0, end};
  // With the sums inside, the planner takes the index of times and not that of numbers.
  auto range = db.prepare(
      "SELECT ifnull(min(number - 1), 0), ifnull(max(number + 1), 0) FROM entries "
      "WHERE at >= ? AND at < ?");
  fill(range, wanted.from, wanted.until.value_or(instant::max())).step();
  return {value_at<std::uint64_t>(range, 0), std::min(end, value_at<std::uint64_t>(range, 1))};
}

bool mentions_any(logbook_entry const& entry, std::vector<std::string> const& texts) {
  auto typed = entry.what;
  std::ranges::transform(typed, typed.begin(), to_upper);
  std::erase_if(typed, [](char c) { return c == '-' || c == ' '; });
  return std::ranges::any_of(texts, [&](std::string const& each) {
    return entry.what.contains(each) || typed.contains(each) || entry.asked.contains(each) ||
           entry.outcome.contains(each);
  });
}

// The `outcome` of the other entry of the same action. Both entries of a request have its time,
// and the command line does one thing at a time.
std::optional<std::string> counterpart_outcome(sql::connection& db, logbook_entry const& entry) {
  constexpr auto kDistanceMax = 100'000;
  auto const is_first = entry.status == 0;
  auto const is_request = entry.who != account_id{};
  // Earlier releases gave each entry of an agency change its own time.
  auto const slack = seconds{entry.what.contains("/agency/") ? 60 : 0};
  auto other = db.prepare(fmt::format(
      "SELECT status, outcome FROM entries WHERE number {} ?1 AND number BETWEEN ?2 AND ?3 "
      "AND what = ?4 AND {} ORDER BY number {} LIMIT 1",
      is_first ? ">" : "<",
      is_request
          ? fmt::format("+who = ?5 AND at BETWEEN ?6 AND ?7 AND status {} 0", is_first ? "<>" : "=")
          : "who = ?5 AND ?6 IS NOT NULL AND ?7 IS NOT NULL",
      is_first ? "ASC" : "DESC"));
  auto const number = static_cast<std::int64_t>(entry.number);
  fill(other, number, number - kDistanceMax, number + kDistanceMax, entry.what, entry.who,
       instant{entry.at - slack}, instant{entry.at + slack});
  if (!other.step() || (other.integer(0) == 0) == is_first) return std::nullopt;
  return value_at<std::string>(other, 1);
}

void add_found_entry(sql::connection& db, logbook_entry entry, bool joins, audit_page& out) {
  if (auto other = joins ? counterpart_outcome(db, entry) : std::nullopt) {
    if (entry.status == 0) return;
    out.snapshots[entry.number] = *std::move(other);
  }
  out.entries.push_back(std::move(entry));
}

}  // namespace

audit_page search_audit_log(std::filesystem::path const& data_folder, audit_query const& wanted) {
  constexpr auto kMatchColumn = 8;
  constexpr auto kBatchRows = std::size_t{1000};  // PostgreSQL sends a whole result at once
  auto db = open_reader(data_folder / "logbook.db");
  // The conditions without an index are a column, so that the rows that fail them can be counted.
  auto query = db.prepare(fmt::format(
      "SELECT number, at, who, what, peer, asked, status, outcome, "
      "{} (?1 IS NULL OR (status >= 400) = (?1 <> 0)) "
      "AND (?2 IS NULL OR at >= ?2) AND (?3 IS NULL OR at < ?3) AND instr(what, ?4) > 0 "
      "FROM entries WHERE number < ?5 AND {} AND number > ?7 ORDER BY number DESC LIMIT {}",
      wanted.joins_entries ? "" : "status <> 0 AND", wanted.who ? "who = ?6" : "?6 IS NULL",
      kBatchRows));
  auto out = audit_page{};
  auto last_examined = std::uint64_t{0};
  auto const numbers = searched_numbers(db, wanted);
  auto const step = [&](std::size_t examined) {
    if (examined % kBatchRows == 0) {
      query.reset();
      fill(query, wanted.is_refused, wanted.from, wanted.until, wanted.path_part,
           examined == 0 ? numbers.second : last_examined, wanted.who, numbers.first);
    }
    return query.step();
  };
  for (auto examined = std::size_t{0}; step(examined); ++examined) {
    if (out.entries.size() == wanted.limit || examined == wanted.examined_max) {
      out.next = last_examined;
      break;
    }
    last_examined = value_at<std::uint64_t>(query, 0);
    if (!value_at<bool>(query, kMatchColumn)) {
      continue;
    }
    auto entry = logbook_entry{};
    read_row(query, entry.number, entry.at, entry.who, entry.what, entry.peer, entry.asked,
             entry.status, entry.outcome);
    if ((wanted.mentions.empty() || mentions_any(entry, wanted.mentions)) &&
        wanted.accepts(entry)) {
      add_found_entry(db, std::move(entry), wanted.joins_entries, out);
    }
  }
  return out;
}

}  // namespace chepiao
