#include "platform/crypto/key_generations.h"

#include <algorithm>
#include <charconv>
#include <stdexcept>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "platform/base/bytes.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_file.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

// identity.key:      lines "NUMBER KEY" in decimal and 64 hex digits, or 32 bytes
// identity.keyring:  "CPKR1", number of the generation (u32), sealed: root, stale (u8), ciphers

namespace chepiao {
namespace {

// Ciphers of before stay in the ring: what was sealed during an exchange may still need them. That
// is enough for one exchange a day over 80 years.
constexpr auto kFileBytesMax = std::size_t{1} << 20U;
constexpr auto kRingMark = std::string_view{"CPKR1"};
constexpr auto kHexDigits = 2 * sizeof(secret_key);

std::filesystem::path ring_beside(std::filesystem::path const& key_file) {
  return std::filesystem::path{key_file}.replace_extension(".keyring");
}

cell ring_cell(std::uint32_t generation) {
  return {"identity.keyring", generation};
}

secret_key key_in(std::span<std::byte const> bytes) {
  auto out = secret_key{};
  std::ranges::copy(bytes, out.begin());
  return out;
}

// "12 5f...", without the end of the line.
bool read_line(std::string_view line, key_generation& out) {
  auto const blank = line.find(' ');
  if (blank == std::string_view::npos || line.size() != blank + 1 + kHexDigits) {
    return false;
  }
  auto const* const end = line.data() + blank;
  return std::from_chars(line.data(), end, out.number).ptr == end &&
         from_hex(line.substr(blank + 1), out.key);
}

}  // namespace

std::vector<key_generation> read_generations(io& files, std::filesystem::path const& file) {
  auto const bytes = files.read(file, kFileBytesMax);
  auto out = std::vector<key_generation>{};
  if (bytes && bytes->size() == sizeof(secret_key)) {
    out.push_back({.number = 0, .key = key_in(*bytes)});
    return out;
  }
  auto const text = bytes ? std::string{chars_of(*bytes)} : std::string{};
  for (auto rest = std::string_view{text}; !rest.empty();) {
    auto const end = std::min(rest.find('\n'), rest.size() - 1);
    auto one = key_generation{};
    if (!read_line(rest.substr(0, end), one)) {
      out.clear();
      break;
    }
    out.push_back(one);
    rest.remove_prefix(end + 1);
  }
  if (out.empty()) {
    throw std::runtime_error{file.string() + " is missing or holds no key"};
  }
  std::ranges::sort(out, std::ranges::greater{}, &key_generation::number);
  return out;
}

void write_generations(io& files,
                       std::filesystem::path const& file,
                       std::vector<key_generation> const& all) {
  auto text = std::string{};
  for (auto const& g : all) {
    text += fmt::format("{} {}\n", g.number, to_hex(g.key));
  }
  files.write_atomic(file, std::as_bytes(std::span{text}));
}

data_keys read_data_keys(io& files, std::filesystem::path const& key_file) {
  auto const generations = read_generations(files, key_file);
  auto const ring = files.read(ring_beside(key_file), kFileBytesMax);
  if (!ring) {
    if (generations.back().number != 0) {
      throw std::runtime_error{ring_beside(key_file).string() + " is missing"};
    }
    return {.root = generations.back().key, .ciphers = {}};
  }
  try {
    auto in = byte_reader{*ring};
    auto const mark = in.get_bytes(kRingMark.size());
    if (!std::ranges::equal(mark, std::as_bytes(std::span{kRingMark}))) {
      throw corrupt_bytes{"no key ring"};
    }
    auto const number = in.get<std::uint32_t>();
    auto const found = std::ranges::find(generations, number, &key_generation::number);
    if (found == generations.end()) {
      throw corrupt_bytes{"sealed with another key"};
    }
    auto no_chance = system_rng{};
    auto const plain = cipher{found->key, no_chance}.open(in.get_blob(), ring_cell(number));
    auto opened = byte_reader{std::as_bytes(std::span{plain})};
    auto out = data_keys{.root = key_in(opened.get_bytes(sizeof(secret_key))), .ciphers = {}};
    out.is_stale = opened.get<std::uint8_t>() != 0;
    while (!opened.at_end()) {
      out.ciphers.push_back(key_in(opened.get_bytes(sizeof(secret_key))));
    }
    return out;
  } catch (corrupt_bytes const& e) {
    throw std::runtime_error{
        fmt::format("{} does not open: {}", ring_beside(key_file).string(), e.what())};
  }
}

std::uint32_t generation_in_use(io& files, std::filesystem::path const& key_file) {
  auto const ring = files.read(ring_beside(key_file), kFileBytesMax);
  if (!ring) {
    return 0;
  }
  auto in = byte_reader{*ring};
  in.get_bytes(kRingMark.size());
  return in.get<std::uint32_t>();
}

void write_data_keys(io& files,
                     rng& random,
                     std::filesystem::path const& key_file,
                     data_keys const& keys,
                     key_generation const& with) {
  auto plain = byte_writer{};
  plain.put_bytes(keys.root);
  plain.put(static_cast<std::uint8_t>(keys.is_stale));
  for (auto const& key : keys.ciphers) {
    plain.put_bytes(key);
  }
  auto out = byte_writer{};
  out.put_bytes(std::as_bytes(std::span{kRingMark}));
  out.put(with.number);
  out.put_blob(cipher{with.key, random}.seal(chars_of(plain.take()), ring_cell(with.number)));
  files.write_atomic(ring_beside(key_file), out.bytes());
}

void copy_keys(io& files,
               std::filesystem::path const& key_file,
               std::filesystem::path const& folder) {
  for (auto const& file : {key_file, ring_beside(key_file)}) {
    if (auto const bytes = files.read(file, kFileBytesMax)) {
      files.write_atomic(folder / file.filename(), *bytes);
    }
  }
}

}  // namespace chepiao
