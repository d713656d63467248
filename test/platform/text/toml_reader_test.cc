#include "platform/text/toml_reader.h"

#include <gtest/gtest.h>

namespace chepiao {
namespace {

// The message of the error that parsing and reading end with; empty without one.
template <typename Read>
std::string toml_error(toml_dialect const& dialect, std::string_view text, Read read) {
  auto const file = toml_file{.name = "a.toml", .dialect = dialect};
  try {
    auto const table = file.parse(text);
    read(toml_reader{file, table, "top"});
  } catch (std::runtime_error const& error) {
    return error.what();
  }
  return {};
}

constexpr auto kWithLines = toml_dialect{.error = "{file}:{table_line}:{line} {table}: {reason}"};

TEST(toml_reader, reads_values_and_defaults) {
  auto const file = toml_file{.name = "a.toml"};
  auto const table = file.parse("s = 'x'\nn = 3\nl = ['a', '']\nnone = []\n[[t]]\n[[t]]\n");
  auto const top = toml_reader{file, table};
  EXPECT_EQ(top.text("s"), "x");
  EXPECT_EQ(top.text("missing", "y"), "y");
  EXPECT_EQ(top.number("n", 0, 3, 0), 3);
  EXPECT_EQ(top.get("n", 0.0), 3.0);
  EXPECT_EQ(top.texts("l"), (std::vector<std::string>{"a", ""}));
  EXPECT_EQ(top.subtables("t").size(), 2U);
  EXPECT_TRUE(top.subtables("none").empty());
  EXPECT_FALSE(top.subtable("missing"));
}

TEST(toml_reader, refuses_a_key_that_would_overflow_the_stack) {
  auto key = std::string{"k"};
  while (key.size() < 400'000) {
    key += ".k";
  }
  auto const nothing = [](toml_reader const&) {};
  EXPECT_NE(toml_error({}, "[" + key + "]", nothing).find("too many dots"), std::string::npos);
  EXPECT_EQ(
      toml_error({}, "a = \"\\\"" + key + "\" # " + key + "\nb = '''" + key + "''''\n", nothing),
      "");
}

TEST(toml_reader, names_file_line_table_and_key) {
  auto const check = [](toml_reader const& top) {
    auto const t = top.subtable("t").value();
    t.allow_keys({"s", "n"});
    t.required_text("s");
    t.required_number("n", 1, 2);
  };
  EXPECT_EQ(toml_error(kWithLines, "\n[t]\n'{x}' = 1", check),
            "a.toml:2:3 top.t: {x} is not a valid key here");
  EXPECT_EQ(toml_error(kWithLines, "[t]\ns = 1", check), "a.toml:1:2 top.t: s must be a string");
  EXPECT_EQ(toml_error(kWithLines, "[t]\ns = ''", check), "a.toml:1:1 top.t: s is missing");
  EXPECT_EQ(toml_error(kWithLines, "[t]\ns = 'x'\nn = 1.0", check),
            "a.toml:1:1 top.t: n is a whole number from 1 to 2");
  EXPECT_EQ(toml_error(kWithLines, "t = 1", check), "a.toml:1:1 top: t must be a table");
  EXPECT_TRUE(toml_error({}, "\n= 1", check).starts_with("a.toml: line 2: "));
}

TEST(toml_reader, follows_the_list_rules_of_the_dialect) {
  auto const read = [](toml_reader const& top) { top.texts("l"); };
  EXPECT_NE(toml_error({}, "l = 'a'", read), "");
  EXPECT_EQ(toml_error({.single_value_is_list = true}, "l = 'a'", read), "");
  EXPECT_NE(toml_error({.single_value_is_list = true}, "l = 1", read), "");
  EXPECT_NE(toml_error({.allows_empty_items = false}, "l = ['']", read), "");
}

TEST(toml_reader, decodes_the_file_and_refuses_a_repeated_key) {
  auto const file = toml_file{.name = "a.toml"};
  EXPECT_EQ(file.parse("n = 1\rname = '\xB1\xB1\xBE\xA9'\r")["name"].value_or(std::string{}),
            "北京");
  EXPECT_EQ(file.parse(std::string_view{"\xFF\xFEn\0=\0001\0", 8})["n"].value_or(0), 1);
  auto const read = [](toml_reader const&) {};
  EXPECT_TRUE(toml_error({}, "n = 1\r\nn = 2\r\n", read).starts_with("a.toml: line 2: "));
}

TEST(toml_reader, suggests_the_nearest_key_and_choice) {
  auto const read = [](toml_reader const& top) {
    top.allow_keys({"rounding"});
    top.one_of<int>("rounding", {{"nearest", 1}, {"down", 2}});
  };
  EXPECT_TRUE(toml_error({}, "roundnig = 'down'", read).ends_with("did you mean \"rounding\"?"));
  EXPECT_TRUE(toml_error({}, "rounding = 'Down'", read).ends_with("did you mean \"down\"?"));
}

TEST(toml_reader, throws_the_error_type_of_the_file) {
  auto const file = toml_file{.name = "a.toml", .make_error = [](std::string const& message) {
                                return std::make_exception_ptr(std::invalid_argument{message});
                              }};
  EXPECT_THROW(file.parse("="), std::invalid_argument);
  EXPECT_THROW(toml_reader(file, file.parse("")).fail("no"), std::invalid_argument);
}

}  // namespace
}  // namespace chepiao
