#include "server/connections/section_checks.h"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "notify/outbox/mail_message.h"
#include "notify/outbox/smtp_check.h"
#include "platform/base/await_result.h"
#include "platform/http_client/blocking_caller.h"
#include "platform/http_client/no_answer_text.h"
#include "platform/text/json_members.h"
#include "retail/payment/provider_check.h"
#include "server/common/connection_refusals.h"
#include "server/connections/sms_section.h"
#include "server/health/heartbeat.h"

namespace chepiao::app::connections {
namespace {

using test_failure = std::optional<std::string>;

test_failure test_site(std::string const& site,
                       outbound::caller& blocking,
                       reader_context const& with) {
  auto out = test_failure{};
  blocking.send({.url = site + "/api/v1/settings"}, [&](auto const& got) {
    if (!got) {
      out = std::string{outbound::cause_of(got.error())};
    } else if (auto const body = parse_object(got->body);
               !body || !body->contains("operator_name") ||
               string_at(*body, "operator_name") != with.catalog.current()->schedule().name) {
      out = fmt::format("the address answers with status {}, but not as this shop", got->status);
    }
  });
  return out;
}

test_failure send_test_email(outbound::carrier& server,
                             outbound::mail_address const& from,
                             outbound::mail_address const& to,
                             reader_context const& with) {
  auto const words = std::string{"Your ticket shop can send email. 售票网站可以正常发送邮件。"};
  auto const message = outbound::mail_message(
      {.from = from,
       .to = to,
       .at = with.time.now(),
       .id = fmt::format("{:x}", with.random.next_u64()),
       .in = outbound::language::en},
      {.subject = "Test email / 测试邮件", .plain = words, .html = "<p>" + words + "</p>"});
  auto const sent =
      await_result<outbound::receipt>([&](auto done) {
        server.carry({.from = from.address, .to = to.address, .message = message}, std::move(done));
      }).value();
  return sent.is == outbound::receipt::outcome::taken ? test_failure{} : sent.said;
}

test_failure test_mail(mail_route const& route,
                       std::string const& send_to,
                       outbound::dialer& client,
                       reader_context const& with) {
  auto server = outbound::smtp_carrier{route.server, client};
  auto const to = outbound::mail_address_in(send_to);
  if (!send_to.empty() && !to) throw std::invalid_argument{"send_to must be an email address"};
  if (auto const signed_in = outbound::check_smtp(route.server, client); !signed_in)
    return signed_in.error().cause;
  return to ? send_test_email(server, route.from, *to, with) : std::nullopt;
}

test_failure test_sign_on(oidc::settings settings,
                          outbound::caller& blocking,
                          reader_context const& with) {
  auto causes = service_failures{with.time};
  auto has_passed = false;
  oidc::sign_on{std::move(settings), blocking, with.time, with.random, causes}.check(
      [&](auto const& outcome) { has_passed = outcome.has_value(); });
  if (has_passed) return std::nullopt;
  auto const found = causes.entries();
  return found.empty() ? "the provider gave no answer" : found.front().latest.message;
}

test_failure test_folder(std::filesystem::path const& folder) {
  try {
    auto files = system_io{};
    files.create_folders(folder);
    files.write_atomic(folder / "chepiao-write-test", {});
    files.remove(folder / "chepiao-write-test");
    return std::nullopt;
  } catch (std::system_error const& e) {
    return e.what();
  }
}

test_failure test_offsite(offsite::destination const& to, bool claims, reader_context const& with) {
  if (with.offsite_copy == nullptr) {
    return "a cluster or a rehearsal keeps no off-site copy (集群或演练不保存异地副本)";
  }
  try {
    with.offsite_copy->test(to);
    if (claims) with.offsite_copy->claim(to);
    return std::nullopt;
  } catch (std::runtime_error const& e) {
    return e.what();
  }
}

// Throws for values that do not parse.
test_failure run_test(section const& of,
                      field_values const& values,
                      test_options const& options,
                      outbound::dialer& client,
                      reader_context const& with) {
  auto blocking = outbound::blocking_caller{client};
  switch (of.id) {
    case section_id::site: {
      auto const site = read_site(values);
      return options.calls_service ? test_site(site, blocking, with) : std::nullopt;
    }
    case section_id::mail:
      return test_mail(read_mail(values, client, with.time), options.send_to, client, with);
    case section_id::sms: {
      auto const provider = read_sms(values, {client, with.time, with.random});
      check_sms_countries(values);
      // Every call costs money, so saving sends nothing unless it names a number.
      if (options.is_saved && options.send_to.empty()) return std::nullopt;
      return send_test_sms(provider, values, options.send_to, with);
    }
    case section_id::stripe:
    case section_id::alipay:
    case section_id::wechat_pay: {
      auto const provider = read_provider(of, values, blocking, with);
      if (!options.calls_service) return std::nullopt;
      auto const found =
          payment::check_provider(of.brand().value(), *provider,
                                  with.catalog.current()->schedule().money, with.time, with.random);
      return found.empty() ? test_failure{}
                           : fmt::format("{}: {}", found.front().operation, found.front().message);
    }
    case section_id::sandbox:
      return std::nullopt;
    case section_id::sign_on:
      return test_sign_on(read_sign_on(values, with.config.site.get()), blocking, with);
    case section_id::backups:
      return test_folder(read_backups(&values, with.config).folder);
    case section_id::offsite:
      return test_offsite(read_offsite(values, with.config).to, options.is_saved, with);
    case section_id::heartbeat: {
      auto out = test_failure{};
      health::send_heartbeat(blocking, value_of(values, "url"),
                             [&](auto cause) { out = std::move(cause); });
      return out;
    }
  }
  std::unreachable();
}

// The parsers begin a message with the file and the table, and then name the field.
rejection parse_error(std::string_view message, section const& of, field_values const& values) {
  for (auto const* const separator : {": ", "."}) {
    if (auto const prefix = std::string{of.name} + separator; message.starts_with(prefix))
      message.remove_prefix(prefix.size());
  }
  auto const name = message.substr(0, message.find_first_of(" :"));
  auto const is_field = name == "send_to" || std::ranges::count(of.fields, name, &field::name) > 0;
  return {{refusal_code::connection_invalid, std::string{is_field ? name : ""}},
          without_secrets(std::string{message}, of, values)};
}

}  // namespace

checked<void> test_section(section const& of,
                           field_values const& values,
                           test_options const& options,
                           outbound::dialer& client,
                           reader_context const& with) {
  auto failure = test_failure{};
  try {
    failure = run_test(of, values, options, client, with);
  } catch (std::exception const& e) {
    return std::unexpected{parse_error(e.what(), of, values)};
  }
  if (!failure) return {};
  auto reason = without_secrets(*std::move(failure), of, values);
  spdlog::warn("the test of the {} settings failed: {}", of.name, reason);
  return std::unexpected{rejection{refusal_code::connection_test_failed, std::move(reason)}};
}

}  // namespace chepiao::app::connections
