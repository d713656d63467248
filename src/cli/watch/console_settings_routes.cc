#include "cli/watch/console_settings_routes.h"

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <toml++/toml.h>
#include <boost/json.hpp>

#include "cli/watch/entry_version.h"
#include "cli/watch/watch_shift.h"
#include "identity/accounts/refusals.h"
#include "notify/push/kind.h"
#include "platform/text/text.h"
#include "server/common/json_body.h"

namespace chepiao::app {
namespace {

namespace json = boost::json;
using upstream::coded_message;

constexpr auto kEntryNameBytesMax = std::size_t{96};

[[noreturn]] void reject_entry(std::string_view zh, std::string_view en) {
  throw std::runtime_error{coded_message("invalid_setting", zh, en)};
}

void allow_only(json::object const& body, std::initializer_list<std::string_view> keys) {
  for (auto const& each : body) {
    auto const key = std::string_view{each.key()};
    if (std::ranges::find(keys, key) == keys.end()) {
      reject_entry(fmt::format("未知的设置 '{}'", key), fmt::format("Unknown setting '{}'", key));
    }
  }
}

std::string string_in(json::value const& value, std::string_view key) {
  if (!value.is_string()) {
    reject_entry(fmt::format("'{}' 应为字符串", key), fmt::format("'{}' must be a string", key));
  }
  return std::string{value.get_string()};
}

// Empty if it is missing.
std::string string_field(json::object const& body, std::string_view key) {
  auto const* const value = body.if_contains(key);
  return value == nullptr ? std::string{} : string_in(*value, key);
}

// Names are part of file names and of the console's URLs.
std::string new_entry_name(json::object const& body) {
  auto name = std::string{trimmed(string_field(body, "name"))};
  if (name.empty() || name.size() > kEntryNameBytesMax || name.starts_with('.') ||
      std::ranges::any_of(name, [](char c) { return c == '/' || (c >= 0 && c < ' '); })) {
    reject_entry("请输入简短的名称，不含斜杠，不以点开头",
                 "Enter a short name without slashes or a leading dot");
  }
  return name;
}

toml::table stored_entry(upstream::entry_files const& files,
                         std::string_view kind,
                         std::string const& name) {
  auto const file = toml::parse(files.read(name));
  auto const* const entry = file[kind][0].as_table();
  return entry == nullptr ? toml::table{} : *entry;
}

std::string entry_text(std::string_view kind, toml::table const& entry) {
  auto text = std::ostringstream{};
  auto const file = toml::table{{kind, toml::array{entry}}};
  text << toml::toml_formatter{file, toml::format_flags::allow_unicode_strings} << '\n';
  return text.str();
}

http::response write_from_body(console_desk& at,
                               http::request const& request,
                               std::function<void(json::object const&)> const& write) {
  auto memory = api::json_memory{};
  auto const body = api::parse_body(request, memory);
  return body ? write_settings(at, [&] { write(*body); }) : not_told(body.error().code);
}

// Other settings in the file, such as `solver`, stay.
void apply_account(json::object const& body, toml::table& entry) {
  auto const method = string_field(body, "sign_in");
  auto const username = std::string{trimmed(string_field(body, "username"))};
  auto const password = string_field(body, "password");
  auto const document_end = std::string{trimmed(string_field(body, "document_end"))};
  if (username.empty() != password.empty()) {
    reject_entry("请同时输入用户名和密码", "Enter both the username and the password");
  }
  entry.insert_or_assign("sign_in", method.empty() ? std::string{"code"} : method);
  if (method != "password" || !username.empty()) {
    for (auto const* const key : {"username", "password", "password_file", "document_end"}) {
      entry.erase(key);
    }
  }
  if (method == "password" && !username.empty()) {
    entry.insert("username", username);
    entry.insert("password", password);
  }
  if (method == "password" && !document_end.empty()) {
    entry.insert_or_assign("document_end", document_end);
  }
}

// Otherwise the next account of this name would be signed in as the last one.
void drop_session(console_desk const& at, std::string const& account) {
  if (auto const shift = at.whose.shift()) {
    at.whose.records().keep_session(upstream::session_key(account, shift->line()), "");
  }
}

// The first account in the files replaces the default one, which must not happen while it is used.
void keep_default_account(console_desk const& at, std::string const& added) {
  auto const plan = upstream::read_watch_folder(at.whose.account_files().folder());
  auto const& name = plan.accounts.front().name;
  if (!plan.has_default_account || name == added) {
    return;
  }
  auto const is_named = std::ranges::any_of(
      plan.journeys, [](upstream::wanted_journey const& job) { return !job.accounts.empty(); });
  if (is_named || std::ranges::any_of(at.whose.accounts(), &upstream::seen_account::is_ready)) {
    at.whose.account_files().add(name, entry_text("account", toml::table{{"name", name}}));
  }
}

// An order of unknown outcome, or a waitlist entry, which only this account can look up.
bool has_open_request(upstream::job_record const& record, std::string const& account) {
  return (!record.asked.empty() && record.asked_by == account) ||
         (!record.waiting.empty() && record.waiting_by == account);
}

bool depends_on(upstream::seen_job const& job, std::string const& account) {
  return std::ranges::find(job.wish.accounts, account) != job.wish.accounts.end() ||
         has_open_request(job.so_far, account);
}

http::response account_in_use(std::string const& job) {
  constexpr auto kConflict = 409;
  auto const zh = fmt::format("任务“{}”正在使用此账号，请先修改或删除该任务", job);
  auto const en = fmt::format("The job '{}' uses this account; edit or delete it first", job);
  return console_error(kConflict, {.code = "account_in_use", .zh = zh, .en = en});
}

// Only the keys of the kind pass, so none is a KEY_file.
toml::table channel_entry(console_desk const& at,
                          json::object const& body,
                          std::string const& name) {
  auto channel = channels::channel_settings{.name = name, .kind = string_field(body, "kind")};
  auto const* const settings = body.if_contains("settings");
  if (settings == nullptr || !settings->is_object()) {
    reject_entry("'settings' 应为对象", "'settings' must be an object");
  }
  for (auto const& each : settings->get_object()) {
    channel.with.emplace(each.key(), string_in(each.value(), each.key()));
  }
  if (channel.kind == "mail" && !channels::value_or(channel.with, "server", "").contains("://")) {
    reject_entry("邮件服务器应为 smtps://主机 或 smtp://主机:587",
                 "The mail server must be smtps://HOST or smtp://HOST:587");
  }
  at.whose.validate_channel(channel);
  auto entry = toml::table{{"name", name}, {"kind", channel.kind}};
  for (auto const& [key, value] : channel.with) {
    entry.insert(key, value);
  }
  return entry;
}

void apply_channel_options(json::object const& body, toml::table& entry) {
  if (auto const language = string_field(body, "language"); !language.empty()) {
    if (language != "zh" && language != "en") {
      reject_entry("'language' 应为 zh 或 en", "'language' must be zh or en");
    }
    entry.insert_or_assign("language", language);
  }
  if (auto const* const events = body.if_contains("events")) {
    if (!events->is_array()) {
      reject_entry("'events' 应为列表", "'events' must be a list");
    }
    auto names = toml::array{};
    for (auto const& each : events->get_array()) {
      names.push_back(string_in(each, "events"));
    }
    entry.insert_or_assign("events", std::move(names));
  }
}

}  // namespace

http::response add_account(console_desk& at, http::request const& request) {
  return write_from_body(at, request, [&](json::object const& body) {
    allow_only(body, {"name", "sign_in", "username", "password", "document_end"});
    auto const name = new_entry_name(body);
    auto entry = toml::table{{"name", name}};
    apply_account(body, entry);
    auto const text = entry_text("account", entry);
    upstream::read_watch_text(text, name);  // before anything is written
    keep_default_account(at, name);
    if (!has_named(at.whose.plan().accounts, name)) {
      drop_session(at, name);
    }
    at.whose.account_files().add(name, text);
  });
}

http::response update_account(console_desk& at, http::request const& request) {
  auto const& name = request.captures.at(0);
  if (!has_named(at.whose.plan().accounts, name)) {
    return not_told(refusal_code::unknown_account);
  }
  auto conflict = std::string{};
  auto response = write_from_body(at, request, [&](json::object const& body) {
    require_version(at, request, &upstream::watch_plan::accounts);
    allow_only(body, {"sign_in", "username", "password", "document_end"});
    auto const files = at.whose.account_files();
    auto entry = stored_entry(files, "account", name);
    auto const username = [&entry] { return entry["username"].value_or(std::string{}); };
    auto const old_username = username();
    apply_account(body, entry);
    if (username() != old_username) {
      // The job would look for its order under the new user, not find it, and order again.
      for (auto const& job : upstream::read_watch_folder(files.folder()).journeys) {
        if (has_open_request(at.whose.records().job(job.name), name)) {
          conflict = job.name;
          return;
        }
      }
      entry.erase("cookies");
      entry.erase("cookies_file");
    }
    files.change(name, entry_text("account", entry));
  });
  return conflict.empty() ? std::move(response) : account_in_use(conflict);
}

http::response delete_account(console_desk& at, http::request const& request) {
  auto const& name = request.captures.at(0);
  if (!has_named(at.whose.plan().accounts, name)) {
    return not_told(refusal_code::unknown_account);
  }
  // From the files: a job that was added a moment ago is not in the plan yet.
  auto const files = at.whose.account_files();
  auto conflict = std::string{};
  auto response = write_settings(at, [&] {
    require_version(at, request, &upstream::watch_plan::accounts);
    for (auto const& job : upstream::read_watch_folder(files.folder()).journeys) {
      if (depends_on({job, at.whose.records().job(job.name)}, name)) {
        conflict = job.name;
        return;
      }
    }
    files.remove(name);
    drop_session(at, name);
  });
  return conflict.empty() ? std::move(response) : account_in_use(conflict);
}

http::response list_channel_kinds(console_desk&, http::request const&) {
  auto const setting_json = [](channels::setting const& each) {
    return json::object{{"name", each.name},
                        {"required", each.is_required},
                        {"url", each.is_url},
                        {"secret", each.is_secret}};
  };
  return told_console(list_of(channels::kinds(), [&](channels::kind const& each) {
    return json::object{{"name", each.name}, {"settings", list_of(each.settings, setting_json)}};
  }));
}

http::response add_channel(console_desk& at, http::request const& request) {
  return write_from_body(at, request, [&](json::object const& body) {
    allow_only(body, {"name", "kind", "settings", "language", "events"});
    auto const name = new_entry_name(body);
    auto entry = channel_entry(at, body, name);
    apply_channel_options(body, entry);
    at.whose.channel_files().add(name, entry_text("channel", entry));
  });
}

http::response update_channel(console_desk& at, http::request const& request) {
  auto const& name = request.captures.at(0);
  if (!has_named(at.whose.plan().channels, name)) {
    return not_told(refusal_code::not_found);
  }
  return write_from_body(at, request, [&](json::object const& body) {
    require_version(at, request, &upstream::watch_plan::channels);
    allow_only(body, {"kind", "settings", "language", "events"});
    auto const files = at.whose.channel_files();
    auto entry = stored_entry(files, "channel", name);
    if (body.contains("kind") || body.contains("settings")) {
      auto replaced = channel_entry(at, body, name);
      for (auto const* const key : {"language", "events"}) {
        if (auto const kept = entry[key]) {
          replaced.insert(key, kept);
        }
      }
      entry = std::move(replaced);
    }
    apply_channel_options(body, entry);
    files.change(name, entry_text("channel", entry));
  });
}

http::response delete_channel(console_desk& at, http::request const& request) {
  auto const& name = request.captures.at(0);
  return has_named(at.whose.plan().channels, name)
             ? write_settings(at,
                              [&] {
                                require_version(at, request, &upstream::watch_plan::channels);
                                at.whose.channel_files().remove(name);
                              })
             : not_told(refusal_code::not_found);
}

}  // namespace chepiao::app
