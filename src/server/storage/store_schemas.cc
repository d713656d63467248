#include "server/storage/store_schemas.h"

#include "server/storage/store_list.h"

namespace chepiao::app {

void upgrade_databases(std::filesystem::path const& folder, key_ring const& keys) {
  for (auto const& store : all_stores()) {
    if (!is_database(store)) {
      continue;
    }
    create_directories((folder / store.name).parent_path());
    if (store.upgrade != nullptr) {
      store.upgrade(folder, keys);
    } else {
      open_store(folder, store);
    }
  }
}

}  // namespace chepiao::app
