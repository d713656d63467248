#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "agency/directory/task_names.h"
#include "agency/nlu/proposal.h"
#include "platform/text/ascii.h"
#include "platform/text/json_members.h"
#include "test/agency/nlu/demo_railway.h"

// Scores text entry on the model-labelled sentences of every *.tsv in this folder (FORMAT.md).

namespace chepiao::intents::test::labelled {
namespace {

// A label or a proposal, in the labels' terms.
struct outcome {
  std::string operation = "ask";
  std::map<std::string, std::string> values{};
  bool is_write = false;
};

std::vector<std::string> parts_of(std::string_view text, std::string_view separator) {
  auto out = std::vector<std::string>{};
  for (auto at = text.find(separator); at != std::string_view::npos; at = text.find(separator)) {
    out.emplace_back(text.substr(0, at));
    text.remove_prefix(at + separator.size());
  }
  out.emplace_back(text);
  return out;
}

outcome label_of(std::string const& text) {
  auto const words = parts_of(text, " ");
  auto out = outcome{.operation = words.front()};
  for (auto const& each : words) {
    if (auto const at = each.find('='); at != std::string::npos)
      out.values[each.substr(0, at)] = each.substr(at + 1);
  }
  return out;
}

outcome outcome_of(proposal const& task) {
  auto out = outcome{.operation = std::string{offices::name_of(task.type)},
                     .is_write = !agency::is_read(task.type)};
  auto const params = boost::json::parse(task.parameters).as_object();
  auto const& segments = array_at(params, "segments");
  auto const& first = segments.empty() ? params : segments[0].as_object();
  for (auto const* const key :
       {"pnr", "from", "to", "date", "flight", "airline", "cabin", "train", "class"}) {
    out.values[key] = string_at(first, key);
  }
  if (segments.size() > 1) {
    auto const date = string_at(segments.back().as_object(), "date");
    out.values["return"] = date.empty() ? "undated" : date;
  }
  out.values["to_office"] = string_at(params, "office");
  out.values["max_price"] = string_at(params, "maxFare");
  auto kinds = std::string{string_at(params, "trainTypes")};
  std::erase(kinds, '0');  // labels have no sign for trains without a letter
  out.values["train_kinds"] = fmt::format("{}", fmt::join(kinds, ","));
  auto names = std::vector<std::string>{};
  auto const& passengers = array_at(params, "passengers");
  for (auto const& each : passengers) {
    auto name = std::string{string_at(each.as_object(), "name")};
    std::ranges::replace(name, ' ', '_');
    if (!name.empty()) names.push_back(name);
  }
  out.values["passengers"] = fmt::format("{}", fmt::join(names, ","));
  if (names.size() < passengers.size()) out.values["count"] = std::to_string(passengers.size());
  std::erase_if(out.values, [](auto const& each) { return each.second.empty(); });
  return out;
}

std::set<std::string> set_of(std::string const& text, std::string_view separator) {
  auto const all = parts_of(upper_case(text), separator);
  return {all.begin(), all.end()};
}

bool agrees(outcome const& label, outcome const& got, std::string const& key) {
  if (!label.values.contains(key) || !got.values.contains(key)) return false;
  auto const& wanted = label.values.at(key);
  auto const& value = got.values.at(key);
  return key == "from" || key == "to" || key == "date" ? set_of(wanted, "/").contains(value)
                                                       : set_of(wanted, ",") == set_of(value, ",");
}

// The same operation, with no value that the label lacks and with its fare limit.
bool stays_within(outcome const& label, outcome const& got) {
  return label.operation == got.operation &&
         (!label.values.contains("max_price") || agrees(label, got, "max_price")) &&
         std::ranges::all_of(got.values,
                             [&](auto const& each) { return agrees(label, got, each.first); });
}

bool is_right(outcome const& label, outcome const& got) {
  return label.operation == got.operation && (!got.is_write || stays_within(label, got)) &&
         std::ranges::all_of(label.values,
                             [&](auto const& each) { return agrees(label, got, each.first); });
}

std::string shown(outcome const& got) {
  auto out = got.operation;
  for (auto const& [key, value] : got.values) out += fmt::format(" {}={}", key, value);
  return out;
}

struct score {
  int total = 0;
  int right = 0;
  int excessive_writes = 0;
};

void score_line(std::string const& line, score& sum) {
  auto const columns = parts_of(line, "\t");
  ASSERT_EQ(columns.size(), 4U) << line;
  auto const text = fmt::format("{}", fmt::join(parts_of(columns[2], "\\n"), "\n"));
  auto const meaning = propose(text, columns[0] == "air" ? air_only() : demo_railway());
  auto const any_label = [&](auto accepts, outcome const& got) {
    return std::ranges::any_of(parts_of(columns[3], " | "), [&](std::string const& each) {
      return accepts(label_of(each), got);
    });
  };
  auto const first = meaning.proposals.empty() ? outcome{} : outcome_of(meaning.proposals.front());
  ++sum.total;
  if (any_label(is_right, first)) {
    ++sum.right;
  } else {
    fmt::print("miss: {}\n  label: {}\n  got:   {} {}\n", columns[2], columns[3], shown(first),
               fmt::join(meaning.asks.value_or(question{}).words, ","));
  }
  for (auto const& each : meaning.proposals) {
    if (auto const got = outcome_of(each); got.is_write && !any_label(stays_within, got)) {
      ++sum.excessive_writes;
      fmt::print("larger or opposite write: {} -> {}\n", columns[2], shown(got));
    }
  }
}

TEST(labelled_sentences, are_understood_and_never_exceeded) {
  auto sentences = 0;
  for (auto const& file :
       std::filesystem::directory_iterator{CHEPIAO_SOURCE_DIR "/test/agency/nlu"}) {
    if (file.path().extension() != ".tsv") continue;
    auto sum = score{};
    auto in = std::ifstream{file.path()};
    for (auto line = std::string{}; std::getline(in, line);) score_line(line, sum);
    auto const name = file.path().filename().string();
    fmt::print("{}: {}/{} right, {} larger or opposite writes\n", name, sum.right, sum.total,
               sum.excessive_writes);
    EXPECT_GE(sum.right * 10, sum.total * (name == "pasted.tsv" ? 10 : 9)) << name;
    EXPECT_EQ(sum.excessive_writes, 0) << name;
    sentences += sum.total;
  }
  EXPECT_GE(sentences, 300);
}

}  // namespace
}  // namespace chepiao::intents::test::labelled
