#include "platform/render/cff_font.h"

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <utility>
#include <vector>

namespace chepiao {
namespace {

constexpr auto kLineTo = '\x05';
constexpr auto kCurveTo = '\x08';
constexpr auto kEndChar = '\x0E';
constexpr auto kMoveTo = '\x15';

void put_big_endian(std::string& out, std::size_t value, unsigned bytes) {
  while (bytes-- > 0) {
    out += static_cast<char>(value >> (8 * bytes) & 0xFFU);
  }
}

void put_charstring_number(std::string& out, int value) {
  auto const size = static_cast<std::size_t>(std::abs(value));
  if (size <= 107) {
    out += static_cast<char>(value + 139);
  } else if (size <= 1131) {
    put_big_endian(out, size - 108 + (value > 0 ? 0xF700U : 0xFB00U), 2);
  } else {
    out += '\x1C';
    put_big_endian(out, static_cast<std::uint16_t>(value), 2);
  }
}

// Joins steps of one kind under one operator.
class charstring_writer {
 public:
  explicit charstring_writer(int advance) { put_charstring_number(out_, advance); }

  void step(char kind, std::span<cairo_path_data_t const> points) {
    constexpr auto kOperandsMax = std::size_t{48};
    if (kind != kind_ || kind == kMoveTo || operands_ + (2 * points.size()) > kOperandsMax) {
      end_operator();
    }
    kind_ = kind;
    for (auto const& each : points) {
      auto const x = static_cast<int>(std::lround(each.point.x));
      auto const y = static_cast<int>(std::lround(-each.point.y));
      put_charstring_number(out_, x - std::exchange(x_, x));
      put_charstring_number(out_, y - std::exchange(y_, y));
      operands_ += 2;
    }
  }

  std::string finish() {
    end_operator();
    return out_ + kEndChar;
  }

 private:
  void end_operator() {
    if (std::exchange(operands_, 0) > 0) out_ += kind_;
  }

  std::string out_;
  char kind_ = kEndChar;
  std::size_t operands_ = 0;
  int x_ = 0;
  int y_ = 0;
};

std::string cff_index(std::vector<std::string_view> const& items) {
  constexpr auto kOffsetBytes = 4U;
  auto out = std::string{};
  put_big_endian(out, items.size(), 2);
  if (items.empty()) return out;
  put_big_endian(out, kOffsetBytes, 1);
  auto offset = std::size_t{1};
  put_big_endian(out, offset, kOffsetBytes);
  for (auto const each : items) {
    offset += each.size();
    put_big_endian(out, offset, kOffsetBytes);
  }
  for (auto const each : items) {
    out += each;
  }
  return out;
}

// Every operand takes five bytes, so that a dictionary's size does not depend on its offsets.
std::string dict_entry(std::string_view key, std::initializer_list<std::size_t> operands) {
  auto out = std::string{};
  for (auto const each : operands) {
    out += '\x1D';
    put_big_endian(out, each, 4);
  }
  return out.append(key);
}

struct cff_offsets {
  std::size_t charset = 0;
  std::size_t font_select = 0;
  std::size_t charstrings = 0;
  std::size_t font_dicts = 0;
};

std::string cff_head(std::string const& name, std::size_t count, cff_offsets const& at) {
  constexpr auto kFirstOwnString = std::size_t{391};
  auto const top = dict_entry("\x0C\x1E", {kFirstOwnString, kFirstOwnString + 1, 0}) +  // ROS
                   dict_entry("\x0C\x22", {count}) + dict_entry("\x0F", {at.charset}) +
                   dict_entry("\x0C\x25", {at.font_select}) + dict_entry("\x11", {at.charstrings}) +
                   dict_entry("\x0C\x24", {at.font_dicts});
  return std::string{"\x01\x00\x04\x04", 4} + cff_index({name}) + cff_index({top}) +
         cff_index({"Adobe", "Identity"}) + cff_index({});
}

}  // namespace

glyph_shape shape_of(cairo_path_t const& path, int advance) {
  constexpr auto kCharstringBytesMax = std::size_t{65'535};
  auto out = charstring_writer{advance};
  // Cairo ends a contour with a move that may lead nowhere. The format closes contours itself.
  auto move = std::span<cairo_path_data_t const>{};
  auto rest =
      std::span<cairo_path_data_t const>{path.data, static_cast<std::size_t>(path.num_data)};
  while (!rest.empty()) {
    auto const [type, length] = rest.front().header;
    auto const points = rest.first(static_cast<std::size_t>(length)).subspan(1);
    rest = rest.subspan(points.size() + 1);
    if (type == CAIRO_PATH_MOVE_TO) {
      move = points;
    } else if (type != CAIRO_PATH_CLOSE_PATH) {
      if (!move.empty()) out.step(kMoveTo, std::exchange(move, {}));
      out.step(type == CAIRO_PATH_LINE_TO ? kLineTo : kCurveTo, points);
    }
  }
  auto bytes = out.finish();
  // Only the traced picture of a bitmap font is so large.
  if (bytes.size() > kCharstringBytesMax) bytes = charstring_writer{advance}.finish();
  return {.charstring = std::move(bytes), .advance = advance};
}

std::string cff_font(std::string const& name, std::span<shared_shape const> glyphs) {
  auto const count = glyphs.size() + 1;
  auto charstrings = std::vector{std::string_view{&kEndChar, 1}};
  for (auto const& each : glyphs) {
    charstrings.emplace_back(each->charstring);
  }
  auto const head_size = cff_head(name, count, {}).size();
  auto body = std::string{};
  auto at = cff_offsets{.charset = head_size};
  body.append("\x02\x00\x01", 3);  // one range, from CID 1
  put_big_endian(body, glyphs.size() - 1, 2);
  at.font_select = head_size + body.size();
  body.append("\x03\x00\x01\x00\x00\x00", 6);  // one range, for the only font dictionary
  put_big_endian(body, count, 2);
  at.charstrings = head_size + body.size();
  body += cff_index(charstrings);
  auto const private_dict = dict_entry("\x15", {0});  // nominalWidthX
  auto const font_dict = dict_entry("\x12", {private_dict.size(), head_size + body.size()});
  body += private_dict;
  at.font_dicts = head_size + body.size();
  return cff_head(name, count, at) + body + cff_index({font_dict});
}

}  // namespace chepiao
