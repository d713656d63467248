#include "cli/watch/python_config.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <toml++/toml.h>

#include "catalog/feed/cell_values.h"
#include "cli/watch/python_literal.h"
#include "cli/watch/seat_kinds.h"
#include "cli/watch/watch_file.h"
#include "notify/push/kind.h"
#include "platform/http_client/destination.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"
#include "platform/text/nearest_name.h"
#include "platform/text/text.h"

namespace chepiao::upstream {
namespace {

// Settings whose names begin alike matter only where one of them turns them on.
struct python_family {
  std::string_view beginning;
  std::string_view key;
  std::string_view why;  // that it has no counterpart; empty: it has one, or does not need any
};

constexpr auto kPythonFamilies = std::to_array<python_family>({
    {"USER_ACCOUNTS", "", ""},
    {"QUERY_", "", ""},
    {"CACHE_RAIL_", "", ""},
    {"RAIL_", "", ""},
    {"WEB_", "", ""},
    {"EMAIL_", "", ""},
    {"DINGTALK_", "", ""},
    {"TELEGRAM_", "", ""},
    {"SERVERCHAN_", "", ""},
    {"SKEY", "", ""},
    {"S_KEY", "", ""},
    {"BARK_", "", ""},
    {"NODE_", "", ""},
    {"REDIS_", "", ""},
    {"CLUSTER_", "CLUSTER_ENABLED", "machines do not share the jobs of a watch file"},
    {"CDN_", "CDN_ENABLED", "CDN lists are not supported; use 'hosts'"},
    {"AUTO_CODE_", "AUTO_CODE_PLATFORM",
     "captcha services are not supported; see an account's 'solver'"},
    {"API_USER_CODE_", "API_USER_CODE_QCR_API",
     "this captcha API is not supported; see an account's 'solver'"},
    {"PUSHBEAR_", "PUSHBEAR_ENABLED",
     "this channel is not supported; try 'serverchan' or 'pushdeer'"},
    {"NOTIFICATION_", "NOTIFICATION_BY_VOICE_CODE",
     "calls are made by a channel 'aliyun_voice', which needs an access key and a template"},
    {"OUT_PUT_LOG_", "OUT_PUT_LOG_TO_FILE_ENABLED", "log files are not supported; use `chepiao watch log`"},
});

constexpr auto kPythonJobKeys = std::to_array<std::string_view>(
    {"job_name", "account_key", "left_dates", "stations", "members", "allow_less_member", "seats",
     "train_numbers", "except_train_numbers", "period"});

constexpr auto kPythonPeriodKeys = std::to_array<std::string_view>({"from", "to"});
constexpr auto kPythonJobs = std::string_view{"QUERY_JOBS"};

struct python_assignment {
  std::string name;
  std::string_view value;
};

// Nothing for what is indented, too: it may depend on something.
std::optional<python_assignment> assignment_in(std::string_view statement) {
  auto const end = std::ranges::find_if_not(
      statement, [](char c) { return is_letter(c) || is_digit(c) || c == '_'; });
  auto const name = std::string_view{statement.begin(), end};
  auto rest = statement.substr(name.size());
  rest.remove_prefix(std::min(rest.find_first_not_of(" \t"), rest.size()));
  if (name.empty() || !rest.starts_with('=') || rest.starts_with("==")) {
    return std::nullopt;
  }
  return python_assignment{std::string{name}, rest.substr(1)};
}

// Names and the like are of one line.
std::string name_in_python(python_value const& from) {
  auto out = from.text();
  std::ranges::replace_if(
      out, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, ' ');
  return std::string{trimmed(out)};
}

// Each text in one line: toml++ 3.3 can write longer ones so that they end too early.
std::string written(toml::table const& all) {
  auto out = std::ostringstream{};
  out << toml::toml_formatter{all, toml::format_flags::allow_unicode_strings} << "\n";
  return out.str();
}

// What the channel would say when it is made.
std::string channel_fault(channels::kind const& what, channels::values const& with) {
  for (auto const& each : what.settings) {
    auto const value = channels::value_or(with, std::string{each.name}, "");
    if (value.empty() && each.is_required) {
      return fmt::format("'{}' of a channel '{}' is missing", each.name, what.name);
    }
    if (!value.empty() && each.is_url && !outbound::destination_in(value)) {
      return "this is not a URL (https://...)";
    }
  }
  return what.fault == nullptr ? "" : what.fault(with);
}

class python_conversion {
 public:
  converted of(std::string const& source) {
    read(source);
    add_interval();
    add_accounts();
    add_channels();
    add_console();
    for (auto const& each : setting("QUERY_JOBS").items()) {
      add_job(each);
    }
    note_the_rest();
    return {written(file_) + jobs_, std::move(notes_), job_names_.size(), has_lost_jobs_};
  }

 private:
  void note(std::string_view key, std::string_view why) {
    notes_.push_back(fmt::format("{}: {}.", key, why));
  }
  python_value const& setting(std::string_view key) const {
    static auto const kNone = python_value{};
    auto const found = settings_.find(key);
    return found == settings_.end() ? kNone : found->second;
  }

  void read(std::string_view source) {
    for (auto const& each : python_statements(source)) {
      if (each.text.starts_with('"') || each.text.starts_with('\'')) {
        continue;  // a text by itself is a comment
      }
      auto const found = assignment_in(each.text);
      if (!found) {
        note_statement(each);
        continue;
      }
      if (setting(found->name).is_true()) {
        note(found->name,
             fmt::format("line {}: it is set again, which replaces the earlier value", each.line));
        has_lost_jobs_ = has_lost_jobs_ || found->name == kPythonJobs;
      }
      settings_.erase(found->name);
      try {
        settings_[found->name] = read_python_literal(found->value, each.line);
      } catch (std::runtime_error const& e) {
        note(found->name, e.what());
        has_lost_jobs_ = has_lost_jobs_ || found->name == kPythonJobs;
      }
    }
  }

  // Code that touches the jobs may add one, or set a limit of any of them.
  void note_statement(python_statement const& statement) {
    auto const is_wide = assignment_in(half_width(statement.text)).has_value();
    note(fmt::format("line {}", statement.line),
         is_wide ? "it has a full-width '＝' or letter; type it in half-width characters"
                 : "this is not a setting with a literal value");
    if (half_width(statement.text).contains(kPythonJobs)) {
      has_lost_jobs_ = has_job_code_ = true;
    }
  }

  // Whether a watch file may hold this; else a note says why not.
  bool is_allowed(std::string const& key, std::string const& text) {
    try {
      read_watch_text(text, key);
      return true;
    } catch (std::runtime_error const& e) {
      notes_.push_back(fmt::format("{}; it was left out.", e.what()));
      return false;
    }
  }
  bool add(std::string const& key, std::string const& list, toml::table entry) {
    if (!is_allowed(key, written(toml::table{{list, toml::array{entry}}}))) {
      return false;
    }
    file_.emplace<toml::array>(list).first->second.as_array()->push_back(std::move(entry));
    return true;
  }
  // "name", "name 2" ...
  static std::string free_name(std::set<std::string> const& taken, std::string const& name) {
    auto out = name;
    for (auto i = 2; taken.contains(out); ++i) {
      out = fmt::format("{} {}", name, i);
    }
    return out;
  }

  void add_interval() {
    constexpr auto kLongest = 86'400.0;
    auto const& said = setting("QUERY_INTERVAL");
    auto const wanted = std::max(said.number(), said.at("max").number());
    if (wanted <= 0) {
      return;
    }
    auto const rounded = static_cast<std::int64_t>(std::ceil(std::min(wanted, kLongest)));
    file_.insert("interval", rounded);
    auto const least = read_watch_text(written(file_), "QUERY_INTERVAL").interval.count();
    if (least > rounded) {
      note("QUERY_INTERVAL", fmt::format("searches are at least {} seconds apart", least));
    }
  }

  void add_accounts() {
    for (auto const& each : setting("USER_ACCOUNTS").items()) {
      add_account(each);
    }
    if (accounts_.empty() && !cookies().empty()) {
      note("RAIL_DEVICEID", "it belongs to an account, and there is none");
    }
  }
  std::string cookies() const {
    auto const device = setting("RAIL_DEVICEID").text();
    return device.empty() || !setting("CACHE_RAIL_ID_ENABLED").is_true()
               ? ""
               : fmt::format("RAIL_DEVICEID={}; RAIL_EXPIRATION={}", device,
                             setting("RAIL_EXPIRATION").text());
  }
  void add_account(python_value const& from) {
    constexpr auto kKey = "USER_ACCOUNTS";
    auto const username = from.at("user_name").text();
    auto const password = from.at("password").text();
    auto const key = name_in_python(from.at("key"));
    auto const name = key.empty() ? name_in_python(from.at("user_name")) : key;
    auto const by_code = from.at("type").text() == "qr" || username.empty() || password.empty();
    auto entry = toml::table{{"name", name}, {"sign_in", by_code ? "code" : "password"}};
    for (auto const& [field, value] : {std::pair{"username", username},
                                       {"password", by_code ? "" : password},
                                       {"cookies", cookies()}}) {
      if (!value.empty()) {
        entry.insert(field, value);
      }
    }
    if (accounts_.contains(name)) {
      return note(kKey, fmt::format("two of them have the key '{}'; the first one counts", name));
    }
    if (add(kKey, "account", std::move(entry))) {
      accounts_.insert(name);
      if (!by_code) {
        note(kKey, fmt::format("'{}' signs in by password, for which the server may need "
                               "'document_end'; sign_in = \"code\" does not",
                               name));
      }
    }
  }

  void add_channel(std::string const& key, std::string const& kind, channels::values const& with) {
    if (auto const why = channel_fault(*channels::kind_named(kind), with); !why.empty()) {
      return note(key, why);
    }
    auto const name = free_name(channels_, kind);
    auto entry = toml::table{{"name", name}, {"kind", kind}};
    for (auto const& [field, value] : with) {
      if (!value.empty()) {
        entry.insert(field, value);
      }
    }
    if (add(key, "channel", std::move(entry))) {
      channels_.insert(name);
    }
  }
  void add_channels() {
    if (setting("DINGTALK_ENABLED").is_true()) {
      add_channel("DINGTALK_WEBHOOK", "dingtalk", {{"url", setting("DINGTALK_WEBHOOK").text()}});
    }
    if (setting("SERVERCHAN_ENABLED").is_true()) {
      auto const* const key = settings_.contains("SERVERCHAN_KEY") ? "SERVERCHAN_KEY"
                              : settings_.contains("SKEY")         ? "SKEY"
                                                                   : "S_KEY";
      add_channel(key, "serverchan", {{"key", setting(key).text()}});
    }
    if (setting("BARK_ENABLED").is_true()) {
      add_bark();
    }
    if (setting("TELEGRAM_ENABLED").is_true()) {
      add_telegram();
    }
    if (setting("EMAIL_ENABLED").is_true()) {
      add_mail();
    }
  }
  // https://api.day.app/KEY
  void add_bark() {
    auto url = setting("BARK_PUSH_URL").text();
    url.resize(url.find_last_not_of('/') + 1);
    auto const slash = std::min(url.rfind('/'), url.size());
    add_channel(
        "BARK_PUSH_URL", "bark",
        {{"url", url.substr(0, slash)}, {"key", url.substr(std::min(slash + 1, url.size()))}});
  }
  // https://api.telegram.org/botTOKEN/sendMessage?chat_id=CHAT; but most have the address of
  // somebody's bot that passes messages on.
  void add_telegram() {
    constexpr auto kKey = "TELEGRAM_BOT_API_URL";
    constexpr auto kBot = std::string_view{"/bot"};
    constexpr auto kSend = std::string_view{"/sendMessage?chat_id="};
    auto const url = setting(kKey).text();
    auto const bot = url.find(kBot);
    auto const send = url.find(kSend);
    if (bot == std::string::npos || send == std::string::npos || send < bot + kBot.size()) {
      return note(kKey,
                  "a channel 'telegram' needs the 'token' of your own bot and a 'chat'");
    }
    auto const chat = url.substr(send + kSend.size());
    add_channel(kKey, "telegram",
                {{"url", url.substr(0, bot)},
                 {"token", url.substr(bot + kBot.size(), send - bot - kBot.size())},
                 {"chat", chat.substr(0, chat.find('&'))}});
  }
  void add_mail() {
    auto const host = setting("EMAIL_SERVER_HOST").text();
    auto const scheme = host.ends_with(":465") ? "smtps" : "smtp";
    for (auto const& each : setting("EMAIL_RECEIVER").items()) {
      add_channel("EMAIL_RECEIVER", "mail",
                  {{"server", fmt::format("{}://{}", scheme, host)},
                   {"from", setting("EMAIL_SENDER").text()},
                   {"to", each.text()},
                   {"user", setting("EMAIL_SERVER_USER").text()},
                   {"password", setting("EMAIL_SERVER_PASSWORD").text()}});
    }
  }

  void add_console() {
    if (!setting("WEB_ENABLE").is_true()) {
      return;
    }
    auto const& user = setting("WEB_USER");
    auto const listen = "127.0.0.1:" + setting("WEB_PORT").text();
    if (!outbound::destination_in("http://" + listen)) {
      return note("WEB_PORT", "this is not a port, so the console is off");
    }
    auto entry = toml::table{{"listen", listen}, {"password", user.at("password").text()}};
    if (auto const name = user.at("username").text(); !name.empty()) {
      entry.insert("username", name);
    }
    if (is_allowed("WEB_USER", written(toml::table{{"console", entry}}))) {
      file_.insert("console", std::move(entry));
      note("WEB_PORT", "the console is local to this machine, unless you change 'listen'");
    }
  }

  void note_job(wanted_journey const& job, std::string_view why) {
    note("QUERY_JOBS", fmt::format("job '{}': {}", job.name, why));
  }
  // Without one of its limits, a job could order a train that was not meant.
  void drop_limit(wanted_journey& job, std::string_view why) {
    job.only_tell = true;
    note_job(job, fmt::format("{}, so it only notifies", why));
  }
  void add_job(python_value const& from) {
    auto job = wanted_journey{};
    for (auto const& each : from.at("stations").items()) {
      job.ways.push_back({name_in_python(each.at("left")), name_in_python(each.at("arrive"))});
    }
    job.name = name_in_python(from.at("job_name"));
    if (job.name.empty() && !job.ways.empty()) {
      job.name = fmt::format("{} -> {}", job.ways[0].from, job.ways[0].to);
    }
    job.name = free_name(job_names_, job.name.empty() ? "job" : job.name);
    add_days(from.at("left_dates"), job);
    add_classes(from.at("seats"), job);
    add_trains(from, job);
    add_period(from.at("period"), job);
    add_members(from, job);
    check_keys(from, kPythonJobKeys, "", job);
    if (has_job_code_) {
      drop_limit(job, "a line that cannot be read may change it");
    }
    if (is_allowed("QUERY_JOBS", text_of(job))) {
      add_orderer(name_in_python(from.at("account_key")), job);
      jobs_ += '\n' + text_of(job);
      job_names_.insert(job.name);
    } else {
      has_lost_jobs_ = true;
    }
  }

  void add_days(python_value const& from, wanted_journey& job) {
    for (auto const& each : from.items()) {
      if (auto const day = parse_date(each.text())) {
        job.days.push_back(*day);
      } else {
        note_job(job, fmt::format("'left_dates': '{}' is not a date such as 2026-12-24",
                                  name_in_python(each)));
      }
    }
  }
  void add_classes(python_value const& from, wanted_journey& job) {
    for (auto const& each : from.items()) {
      if (auto name = name_in_python(each); seat_kind_of(name) != nullptr) {
        job.classes.push_back(std::move(name));
      } else {
        note_job(job, fmt::format("'seats': there is no class '{}'", name));
      }
    }
  }
  std::vector<std::string> trains_at(python_value const& from,
                                     std::string_view key,
                                     wanted_journey& job) {
    auto out = std::vector<std::string>{};
    for (auto const& each : from.at(key).items()) {
      if (auto name = upper_case(name_in_python(each)); !name.empty()) {
        out.push_back(std::move(name));
      } else if (each.is_true()) {
        drop_limit(job, fmt::format("'{}' is not a list such as ['G1', 'G3']", key));
      }
    }
    return out;
  }
  void add_trains(python_value const& from, wanted_journey& job) {
    job.trains = trains_at(from, "train_numbers", job);
    job.not_trains = trains_at(from, "except_train_numbers", job);
    if (!job.trains.empty() && !job.not_trains.empty()) {
      note_job(job, "both 'train_numbers' and 'except_train_numbers' count here");
    }
  }
  void add_period(python_value const& from, wanted_journey& job) {
    if (from.is_true() && !std::holds_alternative<python_value::dict>(from.is)) {
      drop_limit(job, "'period' is not of the form {'from': '08:30', 'to': '12:00'}");
    }
    check_keys(from, kPythonPeriodKeys, "'period': ", job);
    for (auto const& [key, minutes] :
         {std::pair{"from", &job.leaves_from}, {"to", &job.leaves_until}}) {
      auto const text = name_in_python(from.at(key));
      if (auto const read = minutes_of_clock(text)) {
        *minutes = *read;
      } else if (!text.empty() || from.at(key).is_true()) {
        drop_limit(job, fmt::format("'period': '{}' is not a time such as 08:30", text));
      }
    }
  }

  // "*name" is a student who travels as an adult; whoever is named again is a child of the first.
  // Whom nobody can make out must not be left behind: then nothing is ordered.
  void add_members(python_value const& from, wanted_journey& job) {
    for (auto const& each : from.at("members").items()) {
      auto name = name_in_python(each);
      auto const is_adult = name.starts_with('*');
      name.erase(0, is_adult ? 1 : 0);
      if (std::ranges::all_of(name, is_digit)) {
        job.only_tell = true;
        note_job(job, fmt::format("'members': '{}' is not a name, so it only notifies", name));
        continue;
      }
      auto const first = std::ranges::find(job.people, name, &wanted_person::name);
      auto const is_child = first != job.people.end();
      if (is_child) {
        first->ticket = "1";
        note_job(
            job,
            fmt::format("'members': person {} is named twice, for an adult and a child. The child "
                        "must be on the account's passenger list with a document of their own; "
                        "otherwise the server refuses, and the job stops",
                        first - job.people.begin() + 1));
      }
      job.people.push_back({std::move(name), is_child ? "2" : is_adult ? "1" : ""});
    }
    if (job.people.empty() && !job.only_tell) {
      job.only_tell = true;
      note_job(job, "'members' are missing, so it only notifies");
    }
    job.fewest = from.at("allow_less_member").is_true() && !job.people.empty() ? 1 : 0;
  }

  // Nobody but the account that was meant orders.
  void add_orderer(std::string const& account, wanted_journey& job) {
    if (accounts_.contains(account)) {
      job.accounts = {account};
    } else if (!account.empty() || accounts_.empty()) {
      job.only_tell = true;
      note_job(job,
               fmt::format("'account_key': there is no account '{}', so it only notifies",
                           account));
    }
  }

  // An unknown key may be a misspelt limit, and a repeated one hides its earlier value.
  void check_keys(python_value const& from,
                  std::span<std::string_view const> known,
                  std::string_view where,
                  wanted_journey& job) {
    auto const* const entries = std::get_if<python_value::dict>(&from.is);
    if (entries == nullptr) {
      return;
    }
    auto seen = std::set<std::string>{};
    for (auto const& each : *entries) {
      auto const key = each.key.text();
      if (std::ranges::find(known, key) == known.end()) {
        auto const nearest = nearest_name(key, known);
        drop_limit(job,
                   fmt::format("{}'{}' has no counterpart here{}", where, name_in_python(each.key),
                               nearest ? " (did you mean '" + *nearest + "'?)" : ""));
      } else if (!seen.insert(key).second) {
        drop_limit(job, fmt::format("{}'{}' is given twice", where, key));
      }
    }
  }

  void note_the_rest() {
    for (auto const& [key, value] : settings_) {
      auto const family = std::ranges::find_if(
          kPythonFamilies, [&](auto const& each) { return key.starts_with(each.beginning); });
      if (family == kPythonFamilies.end()) {
        note(key, "this has no counterpart here");
      } else if (key == family->key && value.is_true()) {
        note(key, family->why);
      }
    }
  }

  std::map<std::string, python_value, std::less<>> settings_;
  std::set<std::string> accounts_;
  std::set<std::string> channels_;
  std::set<std::string> job_names_;
  toml::table file_;  // all but the jobs
  std::string jobs_;
  std::vector<std::string> notes_;
  bool has_lost_jobs_ = false;
  bool has_job_code_ = false;  // a statement that cannot be read names the jobs
};

}  // namespace

converted watch_file_of_python(std::string const& source) {
  constexpr auto kByteOrderMark = std::string_view{"\xEF\xBB\xBF"};
  auto text = source.substr(source.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
  std::erase(text, '\r');  // lines may end as on Windows
  return python_conversion{}.of(text);
}

}  // namespace chepiao::upstream
