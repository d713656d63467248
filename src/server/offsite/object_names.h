#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "platform/base/ids.h"
#include "platform/base/instant.h"

// The names of a repository's objects, which say all that is needed to plan a restore. The format
// is in docs/reference/off-site-format.md.

namespace chepiao::app::offsite {

inline constexpr auto kBases = "bases/";
inline constexpr auto kChanges = "changes/";
inline constexpr auto kChunks = "chunks/";
// Has the name of the last change, if the server then went on selling without this place.
inline constexpr auto kAbandoned = "abandoned";
// Beside it: the place that the server went on with. Empty if there is none.
inline constexpr auto kSuccessor = "successor";

// An unbroken series of changes. Each start of a server begins one, above all that have a base.
struct run_id {
  std::uint64_t number = 0;
  std::uint64_t token = 0;  // random

  friend auto operator<=>(run_id const&, run_id const&) = default;
};

// A copy of everything, read while the changes after `after` were made.
struct base_name {
  run_id run;
  std::uint64_t after = 0;
  std::uint64_t ready = 0;  // the first change that makes it consistent
  instant at{};             // of that change
  std::uint64_t installation = 0;
  std::uint64_t key = 0;     // a fingerprint
  std::uint64_t writer = 0;  // the data folder; a restored one is another

  friend auto operator<=>(base_name const&, base_name const&) = default;
};

struct change_name {
  run_id run;
  std::uint64_t number = 0;  // from 1
  instant at{};
  bool is_point = false;  // with it, all stores are consistent
  bool has_files = false;
  bool is_last = false;  // the server has stopped

  friend auto operator<=>(change_name const&, change_name const&) = default;
};

std::string to_text(base_name const&);
std::string to_text(change_name const&);
// A text that sorts after this change's name, and before those of all later changes.
std::string text_after(change_name const&);
std::string chunk_name(digest256 const&);
std::string changes_folder(run_id);
std::string changes_folder(std::uint64_t run_number);  // of all runs with this number

// Nothing for a name that is not ours.
std::optional<base_name> parse_base_name(std::string_view);
std::optional<change_name> parse_change_name(std::string_view);
std::optional<digest256> parse_chunk_name(std::string_view);

}  // namespace chepiao::app::offsite
