#include "server/storage/key_rotation.h"

#include <string>
#include <vector>

#include <fmt/format.h>

#include "platform/cluster/cluster_status.h"
#include "platform/crypto/key_file.h"
#include "platform/crypto/key_generations.h"
#include "platform/db/mount.h"
#include "server/storage/node_folder.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {

void require_new_key_on_all_nodes(std::filesystem::path const& folder) {
  auto const mount = postgres::find_mount(folder);
  if (!mount) {
    return;
  }
  auto disk = system_io{};
  auto const key_file = folder / "identity.key";
  if (read_generations(disk, key_file).front().number <= generation_in_use(disk, key_file)) {
    throw storage_error{"new_key_missing",
                        "the key file holds no new key. Run `chepiao keys add FILE`, and copy the "
                        "file to every node",
                        "密钥文件中没有新密钥；请运行 chepiao keys add 并将文件复制到每个节点"};
  }
  auto const newest = key_fingerprints(folder).front();
  auto db = postgres::connect(mount->where, {.is_read_only = true});
  auto const status = cluster::read_status(db, mount->where);
  auto lacking = std::vector<std::string>{};
  for (auto const& node : status.nodes) {
    if (status.role_of(node) != cluster::node_role::lost &&
        !node.key_fingerprints.contains(newest)) {
      lacking.push_back(node.name);
    }
  }
  if (!lacking.empty()) {
    throw storage_error{"new_key_missing",
                        fmt::format("these nodes do not report the new key yet: {}. Copy the key "
                                    "file to them",
                                    fmt::join(lacking, ", ")),
                        "这些节点尚未报告新密钥，请将密钥文件复制过去"};
  }
}

}  // namespace chepiao::app
