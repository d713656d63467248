#include "catalog/feed/table_files.h"

#include <algorithm>
#include <set>
#include <system_error>

#include <fmt/format.h>

#include "platform/text/ascii.h"
#include "platform/text/encoding.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

constexpr std::size_t kFolderEntriesMax = 100'000;

// In the order of preference.
enum class file_form : std::uint8_t { exact, other_case, text, workbook, unsupported, other };

file_form form_of_extension(std::string_view lower_name) {
  auto const ends_with_any = [&](std::initializer_list<std::string_view> endings) {
    return std::ranges::any_of(endings, [&](auto ending) { return lower_name.ends_with(ending); });
  };
  if (ends_with_any({".txt", ".csv", ".tsv"})) {
    return file_form::text;
  }
  if (ends_with_any({".xlsx", ".xlsm"})) {
    return file_form::workbook;
  }
  return ends_with_any({".xls", ".xlsb", ".ods", ".et", ".numbers"}) ? file_form::unsupported
                                                                     : file_form::other;
}

// Windows hides extensions, so "stops.txt.txt" and "fares.csv.xlsx" are common.
std::string table_stem(std::string_view name) {
  auto stem = lower_case(half_width(name));
  while (form_of_extension(stem) != file_form::other) {
    stem.resize(stem.rfind('.'));
  }
  return std::string{trim(stem, " ")};
}

file_form form_as(std::string_view name, std::string_view wanted) {
  if (equals_ignoring_case(name, wanted)) {
    return name == wanted ? file_form::exact : file_form::other_case;
  }
  if (table_stem(name) != table_stem(wanted)) {
    return file_form::other;
  }
  auto const form = form_of_extension(lower_case(name));
  return is_table_name(wanted) || form == file_form::text ? form : file_form::other;
}

struct table_choice {
  std::string const* best = nullptr;
  std::string const* rival = nullptr;  // as good a candidate as `best`
};

table_choice choose_table(std::span<std::string const> names, std::string_view wanted) {
  auto candidates = std::vector<std::pair<file_form, std::string const*>>{};
  for (auto const& name : names) {
    if (auto const form = form_as(name, wanted); form != file_form::other) {
      candidates.emplace_back(form, &name);
    }
  }
  if (candidates.empty()) {
    return {};
  }
  std::ranges::sort(candidates);
  auto const [best_form, best] = candidates.front();
  for (auto const& [form, name] : std::span{candidates}.subspan(1)) {
    // A text file may be an outdated export of the workbook beside it.
    if (form == best_form || form == file_form::workbook) {
      return {best, name};
    }
  }
  return {best};
}

std::string printable_file_name(std::string_view name) {
  return blank_controls(to_utf8(name, detect_encoding(name).name));
}

}  // namespace

bool is_table_name(std::string_view name) {
  return !name.starts_with('.') && !name.starts_with("~$") &&
         form_of_extension(lower_case(name)) != file_form::other;
}

std::vector<std::string> file_names_in(std::filesystem::path const& folder) {
  auto failure = std::error_code{};
  auto const entries = std::filesystem::directory_iterator{folder, failure};
  if (failure) {
    throw unusable_feed{"not_found",
                        fmt::format("cannot list {}: {}", folder.string(), failure.message())};
  }
  auto names = std::vector<std::string>{};
  for (auto const& entry : entries) {
    if (entry.is_regular_file(failure)) {
      names.push_back(entry.path().filename().string());
    }
    if (names.size() > kFolderEntriesMax) {
      throw unusable_feed{"folder_too_many_files", fmt::format("{} has more than {} files",
                                                               folder.string(), kFolderEntriesMax)};
    }
  }
  std::ranges::sort(names);
  return names;
}

std::optional<std::string> find_table(std::span<std::string const> names, std::string_view wanted) {
  auto const [best, rival] = choose_table(names, wanted);
  if (rival != nullptr) {
    throw unusable_feed{"ambiguous_table", fmt::format("{} and {} are both there, and only one of "
                                                       "them can be read",
                                                       *best, *rival)};
  }
  return best == nullptr ? std::nullopt : std::optional{*best};
}

void report_unknown_files(std::span<std::string const> names,
                          std::span<std::string_view const> known,
                          import_report& report) {
  auto used = std::set<std::string const*>{};
  for (auto const wanted : known) {
    used.insert(choose_table(names, wanted).best);
  }
  auto const without_extension = [](std::string_view name) {
    return name.substr(0, name.find('.'));
  };
  auto stems = std::vector<std::string_view>{};
  std::ranges::transform(known, std::back_inserter(stems), without_extension);
  for (auto const& name : names) {
    auto const is_toml = !name.starts_with('.') && lower_case(name).ends_with(".toml");
    if (used.contains(&name) || !(is_table_name(name) || is_toml)) {
      continue;
    }
    auto detail = std::string{"the file is not read"};
    // By stem, since a common extension makes any two short names look alike.
    if (auto const stem = nearest_name(without_extension(name), stems)) {
      auto const place = static_cast<std::size_t>(std::ranges::find(stems, *stem) - stems.begin());
      detail += fmt::format("; the nearest known name is {}", known[place]);
    }
    report.note({printable_file_name(name), 0, "unknown_file", std::move(detail)});
  }
}

}  // namespace chepiao
