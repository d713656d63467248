#include "platform/cluster/fitness.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "platform/base/clock.h"
#include "platform/cluster/cluster_tables.h"
#include "platform/text/scan.h"

namespace chepiao::cluster {
namespace {

struct problem_text {
  std::string_view code;
  std::string_view en;
  std::string_view zh;
};

constexpr auto kProblemTexts = std::to_array<problem_text>({
    {kClockSkew, "the node's clock differs from the database's; correct the one that is wrong",
     "节点与数据库的时钟不一致，请校准"},
    {kNameTaken, "another running node has this name; give each its own --node",
     "另一个运行中的节点使用了相同的名称，请用 --node 区分"},
    {kSettingsDiffer,
     "these settings differ from the cluster's; restart this node with the cluster's. Only if its "
     "own are the new ones, run `chepiao cluster accept-settings {}`",
     "这些设置与集群不一致；请用集群的设置重启本节点。仅当本节点的设置才是新设置时，"
     "运行 chepiao cluster accept-settings {}"},
    {kTooFewConnections,
     "the database allows fewer connections than a leader needs; raise max_connections, or the "
     "limit of the role or database",
     "数据库允许的连接数少于主节点所需，请调高上限"},
    {kDatabaseBehind,
     "the database lacks journal rows that this node has seen, so acknowledged orders are "
     "missing. Connect to the server that has them, or accept the loss: stop all nodes and empty "
     "their folders",
     "数据库缺少本节点见过的日志，已确认的订单会丢失；请连接到数据完整的服务器，"
     "或在停止所有节点后清空其目录以接受损失"},
    {kCannotFollow, "the node cannot apply the journal; its log has the cause",
     "节点无法应用日志，原因见其运行日志"},
});

std::set<std::string_view> setting_lines(std::string_view text) {
  auto lines = std::set<std::string_view>{};
  while (!text.empty()) {
    lines.insert(take_field(text, '\n'));
  }
  return lines;
}

// How far this clock is ahead at least. The time that the query takes never counts as skew.
milliseconds clock_skew(sql::connection& db) {
  auto query = db.prepare("SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint");
  auto const sent = system_clock{}.now();
  query.step();
  auto const received = system_clock{}.now();
  auto const theirs = instant{milliseconds{query.integer(0)}};
  return std::clamp(theirs, sent, std::max(sent, received)) - theirs;
}

}  // namespace

std::string describe(node_problem const& problem, std::string_view node) {
  auto out =
      problem.detail.empty() ? problem.code : fmt::format("{} ({})", problem.code, problem.detail);
  auto const* const text = std::ranges::find(kProblemTexts, problem.code, &problem_text::code);
  if (text == kProblemTexts.end()) {
    return out;
  }
  return fmt::format("{}: {} ({})", out, fmt::format(fmt::runtime(text->en), node),
                     fmt::format(fmt::runtime(text->zh), node));
}

std::vector<std::string> differing_settings(std::string_view ours, std::string_view theirs) {
  auto lines = std::vector<std::string_view>{};
  std::ranges::set_symmetric_difference(setting_lines(ours), setting_lines(theirs),
                                        std::back_inserter(lines));
  auto names = std::set<std::string>{};
  for (auto line : lines) {
    names.emplace(take_field(line, '='));
  }
  return {names.begin(), names.end()};
}

std::int64_t read_connection_limit(sql::connection& db) {
  auto query = db.prepare(R"(
SELECT least(current_setting('max_connections')::bigint
               - current_setting('superuser_reserved_connections')::bigint,
             (SELECT nullif(datconnlimit, -1) FROM pg_database WHERE datname = current_database()),
             (SELECT nullif(rolconnlimit, -1) FROM pg_roles WHERE rolname = session_user)))");
  query.step();
  return query.integer(0);
}

std::vector<node_problem> find_problems(sql::connection& db, fitness_rules const& rules) {
  auto found = std::vector<node_problem>{};
  if (auto const skew = clock_skew(db);
      rules.clock_skew_max > seconds{0} && std::chrono::abs(skew) > rules.clock_skew_max) {
    found.push_back({kClockSkew, fmt::format("{:+} s", std::chrono::round<seconds>(skew).count())});
  }
  if (auto const theirs = read_cluster_settings(db); theirs && *theirs != rules.settings) {
    found.push_back({kSettingsDiffer,
                     fmt::to_string(fmt::join(differing_settings(rules.settings, *theirs), ", "))});
  }
  if (auto const limit = read_connection_limit(db); limit < kLeaderConnections) {
    found.push_back({kTooFewConnections, fmt::format("{} < {}", limit, kLeaderConnections)});
  }
  return found;
}

}  // namespace chepiao::cluster
