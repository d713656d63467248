#include <algorithm>
#include <fstream>
#include <regex>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "back_office/shop/wording_store.h"
#include "platform/i18n/operator_wording.h"
#include "platform/i18n/text_catalog.h"
#include "server/cluster/followed_wording.h"
#include "server/common/all_refusals.h"
#include "test/server/api/shop.h"

// The operator's languages and rewordings. The drill `languages` reads emails and documents.

namespace chepiao::test::wording_tests {
namespace {

using testing::HasSubstr;

class wording_api : public testing::Test {
 protected:
  http_response put(std::string const& path, std::string const& body) {
    auto headers = as(staff);
    headers.emplace_back("Content-Type", "application/json");
    return world.connect().request("PUT", "/api/v1/admin/" + path, body, headers);
  }
  http_response reword(std::string const& key, std::string const& text) {
    return put("texts/de/" + key, boost::json::serialize(boost::json::object{{"text", text}}));
  }
  std::string languages() { return text_at(world.connect().get("/api/v1/settings"), "/languages"); }
  std::string public_texts() { return text_at(world.connect().get("/api/v1/texts/de"), "/texts"); }

  shop world;
  std::string staff = world.hire("owner");
};

TEST_F(wording_api, offers_chinese_and_english_until_the_operator_chooses) {
  EXPECT_EQ(languages(), R"(["zh","en"])");
  EXPECT_EQ(put("languages", R"({"languages":["fr","de"]})").status, 200);
  for (auto const* const bad : {"[]", R"(["de","de"])", R"(["it"])"}) {
    EXPECT_EQ(put("languages", fmt::format(R"({{"languages":{}}})", bad)).status, 422) << bad;
  }
  EXPECT_EQ(languages(), R"(["fr","de"])");
  world.restart();
  EXPECT_EQ(languages(), R"(["fr","de"])");
  EXPECT_EQ(text_at(world.connect().get("/api/v1/me", as(world.sign_up("marie"))), "/language"),
            "fr");
}

TEST_F(wording_api, keeps_a_rewording_until_it_is_reset) {
  EXPECT_EQ(text_at(reword("errors.not_found", "Weg"), "/original"), "Nicht gefunden");
  EXPECT_EQ(reword("email.greeting", "Servus!").status, 200);
  world.restart();
  EXPECT_EQ(public_texts(), R"({"errors.not_found":"Weg"})");
  auto client = world.connect();
  EXPECT_THAT(client.get("/api/v1/admin/texts/de", as(staff)).body,
              HasSubstr(R"({"key":"email.greeting","original":"Guten Tag!","text":"Servus!"})"));
  EXPECT_EQ(
      client.request("DELETE", "/api/v1/admin/texts/de/errors.not_found", "", as(staff)).status,
      204);
  EXPECT_EQ(public_texts(), "{}");
}

TEST_F(wording_api, refuses_a_text_that_cannot_stand_for_the_original) {
  auto const reason = [&](std::string const& text) {
    auto const refused = reword("ticket.seat.number", text);
    EXPECT_EQ(text_at(refused, "/code"), "invalid_field") << text;
    return text_at(refused, "/detail");
  };
  EXPECT_EQ(reason("Sitz"), "The text must contain {seat}");
  EXPECT_EQ(reason("{seat} {code}"), "This text has no placeholder {code}");
  EXPECT_THAT(reason("{seat} {"), HasSubstr("braces"));
  EXPECT_THAT(reason("{seat}\r\nBcc: all"), HasSubstr("line breaks"));
  EXPECT_THAT(reason(" "), HasSubstr("blank"));
  reason("{seat}" + std::string(995, 'x'));
  EXPECT_EQ(reword("ticket.nothing", "x").status, 404);
  EXPECT_TRUE(current_wording()->texts(language::de).empty());
}

TEST_F(wording_api, ignores_rewordings_of_texts_that_a_release_has_changed) {
  auto& store = world.backend().back_office.wording;
  store.reword(language::de, "errors.gone", "Weg");
  store.reword(language::de, "errors.not_found", "{thing} fehlt");
  world.restart();
  EXPECT_EQ(public_texts(), "{}");
}

TEST_F(wording_api, is_read_by_a_follower) {
  put("languages", R"({"languages":["es"]})");
  reword("errors.not_found", "Weg");
  use_wording({});
  auto const follower = app::followed_wording{world.folder()};
  EXPECT_EQ(languages(), R"(["es"])");
  EXPECT_EQ(public_texts(), R"({"errors.not_found":"Weg"})");
}

// The shop finds the translation of a refusal by its English text.
TEST(error_catalog, has_the_texts_that_the_server_sends) {
  auto sources = std::string{};
  for (auto const* const file : {CHEPIAO_SOURCE_DIR "/src/identity/accounts/field_reasons.h",
                                 CHEPIAO_SOURCE_DIR "/src/server/v1/payment_json.cc"}) {
    auto text = std::string{};
    std::getline(std::ifstream{file}, text, '\0');
    sources += std::regex_replace(text, std::regex{R"("\s+")"}, "");
  }
  auto const codes = all_refusals();
  for (auto const in : {language::zh, language::en}) {
    for (auto const& [key, text] : built_in_texts(in)) {
      if (!key.starts_with("errors.")) continue;
      auto const code = std::ranges::find(codes, key, [](refusal_id each) {
        return fmt::format("errors.{}", each.row().wire_code);
      });
      if (code == codes.end()) {
        EXPECT_TRUE(sources.contains(fmt::format("\"{}\"", text))) << key;
      } else {
        EXPECT_EQ(text, in == language::zh ? code->row().text_zh : code->row().text_en) << key;
      }
    }
  }
}

}  // namespace
}  // namespace chepiao::test::wording_tests
