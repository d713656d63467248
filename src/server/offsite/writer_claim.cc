#include "server/offsite/writer_claim.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/text/byte_view.h"
#include "platform/text/scan.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_manifest.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kClaimFile = "offsite.writer";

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

void writer_claim::require_right(std::span<base_name const> bases) const {
  require_installation(bases);
  auto const follows =
      bases.empty() || bases.back().writer == writer || bases.back().run.number <= replaces;
  if (writer == 0 || !follows) {
    throw storage_error{"offsite_replaced",
                        "another server has taken this off-site copy over, and may be selling the "
                        "same seats. Stop one of them, and save the settings again on the other",
                        "另一台服务器已接管该异地副本，可能正在出售相同的座位；请停止其中一台，并在"
                        "另一台上重新保存设置"};
  }
}

writer_claim read_claim(std::filesystem::path const& data_folder) {
  constexpr auto kBytesMax = 100;
  auto const bytes = system_io{}.read(data_folder / kClaimFile, kBytesMax);
  auto text = bytes ? chars_of(*bytes) : std::string_view{};
  auto const next = [&] { return parse_integer<std::uint64_t>(take_field(text, ' ')).value_or(0); };
  auto const manifest = read_manifest(data_folder).value_or(store_manifest{});
  return {.installation = static_cast<std::uint64_t>(manifest.folder_id),
          .writer = next(),
          .replaces = next()};
}

void claim_repository(std::filesystem::path const& data_folder, std::span<base_name const> bases) {
  read_claim(data_folder).require_installation(bases);
  auto const text = fmt::format("{} {}", system_rng{}.next_u64() | 1U,
                                bases.empty() ? 0 : bases.back().run.number);
  system_io{}.write_atomic(data_folder / kClaimFile, bytes_of(text));
}

}  // namespace chepiao::app::offsite
