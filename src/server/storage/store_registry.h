#pragma once

#include <filesystem>
#include <functional>
#include <mutex>

#include "platform/journal/journal.h"
#include "server/storage/store_manifest.h"

// Changes to the manifest of a locked data folder. The manifest is written before any database
// carries its id, and lists a store only once it exists, so a crash at any point leaves a folder
// that passes the check. A mounted folder has no manifest; its database lists the schemas instead.

namespace chepiao::app {

// Writes a manifest that inspect_stores returned, with a new id if it has none. Does nothing if it
// is stored already.
void save_manifest(std::filesystem::path const& folder, store_manifest&);

// Before a server opens the stores, with the result of require_stores: creates or adopts the
// databases, and removes a read model of another folder.
void prepare_stores(std::filesystem::path const& folder, store_manifest);

// After the server has opened them and before it takes requests: lists the stores that are new.
void record_stores(std::filesystem::path const& folder);

// Keeps other threads from changing the catalog's files and the manifest, which must agree.
std::unique_lock<std::mutex> lock_catalog_files();

// Runs `replace`, which changes the current catalog version, and records the result.
void replace_catalogue(std::filesystem::path const& folder, std::function<void()> const& replace);

// Lets the manifest know a journal by another row, so that a start needs no archived one.
void move_journal_anchor(std::filesystem::path const& folder,
                         std::string_view store,
                         journal::position const&);

}  // namespace chepiao::app
