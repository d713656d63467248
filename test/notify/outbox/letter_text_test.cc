#include "notify/outbox/letter_text.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>

#include <algorithm>
#include <string>

#include "notify/outbox/mail_message.h"
#include "platform/i18n/operator_wording.h"
#include "test/notify/outbox/letters.h"

namespace chepiao::outbound {
namespace {

using test::some_letter;

template <typename Check>
void for_every_letter(Check check) {
  for (auto kind = letter_kind::confirm_email; kind <= kLastLetterKind;
       kind = static_cast<letter_kind>(std::to_underlying(kind) + 1)) {
    for (auto const in : kLanguages) {
      check(some_letter(kind, in));
    }
  }
}

TEST(letter, is_written_in_every_language) {
  for_every_letter([](letter const& about) {
    ASSERT_FALSE(missing_fact(about));
    auto const text = text_of(about, "Demo Rail");
    for (auto const& part : {text.subject, text.plain, text.html}) {
      EXPECT_FALSE(part.empty());
      EXPECT_EQ(part.find_first_of("{}*"), std::string::npos) << part;  // nothing left to fill in
    }
    EXPECT_TRUE(text.plain.contains("Demo Rail"));
    EXPECT_TRUE(text.html.contains("lang=\"" + std::string{language_tag(about.in)} + '"'));
  });
}

TEST(letter, watches_nobody) {
  for_every_letter([](letter const& about) {
    auto const text = text_of(about, "Demo Rail");
    for (auto const* loading : {"<img", "<link", "<script", "src=", "url(", "@import"}) {
      EXPECT_FALSE(text.html.contains(loading)) << loading;
    }
  });
}

TEST(letter, takes_facts_for_text) {
  auto about = some_letter(letter_kind::new_sign_in);
  about.facts["device"] = "<b onload='x'>\"&\r\nBcc: all {link}";
  auto const text = text_of(about, "R&D <Rail>");
  EXPECT_TRUE(text.html.contains("&lt;b onload=&#39;x&#39;&gt;&quot;&amp;  Bcc: all {link}"));
  EXPECT_TRUE(text.plain.contains("<b onload='x'>\"&  Bcc: all {link}"));
  EXPECT_FALSE(text.html.contains("<Rail>"));
}

TEST(letter, gives_each_line_of_an_agency_notice_a_paragraph) {
  auto about = some_letter(letter_kind::agency_notice);
  about.facts["details"] = "G1 <late>\n\nG3 cancelled";
  auto const html = text_of(about, "Rail").html;
  EXPECT_TRUE(html.contains("<p>G1 &lt;late&gt;</p>")) << html;
  EXPECT_TRUE(html.contains("<p>G3 cancelled</p>")) << html;
}

TEST(letter, takes_rewordings_for_text) {
  auto wording = operator_wording{};
  wording.texts(language::de) = {{"email.greeting", "[Hallo](https://other.example)"},
                                 {"email.footer", "<b>Ende</b>"}};
  use_wording(wording);
  auto const html = text_of(some_letter(letter_kind::confirm_email, language::de), "Bus").html;
  use_wording({});
  EXPECT_TRUE(html.contains("<p>[Hallo](https://other.example)</p>")) << html;
  EXPECT_TRUE(html.contains("&lt;b&gt;Ende&lt;/b&gt;")) << html;
}

TEST(letter, shows_where_its_link_leads) {
  auto const text = text_of(some_letter(letter_kind::confirm_email), "Demo Rail");
  EXPECT_TRUE(text.plain.contains("Verify email address:\nhttps://tickets.example/confirm#a&b\n"));
  EXPECT_TRUE(text.html.contains("href=\"https://tickets.example/confirm#a&amp;b\""));
}

TEST(letter, names_an_order_by_its_reference_if_it_has_one) {
  auto about = some_letter(letter_kind::order_ticketed);
  EXPECT_TRUE(text_of(about, "Demo Rail").plain.contains("Demo Rail. Booking A1B2 is confirmed"));
  about.facts["reference"] = "K7M2QX";
  auto const text = text_of(about, "Demo Rail").plain;
  EXPECT_TRUE(text.contains("Booking K7M2QX is confirmed")) << text;
  EXPECT_TRUE(text.contains("Order number: A1B2")) << text;
}

std::string from_base64(std::string const& text) {
  auto out = std::string(text.size(), '\0');
  auto const size = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                    reinterpret_cast<unsigned char const*>(text.data()),
                                    static_cast<int>(text.size()));
  out.resize(static_cast<std::size_t>(size - std::ranges::count(text, '=')));
  return out;
}

// RFC 2047: words of at most 75 characters, none of which begins in the middle of a letter.
TEST(header, is_written_in_words_of_ascii) {
  EXPECT_EQ(encoded_header("Hello"), "=?UTF-8?B?SGVsbG8=?=");
  EXPECT_EQ(encoded_header("您好"), "=?UTF-8?B?5oKo5aW9?=");
  EXPECT_EQ(encoded_header("x\r\nBcc: a@b").find('\n'), std::string::npos);
  auto text = std::string{"a"};
  for (auto i = 0; i < 40; ++i) {
    text += "票";
  }
  auto read = std::string{};
  auto folded = "\r\n " + encoded_header(text);
  while (!folded.empty()) {
    auto const end = std::min(folded.find("\r\n ", 3), folded.size());
    auto const word = folded.substr(3, end - 3);
    EXPECT_LE(word.size(), 75U);
    ASSERT_TRUE(word.starts_with("=?UTF-8?B?") && word.ends_with("?=")) << word;
    auto const part = from_base64(word.substr(10, word.size() - 12));
    EXPECT_NE(static_cast<unsigned char>(part[0]) & 0xC0U, 0x80U);
    read += part;
    folded.erase(0, end);
  }
  EXPECT_EQ(read, text);
}

TEST(message, has_lines_that_every_server_takes) {
  for_every_letter([](letter const& about) {
    auto const message = mail_message({.from = {"演示铁路", "tickets@rail.example"},
                                       .to = {"", about.to},
                                       .at = instant{seconds{1'795'300'000}},
                                       .id = "abc",
                                       .in = about.in},
                                      text_of(about, "演示铁路"));
    auto start = std::size_t{0};
    for (auto end = message.find("\r\n"); end != std::string::npos;
         end = message.find("\r\n", start)) {
      EXPECT_LE(end - start, 78U);
      start = end + 2;
    }
    EXPECT_EQ(start, message.size());
    EXPECT_TRUE(std::ranges::all_of(message, [](char c) { return c > 0 && c < 127; }));
    EXPECT_TRUE(message.starts_with("Date: Sat, 21 Nov 2026 22:26:40 +0000\r\n"));
    EXPECT_TRUE(message.contains("\r\nMessage-ID: <abc@rail.example>\r\n"));
  });
}

}  // namespace
}  // namespace chepiao::outbound
