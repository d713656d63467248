#pragma once

#include <filesystem>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/key_generations.h"
#include "platform/crypto/keyed_hash.h"

namespace chepiao {

// The keys of one installation. All but the ciphers are derived from one root: whoever learns one
// of them learns none of the others.
struct key_ring {
  std::vector<secret_key> ciphers;  // names, numbers, addresses; the newest first
  bool is_stale = false;            // some of these are still sealed with an older one
  secret_key password{};            // mixed into every password hash
  keyed_hash document;              // document_hash
  keyed_hash passenger;             // passenger_id
  keyed_hash phone;                 // finds accounts by number
  keyed_hash quote;                 // signs what was told to cost something
  keyed_hash refresh;               // seals refresh tokens and makes the next ones
  keyed_hash address;               // by which an e-mail address is looked for
  keyed_hash code;                  // short codes of letters and on paper
  keyed_hash program;               // signs the tokens of API clients
  keyed_hash link;                  // who somebody is at an identity provider
  secret_key ticket{};              // the seed of the key that signs barcodes
  secret_key logbook{};             // seals what staff did
  secret_key outbox{};              // letters that wait
  secret_key hall{};                // names who waits, seeds draws, signs admissions
  secret_key agency{};              // whence agencies' records, tasks and bookings have theirs
  digest256 fingerprint{};          // may be known: tells whether a database belongs to this ring
};

// Of identity.key and what lies beside it. Throws std::runtime_error when they are missing or not
// of each other, std::system_error.
key_ring load_keys(io&, std::filesystem::path const& file);
// Draws a new master key; durable when it returns, readable by its owner only.
key_ring create_keys(io&, rng&, std::filesystem::path const& file);
// The ciphers with those keys.
std::vector<secret_key> ciphers_of(data_keys const&);

}  // namespace chepiao
