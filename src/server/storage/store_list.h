#pragma once

#include <span>
#include <string_view>

#include "platform/db/postgres.h"
#include "platform/db/store_definition.h"

// The list of all stores of a data folder.

namespace chepiao::app {

std::span<store_definition const> all_stores();

// Throws std::logic_error if there is none.
store_definition const& store_named(std::string_view name);

// Those that a cluster keeps in PostgreSQL. Each node keeps its own read models in SQLite.
std::span<postgres::store_name const> postgres_stores();

// Whether it is a database of primary data other than a journal.
inline bool is_database(store_definition const& s) {
  return s.kind == store_kind::database || s.kind == store_kind::trace_database;
}

// Whether commands refuse a folder that has lost it.
inline bool is_required(store_definition const& s) {
  return s.kind != store_kind::read_model && s.kind != store_kind::optional_file;
}

// Whether its header carries the folder id.
inline bool is_stamped(store_definition const& s) {
  return is_database(s) || s.kind == store_kind::read_model;
}

}  // namespace chepiao::app
