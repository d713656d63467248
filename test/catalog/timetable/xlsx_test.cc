#include <gtest/gtest.h>

#include "catalog/feed/xlsx_numbers.h"
#include "test/catalog/timetable/read_table.h"
#include "test/catalog/timetable/zip_maker.h"

namespace chepiao::xlsx_test {
namespace {

using test::lines;
using test::read_table;

std::string const kHeader =
    R"(<row><c t="inlineStr"><is><t>A</t></is></c><c t="str"><f>"b"</f><v>b</v></c></row>)";

struct sheet {
  std::string rows;
  std::string attributes = R"(name="Sheet1")";
  std::string after_rows{};
};

// Styles: 0 general, 1 date, 2 "[h]:mm", 3 "000".
std::vector<test::zip_part> workbook_parts(std::vector<sheet> const& sheets,
                                           std::string const& strings = {},
                                           std::string const& properties = {}) {
  auto const link = [](std::string const& id, char const* type, std::string const& target) {
    return fmt::format(R"(<Relationship Id="{}" Type="http://x/{}" Target="{}"/>)", id, type,
                       target);
  };
  auto links = link("s", "sharedStrings", "/xl/strings.xml") + link("t", "styles", "styles.xml");
  auto list = std::string{};
  auto parts = std::vector<test::zip_part>{};
  for (auto const& each : sheets) {
    auto const id = std::to_string(parts.size());
    links += link(id, "worksheet", "worksheets/" + id + ".xml");
    list += fmt::format(R"(<x:sheet {} r:id="{}"/>)", each.attributes, id);
    parts.push_back(
        {"xl/worksheets/" + id + ".xml",
         "<worksheet><sheetData>" + each.rows + "</sheetData>" + each.after_rows + "</worksheet>"});
  }
  parts.push_back({"_rels/.rels", "<R>" + link("w", "officeDocument", "xl/workbook.xml") + "</R>"});
  parts.push_back({"xl/_rels/workbook.xml.rels", "<R>" + links + "</R>"});
  parts.push_back({"xl/workbook.xml", "<x:workbook>" + properties + list + "</x:workbook>"});
  parts.push_back({"xl/strings.xml", "<sst>" + strings + "</sst>"});
  parts.push_back({"xl/styles.xml", R"(<s><numFmts><numFmt numFmtId="164" formatCode="[h]:mm"/>
      <numFmt numFmtId="165" formatCode="000"/></numFmts>
      <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs><xf numFmtId="0"/>
      <xf numFmtId="14"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs></s>)"});
  return parts;
}

test::table_outcome read_sheets(std::vector<sheet> const& sheets,
                                std::string const& strings = {},
                                std::string const& properties = {}) {
  return read_table(test::make_zip(workbook_parts(sheets, strings, properties)));
}

TEST(xlsx, reads_strings_numbers_dates_and_times) {
  auto const read = read_sheets({{kHeader + R"(
        <row r="3"><c r="A3" t="s"><v>1</v></c><c r="B3"><v>12.300000000000001</v></c></row>
        <row r="4"><c r="A4" s="1"><v>46384</v></c><c r="B4" s="2"><v>1.1111111111111112</v></c></row>
        <row r="5"><c r="B5" s="3"><v>7</v></c><c r="XFD5" s="1"/></row>
        <row r="6"><c r="A6" s="1"/></row>
        <row r="7"><c t="b"><v>1</v></c><c t="s"><v>0</v></c></row>)"}},
                                "<si><t>x_x000D_\ny &amp; z</t></si>"
                                "<si><r><t>北</t></r><r><t>京 </t></r><rPh><t>bei</t></rPh></si>");
  EXPECT_EQ(read.rows,
            (lines{"a|b", "3: 北京|12.3", "4: 2026-12-28|26:40:00", "5: |007", "7: 1|x\ny & z"}));
  EXPECT_EQ(read.report.encodings.at("t.csv"), "xlsx");
  EXPECT_EQ(read.findings, lines{});
}

TEST(xlsx, follows_the_1904_date_system) {
  auto const read = read_sheets({{kHeader + R"(<row><c s="1"><v>44922.5</v></c></row>)"}}, "",
                                R"(<workbookPr date1904="1"/>)");
  EXPECT_EQ(read.rows.back(), "2: 2026-12-28 12:00:00");
}

TEST(xlsx, tells_dates_from_numbers_by_their_format) {
  auto const shown = [](char const* stored, char const* code) {
    return number_cell_text(stored, custom_number_format(code), false);
  };
  EXPECT_EQ(shown("46384", "[$-804]yyyy\"年\"m\"月\"d\"日\";@"), "2026-12-28");
  EXPECT_EQ(shown("0.33680555555555558", "h:mm AM/PM"), "08:05:00");
  EXPECT_EQ(shown("210", "0\" km\""), "210");
  EXPECT_EQ(shown("210", "0\\ \\k\\m;[Red]0"), "210");
  EXPECT_EQ(shown("553", "[$USD]#,##0.00"), "553.00");
  EXPECT_EQ(shown("20261228", "yyyymmdd"), "20261228");
  EXPECT_EQ(shown("2.0261228E7", "General"), "20261228");
  EXPECT_EQ(shown("0.75", "0%"), "75%");
}

TEST(xlsx, knows_a_currency_format_from_a_locale_or_a_unit) {
  for (auto const* const code : {"\"¥\"#,##0", "#,##0\\ [$€-407]", "[$USD]#,##0.00"}) {
    EXPECT_TRUE(custom_number_format(code).is_money) << code;
  }
  for (auto const* const code : {"[$-409]0", "GENERAL", "0\".\"00", "0\" km\""}) {
    EXPECT_FALSE(custom_number_format(code).is_money) << code;
  }
}

TEST(xlsx, errors_and_uncalculated_formulas_make_a_row_malformed) {
  EXPECT_EQ(read_sheets({{kHeader + R"(<row><c t="e"><v>#N/A</v></c></row>
                                       <row><c><v>1</v></c><c><f>A3*2</f><v/></c></row>)"}})
                .rows,
            (lines{"a|b", "2! column 1 has the spreadsheet error #N/A",
                   "3! column 2 has a formula that was never calculated"}));
}

TEST(xlsx, reports_cells_merged_over_rows) {
  EXPECT_EQ(read_sheets({{.rows = kHeader, .after_rows = R"(<mergeCell ref="A2:A5"/>)"}}).findings,
            lines{"0 merged_cells"});
}

TEST(xlsx, chooses_the_sheet_that_has_the_header) {
  auto const table = [](int value) {
    return fmt::format("{}<row><c><v>{}</v></c></row>", kHeader, value);
  };
  auto const read = read_sheets({{"<row><c><v>9</v></c></row>", R"(name="Notes")"},
                                 {table(1), R"(name="Old" state="hidden")"},
                                 {table(2)},
                                 {"", R"(name="Sheet3")"}});
  EXPECT_EQ(read.rows.back(), "2: 2");
  EXPECT_EQ(read.findings, lines{"0 unread_sheet"});
  EXPECT_EQ(read_sheets({{table(1)}, {table(2), R"(name="T")"}}).rows.back(), "2: 2");
  EXPECT_EQ(read_sheets({{table(1)}, {table(2), R"(name="Copy")"}}).code, "xlsx_sheet_ambiguous");
}

TEST(xlsx, names_other_formats) {
  auto const read = read_table(test::make_zip({{"mimetype"}, {"content.xml"}}));
  EXPECT_EQ(read.code, "unsupported_format");
  EXPECT_TRUE(read.message.contains(".ods"));
}

TEST(xlsx, refuses_damaged_and_oversized_workbooks) {
  auto const code_with = [](test::zip_part part) {
    auto parts = workbook_parts({{kHeader}});
    part.name = parts.front().name;
    parts.front() = std::move(part);
    return read_table(test::make_zip(parts)).code;
  };
  auto const holding = [](std::string content) { return test::zip_part{"", std::move(content)}; };
  EXPECT_EQ(read_table("PK\x03\x04 and no more").code, "xlsx_damaged");
  EXPECT_EQ(code_with(holding("<a><row>")), "xlsx_damaged");
  EXPECT_EQ(code_with(holding(R"(<!DOCTYPE a [<!ENTITY e "x">]><a>&e;</a>)")), "xlsx_damaged");
  EXPECT_EQ(code_with(holding(R"(<row><c t="s"><v>5</v></c></row>)")), "xlsx_damaged");
  EXPECT_EQ(code_with({.name = "", .content = "<a>longer than promised</a>", .bytes = 4}),
            "xlsx_damaged");
  EXPECT_EQ(code_with({.name = "", .content = "<a/>", .bytes = 1U << 30U}), "xlsx_too_large");
  EXPECT_EQ(code_with(holding("<a>" + std::string(2U << 20U, ' ') + "</a>")), "xlsx_too_large");
  EXPECT_EQ(code_with({"", "<a b='" + std::string(2U << 20U, 'x') + "'/>", false}),
            "xlsx_too_large");
  EXPECT_EQ(code_with(holding(R"(<row><c r="XFD1"><v>1</v></c></row>)")), "csv_too_many_fields");
  EXPECT_EQ(code_with(holding("<row><c><v>" + std::string(70'000, '1') + "</v></c></row>")),
            "csv_row_too_long");
}

}  // namespace
}  // namespace chepiao::xlsx_test
