#include "server/storage/folder_role.h"

#include <fmt/format.h>

#include "platform/base/io.h"
#include "platform/text/byte_view.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

std::optional<std::string> read_marker(std::filesystem::path const& folder, char const* marker) {
  auto const bytes = system_io{}.read(folder / marker, 4096);
  return bytes ? std::optional<std::string>{chars_of(*bytes)} : std::nullopt;
}

void write_marker(std::filesystem::path const& folder, char const* marker, std::string_view text) {
  system_io{}.write_atomic(folder / marker, bytes_of(text));
}

void require_embedded_data(std::filesystem::path const& folder) {
  if (exists(folder / kNodeMarker)) {
    throw storage_error{
        "node_folder",
        fmt::format("{} holds only the caches of a cluster node. Give serve, backup and verify "
                    "--database and --key-file; run other commands on the folder of the running "
                    "leader, which `chepiao cluster status` names",
                    folder.string()),
        "该目录只是集群节点的缓存；serve、backup、verify 请指定 --database 和 --key-file，"
        "其他命令请在运行中的主节点目录上执行"};
  }
  if (exists(folder / kUnfinishedMigration)) {
    throw storage_error{
        "migration_unfinished",
        fmt::format("a migration into {} did not finish; run `chepiao migrate --from` again",
                    folder.string()),
        "迁入该目录的迁移尚未完成，请重新运行 chepiao migrate --from"};
  }
}

void require_not_retired(std::filesystem::path const& folder) {
  if (exists(folder / kRetiredMarker)) {
    throw storage_error{
        "folder_retired",
        fmt::format("the data of {} was migrated to PostgreSQL; use `chepiao serve --database` "
                    "with a new folder",
                    folder.string()),
        "该目录的数据已迁移到 PostgreSQL，请使用 chepiao serve --database 和新的目录"};
  }
}

}  // namespace chepiao::app
