#include "server/offsite/writer_claim.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "platform/base/enum_table.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"
#include "server/storage/store_manifest.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kClaimFile = "offsite.writer";
// The base of an interrupted run may still arrive, and is not another server's.
constexpr auto kWritersKept = std::size_t{8};

void write_claim(std::filesystem::path const& data_folder, writer_claim const& claim) {
  auto const text = fmt::format("{} {} {}", std::to_underlying(claim.is), claim.replaces,
                                fmt::join(claim.writers, " "));
  system_io{}.write_atomic(data_folder / kClaimFile, bytes_of(text));
}

}  // namespace

void writer_claim::require_installation(std::span<base_name const> bases) const {
  if (std::ranges::any_of(bases,
                          [&](auto const& each) { return each.installation != installation; })) {
    throw storage_error{"offsite_foreign",
                        "this is the off-site copy of another installation. Restore it with "
                        "`chepiao restore`, or choose another place",
                        "这是另一套系统的异地副本；请用 chepiao restore 恢复，或另选位置"};
  }
}

bool writer_claim::is_overtaken_in(std::span<base_name const> bases) const {
  return !bases.empty() && bases.back().run.number > replaces &&
         std::ranges::count(writers, bases.back().writer) == 0;
}

std::string_view name_of(standby_reason why) {
  constexpr auto kNames =
      std::to_array<std::string_view>({"behind", "copied", "from_backup", "restored"});
  return enum_entry(kNames, why);
}

std::optional<standby_reason> writer_claim::standby() const {
  if (is_copy) return standby_reason::copied;
  if (is == status::lost) return standby_reason::behind;
  if (is == status::waiting) return standby_reason::restored;
  if (is == status::held && writers.empty()) return standby_reason::from_backup;
  return std::nullopt;
}

void writer_claim::refuse() const {
  constexpr auto kTakeOver = " To sell here, take over under Go live, or with `chepiao take-over`";
  auto const refuse_as = [&](char const* code, std::string const& en, std::string const& zh) {
    throw claim_lost{code, en + kTakeOver,
                     zh + "如需改由本服务器售票，请在“上线准备”中接管，或运行 chepiao take-over"};
  };
  switch (standby().value_or(standby_reason::behind)) {
    case standby_reason::behind:
      refuse_as("offsite_replaced",
                "the off-site copy has later data than this server: another one has taken over, or "
                "this is an older snapshot. Unless another server sells, restore that copy.",
                "异地副本中有比本服务器更新的数据：已有另一台服务器接管，或本机是较早的快照。如果没"
                "有其他服务器在售票，请用该副本恢复。");
      break;
    case standby_reason::copied:
      refuse_as("offsite_copied", "this data folder is a copy, and its original may be selling.",
                "本数据目录是复制而来的，原服务器可能仍在售票。");
      break;
    case standby_reason::from_backup:
      refuse_as("offsite_unclaimed",
                "this server comes from a backup, and the off-site copy may hold later sales. "
                "Restore that instead.",
                "本服务器由备份恢复，异地副本中可能有更新的销售记录，请改用异地副本恢复。");
      break;
    case standby_reason::restored:
      refuse_as("offsite_waiting",
                "this server was restored, and the old one may still be selling. Stop it, or make "
                "sure that it is gone.",
                "本服务器由异地副本恢复，旧服务器可能仍在售票。请将其停止，或确认它已不存在。");
      break;
  }
  std::unreachable();
}

writer_claim read_claim(std::filesystem::path const& data_folder) {
  constexpr auto kBytesMax = 1000;
  auto const bytes = system_io{}.read(data_folder / kClaimFile, kBytesMax);
  auto text = bytes ? chars_of(*bytes) : std::string_view{};
  auto const next = [&] { return parse_integer<std::uint64_t>(take_field(text, ' ')).value_or(0); };
  auto out = writer_claim{};
  out.installation =
      static_cast<std::uint64_t>(read_manifest(data_folder).value_or(store_manifest{}).folder_id);
  out.is = static_cast<writer_claim::status>(next());
  out.replaces = next();
  for (auto writer = next(); writer != 0; writer = next()) {
    out.writers.push_back(writer);
  }
  if (auto const stored = position_file::read(data_folder)) {
    out.position = stored->position;
    out.is_copy = stored->is_copy;
  }
  return out;
}

void claim_repository(std::filesystem::path const& data_folder, std::span<base_name const> bases) {
  auto claim = read_claim(data_folder);
  claim.require_installation(bases);
  claim.writers.insert(claim.writers.begin(), system_rng{}.next_u64() | 1U);
  claim.writers.resize(std::min(claim.writers.size(), kWritersKept));
  claim.replaces = bases.empty() ? 0 : bases.back().run.number;
  claim.is = writer_claim::status::held;
  write_claim(data_folder, claim);
}

void await_handover(std::filesystem::path const& data_folder, copy_position const& position) {
  position_file{data_folder}.write(position);
  write_claim(data_folder, {.is = writer_claim::status::waiting, .writers = {}});
}

void mark_as_original(std::filesystem::path const& data_folder) {
  auto const stored = position_file::read(data_folder);
  if (stored && !stored->is_copy) return;
  position_file{data_folder}.write(
      stored.value_or(position_file::content{}).position.value_or(copy_position{}));
}

void take_over(std::filesystem::path const& data_folder) {
  auto claim = read_claim(data_folder);
  claim.is = writer_claim::status::taken;
  write_claim(data_folder, claim);
  mark_as_original(data_folder);
}

void record_loss(std::filesystem::path const& data_folder, writer_claim claim) {
  if (read_claim(data_folder).writers != claim.writers) return;
  claim.is = writer_claim::status::lost;
  write_claim(data_folder, claim);
}

}  // namespace chepiao::app::offsite
