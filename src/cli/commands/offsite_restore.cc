#include "cli/commands/offsite_restore.h"

#include <cstdlib>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "cli/commands/server_answer.h"
#include "platform/base/io.h"
#include "platform/http_client/dialer.h"
#include "platform/journal/open_journal.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"
#include "server/offsite/destination.h"
#include "server/offsite/folder_store.h"
#include "server/offsite/retrying_store.h"
#include "server/offsite/writer_claim.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

constexpr auto kBucketScheme = std::string_view{"s3://"};

std::string environment_text(char const* name) {
  auto const* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): nothing sets one
  return value != nullptr ? value : "";
}

[[noreturn]] void refuse_offsite_arguments(std::string_view why) {
  throw storage_error{
      "offsite_arguments", why,
      "请提供恢复密钥；存储桶还需要 --endpoint、AWS_ACCESS_KEY_ID 和 AWS_SECRET_ACCESS_KEY"};
}

[[noreturn]] void refuse_abandoned_copy(offsite::repository const& copy, instant last) {
  auto const time = to_rfc3339_utc(last);
  auto const next = std::string{chars_of(copy.read(offsite::kSuccessor))};
  throw storage_error{
      "offsite_abandoned",
      fmt::format("the server stopped copying to this place at {0} and went on selling. Restore {1}"
                  "a later backup. If that is lost, repeat this with --until {0}",
                  time, next.empty() ? "" : "the newer copy, " + next + ", or "),
      fmt::format("服务器已于 {0} 停止向该位置复制，此后仍在售票。请从{1}更新的备份恢复；"
                  "若已丢失，请加上 --until {0} 重试",
                  time, next.empty() ? "" : "较新的副本 " + next + " 或")};
}

// The console's file has the key in its first line, and then says how to use it.
digest256 read_recovery_key(std::filesystem::path const& file) {
  constexpr auto kBytesMax = 65'536;
  auto const bytes = file.empty() ? std::nullopt : system_io{}.read(file, kBytesMax);
  auto const text =
      bytes ? std::string{chars_of(*bytes)} : environment_text("CHEPIAO_RECOVERY_KEY");
  if (!bytes && (text.empty() || !file.empty())) {
    refuse_offsite_arguments(
        "give the recovery key in an existing --recovery-key-file, or in CHEPIAO_RECOVERY_KEY");
  }
  auto lines = std::string_view{text};
  return offsite::parse_recovery_key(take_field(lines, '\n'));
}

offsite::destination destination_of(std::filesystem::path const& source,
                                    offsite_arguments const& given) {
  auto out =
      offsite::destination{.place = source, .key = read_recovery_key(given.recovery_key_file)};
  if (auto path = std::string_view{source.native()}; path.starts_with(kBucketScheme)) {
    path.remove_prefix(kBucketScheme.size());
    auto const bucket =
        offsite::s3_address{.endpoint = given.endpoint,
                            .bucket = std::string{take_field(path, '/')},
                            .prefix = std::string{path},
                            .region = given.region,
                            .access_key = environment_text("AWS_ACCESS_KEY_ID"),
                            .secret_key = environment_text("AWS_SECRET_ACCESS_KEY")};
    if (bucket.endpoint.empty() || bucket.access_key.empty() || bucket.secret_key.empty()) {
      refuse_offsite_arguments(
          "a bucket needs --endpoint, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }
    out.place = bucket;
  }
  return out;
}

}  // namespace

void add_offsite_options(CLI::App& command, offsite_arguments& to) {
  command.add_option("--recovery-key-file", to.recovery_key_file,
                     "file with the off-site copy's key; or set CHEPIAO_RECOVERY_KEY");
  command.add_option("--endpoint", to.endpoint,
                     "URL of the S3 service; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  command.add_option("--region", to.region,
                     "region of the bucket, if the endpoint does not name it");
  command.add_option("--endpoint-certificates", to.trusted,
                     "PEM file with the certificates to trust for the endpoint");
  command.add_flag(
      "--take-over", to.takes_over,
      "the off-site copy's old server is permanently gone, so do not wait for it to stop");
}

void add_take_over(CLI::App& app, std::function<int()>& run) {
  auto const data = std::make_shared<std::filesystem::path>("data");
  auto& command = *app.add_subcommand(
      "take-over", "let a read-only server sell; make sure first that no other server does");
  command.add_option("--data", *data, "data folder")->capture_default_str();
  command.callback(
      [data, &run] { run = [data] { return print_server_answer(*data, "take-over"); }; });
}

bool is_offsite_copy(std::filesystem::path const& source) {
  return source.native().starts_with(kBucketScheme) || offsite::folder_store::is_marked(source);
}

restored_offsite_copy restore_offsite_copy(std::filesystem::path const& source,
                                           offsite_arguments const& given,
                                           std::filesystem::path const& data_folder,
                                           std::string const& until) {
  auto const time = parse_rfc3339(until);
  if (!time && !until.empty()) {
    throw storage_error{"position_not_in_backup",
                        "for an off-site copy, --until takes a time with its offset, such as "
                        "2027-03-01T09:30:00+01:00",
                        "对异地副本，--until 应为带时区的时间，例如 2027-03-01T09:30:00+08:00"};
  }
  auto resolver = outbound::system_resolver{};
  auto client = outbound::dialer{{.rules = {.anywhere = true}, .trusted = given.trusted}, resolver};
  try {
    auto const from = destination_of(source, given);
    auto const store = offsite::open_store(from, client);
    auto patient = offsite::retrying_store{*store};
    auto const repository = offsite::repository{patient, from.key};
    // First, so that whatever a running server adds meanwhile counts as later.
    auto const last = repository.last_change();
    if (!time && patient.get(offsite::kAbandoned) == to_text(last))
      refuse_abandoned_copy(repository, last.at);
    auto restored = offsite::restore_copy(repository, data_folder, time);
    offsite::await_handover(data_folder, {last, journal::open_journal(data_folder)->end().seq});
    return {std::move(restored), last.is_last, last.at};
  } catch (std::invalid_argument const& e) {
    refuse_offsite_arguments(e.what());
  } catch (offsite::store_unavailable const& e) {
    throw storage_error{"offsite_unavailable", e.what(), "无法读取异地副本"};
  }
}

}  // namespace chepiao::app
