#include "platform/db/postgres_dialect.h"

#include <string>

#include <gtest/gtest.h>

#include "platform/db/postgres_text.h"
#include "platform/db/sql.h"
#include "platform/text/utf8.h"

namespace chepiao::postgres {
namespace {

std::string translated(std::string_view sql) {
  return translate(sql).at(0).text();
}

TEST(sql_translation, numbers_parameters_as_sqlite_does) {
  EXPECT_EQ(translated("SELECT ?, ?5, ?, ?1"), "SELECT $1, $5, $6, $1");
  EXPECT_EQ(translate("SELECT ?1 IS NULL, ?2").at(0).text({true, false}),
            "SELECT NULL IS NULL, $2");
  EXPECT_THROW(translate("SELECT ?0"), sql::error);
}

TEST(sql_translation, leaves_quoted_text_and_postgres_syntax_alone) {
  for (auto const* sql :
       {"SELECT 'it''s ?; user -- x', \"INTEGER\", $1::bigint[]",
        "DO $do$ BEGIN PERFORM ?; END $do$", "CREATE TABLE t (a integer, text text)"}) {
    EXPECT_EQ(translated(sql), sql);
  }
}

TEST(sql_translation, splits_statements_and_drops_comments) {
  auto const statements = translate("SELECT 1; -- one; two\n; /* ; */ SELECT 2;");
  ASSERT_EQ(statements.size(), 2U);
  EXPECT_EQ(statements[1].text(), "SELECT 2");
}

TEST(sql_translation, takes_for_a_write_whatever_may_write) {
  auto const kind = [](char const* sql) { return translate(sql).at(0).kind; };
  EXPECT_EQ(kind("WITH a AS (SELECT 'DELETE') SELECT * FROM a"), statement_kind::read);
  EXPECT_EQ(kind("WITH a AS (DELETE FROM t RETURNING 1) SELECT * FROM a"), statement_kind::write);
  EXPECT_EQ(kind("TRUNCATE t"), statement_kind::write);
}

TEST(sql_translation, refuses_a_pragma_whose_answer_matters) {
  EXPECT_EQ(translate("PRAGMA secure_delete = ON").at(0).kind, statement_kind::ignored);
  EXPECT_THROW(translate("PRAGMA integrity_check"), sql::error);
}

TEST(text_escape, is_valid_and_lossless_for_every_pair_of_bytes) {
  for (auto const* start : {"", "\xF4\x8F"}) {  // the second completes to escape characters
    for (auto pair = 0; pair < 0x10000; ++pair) {
      auto text = std::string{start};
      text += {static_cast<char>(pair >> 8), static_cast<char>(pair)};
      auto const stored = escape_text(text).value_or(text);
      ASSERT_TRUE(is_utf8(stored) && !stored.contains('\0')) << pair;
      ASSERT_EQ(unescape_text(stored).value_or(stored), text) << pair;
    }
  }
  EXPECT_EQ(escape_text("北京南 G1"), std::nullopt);
}

}  // namespace
}  // namespace chepiao::postgres
