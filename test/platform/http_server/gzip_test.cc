#include "platform/http_server/gzip.h"

#include <cstddef>
#include <span>
#include <string>

#include <gtest/gtest.h>
#include <zlib.h>

#include "test/support/seeded_rng.h"

namespace chepiao::http::gzip_tests {
namespace {

std::string decoded_by_zlib(std::string compressed, std::size_t size) {
  constexpr auto kGzipOnly = MAX_WBITS + 16;
  auto out = std::string(size + 1, '\0');
  auto stream = z_stream{};
  EXPECT_EQ(inflateInit2(&stream, kGzipOnly), Z_OK);
  stream.next_in = reinterpret_cast<Bytef*>(compressed.data());
  stream.avail_in = static_cast<uInt>(compressed.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  EXPECT_EQ(inflate(&stream, Z_FINISH), Z_STREAM_END);
  EXPECT_EQ(stream.avail_in, 0U);
  out.resize(stream.total_out);
  inflateEnd(&stream);
  return out;
}

TEST(gzip_coding, is_read_by_another_implementation) {
  auto random = chepiao::test::seeded_rng{1};
  for (auto const size : {0U, 1U, 1024U, 65'535U, 65'536U, 700'000U}) {
    auto noise = std::string(size, '\0');
    random.fill(std::as_writable_bytes(std::span{noise}));
    auto text = std::string{};
    while (text.size() < size) {
      text += R"({"name":"二等座","available":)" + std::to_string(random.next_u64() % 1000) + "},";
    }
    for (auto const& plain : {noise, text}) {
      auto const compressed = gzip(plain);
      EXPECT_TRUE(decoded_by_zlib(compressed, plain.size()) == plain) << size;
      EXPECT_TRUE(gunzip(compressed, plain.size()) == plain) << size;
    }
  }
}

TEST(gzip_coding, makes_repetitive_text_small) {
  EXPECT_LT(gzip(std::string(100'000, 'x')).size(), 1000U);
}

}  // namespace
}  // namespace chepiao::http::gzip_tests
