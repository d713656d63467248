#include "server/connections/section_readers.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <exception>
#include <filesystem>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>
#include <boost/json/serialize.hpp>

#include "platform/db/mount.h"
#include "platform/http_client/destination.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"
#include "platform/text/utf8.h"
#include "retail/payment/set_up.h"
#include "server/settings/mail_setup.h"

namespace chepiao::app::connections {
namespace {

// Presents each value as a file with the field's name, for parsers that read keys from files.
class value_files final : public io {
 public:
  explicit value_files(field_values values) : values_{std::move(values)} {}

  std::optional<std::vector<std::byte>> read(std::filesystem::path const& name,
                                             std::uint64_t /*size_max*/) override {
    auto const text = value_of(values_, name.string());
    auto const bytes = bytes_of(text);
    return std::vector<std::byte>{bytes.begin(), bytes.end()};
  }
  void write_atomic(std::filesystem::path const&, std::span<std::byte const>) override { fail(); }
  std::vector<std::string> list(std::filesystem::path const&) override { fail(); }
  void remove(std::filesystem::path const&) override { fail(); }
  void create_folders(std::filesystem::path const&) override { fail(); }

 private:
  [[noreturn]] static void fail() { throw std::logic_error{"settings are only read"}; }

  field_values values_;
};

// A provider's caller and owner. The provider's callbacks refer to it, so each call holds a share.
class provider_owner final : public outbound::caller,
                             public std::enable_shared_from_this<provider_owner> {
 public:
  explicit provider_owner(outbound::caller& inner) : inner_{inner} {}

  void send(outbound::call request, on_answer done) override {
    inner_.send(std::move(request), [self = shared_from_this(), done = std::move(done)](
                                        auto got) mutable { done(std::move(got)); });
  }
  std::shared_ptr<payment::provider> adopt(std::shared_ptr<payment::provider> made) {
    provider_ = std::move(made);
    return {shared_from_this(), provider_.get()};
  }

 private:
  outbound::caller& inner_;
  std::shared_ptr<payment::provider> provider_;
};

// TOML's basic strings have JSON's escapes.
std::string toml_string(std::string_view text) {
  return boost::json::serialize(boost::json::string_view{trim(text, kWhitespace)});
}

// "a" on each line gives an array, and "a = b" an inline table.
std::string toml_lines(std::string_view text, bool is_table) {
  auto items = std::vector<std::string>{};
  while (!text.empty()) {
    auto const line = trim(take_field(text, '\n'), kWhitespace);
    if (line.empty()) continue;
    auto const equals = line.rfind('=');  // a group may be named "cn=staff"
    if (is_table && equals == std::string_view::npos)
      throw std::invalid_argument{"roles needs GROUP = ROLE on each line"};
    items.push_back(is_table ? toml_string(line.substr(0, equals)) + " = " +
                                   toml_string(line.substr(equals + 1))
                             : toml_string(line));
  }
  return fmt::format("{}{}{}", is_table ? '{' : '[', fmt::join(items, ", "), is_table ? '}' : ']');
}

std::string toml_value(field const& what, std::string const& value) {
  if (what.is(kFileContent)) return toml_string(what.name);
  if (what.type == field_type::lines) return toml_lines(value, what.name == "roles");
  if (what.name == "address") return toml_string(trim_end(value, "/"));
  return what.type == field_type::flag ? value : toml_string(value);
}

std::string as_toml(section const& of, field_values const& values) {
  auto out = std::string{};
  for (auto const& each : of.fields) {
    if (values.contains(each.name) && each.name != "only_refunds") {
      out += fmt::format("{} = {}\n", each.name, toml_value(each, value_of(values, each.name)));
    }
  }
  return out;
}

// The operator's name within the limits of the providers' bills.
std::string name_on_bills(std::string name) {
  constexpr auto kBytesMax = std::size_t{60};
  std::erase_if(name, [](char c) { return std::string_view{",\"\n`\x7F"}.contains(c); });
  return trim(name, kWhitespace).empty() ? "Tickets" : std::string{utf8_prefix(name, kBytesMax)};
}

int number_between(std::string_view text, int least, int most, char const* complaint) {
  auto const number = parse_integer<int>(text);
  if (!number || *number < least || *number > most) throw std::invalid_argument{complaint};
  return *number;
}

int read_days_kept(field_values const& values) {
  return number_between(value_of(values, "days_kept"), 1, 1000,
                        "days_kept must be between 1 and 1000");
}

// Inside it, a copy could be copied into the next one.
std::filesystem::path outside_data_folder(std::filesystem::path folder,
                                          server_config const& config) {
  auto is_away = std::error_code{};  // such as a stale mount, which may come back
  auto const resolved = weakly_canonical(folder, is_away);
  auto const place = is_away ? folder.lexically_normal() : resolved;
  if (!folder.is_absolute() ||
      *place.lexically_relative(weakly_canonical(config.folder)).begin() != "..") {
    throw std::invalid_argument{"folder must be an absolute path outside the data folder"};
  }
  return folder;
}

}  // namespace

field_values const* in_force(section_id id,
                             stored_sections const& stored,
                             server_config const& config) {
  auto const found = stored.find(id);
  return found != stored.end() && overriding_flag(id, config.arguments).empty() ? &found->second
                                                                                : nullptr;
}

std::string read_site(field_values const& values) {
  auto site = lower_case(trim_end(value_of(values, "address"), "/"));
  auto const is_origin = (site.starts_with("https://") || site.starts_with("http://")) &&
                         outbound::destination_in(site) &&
                         std::ranges::all_of(site.substr(site.find("//") + 2), [](char c) {
                           return is_alnum(c) || std::string_view{".-:[]"}.contains(c);
                         });
  if (!is_origin)
    throw std::invalid_argument{
        "address must look like https://tickets.example.org, without a path"};
  return site;
}

mail_route read_mail(field_values const& values, outbound::caller& client, clock const& time) {
  auto settings = mail_settings{.server = value_of(values, "server"),
                                .from = value_of(values, "from"),
                                .user = value_of(values, "user"),
                                .password = "password",
                                .without_tls = value_of(values, "without_tls") == "true",
                                .oauth_token_url = value_of(values, "oauth_token_url"),
                                .oauth_client_id = value_of(values, "oauth_client_id"),
                                .oauth_secret = "oauth_secret",
                                .oauth_refresh_token = "oauth_refresh_token"};
  if (values.contains("oauth_scope")) settings.oauth_scope = value_of(values, "oauth_scope");
  auto files = value_files{values};
  auto server = smtp_server_of(settings, files, client, time);
  // The message must not quote the URL, which may hold a password.
  if (!server || !server->url.starts_with("smtp") || !outbound::destination_in(server->url)) {
    throw std::invalid_argument{"server must look like smtp://HOST:587 or smtps://HOST:465"};
  }
  auto from = outbound::mail_address_in(settings.from);
  if (!from) throw std::invalid_argument{"from must be an email address, or NAME <ADDRESS>"};
  server->trusted_certificates = value_of(values, "trusted_certificates");
  return {*std::move(server), *std::move(from)};
}

std::shared_ptr<payment::provider> read_provider(section const& of,
                                                 field_values const& values,
                                                 outbound::caller& client,
                                                 reader_context const& with) {
  auto contents = values;
  contents.emplace(of.name,
                   fmt::format("name = {}\naddress = {}\n[{}]\n{}",
                               toml_string(name_on_bills(with.catalog.current()->schedule().name)),
                               toml_string(trim_end(with.config.site.get(), "/")), of.name,
                               as_toml(of, values)));
  auto files = value_files{std::move(contents)};
  auto const owner = std::make_shared<provider_owner>(client);
  auto const all = payment::load_providers(of.name, files, *owner, with.time, with.random);
  return owner->adopt(all[std::to_underlying(of.brand().value())]);
}

std::string redirect_uri_of(std::string const& site) {
  return std::string{trim_end(site, "/")} + "/sign-in/provider";
}

oidc::settings read_sign_on(field_values const& values, std::string const& site) {
  auto const& of = section_of(section_id::sign_on);
  return oidc::settings::parse(std::string{of.name}, as_toml(of, values) + "redirect_uri = " +
                                                         toml_string(redirect_uri_of(site)));
}

offsite::plan read_offsite(field_values const& values, server_config const& config) {
  auto out = offsite::plan{
      .to = {.place = {}, .key = offsite::parse_recovery_key(value_of(values, "recovery_key"))},
      .days_kept = read_days_kept(values)};
  if (auto const storage = value_of(values, "storage"); storage == "folder") {
    out.to.place = outside_data_folder(value_of(values, "folder"), config);
  } else if (storage == "s3") {
    out.to.place = offsite::s3_address{.endpoint = value_of(values, "endpoint"),
                                       .bucket = value_of(values, "bucket"),
                                       .prefix = value_of(values, "prefix"),
                                       .region = value_of(values, "region"),
                                       .access_key = value_of(values, "access_key"),
                                       .secret_key = value_of(values, "secret_key")};
  } else {
    throw std::invalid_argument{"storage must be s3 or folder"};
  }
  return out;
}

backup_plan read_backups(field_values const* values, server_config const& config) {
  auto const& given = config.arguments;
  auto const data = std::filesystem::weakly_canonical(config.folder);
  if (config.is_rehearsal) {  // the configured folder holds the real server's backups
    return {data / "backups", given.backups_kept, 0, 0, std::nullopt};
  }
  auto const nightly = given.backups ? given.backups : given.default_backups;
  auto plan = backup_plan{nightly.value_or(data / "backups"), given.backups_kept,
                          given.backup_weeks, given.backup_months, std::nullopt};
  // A node's own folder would be missing for the next leader.
  plan.is_default = !nightly && values == nullptr && !postgres::find_mount(config.folder);
  if (nightly || plan.is_default) plan.daily_at = std::chrono::hours{3};
  if (values == nullptr) return plan;
  constexpr auto kNoTime = "daily_at must be a time such as 03:00";
  auto const daily_at = value_of(*values, "daily_at");
  auto rest = std::string_view{daily_at};
  auto const hour = std::chrono::hours{number_between(take_field(rest, ':'), 0, 23, kNoTime)};
  plan.daily_at = hour + std::chrono::minutes{number_between(rest, 0, 59, kNoTime)};
  plan.days_kept = read_days_kept(*values);
  if (values->contains("weeks_kept")) {  // a section of an earlier release has neither
    plan.weeks_kept = number_between(value_of(*values, "weeks_kept"), 0, 520,
                                     "weeks_kept must be between 0 and 520");
    plan.months_kept = number_between(value_of(*values, "months_kept"), 0, 120,
                                      "months_kept must be between 0 and 120");
  }
  if (auto const folder = std::filesystem::path{value_of(*values, "folder")};
      !folder.empty() && folder != plan.folder) {
    plan.folder = outside_data_folder(folder, config);
  }
  return plan;
}

api::payment_counter::offer read_payments(stored_sections const& stored,
                                          outbound::caller& client,
                                          reader_context const& with,
                                          section_problems& problems) {
  using sandbox = api::payment_counter::sandbox;
  auto const* const choice = in_force(section_id::sandbox, stored, with.config);
  auto const is_open =
      with.config.sandbox && (choice == nullptr ? with.config.arguments.sandbox != "opt-in"
                                                : value_of(*choice, "enabled") == "true");
  auto out = api::payment_counter::offer{.play = is_open ? sandbox::open : sandbox::shut,
                                         .is_staging = is_staging(with.config.arguments)};
  if (auto const& file = with.config.arguments.payments) {
    auto files = system_io{};
    out.providers = payment::load_providers(*file, files, client, with.time, with.random);
  }
  for (auto const& each : all_sections()) {
    auto const brand = each.brand();
    auto const* const values = in_force(each.id, stored, with.config);
    if (!brand || values == nullptr) continue;
    out.play = sandbox::shut;
    out.only_refunds[std::to_underlying(*brand)] = value_of(*values, "only_refunds") == "true";
    try {
      out.providers[std::to_underlying(*brand)] = read_provider(each, *values, client, with);
    } catch (std::exception const& e) {
      problems[each.id] = without_secrets(e.what(), each, *values);
    }
  }
  // One provider with live keys makes the whole shop live.
  auto const is_live = [](auto const& each) { return each && !each->is_in_test_mode(); };
  if (!out.is_staging && std::ranges::any_of(out.providers, is_live)) {
    for (auto i = std::size_t{0}; i < out.providers.size(); ++i) {
      if (!is_live(out.providers[i])) out.only_refunds[i] = true;
    }
  }
  return out;
}

api::connected_services public_services(stored_sections const& stored,
                                        server_config const& config) {
  auto const* const mail = in_force(section_id::mail, stored, config);
  auto const has_mail =
      !config.arguments.mail.server.empty() || (mail != nullptr && !mail->empty());
  auto const* const sms = in_force(section_id::sms, stored, config);
  auto const has_sms = sms != nullptr && !sms->empty();
  if (config.sign_on) {
    return {has_mail, config.sign_on->title_zh, config.sign_on->title_en, has_sms};
  }
  if (auto const* const values = in_force(section_id::sign_on, stored, config)) {
    return {has_mail, value_of(*values, "title_zh"), value_of(*values, "title_en"), has_sms};
  }
  return {.has_mail = has_mail, .has_sms = has_sms};
}

}  // namespace chepiao::app::connections
