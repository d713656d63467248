#include "agency/directory/terminal_watch.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "agency/directory/limits.h"
#include "agency/directory/text_rule.h"
#include "platform/db/values.h"

namespace chepiao::offices {
namespace {

constexpr auto kVersionMax = std::size_t{32};
constexpr auto kSystemMax = std::size_t{64};
constexpr auto kPercentMax = 100;

// A screen has many lines, which are looked at one by one.
bool is_readable(std::string_view text) {
  while (!text.empty()) {
    auto const end = std::min(text.find('\n'), text.size());
    if (!printable_length(text.substr(0, end))) {
      return false;
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return true;
}

}  // namespace

void terminal_facts::count_commands(std::uint64_t since_start) {
  commands += since_start < commands_told ? since_start : since_start - commands_told;
  commands_told = since_start;
}

terminal_watch::terminal_watch(record_file& file) : file_{file} {
  auto const loaded = file_.write([this](sql::connection& db, records&) -> result<void> {
    load(db);
    return {};
  });
  if (!loaded) {
    throw std::runtime_error{"agency.db cannot be read"};
  }
}

terminal_watch::~terminal_watch() {
  static_cast<void>(write_down());  // else what is shown later is a little older
}

void terminal_watch::load(sql::connection& db) {
  auto facts = db.prepare(
      "SELECT terminal, seen_at, version, system, cpu, memory, disk, commands, commands_told "
      "FROM terminal_facts");
  while (facts.step()) {
    sightings_.emplace(value_at<agency::terminal_id>(facts, 0),
                       sighting{.seen_at = value_at<instant>(facts, 1),
                                .facts = {.version = value_at<std::string>(facts, 2),
                                          .system = value_at<std::string>(facts, 3),
                                          .cpu = value_at<std::uint8_t>(facts, 4),
                                          .memory = value_at<std::uint8_t>(facts, 5),
                                          .disk = value_at<std::uint8_t>(facts, 6),
                                          .commands = value_at<std::uint64_t>(facts, 7),
                                          .commands_told = value_at<std::uint64_t>(facts, 8)}});
  }
  auto uses = db.prepare("SELECT config, used_at FROM api_config_use");
  while (uses.step()) {
    uses_.emplace(value_at<std::uint64_t>(uses, 0), value_at<instant>(uses, 1));
  }
}

void terminal_watch::heard_from(agency::terminal_id id, instant now) {
  auto const guard = std::lock_guard{mutex_};
  sightings_[id].seen_at = now;
  fresh_terminals_.insert(id);
}

result<void> terminal_watch::report(agency::terminal_id id, terminal_facts facts, instant now) {
  TRY(check_text(facts.version, 0, kVersionMax, "version"));
  TRY(check_text(facts.system, 0, kSystemMax, "system"));
  if (facts.cpu > kPercentMax) return refuse(refusal_code::invalid_field, "cpu");
  if (facts.memory > kPercentMax) return refuse(refusal_code::invalid_field, "memory");
  if (facts.disk > kPercentMax) return refuse(refusal_code::invalid_field, "disk");
  auto const guard = std::lock_guard{mutex_};
  sightings_.insert_or_assign(id, sighting{.seen_at = now, .facts = std::move(facts)});
  fresh_terminals_.insert(id);
  return {};
}

result<void> terminal_watch::show(agency::terminal_id id, terminal_screen screen) {
  if (screen.body.size() > kScreenBytesMax || !is_readable(screen.body)) {
    return refuse(refusal_code::invalid_field, "screen");
  }
  auto const guard = std::lock_guard{mutex_};
  auto& all = screens_[id];
  all.push_front(std::move(screen));
  if (all.size() > kScreensKept) {
    all.pop_back();
  }
  return {};
}

void terminal_watch::forget_screens(agency::terminal_id id) {
  auto const guard = std::lock_guard{mutex_};
  screens_.erase(id);
}

void terminal_watch::used(std::uint64_t config, instant now) {
  auto const guard = std::lock_guard{mutex_};
  uses_[config] = now;
  fresh_uses_.insert(config);
}

std::optional<terminal_watch::sighting> terminal_watch::last_of(agency::terminal_id id) const {
  auto const guard = std::lock_guard{mutex_};
  auto const at = sightings_.find(id);
  return at == sightings_.end() ? std::nullopt : std::optional{at->second};
}

std::vector<terminal_screen> terminal_watch::screens_of(agency::terminal_id id) const {
  auto const guard = std::lock_guard{mutex_};
  auto const at = screens_.find(id);
  return at == screens_.end() ? std::vector<terminal_screen>{}
                              : std::vector<terminal_screen>{at->second.begin(), at->second.end()};
}

std::optional<instant> terminal_watch::last_screen_at(agency::terminal_id id) const {
  auto const guard = std::lock_guard{mutex_};
  auto const at = screens_.find(id);
  return at == screens_.end() ? std::nullopt : std::optional{at->second.front().at};
}

std::optional<instant> terminal_watch::last_use_of(std::uint64_t config) const {
  auto const guard = std::lock_guard{mutex_};
  auto const at = uses_.find(config);
  return at == uses_.end() ? std::nullopt : std::optional{at->second};
}

terminal_watch::fresh terminal_watch::take_fresh() {
  auto const guard = std::lock_guard{mutex_};
  auto out = fresh{};
  for (auto const id : std::exchange(fresh_terminals_, {})) {
    out.terminals.emplace(id, sightings_.at(id));
  }
  for (auto const config : std::exchange(fresh_uses_, {})) {
    out.configs.emplace(config, uses_.at(config));
  }
  return out;
}

void terminal_watch::put_back(fresh const& all) {
  auto const guard = std::lock_guard{mutex_};
  for (auto const& [id, seen] : all.terminals) {
    fresh_terminals_.insert(id);
  }
  for (auto const& [config, at] : all.configs) {
    if (uses_.contains(config)) {
      fresh_uses_.insert(config);
    }
  }
}

result<void> terminal_watch::write_down() {
  auto const all = take_fresh();
  if (all.terminals.empty() && all.configs.empty()) {
    return {};
  }
  auto const written = file_.write([&](sql::connection& db, records& now) -> result<void> {
    for (auto const& [id, seen] : all.terminals) {
      if (now.terminals->find(id) != nullptr) {
        run_once(db,
                 "INSERT OR REPLACE INTO terminal_facts"
                 " (terminal, seen_at, version, system, cpu, memory, disk, commands, commands_told)"
                 " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                 id, seen.seen_at, seen.facts.version, seen.facts.system, seen.facts.cpu,
                 seen.facts.memory, seen.facts.disk, seen.facts.commands, seen.facts.commands_told);
      }
    }
    for (auto const& [config, at] : all.configs) {
      if (now.configs->find(config) != nullptr) {
        run_once(db, "INSERT OR REPLACE INTO api_config_use (config, used_at) VALUES (?, ?)",
                 config, at);
      } else {  // dropped meanwhile
        auto const guard = std::lock_guard{mutex_};
        uses_.erase(config);
      }
    }
    return {};
  });
  if (!written) {
    put_back(all);
  }
  return written;
}

}  // namespace chepiao::offices
