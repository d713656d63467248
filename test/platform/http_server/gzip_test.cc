#include "platform/http_server/gzip.h"

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "platform/http_server/patchable_body.h"
#include "test/platform/http_server/test_server.h"
#include "test/support/gunzip.h"
#include "test/support/seeded_rng.h"

namespace chepiao::http::gzip_tests {
namespace {

using chepiao::test::gunzip;

TEST(gzip_coding, is_read_by_another_implementation) {
  auto random = chepiao::test::seeded_rng{1};
  for (auto const size : {0U, 1U, 1024U, 32'768U, 32'769U, 65'535U, 65'536U, 700'000U}) {
    auto noise = std::string(size, '\0');
    random.fill(std::as_writable_bytes(std::span{noise}));
    auto text = std::string{};
    while (text.size() < size) {
      text += R"({"name":"二等座","available":)" + std::to_string(random.next_u64() % 1000) + "},";
    }
    for (auto const& plain : {noise, text, std::string(size, '\0') + text}) {
      auto const compressed = gzip(plain);
      EXPECT_TRUE(gunzip(compressed, plain.size()) == plain) << size;
      auto sections = std::string{kGzipHeader};
      auto checksum = append_gzip_section(sections, plain);
      EXPECT_TRUE(inflate_section(sections.substr(kGzipHeader.size()), plain.size()) == plain);
      checksum.append(append_gzip_section(sections, text));
      append_gzip_trailer(sections, checksum);
      EXPECT_TRUE(gunzip(sections, checksum.size) == plain + text) << size;
    }
  }
}

TEST(gzip_coding, is_applied_to_long_text_that_a_read_returns) {
  auto const text = std::string(kCompressedSizeMin, 'x');
  auto const sending = [](response fixed) {
    return [out = std::move(fixed)](request const&, auto reply) { reply->respond(out); };
  };
  auto running = test::test_server{
      {test::get("/json", sending({.body = text + "\xE7"})),
       test::get("/shared", sending({.shared_body = std::make_shared<std::string const>(text)})),
       test::get("/short", sending({.body = "{}"})),
       test::get("/pdf", sending({.content_type = "application/pdf", .body = text})),
       test::get("/coded", sending({.headers = {{"content-encoding", "br"}}, .body = text})),
       test::post("/token", sending({.body = text}))}};
  auto client = running.connect();
  auto const headers = chepiao::test::header_list{{"Accept-Encoding", "gzip"}};

  auto const compressed = client.get("/json", headers);
  EXPECT_EQ(compressed.header("content-encoding"), "gzip");
  EXPECT_EQ(gunzip(compressed.body, 2 * text.size()), text + "\uFFFD");
  EXPECT_EQ(gunzip(client.get("/shared", headers).body, text.size()), text);
  auto const plain = client.get("/shared");
  EXPECT_EQ(plain.body, text);
  EXPECT_EQ(plain.header("vary"), "Accept-Encoding");
  EXPECT_EQ(client.get("/short", headers).body, "{}");
  EXPECT_EQ(client.get("/pdf", headers).body, text);
  EXPECT_EQ(client.get("/coded", headers).body, text);
  EXPECT_EQ(client.post("/token", "{}", headers).body, text);
}

TEST(gzip_coding, has_its_own_etag_and_varies_a_304) {
  auto out = response{.headers = {{"ETag", "\"a\""}}, .body = std::string(kCompressedSizeMin, 'x')};
  apply_coding(out, response_coding::gzip);
  EXPECT_EQ(out.headers.at(0).second, "\"a-gzip\"");
  EXPECT_EQ(with_plain_etags(R"("a-gzip", W/"b-gzip", "c")"), R"("a", W/"b", "c")");
  auto unchanged = response{.status = 304};
  apply_coding(unchanged, response_coding::gzip);
  ASSERT_EQ(unchanged.headers.size(), 1U);
  EXPECT_EQ(unchanged.headers[0].second, "Accept-Encoding");
}

TEST(patchable_body, equals_its_items_after_any_replacements) {
  auto random = chepiao::test::seeded_rng{2};
  auto const any_item = [&] {
    auto item = std::string(random.next_u64() % 4 == 0 ? 0 : random.next_u64() % 9000, 'x');
    if (random.next_u64() % 2 == 0) random.fill(std::as_writable_bytes(std::span{item}));
    return item;
  };
  for (auto const compresses : {false, true}) {
    auto items = std::vector<std::string>(30);
    for (auto& each : items) each = any_item();
    auto const joined = [&] {
      auto out = text_items{};
      for (auto const& each : items) {
        out.text += each;
        out.end_item();
      }
      return out;
    };
    auto body = patchable_body{joined(), compresses};
    for (auto round = 0; round < 200; ++round) {
      auto const before = items;
      auto positions = std::vector<std::size_t>{};
      auto patches = text_items{};
      for (auto at = random.next_u64() % 20; at < items.size();
           at += 1 + (random.next_u64() % 20)) {
        if (random.next_u64() % 3 != 0) items[at] = any_item();
        positions.push_back(at);
        patches.text += items[at];
        patches.end_item();
      }
      ASSERT_EQ(body.replace(positions, patches), items != before);
      auto const expected = joined().text;
      ASSERT_TRUE((compresses ? gunzip(*body.content(), expected.size()) : *body.content()) ==
                  expected)
          << round;
    }
  }
}

TEST(gzip_coding, makes_repetitive_text_small) {
  EXPECT_LT(gzip(std::string(100'000, 'x')).size(), 1000U);
}

}  // namespace
}  // namespace chepiao::http::gzip_tests
