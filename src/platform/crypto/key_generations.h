#pragma once

#include <cstdint>
#include <filesystem>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"

namespace chepiao {

using secret_key = digest256;

// identity.key holds the key that opens all other keys; while it is exchanged, the old one beside
// it. A file of 32 bytes is one that was never exchanged: its key is number 0, and the root itself.
struct key_generation {
  std::uint32_t number = 0;
  secret_key key{};
};

// The newest first. Throws std::runtime_error for a file that is none, std::system_error.
std::vector<key_generation> read_generations(io&, std::filesystem::path const&);
// Durable when it returns.
void write_generations(io&, std::filesystem::path const&, std::vector<key_generation> const&);

// What those keys open, sealed, in identity.keyring beside identity.key.
struct data_keys {
  secret_key root{};                // from which all but the ciphers are derived; never changes
  std::vector<secret_key> ciphers;  // the newest first
  bool is_stale = false;            // some values are still sealed with an older one
};

// Throws std::runtime_error when none of the generations opens it.
data_keys read_data_keys(io&, std::filesystem::path const& key_file);
void write_data_keys(
    io&, rng&, std::filesystem::path const& key_file, data_keys const&, key_generation const&);

// Both files, into another folder.
void copy_keys(io&, std::filesystem::path const& key_file, std::filesystem::path const& folder);

}  // namespace chepiao
