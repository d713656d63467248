#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "catalog/fare/rulebook.h"
#include "catalog/fare/rulebook_reader.h"
#include "catalog/feed/import_report.h"
#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"

namespace chepiao {
namespace {

// File: magic, SHA-256 of the rest, then the texts. They are kept as they
// were written, the built-in one included: another release may bring another.
constexpr auto kRulebookMagic = std::string_view{"chepiao rules 1\n"};
constexpr auto kRulebookMax = std::uint64_t{16} << 20U;

std::filesystem::path rulebook_in(std::filesystem::path const& folder) {
  return folder / "rules.bin";
}

std::span<std::byte const> checked_body(std::span<std::byte const> file) {
  auto in = byte_reader{file};
  auto const magic = in.get_bytes(kRulebookMagic.size());
  if (!std::ranges::equal(magic, std::as_bytes(std::span{kRulebookMagic}))) {
    throw corrupt_bytes{"rules.bin: not a file of rules of this version"};
  }
  auto const checksum = in.get_bytes(digest256{}.size());
  auto const body = in.get_bytes(in.left());
  if (!std::ranges::equal(checksum, sha256_of(body))) {
    throw corrupt_bytes{"rules.bin: checksum does not match"};
  }
  return body;
}

}  // namespace

void save_rulebook(io& files, std::filesystem::path const& folder, rulebook const& book) {
  auto body = byte_writer{};
  for (auto const& text : book.sources) {
    body.put_text(text);
  }
  auto out = byte_writer{};
  out.put_bytes(std::as_bytes(std::span{kRulebookMagic}));
  out.put_bytes(sha256_of(body.bytes()));
  out.put_bytes(body.bytes());
  files.write_atomic(rulebook_in(folder), out.bytes());
}

std::optional<rulebook> load_rulebook(io& files, std::filesystem::path const& folder) {
  auto const bytes = files.read(rulebook_in(folder), kRulebookMax);
  if (!bytes) {
    return std::nullopt;
  }
  auto in = byte_reader{checked_body(*bytes)};
  auto texts = std::vector<std::string_view>{};
  while (!in.at_end()) {
    texts.push_back(in.get_text());
  }
  try {
    return rulebook_reader{"rules.bin"}.read_again(texts);
  } catch (unusable_feed const& wrong) {
    throw corrupt_bytes{wrong.what()};
  }
}

}  // namespace chepiao
