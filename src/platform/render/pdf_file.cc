#include "platform/render/pdf_file.h"

#include <cstdint>
#include <iterator>
#include <memory>
#include <utility>

#include <fmt/compile.h>
#include <fmt/format.h>
#include <glib.h>
#include <isa-l/igzip_lib.h>

#include "platform/base/check.h"

namespace chepiao {
namespace {

std::string zlib_compressed(std::string_view plain) {
  thread_local auto const stream = std::make_unique<isal_zstream>();
  // Bytes that do not compress are stored, with 5 more a block.
  auto out = std::string(plain.size() + (plain.size() / 1024) + 256, '\0');
  isal_deflate_stateless_init(stream.get());
  stream->gzip_flag = IGZIP_ZLIB;
  stream->end_of_stream = 1;
  // ISA-L takes its input as mutable, but only reads it.
  stream->next_in = reinterpret_cast<std::uint8_t*>(const_cast<char*>(plain.data()));
  stream->avail_in = static_cast<std::uint32_t>(plain.size());
  stream->next_out = reinterpret_cast<std::uint8_t*>(out.data());
  stream->avail_out = static_cast<std::uint32_t>(out.size());
  CHECK(isal_deflate_stateless(stream.get()) == COMP_OK);
  out.resize(stream->total_out);
  return out;
}

}  // namespace

pdf_file::pdf_file(sink to) : sink_{std::move(to)} {
  write("%PDF-1.5\n%\xB5\xED\xAE\xFB\n");  // the comment marks the file as binary
}

void pdf_file::write(std::string_view bytes) {
  sink_(bytes);
  written_ += bytes.size();
}

std::size_t pdf_file::reserve() {
  offsets_.push_back(0);
  return offsets_.size();
}

void pdf_file::begin(std::size_t number) {
  offsets_.at(number - 1) = written_;
  write(fmt::format("{} 0 obj\n", number));
}

void pdf_file::set(std::size_t number, std::string_view body) {
  begin(number);
  write(body);
  write("\nendobj\n");
}

std::size_t pdf_file::add(std::string_view body) {
  auto const number = reserve();
  set(number, body);
  return number;
}

std::size_t pdf_file::add_stream(std::string_view entries, std::string_view bytes) {
  auto const number = reserve();
  begin(number);
  write(fmt::format("<<{}/Length {}>>\nstream\n", entries, bytes.size()));
  write(bytes);
  write("\nendstream\nendobj\n");
  return number;
}

std::size_t pdf_file::add_compressed(std::string_view entries, std::string_view bytes) {
  return add_stream(fmt::format("{}/Filter/FlateDecode", entries), zlib_compressed(bytes));
}

void pdf_file::finish(std::size_t page_tree, std::string_view title) {
  auto const catalog = add(fmt::format("<</Type/Catalog/Pages {} 0 R>>", page_tree));
  auto const info = add(fmt::format("<</Title<FEFF{}>>>", utf16_digits(title)));
  auto const size = offsets_.size() + 1;
  auto table = fmt::format("xref\n0 {}\n0000000000 65535 f \n", size);
  for (auto const offset : offsets_) {
    fmt::format_to(std::back_inserter(table), "{:010} 00000 n \n", offset);
  }
  write(fmt::format("{}trailer\n<</Size {}/Root {} 0 R/Info {} 0 R>>\nstartxref\n{}\n%%EOF\n",
                    table, size, catalog, info, written_));
}

std::string utf16_digits(std::string_view text) {
  auto out = std::string{};
  auto const add = [&](std::uint32_t unit) { out += fmt::format(FMT_COMPILE("{:04X}"), unit); };
  while (!text.empty()) {
    auto const code = g_utf8_get_char_validated(text.data(), static_cast<gssize>(text.size()));
    auto const is_valid = code <= 0x10FFFFU;
    if (is_valid && code > 0xFFFFU) {
      add(0xD7C0U + (code >> 10U));
      add(0xDC00U + (code & 0x3FFU));
    } else {
      add(is_valid ? code : 0xFFFDU);
    }
    text.remove_prefix(is_valid ? static_cast<std::size_t>(g_unichar_to_utf8(code, nullptr)) : 1);
  }
  return out;
}

}  // namespace chepiao
