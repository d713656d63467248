#include "server/telemetry/trace_context.h"

#include <cstdint>
#include <span>

#include <fmt/format.h>

#include "platform/text/hex.h"

namespace chepiao::telemetry {
namespace {

constexpr auto kTraceparentSize = std::size_t{55};

// The standard allows lower case only.
bool read_hex_field(std::string_view text, std::span<std::byte> out) {
  return text.find_first_not_of("0123456789abcdef") == std::string_view::npos &&
         from_hex(text, out);
}

}  // namespace

std::optional<trace_context> parse_traceparent(std::string_view text) {
  if (text.size() < kTraceparentSize || text[2] != '-' || text[35] != '-' || text[52] != '-') {
    return std::nullopt;
  }
  auto context = trace_context{};
  auto version = std::array<std::byte, 1>{};
  auto flags = std::array<std::byte, 1>{};
  if (!read_hex_field(text.substr(0, 2), version) ||
      !read_hex_field(text.substr(3, 32), context.trace) ||
      !read_hex_field(text.substr(36, 16), context.span) ||
      !read_hex_field(text.substr(53, 2), flags)) {
    return std::nullopt;
  }
  // A later version may add fields, which are ignored.
  auto const ends_well = text.size() == kTraceparentSize ||
                         (version[0] != std::byte{0} && text[kTraceparentSize] == '-');
  if (!ends_well || version[0] == std::byte{0xff} || context.trace == trace_id{} ||
      context.span == span_id{}) {
    return std::nullopt;
  }
  context.is_sampled = (flags[0] & std::byte{1}) != std::byte{0};
  return context;
}

std::string traceparent_of(trace_context const& context) {
  return fmt::format("00-{}-{}-{}", to_hex(context.trace), to_hex(context.span),
                     context.is_sampled ? "01" : "00");
}

bool is_sampled_at(double ratio, trace_id const& id) {
  // 48 bits convert to a double exactly, so 0 samples nothing and 1 everything.
  auto bits = std::uint64_t{0};
  for (auto const each : std::span{id}.last<6>()) {
    bits = (bits << 8U) | std::to_integer<std::uint64_t>(each);
  }
  return static_cast<double>(bits) < ratio * 0x1p48;
}

}  // namespace chepiao::telemetry
