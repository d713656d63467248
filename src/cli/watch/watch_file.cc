#include "cli/watch/watch_file.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "cli/watch/liked_places.h"
#include "cli/watch/seat_kinds.h"
#include "cli/watch/trouble.h"
#include "platform/crypto/hash.h"
#include "platform/ip/ip_address.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"
#include "platform/text/scan.h"
#include "platform/text/settings_text.h"
#include "platform/text/text.h"
#include "platform/text/toml_reader.h"
#include "platform/text/typed_text.h"

namespace chepiao::upstream {
namespace {

constexpr auto kHost = "https://kyfw.12306.cn";
constexpr auto kIntervalMin = 2;  // seconds: nobody's service is to be hammered
constexpr auto kSeatsRestMin = 5;
constexpr auto kSeatsRestMax = 3'600;
constexpr auto kDaysMax = std::size_t{20};
constexpr auto kWaysMax = std::size_t{10};
constexpr auto kPeopleMax = std::size_t{5};
constexpr auto kTicketTypes =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"adult", "1"},
                                                                  {"child", "2"},
                                                                  {"student", "3"},
                                                                  {"成人", "1"},
                                                                  {"儿童", "2"},
                                                                  {"学生", "3"}});

toml_file watch_toml(std::filesystem::path const& path) {
  return {.name = path.string(),
          .dialect = {.unknown_key = "unknown setting '{key}'",
                      .wrong_type = "'{key}' has the wrong type",
                      .not_text_item = "'{key}' must be a list of strings",
                      .single_value_is_list = true}};
}

[[noreturn]] void reject(toml_reader const& e, std::string_view zh, std::string_view en) {
  e.fail(coded_message("invalid_setting", zh, en));
}

// The value of `key`, or the first line of the file that KEY_file names.
std::string read_secret(toml_reader const& e, std::string const& key) {
  auto const where = e.text(key + "_file");
  if (where.empty()) {
    return e.text(key);
  }
  auto const path = std::filesystem::path{e.file().name}.parent_path() / where;
  auto const text = std::filesystem::exists(path) ? read_settings_text(path) : std::string{};
  if (text.empty()) {
    reject(e, fmt::format("无法读取 '{}_file' 指定的文件 {}", key, where),
           fmt::format("'{}_file': {} cannot be read", key, where));
  }
  return std::string{trim_end(std::string_view{text}.substr(0, text.find('\n')), kWhitespace)};
}

account_settings read_account(toml_reader const& e) {
  e.allow_keys({"name", "sign_in", "username", "password", "password_file", "document_end",
                "solver", "cookies", "cookies_file"});
  auto const how = e.text("sign_in", "code");
  if (how != "code" && how != "password") {
    reject(e, "'sign_in' 应为 \"code\" 或 \"password\"",
           "'sign_in' must be \"code\" or \"password\"");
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
    reject(e, "密码登录需要 'username' 和 'password_file'",
           "Password sign-in needs 'username' and 'password_file'");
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
      reject(e, fmt::format("未知的事件 '{}'", name), fmt::format("Unknown event '{}'", name));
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
  auto const time = e.table()[key].value<toml::time>();
  auto const minutes = minutes_of_clock(
      time ? fmt::format("{}:{:02}:{:02}", time->hour, time->minute, time->second) : e.text(key));
  if (!minutes) {
    reject(e, fmt::format("'{}' 应为时间，如 08:30", key),
           fmt::format("'{}' must be a time such as 08:30", key));
  }
  return *minutes;
}

std::vector<service_day> read_days(toml_reader const& e) {
  auto out = std::vector<service_day>{};
  for (auto const* each : e.list("dates")) {
    auto const text = each->value<std::string>();
    auto const date = each->value<toml::date>();
    auto const written = date ? fmt::format("{:04}-{:02}-{:02}", date->year, date->month, date->day)
                              : text.value_or("");
    auto const day = parse_date(written);
    if (!day) {
      e.fail(value_problem("'dates':", written, day.error()));
    }
    out.push_back(*day);
  }
  if (out.empty() || out.size() > kDaysMax) {
    reject(e, "'dates' 应包含 1 至 20 个日期", "'dates' must list 1 to 20 dates");
  }
  return out;
}

std::vector<wanted_way> read_ways(toml_reader const& e) {
  auto out = std::vector<wanted_way>{};
  for (auto const* each : e.list("ways")) {
    auto const* const way = each->as_table();
    if (way == nullptr) {
      reject(e, "'ways' 的格式为 { from = \"北京\", to = \"上海\" }",
             "Write each of 'ways' as { from = \"北京\", to = \"上海\" }");
    }
    auto const part = toml_reader{e.file(), *way, "route: "};
    part.allow_keys({"from", "to"});
    out.push_back({part.text("from"), part.text("to")});
    if (out.back().from.empty() || out.back().to.empty() || out.back().from == out.back().to) {
      reject(e, "'from' 和 'to' 应为两个不同的车站",
             "'from' and 'to' must be two different stations");
    }
  }
  if (out.empty() || out.size() > kWaysMax) {
    reject(e, "'ways' 应包含 1 至 10 个区间", "'ways' must list 1 to 10 routes");
  }
  return out;
}

// Empty for an unknown name.
std::string ticket_type_named(std::string_view name) {
  auto const found = std::ranges::find_if(
      kTicketTypes, [&](auto const& each) { return equals_ignoring_case(each.first, name); });
  return found == kTicketTypes.end() ? std::string{} : std::string{found->second};
}

std::string read_document_end(toml_reader const& person) {
  auto out = upper_case(compact_number(person.text("document_end")));
  if (person.has("document_end") && (out.empty() || !std::ranges::all_of(out, is_alnum))) {
    reject(person, "'document_end' 应为证件号末尾几位，如 \"0011\"",
           "'document_end' must be the end of the document number, such as \"0011\"");
  }
  return out;
}

std::string ticket_named(toml_reader const& e, std::string const& name) {
  if (auto type = ticket_type_named(name); !type.empty()) {
    return type;
  }
  if (!name.empty()) {
    reject(e, "'ticket' 应为 \"成人\"、\"儿童\" 或 \"学生\"",
           "'ticket' must be \"adult\", \"child\" or \"student\"");
  }
  return {};
}

std::vector<wanted_person> read_people(toml_reader const& e) {
  auto out = std::vector<wanted_person>{};
  for (auto const* each : e.list("people")) {
    if (auto const* const table = each->as_table(); table != nullptr) {
      auto const part = toml_reader{e.file(), *table, "passenger: "};
      part.allow_keys({"name", "ticket", "document_end"});
      out.push_back(
          {part.text("name"), ticket_named(e, part.text("ticket")), read_document_end(part)});
    } else {
      out.push_back({each->value<std::string>().value_or(""), ""});
    }
    out.back().name = std::string{trimmed(out.back().name)};
    if (out.back().name.empty()) {
      reject(e, "'people' 应为姓名，或 { name = \"张三\", ticket = \"学生\" }",
             "'people' must list names, or { name = \"张三\", ticket = \"student\" }");
    }
  }
  return out;
}

std::vector<std::string> read_classes(toml_reader const& e) {
  auto out = e.texts("classes");
  for (auto& each : out) {
    each = lower_case(trimmed(half_width(each)));
    if (seat_kind_of(each) == nullptr) {
      auto names = std::vector<std::string_view>{};
      for (auto const& seat : kSeatKinds) {
        names.insert(names.end(), {seat.name, seat.chinese});
      }
      reject(e, fmt::format("未知的席别 '{}'", each),
             fmt::format("Unknown class '{}'; choose from {}{}", each, fmt::join(names, ", "),
                         did_you_mean(each, names)));
    }
  }
  if (out.empty()) {
    reject(e, "缺少 'classes'，如 [\"二等座\", \"一等座\"]",
           "'classes' is required, such as [\"second\", \"first\"]");
  }
  return out;
}

std::vector<std::string> read_places(toml_reader const& e) {
  auto out = e.texts("seats");
  if (!std::ranges::all_of(out, is_place_wish)) {
    reject(e, "'seats' 只能是 window、aisle、middle、lower 或 upper",
           "'seats' may list only window, aisle, middle, lower or upper");
  }
  return out;
}

std::optional<instant> read_begin(toml_reader const& e) {
  if (!e.has("begins")) {
    return std::nullopt;
  }
  auto const at = moment_of_text(e.text("begins"));
  if (!at) {
    reject(e, "'begins' 应为日期和时间，如 \"2026-12-10 09:00\"",
           "'begins' must be a date and time such as \"2026-12-10 09:00\"");
  }
  return at;
}

int read_price_limit(toml_reader const& e) {
  auto const tenths = tenths_of_price_limit(e.get("price_max", 0.0));
  if (!tenths) {
    reject(e, "'price_max' 应为不低于 0.1 的票价，如 553.5",
           "'price_max' must be a price of at least 0.1, such as 553.5");
  }
  return *tenths;
}

int read_duration_limit(toml_reader const& e) {
  constexpr auto kLongest = std::int64_t{1'000'000};
  auto const minutes = e.get("minutes_max", std::int64_t{0});
  if (minutes < 0) {
    reject(e, "'minutes_max' 应为分钟数，如 400",
           "'minutes_max' must be a number of minutes, such as 400");
  }
  return static_cast<int>(std::min(minutes, kLongest));
}

wanted_journey read_job(toml_reader const& e) {
  e.allow_keys({"name",       "accounts",    "dates",        "ways",        "only_these_stations",
                "people",     "fewest",      "classes",      "seats",       "trains",
                "not_trains", "leaves_from", "leaves_until", "minutes_max", "price_max",
                "begins",     "only_tell",   "dry",          "waitlist",    "longer",
                "changes",    "group",       "upgrade",      "arrives_by"});
  auto out = wanted_journey{.name = e.text("name"),
                            .accounts = e.texts("accounts"),
                            .days = read_days(e),
                            .ways = read_ways(e),
                            .only_these_stations = e.get("only_these_stations", false),
                            .people = read_people(e),
                            .fewest = static_cast<std::size_t>(
                                std::max<std::int64_t>(e.get("fewest", std::int64_t{0}), 0)),
                            .classes = read_classes(e),
                            .places = read_places(e),
                            .trains = e.texts("trains"),
                            .not_trains = e.texts("not_trains"),
                            .leaves_from = read_clock(e, "leaves_from", 0),
                            .leaves_until = read_clock(e, "leaves_until", 24 * 60),
                            .minutes_max = read_duration_limit(e),
                            .tenths_max = read_price_limit(e),
                            .begins = read_begin(e),
                            .only_tell = e.get("only_tell", false),
                            .is_dry = e.get("dry", false),
                            .may_be_longer = e.get("longer", false),
                            .may_change = e.get("changes", false),
                            .may_wait = e.get("waitlist", false),
                            .group = e.text("group"),
                            .upgrade = e.text("upgrade")};
  if (e.has("arrives_by")) {
    out.arrives_by = read_clock(e, "arrives_by", 0);
  }
  if (!out.upgrade.empty() && out.upgrade != "notify" && out.upgrade != "change") {
    reject(e, "'upgrade' 应为 notify 或 change", "'upgrade' must be notify or change");
  }
  if (out.people.size() > kPeopleMax || (out.people.empty() && !out.only_tell)) {
    reject(e, "'people' 应包含 1 至 5 位乘车人", "'people' must list 1 to 5 passengers");
  }
  if (out.fewest > out.people.size()) {
    reject(e, "'fewest' 不能大于乘车人数", "'fewest' must not exceed the number of passengers");
  }
  return out;
}

console_settings read_console(toml_reader const& e) {
  e.allow_keys({"listen", "username", "password", "password_file"});
  auto out = console_settings{.listen = e.text("listen"),
                              .username = e.text("username", "admin"),
                              .password = read_secret(e, "password")};
  if (!out.listen.empty() && out.password.empty()) {
    reject(e, "控制台可以下单，必须设置 'password_file'",
           "The console can place orders, so it needs a 'password_file'");
  }
  return out;
}

std::optional<cluster_settings> read_cluster(toml_reader const& file) {
  constexpr auto kKeyCharsMin = std::size_t{32};
  if (!file.has("cluster")) {
    return std::nullopt;
  }
  auto const path = std::filesystem::path{file.file().name};
  auto const is_own = [](auto const& entry) {
    return entry.first == "cluster" || entry.first == "console" || entry.first == "trusted";
  };
  if (path.filename() != kClusterFile ||
      !std::all_of(file.table().begin(), file.table().end(), is_own)) {
    reject(file, "[cluster] 应写在 cluster.toml 中，该文件另外只能包含 [console] 和 trusted",
           "[cluster] belongs in cluster.toml, which may also hold only [console] and 'trusted'");
  }
  auto const e = file.nested(*file.table().get("cluster"), "cluster", "cluster: ");
  e.allow_keys({"database", "database_file", "database_prefix", "key_file", "node", "takeover"});
  auto const key = read_secret(e, "key");
  if (key.size() < kKeyCharsMin) {
    reject(e, "'key_file' 应包含至少 32 个随机字符，可用 openssl rand -hex 32 生成",
           "'key_file' must hold at least 32 random characters, as from: openssl rand -hex 32");
  }
  auto out = cluster_settings{.folder = path.parent_path(),
                              .database = read_secret(e, "database"),
                              .database_prefix = e.text("database_prefix", "watch"),
                              .key = sha256{}.update(key).finish(),
                              .node = e.text("node"),
                              .takeover = seconds{e.number("takeover", 2, 600, 10)}};
  if (out.database.empty()) {
    reject(e, "缺少 'database' 或 'database_file'（PostgreSQL 连接地址）",
           "'database' or 'database_file' is required: the URL of a PostgreSQL database");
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
      reject(file, fmt::format("每个 {} 都需要 'name'", key),
             fmt::format("Each [[{}]] needs a 'name'", key));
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
  file.allow_keys({"hosts", "interval", "seats_rest", "trusted", "console", "account", "channel",
                   "job", "cluster"});
  if (auto cluster = read_cluster(file)) {
    out.cluster = std::move(cluster);
  }
  for (auto& each : file.texts("hosts")) {
    if (!is_host(each)) {
      reject(file, "'hosts' 的格式为 https://域名 或 https://域名@IP",
             "Write 'hosts' as https://kyfw.12306.cn or https://kyfw.12306.cn@1.2.3.4");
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
          where.string() + ": " +
          coded_message("name_taken", fmt::format("名称“{}”已被使用，请换一个", each.name),
                        fmt::format("There are two {}s named '{}'; rename one", what, each.name))};
    }
  }
}

watch_plan checked(watch_plan plan, std::filesystem::path const& where) {
  check_names(where, "account", plan.accounts);
  check_names(where, "channel", plan.channels);
  check_names(where, "job", plan.journeys);
  if (plan.accounts.empty()) {
    plan.accounts.emplace_back().name = "me";  // signs in by a code
    plan.has_default_account = true;
  }
  for (auto const& job : plan.journeys) {
    for (auto const& name : job.accounts) {
      if (std::ranges::find(plan.accounts, name, &account_settings::name) == plan.accounts.end()) {
        throw std::runtime_error{
            fmt::format("{}: job '{}': {}", where.string(), job.name,
                        coded_message("unknown_account", fmt::format("没有账号“{}”", name),
                                      fmt::format("There is no account '{}'", name)))};
      }
    }
  }
  if (plan.hosts.empty()) {
    plan.hosts.emplace_back(kHost);
  }
  return plan;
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

void add_files_named(std::vector<std::filesystem::path>& to, toml::node const& in) {
  if (auto const* const all = in.as_array(); all != nullptr) {
    for (auto const& each : *all) {
      add_files_named(to, each);
    }
  }
  if (auto const* const table = in.as_table(); table != nullptr) {
    for (auto const& [key, value] : *table) {
      auto const names_one = key.str() == "trusted" || key.str().ends_with("_file");
      if (auto const file = value.value<std::string>(); names_one && file) {
        to.emplace_back(*file);
      }
      add_files_named(to, value);
    }
  }
}

}  // namespace

wanted_person person_of_argument(std::string_view text) {
  constexpr auto kWideColon = std::string_view{"："};
  auto const end = std::min({text.find(':'), text.find(kWideColon), text.size()});
  auto out = wanted_person{.name = std::string{text.substr(0, end)}, .ticket = {}};
  auto const details = half_width(text.substr(end));
  for (auto rest = std::string_view{details}; !rest.empty();) {
    auto const detail = trimmed(take_field(rest, ':'));
    if (auto type = ticket_type_named(detail); !type.empty()) {
      out.ticket = std::move(type);
    } else if (!detail.empty()) {
      out.document_end = detail;
    }
  }
  return out;
}

std::optional<int> tenths_of_price_limit(double price) {
  constexpr auto kHighest = 1e8;
  constexpr auto kRoundingError = 1e-6;
  if (price != 0 && (std::isnan(price) || price < 0.1)) {
    return std::nullopt;
  }
  return static_cast<int>(std::floor(std::min(price, kHighest) * 10 + kRoundingError));
}

std::optional<int> minutes_of_clock(std::string_view text) {
  constexpr auto kMinute = 60;
  constexpr auto kDay = 24 * 60 * kMinute;
  auto const time = parse_time(text);
  return time && *time <= kDay ? std::optional{*time / kMinute} : std::nullopt;
}

std::optional<instant> moment_of_text(std::string const& text) {
  if (auto const known = parse_rfc3339(text)) {
    return known;
  }
  auto plain = half_width(text);
  constexpr auto kDateChars = std::size_t{10};
  if (plain.size() > kDateChars && plain[kDateChars] == 'T') {
    plain[kDateChars] = ' ';
  }
  auto rest = trimmed(plain);
  auto const day = parse_date(take_field(rest, ' '));
  auto const minutes = minutes_of_clock(rest);
  if (!day || !minutes) {
    return std::nullopt;
  }
  constexpr auto kChinaOffset = std::chrono::hours{8};
  return instant{std::chrono::days{day->days} + std::chrono::minutes{*minutes} - kChinaOffset};
}

watch_plan read_watch_text(std::string const& text, std::filesystem::path const& file) {
  auto plan = watch_plan{};
  append(plan, text, file);
  return checked(std::move(plan), file);
}

watch_plan read_watch_folder(std::filesystem::path const& folder) {
  auto plan = watch_plan{};
  for (auto const& file : watch_files_in(folder)) {
    append(plan, read_settings_text(file), file);
  }
  if (plan.cluster) {  // a node's own settings override the shared ones
    append(plan, read_settings_text(folder / kClusterFile), folder / kClusterFile);
  }
  return checked(std::move(plan), folder);
}

std::optional<cluster_settings> read_cluster_settings(std::filesystem::path const& folder) {
  auto const path = folder / kClusterFile;
  if (!std::filesystem::exists(path)) {
    return std::nullopt;
  }
  auto const source = watch_toml(path);
  auto const table = source.parse(read_settings_text(path));
  return read_cluster({source, table});
}

std::vector<std::filesystem::path> files_named_by(std::filesystem::path const& file) {
  auto out = std::vector<std::filesystem::path>{};
  try {
    add_files_named(out, watch_toml(file).parse(read_settings_text(file)));
  } catch (std::runtime_error const&) {
    return {};  // reading its settings reports the error
  }
  return out;
}

std::vector<std::filesystem::path> files_named_in(std::filesystem::path const& folder) {
  auto out = std::vector<std::filesystem::path>{};
  for (auto const& file : watch_files_in(folder)) {
    for (auto const& name : files_named_by(file)) {
      out.push_back(folder / name);
    }
  }
  return out;
}

}  // namespace chepiao::upstream
