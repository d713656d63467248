#include "catalog/feed/table_reader.h"

#include <gtest/gtest.h>

#include "catalog/feed/remedies.h"
#include "test/catalog/timetable/read_table.h"

namespace chepiao::table_reader_test {
namespace {

using namespace std::string_view_literals;
using test::lines;
using test::read_table;

TEST(table_reader, reads_fields_by_column_name) {
  auto source = text_source{"b,a\n1,2\n"};
  auto report = import_report{};
  auto table = table_reader{source, "t.txt", {.required = {"a"}, .optional = {"b", "c"}}, report};
  ASSERT_EQ(table.next(), table_row::good);
  EXPECT_EQ(table[table.column("a")], "2");
  EXPECT_EQ(table[table.column("b")], "1");
  EXPECT_EQ(table[table.column("c")], "");
  EXPECT_EQ(table.commas(), comma_use::unknown);
  EXPECT_EQ(table.next(), table_row::end);
  EXPECT_EQ(table.rows(), 1U);
  EXPECT_EQ(report.rows_read.at("t.txt"), 1U);
  EXPECT_EQ(report.encodings.at("t.txt"), "UTF-8");
}

TEST(table_reader, every_dialect_gives_the_same_rows_and_no_finding) {
  for (auto const text : {
           "a,b\n1,北京\n3,4\n"sv,
           "\uFEFFa,b\r\n1,北京\r\n3,4"sv,
           "a,b\r1,北京\r3,4\r"sv,
           "a,b\r\r\n1,北京\r3,4\r\n\x1A"sv,
           "a\r,b\r\n1\r,北京\r\n3\r,4\r\n"sv,
           "a;b\n1;北京\n3;4\n"sv,
           "a\tb\n1\t北京\n3\t4\t\n"sv,
           "a|b\n1|北京\n3|4\n"sv,
           "a，b\n1，北京\n3，4\n"sv,
           " A ,\" Ｂ \",,\n  1\u00A0,  \"北京\u3000\"  ,,\n=\"3\",4,,\n,,,\n"sv,
           "a,b\n1,\xB1\xB1\xBE\xA9\n3,4\n"sv,
           "\xFF\xFE\x61\0,\0b\0\n\0\x31\0,\0\x17\x53\xAC\x4E\n\0\x33\0,\0\x34\0"sv,
           "\0a\0,\0b\0\n\0\x31\0,\x53\x17\x4E\xAC\0\n\0\x33\0,\0\x34"sv,
       }) {
    auto const read = read_table(text);
    EXPECT_EQ(read.rows, (lines{"a|b", "2: 1|北京", "3: 3|4"})) << text;
    EXPECT_EQ(read.findings, lines{}) << text;
  }
}

TEST(table_reader, takes_the_separator_from_a_sep_line_or_the_header) {
  EXPECT_EQ(read_table("sep=:\r\na:b\r\n1,5:2\r\n").rows, (lines{"a|b", "3: 1,5|2"}));
  EXPECT_EQ(read_table("Fares, valid, now\na;b\n1,5;2\n").rows, (lines{"a|b", "3: 1,5|2"}));
  EXPECT_EQ(read_table("\"a;x;y\",b\n1,2\n", {}).rows, (lines{"a;x;y|b", "2: 1|2"}));
}

TEST(table_reader, quotes_hold_separators_quotes_and_line_ends) {
  EXPECT_EQ(read_table("\na,b\n\n\"x, \"\"y\"\"\",\"1\r\n2\"\n  \n5\" pipe,4\n").rows,
            (lines{"a|b", "4: x, \"y\"|1\n2", "7: 5\" pipe|4"}));
}

TEST(table_reader, stray_quotes_are_kept_and_reported) {
  for (auto const& [written, meant] : {
           std::pair{R"("Nord "Ost" Bf")", R"(Nord "Ost" Bf)"},
           std::pair{R"("Nord "Ost"")", R"(Nord "Ost")"},
           std::pair{R"("Nord "Ost, West" Bf")", R"(Nord "Ost, West" Bf)"},
           std::pair{R"("Nord \"Ost\" Bf")", R"(Nord "Ost" Bf)"},
           std::pair{R"("Ost" Bf)", R"("Ost" Bf)"},
           std::pair{R"("A" to "B")", R"("A" to "B")"},
           std::pair{R"("5" disk")", R"(5" disk)"},
       }) {
    auto const read = read_table(fmt::format("a,b\n{},\"2\"\n3,4\n", written));
    EXPECT_EQ(read.rows, (lines{"a|b", fmt::format("2: {}|2", meant), "3: 3|4"}));
    EXPECT_EQ(read.findings, lines{"2 stray_quote"});
  }
}

TEST(table_reader, an_open_quote_costs_only_its_own_row) {
  EXPECT_EQ(read_table("a,b\n1,\"2\n3,4\n5,\"6\"\n").rows,
            (lines{"a|b", "2! a quote is never closed", "3: 3|4", "4: 5|6"}));
  EXPECT_EQ(read_table("a,b\n\"1,\"2\"\n").rows,
            (lines{"a|b", "2! 1 fields where the header has 2, and a stray quote"}));
  EXPECT_EQ(read_table("a,b\n1,\"2\n3,4\"\n").findings, lines{"2 quote_spans_rows"});
}

TEST(table_reader, short_rows_are_good_and_long_ones_malformed) {
  EXPECT_EQ(read_table("a,b\n1\n1,2,3\n1,2,,\n").rows,
            (lines{"a|b", "2: 1", "3! 3 fields where the header has 2", "4: 1|2"}));
  auto const unnamed = read_table("a,b,\n1,2,remark\n1,2,3,\n");
  EXPECT_EQ(unnamed.rows, (lines{"a|b", "2: 1|2|remark", "3! 3 fields where the header has 2"}));
  EXPECT_EQ(unnamed.findings, lines{"2 unknown_column"});
}

TEST(table_reader, titles_and_repeated_headers_are_ignored) {
  auto const read = read_table("票价表,,\n\na,only\nA,B,Stop Name\n1,2\nA,B,Stop Name\n3,4\n");
  EXPECT_EQ(read.rows, (lines{"a|b|stop_name", "5: 1|2", "7: 3|4"}));
  EXPECT_EQ(read.findings, (lines{"1 title_row", "3 title_row", "6 repeated_header"}));
  EXPECT_EQ(read.report.ignored, 3U);
  EXPECT_EQ(read.report.rejected, 0U);
  EXPECT_EQ(read.report.rows_read.at("t.csv"), 2U);
}

TEST(table_reader, reads_tables_by_position) {
  EXPECT_EQ(read_table("Cities\nx,y\n1,2\n", {}).rows, (lines{"x|y", "3: 1|2"}));
  EXPECT_EQ(read_table("x\n1\n2\n", {}).rows, (lines{"x", "2: 1", "3: 2"}));
  EXPECT_EQ(read_table("x\ty\n1\t2\n", {.has_header = false}).rows,
            (lines{"", "1: x|y", "2: 1|2"}));
}

TEST(table_reader, a_file_without_text_is_empty) {
  for (auto const text : {""sv, "\uFEFF"sv, "\xFF\xFE"sv, "\r\n  \n,,\n"sv}) {
    auto const read = read_table(text);
    EXPECT_EQ(read.rows, lines{});
    EXPECT_EQ(read.code, "");
  }
}

TEST(table_reader, names_the_nearest_column) {
  auto const read = read_table("a,b,stop_nmae\n");
  ASSERT_EQ(read.findings, lines{"1 unknown_column"});
  EXPECT_EQ(read.report.notes[0].detail,
            "the column \"stop_nmae\" is not read; did you mean \"stop_name\"?");
  auto const refused = read_table("Title\nfrom,amuont\n", {.required = {"from", "amount"}});
  EXPECT_EQ(refused.code, "missing_column");
  EXPECT_EQ(refused.message,
            "t.csv has no column amount: the header at line 2 is \"from, amuont\"; is \"amuont\" "
            "meant to be it?");
}

TEST(table_reader, a_column_given_twice_must_agree_with_itself) {
  auto const read = read_table("a,b,A\n1,2,1\n3,4,5\n");
  EXPECT_EQ(read.rows, (lines{"a|b|a", "2: 1|2|1"}));
  EXPECT_EQ(read.code, "duplicate_column");
  EXPECT_TRUE(read.message.starts_with("t.csv:3: "));
}

TEST(table_reader, detects_an_encoding_that_shows_late) {
  auto text = std::string{"a,b\n"};
  for (auto i = 0; i < 600; ++i) {
    text += "1," + std::string(1'000, 'x') + "\n";
  }
  auto const read = read_table(text + "2,\xB1\xB1\xBE\xA9\n");
  EXPECT_EQ(read.rows.back(), "602: 2|北京");
  EXPECT_EQ(read.report.encodings.at("t.csv"), "GB18030");
  EXPECT_EQ(read.findings, lines{});
}

TEST(table_reader, characters_and_line_ends_survive_the_ends_of_buffers) {
  auto name = std::string{};
  for (auto i = 0; i < 333; ++i) {
    name += "北";
  }
  auto text = std::string{"\uFEFFa,b\r\n"};
  for (auto i = 0; i < 1'000; ++i) {
    text += fmt::format("{},\"{}\"\r\n", i, name);
  }
  auto const read = read_table(text);
  ASSERT_EQ(read.rows.size(), 1'001U);
  for (auto i = 0U; i < 1'000; ++i) {
    ASSERT_EQ(read.rows[i + 1], fmt::format("{}: {}|{}", i + 2, i, name));
  }
}

TEST(table_reader, reports_an_uncertain_encoding_until_it_is_given) {
  auto const text = "a,b\n1,2\n3,CRH\xD0\xCD\n"sv;
  EXPECT_EQ(read_table(text).findings, lines{"3 encoding_uncertain"});
  auto const given = read_table(text, {}, {.encoding = "GB18030"});
  EXPECT_EQ(given.rows.back(), "3: 3|CRH型");
  EXPECT_EQ(given.findings, lines{});
  EXPECT_EQ(read_table("a,b\n1,北京\n", {}, {.encoding = "GB18030"}).findings,
            lines{"2 encoding_uncertain"});
  EXPECT_EQ(read_table("\uFEFFa,b\n1,北京\n", {}, {.encoding = "GB18030"}).rows.back(),
            "2: 1|北京");
}

TEST(table_reader, reports_the_row_of_a_damaged_character) {
  auto const read = read_table("\uFEFFa,b\n\xE5\x8C,\x97\n北,京\n");
  EXPECT_EQ(read.rows, (lines{"a|b", "2: \uFFFD\uFFFD|\uFFFD", "3: 北|京"}));
  EXPECT_EQ(read.findings, lines{"2 not_utf8"});
}

TEST(table_reader, refuses_what_is_too_large_and_has_a_remedy) {
  for (auto const& [text, code] : {
           std::pair<std::string, char const*>{std::string(70'000, 'a'), "csv_row_too_long"},
           {"a,b\n" + std::string(70'000, ' ') + "\n", "csv_row_too_long"},
           {"a,b\n" + std::string(600, ',') + "\n", "csv_too_many_fields"},
           {"a,b\n1\n2\n3\n", "csv_too_many_rows"},
           {"\xD0\xCF\x11\xE0\xA1\xB1\x1A\xE1", "unsupported_format"},
       }) {
    EXPECT_EQ(read_table(text, {}, {.limits = {.rows = 2}}).code, code);
    EXPECT_TRUE(remedy_for(code).has_value()) << code;
  }
}

TEST(table_reader, stops_reading_an_endless_row) {
  struct endless final : byte_source {
    std::size_t given = 0;
    std::size_t read(std::span<char> buffer) override {
      std::ranges::fill(buffer, 'x');
      given += buffer.size();
      return buffer.size();
    }
  };
  auto source = endless{};
  auto report = import_report{};
  EXPECT_THROW((table_reader{source, "t.csv", {}, report}), unusable_feed);
  EXPECT_LT(source.given, 1U << 20U);
}

}  // namespace
}  // namespace chepiao::table_reader_test
