#include "server/offsite/object_names.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "platform/text/hex.h"
#include "platform/text/scan.h"

namespace chepiao::app::offsite {
namespace {

// The numbers after a name's first folder; 0 for any that is missing or malformed.
template <std::size_t Count>
std::array<std::uint64_t, Count> numbers_in_name(std::string_view name) {
  auto text = std::string{name.substr(name.find('/') + 1)};
  std::ranges::replace(text, '/', '-');
  auto rest = std::string_view{text};
  auto out = std::array<std::uint64_t, Count>{};
  for (auto& each : out) {
    each = parse_integer<std::uint64_t>(take_field(rest, '-')).value_or(0);
  }
  return out;
}

instant instant_in_name(std::uint64_t number) {
  return instant{milliseconds{static_cast<std::int64_t>(number)}};
}

}  // namespace

std::string to_text(base_name const& of) {
  return fmt::format("{}{:08}-{}-{:010}-{:010}-{}-{}-{}-{}", kBases, of.run.number, of.run.token,
                     of.after, of.ready, of.at.time_since_epoch().count(), of.installation, of.key,
                     of.writer);
}

std::string to_text(change_name const& of) {
  return fmt::format("{}{:010}-{}-{}-{:d}", changes_folder(of.run), of.number,
                     of.at.time_since_epoch().count(), of.is_last ? 2 : int{of.is_point},
                     of.has_files);
}

std::string text_after(change_name const& of) {
  return fmt::format("{}{:010}.", changes_folder(of.run), of.number);
}

std::string chunk_name(digest256 const& id) {
  return kChunks + to_hex(id);
}

std::string changes_folder(run_id run) {
  return fmt::format("{}{}/", changes_folder(run.number), run.token);
}

std::string changes_folder(std::uint64_t run_number) {
  return fmt::format("{}{:08}/", kChanges, run_number);
}

std::optional<base_name> parse_base_name(std::string_view name) {
  auto const [run, token, after, ready, at, installation, key, writer] = numbers_in_name<8>(name);
  auto const out =
      base_name{{run, token}, after, ready, instant_in_name(at), installation, key, writer};
  return to_text(out) == name ? std::optional{out} : std::nullopt;
}

std::optional<change_name> parse_change_name(std::string_view name) {
  auto const [run, token, number, at, is_point, has_files] = numbers_in_name<6>(name);
  auto const out = change_name{{run, token},  number,         instant_in_name(at),
                               is_point != 0, has_files != 0, is_point == 2};
  return to_text(out) == name ? std::optional{out} : std::nullopt;
}

std::optional<digest256> parse_chunk_name(std::string_view name) {
  auto id = digest256{};
  return from_hex(name.substr(name.find('/') + 1), id) ? std::optional{id} : std::nullopt;
}

}  // namespace chepiao::app::offsite
