#include "cli/commands/activation_report.h"

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/feed/import_report.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

constexpr auto kDeparturesShown = std::size_t{20};

std::string_view member_text(boost::json::value const& object, std::string_view key) {
  return object.at(key).as_string();
}

std::int64_t member_number(boost::json::value const& object, std::string_view key) {
  return object.at(key).to_number<std::int64_t>();
}

std::string joined_texts(boost::json::value const& list) {
  return fmt::format("{}", fmt::join(boost::json::value_to<std::vector<std::string>>(list), ", "));
}

std::string_view conflict_reason(boost::json::value const& departure) {
  auto const fate = member_text(departure, "fate");
  if (fate == "service_removed") {
    return "the service was removed";
  }
  return fate == "day_removed" ? "the service does not run on that day"
                               : "its stops or seats changed";
}

std::string departure_changes(boost::json::value const& departure) {
  auto parts = std::vector<std::string>{};
  if (member_text(departure, "fate") != "runs") {
    parts.emplace_back(conflict_reason(departure));
  }
  if (departure.as_object().contains("new_train")) {
    parts.push_back(fmt::format("runs as {}", member_text(departure, "new_train")));
  }
  for (auto const& [key, verb] :
       {std::pair{"stops_added", "also"}, std::pair{"stops_removed", "no longer"}}) {
    if (auto const stops = joined_texts(departure.at(key)); !stops.empty()) {
      parts.push_back(fmt::format("{} stops at {}", verb, stops));
    }
  }
  if (auto const shift = member_number(departure, "largest_shift_seconds"); shift != 0) {
    parts.push_back(fmt::format("up to {} min {}", (std::abs(shift) + 59) / 60,
                                shift < 0 ? "earlier" : "later"));
  }
  if (departure.at("coaches_changed").as_bool()) {
    parts.emplace_back("different formation");
  }
  return fmt::format("{}", fmt::join(parts, "; "));
}

std::string impact_text(boost::json::value const& impact) {
  auto const departures = member_number(impact, "departures");
  if (departures == 0) {
    return "No ticket or waitlist request is affected.\n";
  }
  auto const& totals = impact.at("totals");
  auto text = fmt::format(
      "Departures with passengers that change: {}\n"
      "Tickets: {} retimed ({} with a free refund or change), {} reseated, {} to be moved or "
      "refunded\n"
      "Waitlist requests that lose their train: {}\n",
      departures, member_number(totals, "retimed"), member_number(totals, "fee_free"),
      member_number(totals, "reseated"), member_number(totals, "lost"),
      member_number(totals, "waiting_lost"));
  auto const& listed = impact.at("listed").as_array();
  for (auto i = std::size_t{0}; i < listed.size() && i < kDeparturesShown; ++i) {
    text +=
        fmt::format("  {} {} ({} tickets): {}\n", member_text(listed[i], "train"),
                    member_text(listed[i], "date"),
                    member_number(listed[i].at("counts"), "tickets"), departure_changes(listed[i]));
  }
  return listed.size() > kDeparturesShown ? text + "  ... --json lists more\n" : text;
}

std::vector<std::string_view> risk_kinds(boost::json::object const& outcome, bool accepted) {
  auto out = std::vector<std::string_view>{};
  for (auto const& risk : outcome.at("risks").as_array()) {
    if (risk.at("accepted") == accepted) {
      out.push_back(member_text(risk, "kind"));
    }
  }
  return out;
}

std::string risk_lines(boost::json::object const& outcome, bool accepted) {
  auto text = std::string{};
  for (auto const& risk : outcome.at("risks").as_array()) {
    if (risk.at("accepted") != accepted) {
      continue;
    }
    auto const& changes = risk.at("changes").as_array();
    for (auto const& each : changes) {
      text += fmt::format("  {}: {} ({})\n", member_text(risk, "kind"), member_text(each, "detail"),
                          member_text(each, "detail_zh"));
    }
    if (auto const more = member_number(risk, "count") - std::ssize(changes); more > 0) {
      text += fmt::format("  {}: ... and {} more\n", member_text(risk, "kind"), more);
    }
  }
  return text;
}

std::string unsellable_text(boost::json::value const& unsellable) {
  auto const& services = unsellable.at("services").as_array();
  if (services.empty()) {
    return {};
  }
  auto text =
      fmt::format("Services that lack fares, and cannot be sold there (缺少票价，无法售票): {}\n",
                  member_number(unsellable, "count"));
  for (auto i = std::size_t{0}; i < services.size() && i < kDeparturesShown; ++i) {
    auto gaps = std::vector<std::string>{};
    for (auto const& [key, word] :
         {std::pair{"no_fare_from", "from"}, std::pair{"no_fare_to", "to"}}) {
      if (auto const stops = joined_texts(services[i].at(key)); !stops.empty()) {
        gaps.push_back(fmt::format("{} {}", word, stops));
      }
    }
    text += fmt::format("  {}: no fare {}\n", member_text(services[i], "service"),
                        gaps.empty() ? "at all" : fmt::format("{}", fmt::join(gaps, "; ")));
  }
  return services.size() > kDeparturesShown ? text + "  ... --json lists more\n" : text;
}

bool has_refused_conflicts(boost::json::object const& outcome, activation_arguments const& asked) {
  return member_number(outcome.at("impact"), "conflicts") > 0 &&
         asked.on_conflict == name_of(conflict_policy::refuse);
}

void throw_if_problems(boost::json::array const& problems) {
  if (problems.empty()) {
    return;
  }
  auto messages = std::vector<std::string_view>{};
  for (auto const& each : problems) {
    messages.push_back(member_text(each, "message"));
  }
  throw unusable_feed{std::string{member_text(problems.front(), "code")},
                      fmt::format("{}", fmt::join(messages, "; "))};
}

}  // namespace

boost::json::object activate_as_asked(catalog_target& target,
                                      catalog_bundle content,
                                      version_origin origin,
                                      activation_arguments const& asked,
                                      std::optional<import_guard> const& guard) {
  origin.comment = asked.comment;
  auto outcome = target.activate({.content = std::move(content),
                                  .parent = target.base().info.number,
                                  .origin = std::move(origin),
                                  .on_conflict = conflict_policy_named(asked.on_conflict).value(),
                                  .guard = guard},
                                 asked.is_dry_run || !asked.at.empty());
  throw_if_problems(outcome.at("problems").as_array());
  outcome.erase("problems");
  // A server of an earlier release knows neither.
  outcome.emplace("risks", boost::json::array{});
  outcome.emplace("unsellable", unsellable_json({}));
  return outcome;
}

bool is_refused(boost::json::object const& outcome, activation_arguments const& asked) {
  return has_refused_conflicts(outcome, asked) || !risk_kinds(outcome, false).empty();
}

int report_refusal(boost::json::object const& outcome,
                   activation_arguments const& asked,
                   import_arguments::output print,
                   std::string_view consequence) {
  auto const& impact = outcome.at("impact");
  auto list = boost::json::array{};
  auto lines = std::string{};
  for (auto const& each : impact.at("listed").as_array()) {
    if (!each.at("conflict").as_bool()) {
      continue;
    }
    auto const tickets = member_number(each.at("counts"), "tickets");
    list.push_back({{"departure_id", each.at("departure_id")},
                    {"service", each.at("train")},
                    {"tickets", tickets},
                    {"reason", conflict_reason(each)}});
    auto const stops = joined_texts(each.at("stops_removed"));
    lines += fmt::format("  {} {} ({} tickets): {}{}{}\n", member_text(each, "train"),
                         member_text(each, "date"), tickets, conflict_reason(each),
                         stops.empty() ? "" : "; it no longer stops at ", stops);
  }
  if (print == import_arguments::output::json) {
    fmt::print("{}\n",
               boost::json::serialize(boost::json::object{
                   {"conflicts", list}, {"impact", impact}, {"risks", outcome.at("risks")}}));
    return kConflicts;
  }
  if (auto const kinds = risk_kinds(outcome, false); !kinds.empty()) {
    fmt::print(stderr,
               "Refused: this may harm sales. {}\n{}"
               "If these changes are meant, add --accept {} (如确认接受这些变动，请加上该选项)\n",
               consequence, risk_lines(outcome, false), fmt::join(kinds, ","));
  }
  if (has_refused_conflicts(outcome, asked)) {
    fmt::print(stderr,
               "Refused: {} departures with sold seats would change. {}\n{}"
               "To go ahead, add --on-conflict move or --on-conflict refund "
               "(如要继续，请选择改乘 move 或退票 refund)\n",
               member_number(impact, "conflicts"), consequence, lines);
  }
  return kConflicts;
}

std::string outcome_text(boost::json::object const& outcome) {
  auto const accepted = risk_lines(outcome, true);
  auto text = (accepted.empty() ? "" : "Accepted changes\n" + accepted) +
              unsellable_text(outcome.at("unsellable")) + impact_text(outcome.at("impact"));
  if (auto const* const lines = outcome.if_contains("unreachable")) {
    for (auto const& line : lines->as_array()) {
      text += fmt::format("{}\n", std::string_view{line.as_string()});
    }
  }
  if (auto const parts = joined_texts(outcome.at("overridden")); !parts.empty()) {
    text += fmt::format("The server's flags and files take precedence for: {}\n", parts);
  }
  if (auto const& version = outcome.at("version"); !version.is_null()) {
    text += fmt::format("This is catalog version {}.\n", member_number(version, "number"));
  }
  return text;
}

}  // namespace chepiao::app
