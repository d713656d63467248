#include "server/storage/restore_record.h"

#include <cstdint>
#include <string>

#include <boost/json/serialize.hpp>

#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"
#include "server/storage/file_mirror.h"
#include "server/storage/folder_role.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

std::optional<restore_record> read_restore_record(std::filesystem::path const& folder) {
  auto const text = read_marker(folder, kRestoreRecordFile);
  if (!text) {
    return std::nullopt;
  }
  auto const json = parse_object(*text).value_or(boost::json::object{});
  auto const to = parse_rfc3339(string_at(json, "restored_to"));
  auto const at = parse_rfc3339(string_at(json, "restored_at"));
  if (!to || !at) {
    throw storage_error{"store_damaged",
                        (folder / kRestoreRecordFile).string() +
                            " is damaged. Copy it from a backup, or restore again",
                        "恢复记录已损坏，请从备份中复制该文件，或重新恢复"};
  }
  return restore_record{
      .restored_to = *to, .restored_at = *at, .is_rehearsal = bool_at(json, "rehearsal")};
}

void write_restore_record(std::filesystem::path const& folder, restore_record const& record) {
  auto const json = boost::json::object{{"restored_to", to_rfc3339_utc(record.restored_to)},
                                        {"restored_at", to_rfc3339_utc(record.restored_at)},
                                        {"rehearsal", record.is_rehearsal}};
  write_marker(folder, kRestoreRecordFile, boost::json::serialize(json) + '\n');
}

void append_to_restore_report(std::filesystem::path const& folder, std::string_view text) {
  constexpr auto kBytesMax = std::uint64_t{1} << 30U;
  auto files = mirrored_io{folder};
  auto const earlier = files.read(folder / kRestoreReportFile, kBytesMax);
  auto all = earlier ? std::string{chars_of(*earlier)} : std::string{};
  files.write_atomic(folder / kRestoreReportFile, bytes_of(all.append(text)));
}

}  // namespace chepiao::app
