#include "server/cluster/followed_connections.h"

#include <exception>
#include <utility>

#include <spdlog/spdlog.h>

#include "platform/db/mount.h"
#include "server/connections/section_readers.h"
#include "server/connections/section_store.h"

namespace chepiao::app {
namespace {

connections::stored_sections read_leaders_sections(module_environment const& env) {
  auto const store = back_office_store();
  auto db = postgres::connect_reader(postgres::find_store(env.config.folder / store.name).value());
  // A new cluster, or one whose leader runs an earlier release, lacks the table.
  if (db.query_text("SELECT count(to_regclass('connections'))::varchar") == "0") return {};
  auto const keys = load_keys(env.files, env.config.folder / "identity.key");
  return connections::read_sections(db, keys, env.random);
}

}  // namespace

followed_connections::followed_connections(module_environment const& env) : env_{env} {
  list_payments();
  env_.config.facts.connected.set(connections::public_services(stored_, env_.config));
  refresh();
}

void followed_connections::refresh() {
  try {
    auto stored = read_leaders_sections(env_);
    if (stored == stored_) return;
    stored_ = std::move(stored);
    if (!env_.config.arguments.payments) list_payments();
    env_.config.facts.connected.set(connections::public_services(stored_, env_.config));
  } catch (std::exception const& e) {
    spdlog::warn("the go-live settings were not read, so the public settings may be old: {}",
                 e.what());
  }
}

void followed_connections::list_payments() {
  auto problems = connections::section_problems{};  // the leader reports them
  payments.replace(connections::read_payments(
      stored_, client_, {env_.config, env_.catalog, env_.time, env_.random}, problems));
}

}  // namespace chepiao::app
