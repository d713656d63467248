#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/keyed_hash.h"
#include "server/offsite/object_names.h"
#include "server/offsite/object_store.h"

namespace chepiao::app::offsite {

// An object that is missing, or does not authenticate.
class bad_object : public std::runtime_error {
 public:
  bad_object(std::string const& object, std::string const& fault)
      : std::runtime_error{object + " is " + fault}, name{object} {}

  std::string name;
};

// An object store whose objects are compressed, and encrypted for their names. Any thread. Methods
// throw what the store throws.
class repository {
 public:
  repository(object_store&, digest256 const& key);

  void write(std::string const& name, std::span<std::byte const>);
  // Throws bad_object.
  std::vector<std::byte> read(std::string const& name) const;

  // Keyed, so that a name does not confirm a guess at the content.
  digest256 chunk_id(std::span<std::byte const> content) const { return chunk_ids_.of(content); }
  std::uint64_t key_fingerprint() const { return fingerprint_; }

  // In ascending order. Throws storage_error if one has another key.
  std::vector<base_name> bases() const;
  std::vector<change_name> changes_in(std::string const& folder) const;
  // The next of those that come later, in any run; none only if there are none.
  std::vector<change_name> changes_after(change_name const&) const;
  // The last of all. One without a number if there is none.
  change_name last_change() const;

  object_store& store;

 private:
  system_rng random_;
  cipher cipher_;
  keyed_hash chunk_ids_;
  std::uint64_t fingerprint_;
};

}  // namespace chepiao::app::offsite
