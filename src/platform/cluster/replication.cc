#include "platform/cluster/replication.h"

#include <algorithm>
#include <vector>

#include "platform/text/ascii.h"
#include "platform/text/scan.h"

namespace chepiao::cluster {
namespace {

// The items of a list with commas, in which double quotes protect any text and "" is a quote.
std::vector<std::string> standby_names_in(std::string_view list) {
  auto names = std::vector<std::string>(1);
  auto is_quoted = false;
  for (auto i = std::size_t{0}; i < list.size(); ++i) {
    if (is_quoted && list.substr(i).starts_with("\"\"")) {
      names.back() += list[i++];
    } else if (list[i] == '"') {
      is_quoted = !is_quoted;
    } else if (!is_quoted && list[i] == ',') {
      names.emplace_back();
    } else if (is_quoted || !kWhitespace.contains(list[i])) {
      names.back() += list[i];
    }
  }
  return names;
}

}  // namespace

// The setting is "a, b", "2 (a, b)", "FIRST 2 (a, b)" or "ANY 2 (a, b)".
replication_state replication_of(std::string_view setting, std::span<std::string const> standbys) {
  auto list = trim(setting, kWhitespace);
  if (list.empty()) {
    return {};
  }
  auto required = 1;
  auto is_quorum = false;
  if (list.ends_with(')')) {
    auto const method = lower_case(take_field(list, '('));
    list.remove_suffix(1);
    is_quorum = method.starts_with("any");
    auto const digits = std::min(method.find_first_of("0123456789"), method.size());
    required =
        parse_integer<int>(trim(std::string_view{method}.substr(digits), kWhitespace)).value_or(1);
  }
  auto const names = standby_names_in(list);
  auto const listed = static_cast<int>(std::ranges::count_if(standbys, [&](auto const& standby) {
    return std::ranges::any_of(names, [&](auto const& name) {
      return name == "*" || equals_ignoring_case(name, standby);
    });
  }));
  return {.required_standbys = required,
          .synchronous_standbys = is_quorum ? listed : std::min(listed, required)};
}

replication_state read_replication(sql::connection& db) {
  auto standbys = std::vector<std::string>{};
  // A provider may hide the view. Without pg_monitor, it shows each standby's name but no state.
  if (db.query_text("SELECT has_table_privilege('pg_stat_replication', 'SELECT')") == "1") {
    auto query = db.prepare(R"(
SELECT application_name FROM pg_stat_replication
WHERE coalesce(sync_state, 'sync') IN ('sync', 'quorum'))");
    while (query.step()) {
      standbys.emplace_back(query.text(0));
    }
  }
  return replication_of(db.query_text("SELECT current_setting('synchronous_standby_names')"),
                        standbys);
}

}  // namespace chepiao::cluster
