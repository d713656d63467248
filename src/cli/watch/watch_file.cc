#include "cli/watch/watch_file.h"

#include <charconv>
#include <cmath>
#include <fstream>
#include <set>

#include <fmt/format.h>

#include "cli/watch/liked_places.h"
#include "cli/watch/seat_kinds.h"
#include "platform/ip/ip_address.h"
#include "platform/text/ascii.h"
#include "platform/text/toml_reader.h"

namespace chepiao::upstream {
namespace {

constexpr auto kHost = "https://kyfw.12306.cn";
constexpr auto kIntervalMin = 2;  // seconds: nobody's service is to be hammered
constexpr auto kSeatsRestMin = 5;
constexpr auto kSeatsRestMax = 3'600;
constexpr auto kDaysMax = std::size_t{20};
constexpr auto kWaysMax = std::size_t{10};
constexpr auto kPeopleMax = std::size_t{5};

toml_file watch_toml(std::filesystem::path const& path) {
  return {.name = path.string(),
          .dialect = {.unknown_key = "'{key}' is not known",
                      .wrong_type = "'{key}' has another kind of value",
                      .not_text_item = "'{key}' is a list of texts",
                      .single_value_is_list = true}};
}

// The value of `key`, or the first line of the file that KEY_file names.
std::string read_secret(toml_reader const& e, std::string const& key) {
  auto const where = e.text(key + "_file");
  if (where.empty()) {
    return e.text(key);
  }
  auto line = std::string{};
  auto in = std::ifstream{std::filesystem::path{e.file().name}.parent_path() / where};
  if (!std::getline(in, line)) {
    e.fail("'" + key + "_file': " + where + " cannot be read");
  }
  return std::string{trim_end(line, kWhitespace)};
}

account_settings read_account(toml_reader const& e) {
  e.allow_keys({"name", "sign_in", "username", "password", "password_file", "document_end",
                "solver", "cookies", "cookies_file"});
  auto const how = e.text("sign_in", "code");
  if (how != "code" && how != "password") {
    e.fail("'sign_in' is \"code\" or \"password\"");
  }
  auto out = account_settings{
      .name = e.text("name"),
      .how = how == "code" ? account_settings::sign_in::code : account_settings::sign_in::password,
      .username = e.text("username"),
      .password = read_secret(e, "password"),
      .document_end = e.text("document_end"),
      .solver = e.text("solver"),
      .cookies = read_secret(e, "cookies")};
  if (out.how == account_settings::sign_in::password &&
      (out.username.empty() || out.password.empty())) {
    e.fail("to sign in by password, 'username' and 'password_file' are needed");
  }
  return out;
}

channels::channel_settings read_channel(toml_reader const& e) {
  auto out = channels::channel_settings{
      .name = e.text("name"),
      .kind = e.text("kind"),
      .speaks = e.text("language", "zh") == "en" ? outbound::language::en : outbound::language::zh,
      .events = {},
      .with = {}};
  for (auto const& name : e.texts("events")) {
    auto const event = channels::event_named(name);
    if (!event) {
      e.fail("there is no event '" + name + "'");
    }
    out.events.push_back(*event);
  }
  constexpr auto kFile = std::string_view{"_file"};
  for (auto const& [key, value] : e.table()) {
    auto name = std::string{key.str()};
    if (name == "name" || name == "kind" || name == "language" || name == "events") {
      continue;
    }
    if (name.ends_with(kFile)) {
      name.resize(name.size() - kFile.size());
    }
    out.with.insert_or_assign(name, read_secret(e, name));
  }
  return out;
}

int read_clock(toml_reader const& e, std::string_view key, int otherwise) {
  if (!e.has(key)) {
    return otherwise;
  }
  auto const minutes = minutes_of_clock(e.text(key));
  if (!minutes) {
    e.fail("'" + std::string{key} + "' is a time such as \"08:30\"");
  }
  return *minutes;
}

std::vector<service_day> read_days(toml_reader const& e) {
  auto out = std::vector<service_day>{};
  for (auto const* each : e.list("dates")) {
    auto const text = each->value<std::string>();
    auto const date = each->value<toml::date>();
    auto const day = text   ? parse_service_day(*text)
                     : date ? parse_service_day(fmt::format("{:04}-{:02}-{:02}", date->year,
                                                            date->month, date->day))
                            : std::nullopt;
    if (!day) {
      e.fail("'dates' are such as \"2026-12-24\"");
    }
    out.push_back(*day);
  }
  if (out.empty() || out.size() > kDaysMax) {
    e.fail("'dates': 1 to 20 of them");
  }
  return out;
}

std::vector<wanted_way> read_ways(toml_reader const& e) {
  auto out = std::vector<wanted_way>{};
  for (auto const* each : e.list("ways")) {
    auto const* const way = each->as_table();
    if (way == nullptr) {
      e.fail("'ways' are such as { from = \"北京\", to = \"上海\" }");
    }
    auto const part = toml_reader{e.file(), *way, "a way: "};
    part.allow_keys({"from", "to"});
    out.push_back({part.text("from"), part.text("to")});
    if (out.back().from.empty() || out.back().to.empty() || out.back().from == out.back().to) {
      e.fail("a way leads 'from' one station 'to' another");
    }
  }
  if (out.empty() || out.size() > kWaysMax) {
    e.fail("'ways': 1 to 10 of them");
  }
  return out;
}

std::string ticket_named(toml_reader const& e, std::string const& name) {
  for (auto const& [known, letter] : {std::pair{"adult", "1"}, {"child", "2"}, {"student", "3"}}) {
    if (name == known) {
      return letter;
    }
  }
  if (!name.empty()) {
    e.fail("'ticket' is \"adult\", \"child\" or \"student\"");
  }
  return {};
}

std::vector<wanted_person> read_people(toml_reader const& e) {
  auto out = std::vector<wanted_person>{};
  for (auto const* each : e.list("people")) {
    if (auto const* const table = each->as_table(); table != nullptr) {
      auto const part = toml_reader{e.file(), *table, "a person: "};
      part.allow_keys({"name", "ticket"});
      out.push_back({part.text("name"), ticket_named(e, part.text("ticket"))});
    } else {
      out.push_back({each->value<std::string>().value_or(""), ""});
    }
    if (out.back().name.empty()) {
      e.fail("'people' are names, or { name = \"张三\", ticket = \"student\" }");
    }
  }
  return out;
}

std::vector<std::string> read_classes(toml_reader const& e) {
  auto out = e.texts("classes");
  for (auto const& each : out) {
    if (seat_kind_of(each) == nullptr) {
      auto known = std::string{};
      for (auto const& seat : kSeatKinds) {
        known += (known.empty() ? "" : ", ") + std::string{seat.name};
      }
      e.fail("there is no class '" + each + "'; there are " + known);
    }
  }
  if (out.empty()) {
    e.fail("'classes' are missing, such as [\"second\", \"first\"]");
  }
  return out;
}

std::vector<std::string> read_places(toml_reader const& e) {
  auto out = e.texts("seats");
  if (!std::ranges::all_of(out, is_place_wish)) {
    e.fail("'seats' are \"window\", \"aisle\", \"middle\", \"lower\" or \"upper\"");
  }
  return out;
}

std::optional<instant> read_begin(toml_reader const& e) {
  if (!e.has("begins")) {
    return std::nullopt;
  }
  auto const at = moment_of_text(e.text("begins"));
  if (!at) {
    e.fail("'begins' is a moment such as \"2026-12-10 09:00\"");
  }
  return at;
}

wanted_journey read_job(toml_reader const& e) {
  e.allow_keys({"name",       "accounts",    "dates",        "ways",        "only_these_stations",
                "people",     "fewest",      "classes",      "seats",       "trains",
                "not_trains", "leaves_from", "leaves_until", "minutes_max", "price_max",
                "begins",     "only_tell",   "dry",          "waitlist",    "longer",
                "changes",    "group"});
  auto out = wanted_journey{
      .name = e.text("name"),
      .accounts = e.texts("accounts"),
      .days = read_days(e),
      .ways = read_ways(e),
      .only_these_stations = e.get("only_these_stations", false),
      .people = read_people(e),
      .fewest =
          static_cast<std::size_t>(std::max<std::int64_t>(e.get("fewest", std::int64_t{0}), 0)),
      .classes = read_classes(e),
      .places = read_places(e),
      .trains = e.texts("trains"),
      .not_trains = e.texts("not_trains"),
      .leaves_from = read_clock(e, "leaves_from", 0),
      .leaves_until = read_clock(e, "leaves_until", 24 * 60),
      .minutes_max = static_cast<int>(e.get("minutes_max", std::int64_t{0})),
      .tenths_max = static_cast<int>(std::lround(e.get("price_max", 0.0) * 10)),
      .begins = read_begin(e),
      .only_tell = e.get("only_tell", false),
      .is_dry = e.get("dry", false),
      .may_be_longer = e.get("longer", false),
      .may_change = e.get("changes", false),
      .may_wait = e.get("waitlist", false),
      .group = e.text("group")};
  if (out.people.size() > kPeopleMax || (out.people.empty() && !out.only_tell)) {
    e.fail("'people': 1 to 5 of them");
  }
  if (out.fewest > out.people.size()) {
    e.fail("'fewest' is more than there are people");
  }
  return out;
}

console_settings read_console(toml_reader const& e) {
  e.allow_keys({"listen", "username", "password", "password_file"});
  auto out = console_settings{.listen = e.text("listen"),
                              .username = e.text("username", "admin"),
                              .password = read_secret(e, "password")};
  if (!out.listen.empty() && out.password.empty()) {
    e.fail("a password is needed: whoever reads the console can order");
  }
  return out;
}

// The tables of an array, each with a name of its own.
template <typename Read>
void read_all(toml_reader const& file, std::string const& key, Read read) {
  for (auto const* each : file.list(key)) {
    auto const* const table = each->as_table();
    auto const name = table == nullptr ? std::nullopt : (*table)["name"].value<std::string>();
    if (!name || name->empty()) {
      file.fail("each [[" + key + "]] needs a 'name'");
    }
    read(toml_reader{file.file(), *table, key + " '" + *name + "': "});
  }
}

// "https://kyfw.12306.cn", or with the address of one of its machines: "...@1.2.3.4".
bool is_host(std::string_view text) {
  constexpr auto kScheme = std::string_view{"https://"};
  auto const at = text.find('@');
  return text.starts_with(kScheme) && text.size() > kScheme.size() && !text.ends_with('/') &&
         at != kScheme.size() &&
         (at == std::string_view::npos || ip_address_in(text.substr(at + 1)));
}

void append(watch_plan& out, std::string const& text, std::filesystem::path const& path) {
  auto const source = watch_toml(path);
  auto const table = source.parse(text);
  auto const file = toml_reader{source, table};
  file.allow_keys(
      {"hosts", "interval", "seats_rest", "trusted", "console", "account", "channel", "job"});
  for (auto& each : file.texts("hosts")) {
    if (!is_host(each)) {
      file.fail(
          "'hosts' are such as \"https://kyfw.12306.cn\" or \"https://kyfw.12306.cn@1.2.3.4\"");
    }
    out.hosts.push_back(std::move(each));
  }
  if (file.has("trusted")) {
    out.trusted = path.parent_path() / file.text("trusted");
  }
  out.interval = seconds{std::max<std::int64_t>(
      file.get("interval", std::int64_t{out.interval.count()}), kIntervalMin)};
  out.seats_rest = seconds{std::clamp<std::int64_t>(
      file.get("seats_rest", std::int64_t{out.seats_rest.count()}), kSeatsRestMin, kSeatsRestMax)};
  if (auto const* const console = table["console"].as_table(); console != nullptr) {
    out.console = read_console({source, *console, "console: "});
  }
  read_all(file, "account", [&](auto const& e) { out.accounts.push_back(read_account(e)); });
  read_all(file, "channel", [&](auto const& e) { out.channels.push_back(read_channel(e)); });
  read_all(file, "job", [&](auto const& e) { out.journeys.push_back(read_job(e)); });
}

template <typename List>
void check_names(std::filesystem::path const& where, char const* what, List const& all) {
  auto seen = std::set<std::string>{};
  for (auto const& each : all) {
    if (!seen.insert(each.name).second) {
      throw std::runtime_error{
          fmt::format("{}: two {}s are called '{}'", where.string(), what, each.name)};
    }
  }
}

watch_plan checked(watch_plan plan, std::filesystem::path const& where) {
  check_names(where, "account", plan.accounts);
  check_names(where, "channel", plan.channels);
  check_names(where, "job", plan.journeys);
  if (plan.accounts.empty()) {
    plan.accounts.emplace_back().name = "me";  // signs in by a code
  }
  for (auto const& job : plan.journeys) {
    for (auto const& name : job.accounts) {
      if (std::ranges::find(plan.accounts, name, &account_settings::name) == plan.accounts.end()) {
        throw std::runtime_error{
            fmt::format("{}: job '{}': there is no account '{}'", where.string(), job.name, name)};
      }
    }
  }
  if (plan.hosts.empty()) {
    plan.hosts.emplace_back(kHost);
  }
  return plan;
}

std::string content_of(std::filesystem::path const& file) {
  auto in = std::ifstream{file, std::ios::binary};
  if (!in) {
    throw std::runtime_error{file.string() + " cannot be read"};
  }
  return {std::istreambuf_iterator<char>{in}, {}};
}

std::set<std::filesystem::path> watch_files_in(std::filesystem::path const& folder) {
  auto out = std::set<std::filesystem::path>{};
  for (auto const& each : std::filesystem::directory_iterator{folder}) {
    if (each.path().extension() == ".toml") {
      out.insert(each.path());
    }
  }
  return out;
}

void add_files_named(std::vector<std::filesystem::path>& to,
                     toml::node const& in,
                     std::filesystem::path const& folder) {
  if (auto const* const all = in.as_array(); all != nullptr) {
    for (auto const& each : *all) {
      add_files_named(to, each, folder);
    }
  }
  if (auto const* const table = in.as_table(); table != nullptr) {
    for (auto const& [key, value] : *table) {
      auto const names_one = key.str() == "trusted" || key.str().ends_with("_file");
      if (auto const file = value.value<std::string>(); names_one && file) {
        to.push_back(folder / *file);
      }
      add_files_named(to, value, folder);
    }
  }
}

}  // namespace

std::optional<int> minutes_of_clock(std::string_view text) {
  constexpr auto kHour = 60;
  auto hours = -1;
  auto minutes = -1;
  if (text.size() == 5 && text[2] == ':') {
    std::from_chars(text.data(), text.data() + 2, hours);
    std::from_chars(text.data() + 3, text.data() + 5, minutes);
  }
  auto const is_clock = hours >= 0 && minutes >= 0 && minutes < kHour;
  return is_clock && hours * kHour + minutes <= 24 * kHour ? std::optional{hours * kHour + minutes}
                                                           : std::nullopt;
}

std::optional<instant> moment_of_text(std::string const& text) {
  if (auto const known = parse_rfc3339(text)) {
    return known;
  }
  constexpr auto kChars = std::size_t{16};  // 2026-12-10 09:00
  constexpr auto kDateChars = std::size_t{10};
  return text.size() == kChars ? parse_rfc3339(text.substr(0, kDateChars) + 'T' +
                                               text.substr(kDateChars + 1) + ":00+08:00")
                               : std::nullopt;
}

watch_plan read_watch_text(std::string const& text, std::filesystem::path const& file) {
  auto plan = watch_plan{};
  append(plan, text, file);
  return checked(std::move(plan), file);
}

watch_plan read_watch_folder(std::filesystem::path const& folder) {
  auto plan = watch_plan{};
  for (auto const& file : watch_files_in(folder)) {
    append(plan, content_of(file), file);
  }
  return checked(std::move(plan), folder);
}

std::vector<std::filesystem::path> files_named_in(std::filesystem::path const& folder) {
  auto out = std::vector<std::filesystem::path>{};
  for (auto const& file : watch_files_in(folder)) {
    try {
      add_files_named(out, watch_toml(file).parse(content_of(file)), folder);
    } catch (std::runtime_error const&) {
      // Whoever reads it for what it says tells what is wrong with it.
    }
  }
  return out;
}

}  // namespace chepiao::upstream
