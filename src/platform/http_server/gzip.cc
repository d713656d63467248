#include "platform/http_server/gzip.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>

#include <isa-l/crc.h>
#include <isa-l/igzip_lib.h>
#include <zlib.h>

#include "platform/base/check.h"
#include "platform/http_server/header_list.h"
#include "platform/http_server/response_writer.h"

namespace chepiao::http {
namespace {

constexpr auto kGzipEtagEnd = std::string_view{"-gzip\""};
constexpr auto kEmptyFinalBlock = std::string_view{"\x01\0\0\xff\xff", 5};

// Fitting Huffman codes to shorter text takes longer than compressing it with the fixed ones.
constexpr auto kFixedCodesSizeMax = std::size_t{32} * 1024;

// Text that does not compress is stored, with 5 bytes a block.
constexpr std::size_t compressed_size_max(std::size_t plain_size) {
  return plain_size + (plain_size / 1024) + 64;
}

// ISA-L takes its input as mutable, but only reads it.
std::uint8_t* isal_bytes(std::span<char const> text) {
  return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
}

// Every symbol gets a code, also those that the sample lacks.
std::unique_ptr<isal_hufftables> fitted_codes(std::string_view sample) {
  auto const histogram = std::make_unique<isal_huff_histogram>();
  isal_update_histogram(isal_bytes(sample), static_cast<int>(sample.size()), histogram.get());
  auto codes = std::make_unique<isal_hufftables>();
  CHECK(isal_create_hufftables(codes.get(), histogram.get()) == 0);
  return codes;
}

bool is_compressible(std::string_view type) {
  return type.starts_with("text/") || type.contains("json") || type.contains("javascript") ||
         type.contains("+xml") || type.ends_with("protobuf");
}

bool names_coding(std::pair<std::string, std::string> const& field) {
  return equals_ignoring_case(field.first, "content-encoding") ||
         (equals_ignoring_case(field.first, "vary") && field.second.contains("Accept-Encoding"));
}

}  // namespace

bool accepts_gzip(request const& asked) {
  return any_member(asked.header("accept-encoding").value_or(""), [](std::string_view member) {
    auto const semicolon = std::min(member.find(';'), member.size());
    auto const weight = member.substr(semicolon);
    auto const is_zero =
        weight.find("q=") != std::string_view::npos &&
        weight.substr(weight.find("q=") + 2).find_first_not_of("0. ") == std::string_view::npos;
    return equals_ignoring_case(trimmed(member.substr(0, semicolon)), "gzip") && !is_zero;
  });
}

response_coding coding_for(request const& from) {
  if (from.method != "GET" && from.method != "HEAD") return response_coding::fixed;
  return accepts_gzip(from) ? response_coding::gzip : response_coding::identity;
}

void apply_coding(response& out, response_coding coding) {
  // The response that a 304 stands for may have been long.
  auto const is_negotiated =
      out.status == 304 || (out.status == 200 && out.content().size() >= kCompressedSizeMin &&
                            is_compressible(out.content_type));
  if (coding == response_coding::fixed || !is_negotiated ||
      std::ranges::any_of(out.headers, names_coding)) {
    return;
  }
  out.headers.emplace_back("Vary", "Accept-Encoding");
  if (coding != response_coding::gzip || out.status == 304) return;
  for (auto& [name, value] : out.headers) {
    if (equals_ignoring_case(name, "etag")) value = gzip_etag(value);
  }
  repair_text_body(out);
  out.body = gzip(out.content());
  out.shared_body = nullptr;
  out.headers.emplace_back("Content-Encoding", "gzip");
}

std::string gzip_etag(std::string_view plain_etag) {
  if (!plain_etag.ends_with('"')) return std::string{plain_etag};
  return std::string{plain_etag.substr(0, plain_etag.size() - 1)}.append(kGzipEtagEnd);
}

std::string with_plain_etags(std::string_view header) {
  auto out = std::string{header};
  for (auto at = out.find(kGzipEtagEnd); at != std::string::npos; at = out.find(kGzipEtagEnd, at)) {
    out.erase(at, kGzipEtagEnd.size() - 1);
  }
  return out;
}

std::string gzip(std::string_view plain) {
  auto out = std::string{kGzipHeader};
  auto const checksum = append_gzip_section(out, plain);
  append_gzip_trailer(out, checksum);
  return out;
}

void text_checksum::append(text_checksum next) {
  crc = static_cast<std::uint32_t>(crc32_combine(crc, next.crc, next.size));
  size += next.size;
}

text_checksum append_gzip_section(std::string& out, std::string_view plain) {
  thread_local auto const memory = std::make_unique<isal_zstream>();
  auto& stream = *memory;
  isal_deflate_stateless_init(&stream);
  // Higher levels encode with AVX-512, which slows everything else on some Xeons.
  stream.level = 0;
  auto const codes = plain.size() > kFixedCodesSizeMax
                         ? fitted_codes(plain.substr(0, kFixedCodesSizeMax))
                         : nullptr;
  auto const kind = codes ? IGZIP_HUFFTABLE_CUSTOM : IGZIP_HUFFTABLE_STATIC;
  CHECK(isal_deflate_set_hufftables(&stream, codes.get(), kind) == COMP_OK);
  stream.flush = FULL_FLUSH;  // ends on a byte boundary
  stream.next_in = isal_bytes(plain);
  stream.avail_in = static_cast<std::uint32_t>(plain.size());
  auto const room = compressed_size_max(plain.size());
  auto const buffer = std::make_unique_for_overwrite<char[]>(room);
  stream.next_out = reinterpret_cast<std::uint8_t*>(buffer.get());
  stream.avail_out = static_cast<std::uint32_t>(room);
  CHECK(isal_deflate_stateless(&stream) == COMP_OK);
  out.append(buffer.get(), stream.total_out);
  return {.crc = crc32_gzip_refl(0, isal_bytes(plain), plain.size()),
          .size = static_cast<std::uint32_t>(plain.size())};
}

void append_gzip_trailer(std::string& out, text_checksum whole) {
  out += kEmptyFinalBlock;
  for (auto const number : {whole.crc, whole.size}) {
    for (auto const shift : {0U, 8U, 16U, 24U}) out += static_cast<char>(number >> shift);
  }
}

std::string inflate_section(std::string_view section, std::size_t plain_size) {
  auto const compressed = std::string{section}.append(kEmptyFinalBlock);
  thread_local auto const state = std::make_unique<inflate_state>();
  isal_inflate_init(state.get());
  auto out = std::string(plain_size, '\0');
  state->next_in = isal_bytes(compressed);
  state->avail_in = static_cast<std::uint32_t>(compressed.size());
  state->next_out = reinterpret_cast<std::uint8_t*>(out.data());
  state->avail_out = static_cast<std::uint32_t>(out.size());
  CHECK(isal_inflate_stateless(state.get()) == ISAL_DECOMP_OK && state->total_out == plain_size);
  return out;
}

}  // namespace chepiao::http
