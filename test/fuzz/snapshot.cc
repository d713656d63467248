#include "platform/journal/snapshot_file.h"

#include "platform/base/bytes.h"
#include "platform/base/check.h"
#include "sales/engine/engine.h"
#include "test/fuzz/fuzz.h"
#include "test/fuzz/snapshot_world.h"

// A snapshot's file, and the engine's state behind its checksum: loaded whole or refused as
// damaged, and a state that loads is saved as the same bytes.

namespace chepiao::fuzz {
namespace {

void load_state(std::span<std::byte const> bytes) {
  auto seats = availability{snapshot_world().schedule.services.size()};
  auto loaded = engine{snapshot_world().rules(), &seats};
  auto in = byte_reader{bytes};
  loaded.load(in);
  auto saved = byte_writer{};
  loaded.save(saved);
  auto again = engine{snapshot_world().rules(), nullptr};
  auto second = byte_reader{saved.bytes()};
  again.load(second);
  CHECK(second.at_end());
  CHECK(again.state_root() == loaded.state_root());
}

void parse_file(std::string_view input) {
  auto const seen = parse_snapshot(bytes_of(input));
  auto const written = to_bytes(seen);
  // The legacy format is read but never written.
  CHECK(input.starts_with("chpbrau1") ? input.ends_with(text_of(parse_snapshot(written).state))
                                      : text_of(written) == input);
}

template <typename Try>
void refused_or_fine(Try const& attempt) {
  try {
    attempt();
  } catch (corrupt_bytes const&) {
    return;
  }
}

}  // namespace

void try_input(std::string_view input) {
  refused_or_fine([&] { load_state(bytes_of(input)); });
  refused_or_fine([&] { parse_file(input); });
}

}  // namespace chepiao::fuzz
