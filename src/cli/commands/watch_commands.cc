#include "cli/commands/watch_commands.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "cli/commands/watch_log.h"
#include "cli/watch/assistant_records.h"
#include "cli/watch/blocked_accounts.h"
#include "cli/watch/job_files.h"
#include "cli/watch/log_words.h"
#include "cli/watch/python_config.h"
#include "cli/watch/shared_folder.h"
#include "cli/watch/trouble.h"
#include "platform/text/ascii.h"
#include "platform/text/settings_text.h"
#include "server/settings/exit_code.h"

namespace chepiao::app {
namespace {

using upstream::assistant_records;

std::string read_file_to_import(std::filesystem::path const& file) {
  auto text = read_settings_text(file);
  if (trim(text, kWhitespace).empty()) {
    throw std::runtime_error{file.string() + ": " +
                             upstream::coded_message("empty_file", "文件是空的，请重新保存",
                                                     "The file is empty; save it again")};
  }
  return text;
}

upstream::converted convert_python_file(std::filesystem::path const& file) {
  auto const text = read_file_to_import(file);
  try {
    return upstream::watch_file_of_python(text);
  } catch (std::runtime_error const& e) {
    throw std::runtime_error{fmt::format("{}: {}", file.string(), e.what())};
  }
}

assistant_records records_in(std::filesystem::path const& folder) {
  auto files = system_io{};
  static auto chance = system_rng{};
  return {folder, files, chance};
}

std::string what_is_wanted(upstream::wanted_journey const& job) {
  auto days = std::string{};
  for (auto const day : job.days) {
    days += (days.empty() ? "" : " ") + to_text(day);
  }
  auto const& way = job.ways.front();
  return fmt::format("{} – {}  {}", way.from, way.to, days);
}

// Nothing for an option that was not given.
std::optional<int> clock_argument(std::string const& text) {
  auto const minutes = text.empty() ? std::nullopt : upstream::minutes_of_clock(text);
  if (!text.empty() && !minutes) {
    throw std::runtime_error{"'" + text + "' is not a time such as 08:30"};
  }
  return minutes;
}

int told_whether(bool done, watch_arguments const& a) {
  if (!done) {
    fmt::print(stderr, "chepiao: nothing changed: '{}' is already in that state\n", a.name);
  }
  return done ? kDone : kFailed;
}

void check_job(watch_arguments const& a) {
  auto const plan = upstream::read_current_plan(a.folder);
  if (std::ranges::find(plan.journeys, a.name, &upstream::wanted_journey::name) ==
      plan.journeys.end()) {
    throw std::runtime_error{"there is no job '" + a.name + "'; chepiao watch list shows them"};
  }
}

// Some say that a job will order nothing.
int told_notes(upstream::converted const& made) {
  for (auto const& note : made.notes) {
    fmt::print(stderr, "{}\n", note);
  }
  if (made.has_lost_jobs) {
    fmt::print(
        stderr, "chepiao: {}\n",
        upstream::coded_message("jobs_lost", "有任务未能转换，请按以上说明修改文件",
                                "Some jobs were not converted; correct the file as noted above"));
  }
  return made.has_lost_jobs ? kFailed : kDone;
}

}  // namespace

int create_watch(watch_arguments const& a) {
  auto job = a.job;
  job.name = a.name;
  for (auto const& text : a.dates) {
    auto const day = parse_date(text);
    if (!day) {
      throw std::runtime_error{"'" + text + "' is not a date such as 2026-12-24"};
    }
    job.days.push_back(*day);
  }
  job.leaves_from = clock_argument(a.leaves_from).value_or(job.leaves_from);
  job.leaves_until = clock_argument(a.leaves_until).value_or(job.leaves_until);
  job.arrives_by = clock_argument(a.arrives_by);
  if (!a.begins.empty()) {
    job.begins = upstream::moment_of_text(a.begins);
    if (!job.begins) {
      throw std::runtime_error{"'" + a.begins + "' is not a date and time such as '2026-12-10 09:00'"};
    }
  }
  auto const tenths = upstream::tenths_of_price_limit(a.price_max);
  if (!tenths) {
    throw std::runtime_error{"--price-max must be at least 0.1, such as 553.5"};
  }
  job.tenths_max = *tenths;
  auto files = system_io{};
  std::filesystem::create_directories(a.folder);
  auto records = records_in(a.folder);
  auto file = std::filesystem::path{};
  upstream::edit_watch_folder(a.folder, [&] {
    file = upstream::job_files{a.folder, files}.add(upstream::text_of_job(job), records);
  });
  fmt::print("{}\n", file.string());
  return kDone;
}

int list_watches(watch_arguments const& a) {
  auto const plan = upstream::read_current_plan(a.folder);
  auto const records = records_in(a.folder);
  auto const speaks = language_here();
  if (plan.journeys.empty()) {
    fmt::print("{}\n", speaks == outbound::language::zh ? "还没有任务" : "No jobs yet");
  }
  for (auto const& job : plan.journeys) {
    auto const now = records.job(job.name);
    auto const is_blocked =
        now.state == upstream::job_state::looking && upstream::is_blocked(records, job.name);
    fmt::print("{}  {}  {}{}{}\n", job.name, what_is_wanted(job),
               is_blocked ? words_of(upstream::log_line::step::blocked, speaks)
                          : words_of(now.state, speaks),
               now.order.empty() ? "" : "  ", now.order);
  }
  return kDone;
}

int show_watch_log(watch_arguments const& a) {
  auto lines = records_in(a.folder).log(a.name, 0, a.log_lines + 1);
  if (lines.size() > a.log_lines) {
    lines.erase(lines.begin());
    fmt::print(stderr, "Only the last {} lines are shown; use --lines for more.\n", a.log_lines);
  }
  for (auto const& line : lines) {
    print(line);
  }
  return kDone;
}

int stop_watch(watch_arguments const& a) {
  check_job(a);
  return told_whether(records_in(a.folder).stop(a.name), a);
}

int restart_watch(watch_arguments const& a) {
  check_job(a);
  return told_whether(records_in(a.folder).restart(a.name), a);
}

int import_watches(watch_arguments const& a) {
  auto const made = equals_ignoring_case(a.file.extension().string(), ".py")
                        ? convert_python_file(a.file)
                        : upstream::converted{.toml = read_file_to_import(a.file), .notes = {}};
  if (made.has_lost_jobs && made.jobs == 0) {
    return told_notes(made);  // no file, which would be in the way of the next attempt
  }
  auto const file = a.folder / a.file.filename().replace_extension(".toml");
  auto files = system_io{};
  upstream::edit_watch_folder(a.folder, [&] { upstream::add_watch_file(file, made.toml, files); });
  fmt::print("{}\n", file.string());
  return told_notes(made);
}

int convert_watches(watch_arguments const& a) {
  auto const made = convert_python_file(a.file);
  fmt::print("{}\n", made.toml);
  return told_notes(made);
}

int sign_in_at_host(watch_arguments const& a) {
  auto const plan = upstream::read_current_plan(a.folder);
  if (std::ranges::find(plan.accounts, a.name, &upstream::account_settings::name) ==
      plan.accounts.end()) {
    throw std::runtime_error{"there is no account '" + a.name + "'"};
  }
  records_in(a.folder).ask_to_sign_in(a.name);
  return kDone;
}

int answer_host(watch_arguments const& a) {
  records_in(a.folder).answer(a.name, a.text);
  return kDone;
}

}  // namespace chepiao::app
