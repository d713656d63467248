#include "cli/watch/python_literal.h"

#include <stdexcept>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace chepiao::upstream {
namespace {

std::string shown(python_value const& value) {
  if (auto const* const text = std::get_if<std::string>(&value.is); text != nullptr) {
    return '<' + *text + '>';
  }
  auto out = std::string{};
  if (auto const* const all = std::get_if<python_value::list>(&value.is); all != nullptr) {
    for (auto const& each : *all) {
      out += shown(each) + ' ';
    }
    return '[' + out + ']';
  }
  if (auto const* const all = std::get_if<python_value::dict>(&value.is); all != nullptr) {
    for (auto const& each : *all) {
      out += shown(each.key) + ':' + shown(each.value) + ' ';
    }
    return '{' + out + '}';
  }
  return std::holds_alternative<std::monostate>(value.is) ? "None" : value.text();
}

std::string refusal_of(std::string_view text) {
  try {
    return "read: " + shown(read_python_literal(text));
  } catch (std::runtime_error const& e) {
    return e.what();
  }
}

TEST(python_literal, is_read_as_python_reads_it) {
  struct row {
    std::string_view written;
    std::string_view means;
  };
  for (auto const& [written, means] : std::initializer_list<row>{
           {"None", "None"},
           {" True  # yes", "True"},
           {"False;", "False"},
           {"0", "0"},
           {"00", "0"},
           {"1_000", "1000"},
           {"- 7", "-7"},
           {"+7", "7"},
           {"-9223372036854775808", "-9223372036854775808"},
           {"0x1F", "31"},
           {"-0o17", "-15"},
           {"0b101", "5"},
           {"0.5", "0.5"},
           {".5", "0.5"},
           {"-2.5e-1", "-0.25"},
           {"1e3", "1000"},
           {"''", "<>"},
           {R"('it"s')", R"(<it"s>)"},
           {R"("it's")", "<it's>"},
           {"'''a\n'b' \"c\"'''", "<a\n'b' \"c\">"},
           {"\"\"\"\"a\\\"\"\"\"", "<\"a\">"},
           {R"('\\ \' \t \x41 \101 \0' )", std::string_view{"<\\ ' \t A A \0>", 13}},
           {R"('\u5317\u4eac \U0001F684')", "<北京 🚄>"},
           {R"('\xe9 \d')", R"(<é \d>)"},
           {"'a\\\nb'", "<ab>"},
           {R"(r'\d\'')", R"(<\d\'>)"},
           {R"(u'北京' b"x" Rb'\n')", R"(<北京x\n>)"},
           {"('a' # one\n 'b')", "<ab>"},
           {"[]", "[]"},
           {"[1, 'a', [None,],]", "[1 <a> [None ] ]"},
           {"()", "[]"},
           {"(1)", "1"},
           {"(1,)", "[1 ]"},
           {"(1, 2)", "[1 2 ]"},
           {"{}", "{}"},
           {"{'a': 1,\n # no\n 2: {'b': ()},}", "{<a>:1 2:{<b>:[] } }"},
           {"\\\n 1", "1"},
       }) {
    EXPECT_EQ(refusal_of(written), fmt::format("read: {}", means)) << written;
  }
}

TEST(python_literal, refuses_what_has_to_be_run) {
  for (auto const* const text : {"",
                                 "#",
                                 "x",
                                 "int('1')",
                                 "f'{x}'",
                                 "rf'x'",
                                 "1 + 1",
                                 "1, 2",
                                 "'a' % 1",
                                 "'a'.upper()",
                                 "[x for x in y]",
                                 "{1, 2}",
                                 "{'a'}",
                                 "{**a}",
                                 "not 1",
                                 "lambda: 1",
                                 "...",
                                 "1j",
                                 "--1",
                                 "007",
                                 "1_",
                                 "1__0",
                                 "0x",
                                 "1.2.3",
                                 "[,]",
                                 "[1 2]",
                                 "(,)",
                                 "{'a' 1}",
                                 "Nones",
                                 "'a' 1"}) {
    EXPECT_TRUE(refusal_of(text).starts_with("line 1: ")) << text << ": " << refusal_of(text);
  }
  EXPECT_TRUE(refusal_of("[1,\n2,\nnow()]").starts_with("line 3: "));
}

TEST(python_literal, survives_what_is_meant_to_hurt) {
  auto const deep = std::string(100'000, '[');
  for (auto const& text :
       {deep, deep + std::string(100'000, ']'), std::string(100'000, '('),
        std::string(100'000, '-'), std::string(100'000, '9'), std::string{"1e999999"},
        std::string{"9223372036854775808"}, std::string{"'abc"}, std::string{"'abc\\"},
        std::string{"'''abc''"}, std::string{"'a\nb'"}, std::string{"'\\x4'"},
        std::string{"'\\ud800'"}, std::string{"'\\U00110000'"}, std::string{"'\\777777'"} + "x",
        std::string{"'\\N{DASH}'"}, std::string{"[1"}, std::string{"{'a':"},
        std::string(1, '\0')}) {
    EXPECT_TRUE(refusal_of(text).starts_with("line ")) << text.substr(0, 20);
  }
}

TEST(python_statements, are_told_apart) {
  auto const found =
      python_statements("# one\n\nA = [\n 1, # ]\n '\\n]'\n]\nB = '''\n'''\n  C = 1");
  ASSERT_EQ(found.size(), 3);
  EXPECT_EQ(found[0].line, 3);
  EXPECT_EQ(found[1].line, 7);
  EXPECT_EQ(found[1].text, "B = '''\n'''");
  EXPECT_EQ(found[2].text, "  C = 1");
}

TEST(python_statements, need_an_end) {
  auto const complaint_of = [](std::string const& source) -> std::string {
    try {
      python_statements(source);
      return "";
    } catch (std::runtime_error const& e) {
      return e.what();
    }
  };
  EXPECT_EQ(complaint_of("A = 1\nB = [1,\nC = 2\n"), "line 2: '[' is never closed");
  EXPECT_EQ(complaint_of("A = 1\nB = 1]\n"), "line 2: ']' closes nothing");
  EXPECT_EQ(complaint_of("A = (1]\n"), "line 1: ']' closes nothing");
  EXPECT_EQ(complaint_of("\nA = 'a\n"), "line 2: a string is never closed");
  EXPECT_EQ(complaint_of("A = '\xB1\xB1'\n"), "line 1: the file has to be in UTF-8");
  EXPECT_EQ(complaint_of(std::string(1000, '{')), "line 1: brackets are nested too deep");
  EXPECT_EQ(complaint_of(std::string(1'000'000, 'a')),
            "line 1: the file is too large for a settings file");
}

}  // namespace
}  // namespace chepiao::upstream
