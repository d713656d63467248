#include "server/offsite/writer_claim.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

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
  auto const text =
      fmt::format("{:d} {} {}", claim.is_lost, claim.replaces, fmt::join(claim.writers, " "));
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

void writer_claim::refuse() const {
  if (writers.empty()) {
    throw claim_lost{"offsite_unclaimed",
                     "this server comes from a backup, and the off-site copy may hold later sales. "
                     "Restore that instead, or save these settings again to replace it",
                     "本服务器由备份恢复，异地副本中可能有更新的销售记录；请改用异地副本恢复，或重"
                     "新保存本设置以取代它"};
  }
  throw claim_lost{
      "offsite_replaced",
      "another server has taken this off-site copy over. Check this one's last sales, "
      "which the other lacks. To sell here instead, stop the other, and save these settings again",
      "另一台服务器已接管该异地副本；请核对本服务器最后售出的车票，另一台上没有这些记录。如需改由本"
      "服务器售票，请先停止另一台，再重新保存本设置"};
}

writer_claim read_claim(std::filesystem::path const& data_folder) {
  constexpr auto kBytesMax = 1000;
  auto const bytes = system_io{}.read(data_folder / kClaimFile, kBytesMax);
  auto text = bytes ? chars_of(*bytes) : std::string_view{};
  auto const next = [&] { return parse_integer<std::uint64_t>(take_field(text, ' ')).value_or(0); };
  auto out = writer_claim{};
  out.installation =
      static_cast<std::uint64_t>(read_manifest(data_folder).value_or(store_manifest{}).folder_id);
  out.is_lost = next() == 1;
  out.replaces = next();
  for (auto writer = next(); writer != 0; writer = next()) {
    out.writers.push_back(writer);
  }
  return out;
}

void claim_repository(std::filesystem::path const& data_folder, std::span<base_name const> bases) {
  auto claim = read_claim(data_folder);
  claim.require_installation(bases);
  claim.writers.insert(claim.writers.begin(), system_rng{}.next_u64() | 1U);
  claim.writers.resize(std::min(claim.writers.size(), kWritersKept));
  claim.replaces = bases.empty() ? 0 : bases.back().run.number;
  claim.is_lost = false;
  write_claim(data_folder, claim);
}

void record_loss(std::filesystem::path const& data_folder, writer_claim claim) {
  if (read_claim(data_folder).writers != claim.writers) return;
  claim.is_lost = true;
  write_claim(data_folder, claim);
}

}  // namespace chepiao::app::offsite
